"""The customer's choice of a payment method: "bayar COD aja", "ganti transfer"."""

import re
from dataclasses import replace
from typing import Final

from offline_model.dialogue import Dialogue
from offline_model.parsing.messages import parse_message
from offline_model.parsing.order_actions import OrderAction
from offline_model.parsing.sentences import is_question
from offline_model.policy.lookups import STATUS
from offline_model.policy.tools import Tools

_BANK: Final = r"(?:bca|bni|bri|mandiri|permata)"
_METHODS: Final = {
    "va": rf"(?:transfer )?(?:{_BANK} )?(?:va|virtual account)(?: {_BANK})?",
    "dynamic_qris": r"qris (?:otomatis|dinamis)|instant qris",
    "cod": r"cod|cash on delivery|bayar di ?(?:tempat|rumah)",
    "cash": r"cash|tunai|bayar di ?(?:toko|kasir)",
    "bank_transfer": r"(?:bank )?transfer(?: bank)?|tr?f",
    "qris": r"qris",
    "link": r"(?:payment )?link(?: (?:pembayaran|bayar))?",
}
_LEAD: Final = (
    r"(?:saya|aku|mau|ganti|jadi|ke|bayar(?:nya)?|pembayaran(?:nya)?|paka?[ie]|lewat|via"
    r"|i'll|i|will|pay|by|with|in|switch|to)"
)
_CHOICE: Final = re.compile(
    rf"(?P<refusal>\b(?:jangan|bukan|not|no) )?\b(?:{_LEAD} )*"
    rf"(?P<words>{'|'.join(f'(?P<{name}>{words})' for name, words in _METHODS.items())})\b"
    r"(?: (?:aja|saja|ya|deh|dong|kak|please|instead)\b)*",
    re.IGNORECASE,
)
OFFERS_CHOICE: Final = ("Pembayaran bisa lewat ", "You can pay by ")
"""How the platform's policy begins in a shop that has more than the payment link."""
_TWINS: Final = {"cod": "cash", "cash": "cod", "qris": "dynamic_qris"}
_REMEMBERED_MESSAGES: Final = 3


def with_payment_choice(dialogue: Dialogue) -> Dialogue:
    """Move a choice of method out of the messages, so that it is not read as an item or address."""
    if not any(each.startswith(OFFERS_CHOICE) for each in dialogue.shop.policies):
        return dialogue
    texts = list(dialogue.texts)
    incoming = list(dialogue.incoming)
    words = ""
    for at, text in enumerate(dialogue.texts):
        if not (match := _choice_in(text)):
            continue
        words = match["words"]
        if not match["link"]:  # "minta link" is also a request for the link
            texts[at] = _CHOICE.sub("", text).strip(" ,.")
            incoming[at] = parse_message(texts[at])
    earlier = filter(None, map(_choice_in, dialogue.earlier_texts[-_REMEMBERED_MESSAGES:]))
    if not words and dialogue.shop.state == "ordering":  # it was named before the destination
        return replace(dialogue, earlier_payment=["", *(each["words"] for each in earlier)][-1])
    return replace(dialogue, texts=tuple(texts), incoming=tuple(incoming), payment=words)


def switches_placed_order(dialogue: Dialogue, tools: Tools, **number: str) -> bool:
    """Check whether the customer names another method than their placed order has.

    Raises `MissingCalls`.
    """
    match = _CHOICE.search(dialogue.payment)
    if match is None or dialogue.changes:
        return False
    status = tools.ask(STATUS, **number)
    order = status.data.get("order", {}) if status else {}
    named = next(name for name in _METHODS if match[name])
    if named == "va":
        bank = re.search(_BANK, match["va"].lower())
        return "payment" in order and not order["payment"].endswith(f"{bank[0] if bank else ''}_va")
    return order.get("payment", named) not in (named, _TWINS.get(named, named))


def _choice_in(text: str) -> re.Match[str] | None:
    """Find the last method that a message chooses. A question or "I have paid" is no choice."""
    matches = [each for each in _CHOICE.finditer(text) if not each["refusal"]]
    if not matches or is_question(text) or text.startswith("["):
        return None
    return None if OrderAction.PAID in parse_message(text).purchase.actions else matches[-1]
