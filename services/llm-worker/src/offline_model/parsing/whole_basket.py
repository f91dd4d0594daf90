"""Parsing of changes to every basket line: "jadi 30 semua", "setengahnya aja"."""

import re
from typing import Final

from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.items import Item, items_in
from offline_model.parsing.whole_words import phrases

_ALL: Final = phrases(
    r"semua(?:nya)?|masing-masing|tiap(?:-tiap)?|setiap|everything|all of (?:it|them)|all|each"
)
_HALF: Final = phrases(
    r"(?:setengah|separuh|separo)(?:nya| dari (?:itu|tadi|semua))"
    r"|(?<=nya )(?:setengah|separuh|separo)(?= saja)"
    r"|half (?:of )?(?:it|them|that|all|everything)|half as (?:much|many)"
)
_DOUBLE: Final = phrases(
    r"(?:di)?(?:dobel|double|gandakan)(?:in|kan)?(?: (?:it|them|that))?|(?:2|dua) kali lipat"
    r"|twice as (?:much|many)"
)
_MORE: Final = phrases(r"tambah|lagi|more|add")
_LESS: Final = phrases(r"kurangi|less|minus|reduce")
_CHANGES: Final = phrases(r"jadi|saja|ganti|ubah|just|only|make|to")
_ASKS: Final = re.compile(r"(?<!\S)(?:berapa|harga|total|how|what)(?!\S)")


def read_basket_change(text: str) -> Change | None:
    """Parse a change to every line, or the halving or doubling of one named item."""
    if _ASKS.search(text):
        return None
    for kind, pattern in ((Kind.HALF, _HALF), (Kind.DOUBLE, _DOUBLE)):
        if (match := pattern.search(text)) is not None:
            named = items_in(f"{text[: match.start()]} {text[match.end() :]}")
            if not any(item.quantity or item.sizes for item in named):
                item = named[0] if named else Item()
                return Change(kind, item, applies_to_all=not item.words)
    if _ALL.search(text) is None:
        return None
    named = items_in(_ALL.sub(" ", text))
    if len(named) != 1 or not named[0].is_bare_number:
        return None
    for kind, pattern in ((Kind.LESS, _LESS), (Kind.ADD, _MORE), (Kind.SET, _CHANGES)):
        if pattern.search(text):
            return Change(kind, named[0], applies_to_all=True, is_more=kind is Kind.ADD)
    return None
