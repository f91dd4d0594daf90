"""Messages about shipping alone: a question about the fee, or an answer about the delivery.

The platform words the rates and its questions; this module only recognises them by a phrase.
"""

import re
from typing import Final

from offline_model.dialogue import Dialogue
from offline_model.policy.tools import Tools
from offline_model.replies.order_reply import OrderReply

QUOTE_SHIPPING: Final = "quote_shipping"
_HAS_PLACES: Final = re.compile(r"tergantung tujuan|depend on the destination|hanya ke:|only to:")
_ASKED_COURIER: Final = re.compile(r"kurir yang mana\?|Which courier")
_ASKED_PLACE: Final = re.compile(r"Alamatnya di kecamatan|is the address in\?")
_ASKED_DESTINATION: Final = re.compile(r"Tujuannya kecamatan|would it go to\?")
_ASKED_TIME: Final = re.compile(r"Mau jam berapa\?|What time would you like")
_OFFERED_ADDRESS: Final = re.compile(r"📍 (?:Alamat terakhir|Last address)")
_RATE_QUESTION: Final = re.compile(
    r"(?:\S+ ){0,3}?(?:ongkir\w*|ongkos kirim\w*|biaya kirim\w*|shipping|postage"
    r"|(?:bisa|can you|do you) (?:di)?(?:kirim|antar|ship|deliver))"
    r"(?: \S+){0,2}? (?:ke|to) (?P<place>[^?]+?)"
    r"(?:,? (?:berapa\w*|brp|bisa|ga|gak|nggak|ya|kak|min|dong|please|cost))*\W*",
    re.IGNORECASE,
)
_VAGUE_PLACE: Final = re.compile(
    r"\b(?:luar|rumah|alamat|sini|saya|my|jl|jln|jalan)\b", re.IGNORECASE
)
_COURIER: Final = re.compile(
    r"\b(?:jne|jnt|j ?& ?t|si ?cepat|anteraja|tiki|ninja|lion|wahana|paxel)\b", re.IGNORECASE
)
_SERVICE: Final = re.compile(r"murah|cheap|cepat|fast|\breg|\byes\b|\bez\b", re.IGNORECASE)
_POSITION: Final = re.compile(r"(?:(?:yang|yg|no|nomor|number)\.? )*(\d{1,2})(?: (?:aja|ya|kak))*")
_TIME: Final = re.compile(
    r"\b(?:jam|pukul|at) ?\d|\d[.:]\d\d|\d ?[ap]m|secepatnya|asap", re.IGNORECASE
)
_RECIPIENT: Final = re.compile(
    r"(?:penerima\w*|recipient(?: is)?):? (?P<recipient>[^\d,+]+?)"
    r"(?:,? (?:(?:hp|no|wa|telp|phone)\W+)*(?P<recipient_phone>\+?\d[\d -]{7,}))?(?: ya| kak)*",
    re.IGNORECASE,
)
_MAX_ANSWER_LENGTH: Final = 100


def checkout_answer(dialogue: Dialogue) -> dict[str, str]:
    """Return the arguments of ``update_basket`` if the message only settles the delivery."""
    text = " ".join(dialogue.texts).strip()
    last = "".join(dialogue.replies[-1:])
    if dialogue.shop.state not in ("ordering", "checkout") or len(text) > _MAX_ANSWER_LENGTH:
        return {}
    purchases = [each.purchase for each in dialogue.incoming]
    if _ASKED_TIME.search(last) and _TIME.search(text):
        return {"time": text}
    if not _has_places(dialogue) or any(each.actions for each in purchases):
        return {}
    if recipient := _RECIPIENT.fullmatch(text):
        return {name: value.strip() for name, value in recipient.groupdict().items() if value}
    places = [each.destination for each in purchases if each.destination]
    if "?" in text or any(each.address or each.method == "pick_up" for each in places):
        return {}
    if _ASKED_COURIER.search(last) and (position := _POSITION.fullmatch(text.lower())):
        return {"courier": position[1]}
    if _COURIER.search(text) or (_ASKED_COURIER.search(last) and _SERVICE.search(text)):
        return {"courier": text}
    is_order = any(each.is_more or each.item.quantity for each in dialogue.changes)
    is_place = _ASKED_PLACE.search(last) and (not is_order or re.search(r"\d{5}", text))
    return {"address": text} if is_place else {}


def answer_rate_question(dialogue: Dialogue, tools: Tools, order: OrderReply) -> bool:
    """Answer "ongkir ke Surabaya berapa?", if that is all. Raises `MissingCalls`."""
    place = _asked_place(dialogue) if _has_places(dialogue) else ""
    result = tools.ask(QUOTE_SHIPPING, place=place) if place else None
    if result is None or not result.block:
        return False
    order.block(result)
    order.closes = True
    return True


def named_courier(dialogue: Dialogue) -> str:
    """Return the courier named beside an address, in a shop that has couriers."""
    found = _COURIER.search(" ".join(dialogue.texts))
    return found[0] if found and _has_places(dialogue) else ""


def was_offered_last_address(dialogue: Dialogue) -> bool:
    return any(map(_OFFERED_ADDRESS.search, dialogue.replies[-3:]))


def _asked_place(dialogue: Dialogue) -> str:
    text = " ".join(dialogue.texts).strip()
    if any(each.item.quantity for each in dialogue.changes) and not re.search(r"\d{5}", text):
        return ""  # an order
    if question := _RATE_QUESTION.fullmatch(text):
        return "" if _VAGUE_PLACE.search(question["place"]) else question["place"][:500]
    is_answer = _ASKED_DESTINATION.search("".join(dialogue.replies[-1:]))
    if not is_answer or "?" in text or len(text) > _MAX_ANSWER_LENGTH:
        return ""
    first = _RATE_QUESTION.fullmatch("".join(dialogue.earlier_texts[-1:]))
    return f"{first['place']}, {text}" if first else text


def _has_places(dialogue: Dialogue) -> bool:
    return any(map(_HAS_PLACES.search, dialogue.shop.policies))
