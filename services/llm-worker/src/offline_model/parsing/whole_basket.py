"""Parsing of changes to every basket line: "jadi 30 semua", "yang lain batal"."""

import re
from typing import Final

from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.intents import phrases
from offline_model.parsing.items import Item, items_in

_ALL: Final = phrases(
    r"semua(?:nya)?|masing-masing|tiap(?:-tiap)?|setiap|everything|all of (?:it|them)|all|each"
)
_MORE: Final = phrases(r"tambah|lagi|more|add")
_LESS: Final = phrases(r"kurangi|less|minus|reduce")
_CHANGES: Final = phrases(r"jadi|saja|ganti|ubah|just|only|make|to")
_ASKS: Final = re.compile(r"(?<!\S)(?:berapa|harga|total|how|what)(?!\S)")


def read_basket_change(text: str) -> Change | None:
    """Parse a change to every line."""
    if _ASKS.search(text):
        return None
    if _ALL.search(text) is None:
        return None
    named = items_in(_ALL.sub(" ", text))
    if len(named) != 1 or not named[0].is_bare_number:
        return None
    for kind, pattern in ((Kind.LESS, _LESS), (Kind.ADD, _MORE), (Kind.SET, _CHANGES)):
        if pattern.search(text):
            return Change(kind, named[0], applies_to_all=True, is_more=kind is Kind.ADD)
    return None


_REMOVE: Final = (
    r"(?:batal|cancel|hapus|skip|remove|drop|jangan|tidak (?:jadi|usah|perlu|mau)"
    r"|nanti (?:saja|dulu))"
)
_ALL_ELSE: Final = phrases(
    rf"(?:yang lain(?:nya)?|lainnya|sisa(?:nya)?|selain itu) {_REMOVE}",
    rf"{_REMOVE} (?:yang lain(?:nya)?|lainnya|sisa(?:nya)?|the (?:rest|others)|everything else)",
    rf"{_REMOVE} (?:semua(?:nya)?|everything|all) (?:kecuali|selain|except|but)",
)
_EVERYTHING: Final = phrases(
    r"(?:hapus|buang|kosongkan|remove|clear) (?:semua(?:nya)?|keranjang(?:nya)?|everything|all)"
)
_ALONE: Final = phrases(r"yang jadi")
_ONLY: Final = phrases(r"saja|cuma|hanya")
_UNDO_REMOVAL: Final = phrases(
    r"(?:tidak jadi|jangan|jangan jadi|do not|not) (?:batal|cancel|hapus|remove)"
)
"""A withdrawn removal: "jeruknya ga jadi batal"."""


def read_keep_only(text: str) -> list[Change]:
    """Parse "keep only these", "clear the basket" or a withdrawn removal; empty otherwise."""
    if (back := _UNDO_REMOVAL.search(text)) is not None:
        named = items_in(f"{text[: back.start()]} {text[back.end() :]}")
        return [Change(Kind.RESTORE, item) for item in named or [Item()]]
    if _ALONE.search(text) is not None and _ONLY.search(text) is not None:
        items_to_keep = items_in(_ALONE.sub(" ", text))
    elif _ALL_ELSE.search(text) is not None:
        items_to_keep = items_in(_ALL_ELSE.sub(" ", text))
    elif _EVERYTHING.fullmatch(text) is not None:
        items_to_keep = []
    else:
        return []
    return [*(Change(Kind.KEEP, item) for item in items_to_keep), Change(Kind.CLEAR, Item())]
