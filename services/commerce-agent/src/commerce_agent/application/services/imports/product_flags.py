"""Read whether a catalogue's row is on sale, and whether its stock is counted."""

import re
from collections import Counter
from contextlib import suppress
from typing import Final

from commerce_agent.application.services.imports.columns import Column, header_words
from commerce_agent.application.services.imports.layouts import PRODUCTS, SHOPIFY
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.rows import Row, Rows, is_number
from commerce_agent.domain.services.imports.cells import (
    SOLD_OUT,
    BadCell,
    Cell,
    read_boolean,
    read_keyword,
)
from commerce_agent.domain.services.imports.price_lines import marks_in

NOT_COUNTED: Final = frozenset(
    {"po", "preorder", "pre order", "pre-order", "made to order", "unlimited", "tidak terbatas",
     "tak terbatas", "\u221e"}
)  # fmt: skip
"""In a stock or status cell: the variant has no count."""
_STATUSES: Final = {
    **dict.fromkeys(
        ("published", "unlisted", "live", "enabled", "available", "tersedia", "ready", "dijual",
         "tampil", "ditampilkan", "publish"),
        True,
    ),
    **dict.fromkeys(
        ("draft", "archived", "staging", "hidden", "private", "unpublished", "disabled",
         "discontinued", "tidak aktif", "non aktif", "non-aktif", "tidak dijual", "tidak tersedia",
         "tidak tampil", "draf", "arsip", "diarsipkan", "disembunyikan", "dinonaktifkan"),
        False,
    ),
}  # fmt: skip
_REMARK_WORDS: Final = 4
_UNPUBLISHED: Final = ("-1", "2")
"""WooCommerce's numbers for a draft and a product that awaits review."""


class ProductFlags:
    """Reads the cells that say yes or no."""

    def __init__(self, rows: Rows, warnings: Warnings) -> None:
        self._rows = rows
        self._warnings = warnings
        self._stock_columns = [
            column
            for column in rows.columns
            if column.field == "on_hand" and column.index in rows.filled
        ]

    def implies_no_stock(self, row: Row, *, is_tracked: bool) -> bool:
        """Check for a tracked row, or Excel's dash for 0, in a list that has counts."""
        return any(is_tracked or row.has_dash(column) for column in self._stock_columns)

    def published(self, row: Row) -> bool | None:
        """Read a web shop's columns for the status of a whole product."""
        return _all(*(one.read("published", _published) for _, one in row.each("published")))

    def on_sale(self, row: Row, *, published: bool | None) -> bool | None:
        archived = row.read("archived", read_boolean)
        return _all(
            published,
            self.published(row) if "parent" in row.cells else None,
            row.read("on_sale", lambda _: self._flag(row, "on_sale")),
            None if archived is None else not archived,
            *(
                self._lenient_flag(one, "status")
                for _, one in row.each("status")
                if one.word("status") not in SOLD_OUT | NOT_COUNTED
            ),
        )

    def tracks_stock(self, row: Row, *, has_count: bool) -> bool | None:
        """Read whether the stock is counted; ``None`` if the row does not say."""
        if self._rows.layout is SHOPIFY and "track_stock" in self._rows.fields:
            return "track_stock" in row.cells or has_count  # it names the tracker, or is empty
        made_to_order = self._lenient_flag(row, "made_to_order")
        has_word = row.word("on_hand") in NOT_COUNTED or (
            row.word("status") in NOT_COUNTED and not has_count
        )
        return _all(
            self._lenient_flag(row, "track_stock"),
            None if made_to_order is None else not made_to_order,
            False if has_word else None,
        )

    def _flag(self, row: Row, name: str) -> bool:
        column, cell = row.cells[name][0]
        says_tidak = column.index in self._rows.with_y or re.search(r"(?i)y ?/ ?t", column.title)
        return False if row.word(name) == "t" and says_tidak else _status(cell)

    def _lenient_flag(self, row: Row, name: str) -> bool | None:
        """Read a column whose header can also mean something else, so that no row fails on it."""
        if name not in row.cells:
            return None
        try:
            return self._flag(row, name)
        except BadCell:
            detail = (
                f"a cell of {row.cells[name][0][0].name!r} is neither yes nor no, and was not read"
            )
            self._warnings.add("status_not_read", detail, row.number)
            return None


class RowNotes:
    """Finds the cells that may say that a row is not for sale.

    A status in an unread column's header or cell is evidence. So is a column of yes and no, a
    column of remarks that most rows lack, and a mark in the name.
    """

    def __init__(self, rows: Rows) -> None:
        self._is_own_list = rows.layout is PRODUCTS
        # under another header than our own, such as "Ket", descriptions may be remarks
        descriptions = (column for column in rows.columns if column.field == "description")
        texts = [each for each in descriptions if each.title != each.field and not each.is_mapped]
        self._flags: dict[Column, set[bool | None]] = {
            column: set()
            for column in rows.columns
            if self._is_own_list and (column.is_unread or column in texts)
        }
        self._surplus: Counter[Column] = Counter()
        """The filled cells of each column, less its empty ones."""
        for row in rows if self._flags else ():
            for column, flags in self._flags.items():
                cell = row.unread_cell(column)
                flags.add(False if cell is None else _yes_or_no(cell))
                self._surplus[column] += -1 if cell is None else 1

    def read(self, row: Row) -> list[str]:
        """List a row's notes. A remark follows its column's name and a tab."""
        notes = marks_in(str(row.cell("name") or "")) if self._is_own_list else []
        for column in self._flags:
            cell = row.unread_cell(column)
            if cell is not None and column.is_unread and self._may_hide(column, cell):
                notes.append(f"{column.name}: {str(cell).lower()}")
            elif self._surplus[column] <= 0 and _is_remark(column, cell):
                notes.append(f"{column.name}\t{' '.join(str(cell).split())}")
        return notes

    def _may_hide(self, column: Column, cell: Cell) -> bool:
        flags = self._flags[column]
        if None in flags:  # its 0 and 1 are numbers
            word = str(cell).lower()
            return word in SOLD_OUT or _STATUSES.get(word) is False

        status = _named_status(column)
        return flags == {True, False} if status is None else _yes_or_no(cell) != status


def may_be_status(text: str) -> bool:
    """Check for a word of a status, as in "PO besok" or "belum ready"."""
    words = header_words(text)
    phrase = " ".join(words)
    statuses = SOLD_OUT | NOT_COUNTED | _STATUSES.keys()
    return not _STATUSES.get(phrase) and any(f" {each} " in f" {phrase} " for each in statuses)


def _is_remark(column: Column, cell: Cell | None) -> bool:
    """Check for a text that is no figure, date, yes or no, and is too short to describe goods."""
    if type(cell) is not str or is_number(cell) or _yes_or_no(cell) is not None:
        return False
    return cell.lower() not in SOLD_OUT and (column.is_unread or len(cell.split()) <= _REMARK_WORDS)


def _named_status(column: Column) -> bool | None:
    """Return whether a yes means on sale, if the header has a status such as "hidden"."""
    words = header_words(column.title)
    return next((_STATUSES[text] for text in (" ".join(words), *words) if text in _STATUSES), None)


def _yes_or_no(cell: Cell) -> bool | None:
    with suppress(BadCell):
        return read_boolean(cell)
    return None


def _all(*flags: bool | None) -> bool | None:
    given = [flag for flag in flags if flag is not None]
    return all(given) if given else None


def _status(cell: Cell) -> bool:
    status = _STATUSES.get(read_keyword(cell))
    return read_boolean(cell) if status is None else status


def _published(cell: Cell) -> bool:
    return read_keyword(cell) not in _UNPUBLISHED and _status(cell)
