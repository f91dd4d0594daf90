"""Read whether a catalogue's row is on sale, and whether its stock is counted."""

import re
from typing import Final

from commerce_agent.application.services.imports.layouts import SHOPIFY
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.rows import Row, Rows
from commerce_agent.domain.services.imports.cells import BadCell, Cell, read_boolean, read_keyword

SOLD_OUT: Final = frozenset(
    {"habis", "stok habis", "kosong", "sold out", "out of stock", "out_of_stock"}
)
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


def _all(*flags: bool | None) -> bool | None:
    given = [flag for flag in flags if flag is not None]
    return all(given) if given else None


def _status(cell: Cell) -> bool:
    status = _STATUSES.get(read_keyword(cell))
    return read_boolean(cell) if status is None else status


def _published(cell: Cell) -> bool:
    return read_keyword(cell) not in _UNPUBLISHED and _status(cell)
