"""Voucher codes: passed on to ``update_basket`` after the rest of the message has been handled."""

import re
from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Final

from offline_model.dialogue import Dialogue, Result
from offline_model.parsing.messages import parse_message
from offline_model.policy.basket import BASKET, has_saved_items
from offline_model.policy.tools import Call
from offline_model.replies.phrases import phrases

Step = tuple[Sequence[Call], str]

_NAME: Final = r"(?:kode\s+)?(?:vou?ch?er|kupon|coupon|promo)(?:nya|\s+code|\s+saya)?"
_CODE: Final = re.compile(
    r"(?:\b(?:saya|aku|i|mau|bisa|sama|dan|and|pakai|pake|gunakan|punya|ada|use|apply|with|have|a)"
    rf"\s+)*\b{_NAME}[\s:]+(?!rp\d)(?P<code>[a-z][\w-]{{1,31}})\b(?:\s+(?:ya|dong|kak|please))*\??",
    re.IGNORECASE,
)
_REMOVAL: Final = re.compile(
    r"\b(?:hapus|tanpa|lepas|(?:ng?)?ga?k?\s+(?:jadi|usah)\s+(?:pakai|pake)|remove(?:\s+the)?|without)"
    rf"\s+{_NAME}\b.*",
    re.IGNORECASE,
)
_TEXTS: Final = {
    "id": {
        "applied": "Kodenya sudah saya pasang ya kak.",
        "removed": "Baik kak, kodenya saya lepas.",
        "later": "Kodenya saya coba setelah kakak memilih produk ya.",
        "voucher_not_found": "Maaf kak, kode itu tidak saya temukan. Boleh dicek lagi?",
        "voucher_min_spend": "Maaf kak, kode itu berlaku untuk belanja minimal {min_spend}.",
        "voucher_not_for_products": "Maaf kak, kode itu tidak berlaku untuk produk ini.",
        "voucher_already_used": "Maaf kak, kode itu sudah pernah kakak pakai.",
        "too_many_wrong_codes": "Maaf kak, terlalu banyak kode yang salah. Coba lagi nanti ya.",
        "refused": "Maaf kak, kode itu sedang tidak berlaku.",
    },
    "en": {
        "applied": "I've added your code.",
        "removed": "All right, I've taken the code out.",
        "later": "I'll try your code once you've chosen something.",
        "voucher_not_found": "Sorry, I can't find that code. Could you check it?",
        "voucher_min_spend": "Sorry, that code needs an order of at least {min_spend}.",
        "voucher_not_for_products": "Sorry, that code isn't valid for these products.",
        "voucher_already_used": "Sorry, you've already used that code.",
        "too_many_wrong_codes": "Sorry, that's too many wrong codes. Please try again later.",
        "refused": "Sorry, that code isn't valid now.",
    },
}


def voucher_step(dialogue: Dialogue, decide: Callable[[Dialogue], Step]) -> Step | None:
    """Return the next step of a turn with a voucher, or ``None`` if the turn has none.

    ``decide`` handles the messages without their voucher part.
    """
    words = _TEXTS.get(dialogue.language, _TEXTS["id"])
    typed, texts = _split(dialogue.texts)
    if not (code := typed or _waiting_code(dialogue, words["later"])):
        return None
    call = Call(BASKET, {"voucher": code})
    result = dialogue.result(call.name, call.args)
    others = tuple(each for each in dialogue.results if each is not result)
    rest = replace(dialogue, texts=texts, incoming=tuple(map(parse_message, texts)), results=others)
    calls, text = decide(rest) if texts else ((), "")
    if calls:
        return calls, ""
    if result is not None:
        return [], _reply(dialogue, result, text)
    if _has_basket(dialogue):
        return [call], ""
    sentence = words["later"] if typed else ""
    return [], "\n\n".join(filter(None, (sentence, text or _sale_phrase(dialogue, "what"))))


def _split(texts: Sequence[str]) -> tuple[str, tuple[str, ...]]:
    """Return the last code, or ``none`` for a removal, and the messages without those words."""
    code = ""
    rest = []
    for text in texts:
        match = _REMOVAL.search(text) or next(filter(_is_code, _CODE.finditer(text)), None)
        code = match.groupdict().get("code", "none") if match else code
        left = f"{text[: match.start()].strip(' ,')}{text[match.end() :]}" if match else text
        rest.append(left.strip(" ,.") if match else left)
    return code, tuple(filter(None, rest))


def _is_code(match: re.Match[str]) -> bool:
    """Tell "voucher HEMAT" and "voucher hemat10" from "ada promo nggak"."""
    code = match["code"]
    stands_out = code.isupper() and not match.string.isupper()
    return stands_out or any(map(str.isdigit, code))


def _waiting_code(dialogue: Dialogue, acknowledgement: str) -> str:
    """Return a code that was typed before there was a basket, unless one has been shown since."""
    since = takewhile(lambda reply: " × " not in reply or "–" not in reply, dialogue.replies[::-1])
    return (
        _split(dialogue.earlier_texts)[0] if any(acknowledgement in each for each in since) else ""
    )


def _has_basket(dialogue: Dialogue) -> bool:
    is_filled = any(map(has_saved_items, dialogue.results))
    return is_filled or dialogue.shop.state in ("ordering", "checkout")


def _reply(dialogue: Dialogue, result: Result, rest: str) -> str:
    words = _TEXTS.get(dialogue.language, _TEXTS["id"])
    if result.failed:
        parts = [words.get(result.error, words["refused"]).format_map(result.details), rest]
    else:
        done = words["removed" if result.args["voucher"] == "none" else "applied"]
        parts = [done, rest, "" if result.block in rest else result.block]
        if not (rest or result.data.get("asks")):
            parts.append(_sale_phrase(dialogue, "delivery"))
    return "\n\n".join(filter(None, parts))


def _sale_phrase(dialogue: Dialogue, key: str) -> str:
    return phrases(dialogue.language)[f"sale_{key}"]
