"""Requests to be told when a product is back: "kabari kalau danish apel sudah ada"."""

import re
from typing import Final

from offline_model.dialogue import Dialogue
from offline_model.policy.lookups import NOTIFY, SEARCH, best_match, single_match
from offline_model.policy.naming import item_named, name_of, variants_of
from offline_model.policy.resolver import Catalogue
from offline_model.policy.tools import Tools
from offline_model.policy.variants import find_variants

_TELL_ME: Final = (
    r"(?:di)?kabar(?:i|in|kan)|info(?:in|kan)|(?:kasih|beri) ?(?:tahu|tau|kabar)"
    r"|let me know|(?:notify|tell|message|text) me"
)
_WHEN: Final = r"kalau|kalo|klo|kl|jika|pas|begitu|when|once|if"
_IS_BACK: Final = r"ada|ready|restock(?:ed)?|tersedia|masuk|back|available|in stock"
_FILLER: Final = (
    r"tolong|nanti|saya|aku|ya|yah|kak|min|dong|oke?|sudah|udah|dah|lagi|stok(?:nya)?"
    r"|barang(?:nya)?|please|it's|its|it|is|are|the|again|you|have"
)
_PARTS: Final = [
    re.compile(rf"\b(?:{each})\b", re.IGNORECASE) for each in (_TELL_ME, _WHEN, _IS_BACK)
]
_NOT_THE_NAME: Final = re.compile(
    rf"\b(?:{_TELL_ME}|{_WHEN}|{_IS_BACK}|{_FILLER})\b|nya\b|[^\w\s]", re.IGNORECASE
)
_REPLIES: Final = {
    True: {
        "id": "Siap, Kak. **{name}** sedang habis. Nanti kami kabari di sini ya.",
        "en": "Of course. **{name}** is sold out for now. We will let you know here.",
    },
    False: {
        "id": "Maaf, Kak, **{name}** sedang habis dan kami belum bisa mengabari otomatis.",
        "en": "Sorry, **{name}** is sold out for now, and we cannot send you a reminder.",
    },
}


def answer_stock_request(dialogue: Dialogue, tools: Tools) -> str | None:
    """Record the request and return the reply; ``None`` unless it is about a sold-out product.

    Raises:
        MissingCalls: something has to be looked up first.
    """
    text = " ".join(dialogue.texts)
    if not all(part.search(text) for part in _PARTS):
        return None
    named = " ".join(_NOT_THE_NAME.sub(" ", text).split())
    query = named or next(iter((*dialogue.asked.sold_out, *dialogue.listed)), "")
    found = tools.ask(SEARCH, query=query) if query else None
    product = single_match(found, query) or best_match(found, item_named(query), query)
    if product is None:
        return None
    product = Catalogue(tools).whole(product)
    variants = find_variants(product, item_named(query))
    if any(each.get("stock") for each in variants or variants_of(product)):
        return None
    wanted = variants[0] if len(variants) == 1 else {"code": product["code"]}
    result = tools.ask(NOTIFY, product=wanted["code"])
    if result is None or "will_notify" not in result.data:
        return None
    replies = _REPLIES[result.data["will_notify"]]
    name = f"{name_of(product)} {wanted.get('name', '')}".strip()
    return replies.get(dialogue.language, replies["en"]).format(name=name)
