"""Parsing of "keep only these" requests: "maskaranya aja yang jadi", "yang lain batal"."""

from typing import Final

from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.items import Item, read_items
from offline_model.parsing.whole_words import phrases

_GOES: Final = (
    r"(?:batal|cancel|hapus|skip|remove|drop|jangan|tidak (?:jadi|usah|perlu|mau)"
    r"|nanti (?:saja|dulu))"
)
_ALL_ELSE: Final = phrases(
    rf"(?:yang lain(?:nya)?|lainnya|sisa(?:nya)?|selain itu) {_GOES}",
    rf"{_GOES} (?:yang lain(?:nya)?|lainnya|sisa(?:nya)?|the (?:rest|others)|everything else)",
    rf"{_GOES} (?:semua(?:nya)?|everything|all) (?:kecuali|selain|except|but)",
)
_EVERYTHING: Final = phrases(
    r"(?:hapus|buang|kosongkan|remove|clear) (?:semua(?:nya)?|keranjang(?:nya)?|everything|all)"
)
_ALONE: Final = phrases(r"yang jadi")
_ONLY: Final = phrases(r"saja|cuma|hanya")
_STAYS_AFTER_ALL: Final = phrases(
    r"(?:tidak jadi|jangan|jangan jadi|do not|not) (?:batal|cancel|hapus|remove)"
)
""""Jeruknya ga jadi batal": it was called off, and is not."""


def read_rest(text: str) -> list[Change]:
    """The things that stay, and that nothing else does; empty: the sentence says nothing so."""
    if (back := _STAYS_AFTER_ALL.search(text)) is not None:
        named = _things(f"{text[: back.start()]} {text[back.end() :]}")
        return [Change(Kind.RESTORE, item) for item in named or [Item()]]
    if _ALONE.search(text) is not None and _ONLY.search(text) is not None:
        kept = _things(_ALONE.sub(" ", text))
    elif _ALL_ELSE.search(text) is not None:
        kept = _things(_ALL_ELSE.sub(" ", text))
    elif _EVERYTHING.fullmatch(text) is not None:
        kept = []
    else:
        return []
    return [*(Change(Kind.KEEP, item) for item in kept), Change(Kind.CLEAR, Item())]


def _things(text: str) -> list[Item]:
    return list(read_items(text.split()))
