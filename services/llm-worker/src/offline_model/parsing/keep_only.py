"""Parsing of requests to keep some items and remove the rest: "yang lain batal"."""

from typing import Final

from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.items import Item, items_in
from offline_model.parsing.whole_words import phrases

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
        kept = items_in(_ALONE.sub(" ", text))
    elif _ALL_ELSE.search(text) is not None:
        kept = items_in(_ALL_ELSE.sub(" ", text))
    elif _EVERYTHING.fullmatch(text) is not None:
        kept = []
    else:
        return []
    return [*(Change(Kind.KEEP, item) for item in kept), Change(Kind.CLEAR, Item())]
