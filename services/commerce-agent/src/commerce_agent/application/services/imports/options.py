"""Import options, which override what is otherwise detected from the file."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.imports.number_format import NumberFormat
from commerce_agent.domain.services.imports.updates import Answer
from shared.kernel.errors import Detail, Invalid

IGNORE: Final = "ignore"
"""In a column mapping: do not read this column."""


class BadImportOption(Invalid):
    code = "bad_import_option"
    message = "The column mapping, sheet or encoding does not fit this file."


class ListKind(StrEnum):
    """The kind of records in a file."""

    PRODUCTS = "products"
    CUSTOMERS = "customers"
    TRACKING = "tracking"
    STATEMENT = "statement"


class Repair(StrEnum):
    """A cause of faults in a catalogue, which has one remedy. They are listed in this order."""

    VARIANT_COLUMN = "variant_column"
    PRICE_IN_THOUSANDS = "price_in_thousands"
    PRICE_FRACTION = "price_fraction"
    SMALL_PRICE = "small_price"
    MISSING_PRICE = "missing_price"
    PRICE_ERASED = "price_erased"
    NEWLY_PRICED = "newly_priced"
    LARGE_DISCOUNT = "large_discount"
    BAD_CODE = "bad_code"
    MISSING_CODE = "missing_code"
    SHARED_CODE = "shared_code"
    SHARED_NAME = "shared_name"
    DUPLICATE_ROW = "duplicate_row"
    SPLIT_STOCK = "split_stock"
    NEGATIVE_STOCK = "negative_stock"
    STOCK_FRACTION = "stock_fraction"
    UNREADABLE_STOCK = "unreadable_stock"
    LONG_TEXT = "long_text"
    ZERO_PRICE = "zero_price"


DEFAULT_REPAIRS: Final = (Repair.ZERO_PRICE,)
"""Nothing is given away unless the owner says so."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportOptions:
    """Each option replaces something that is otherwise detected."""

    columns: Mapping[str, str] = field(default_factory=dict)
    """Field names by header, or by position as in ``#3``."""
    sheet: str | None = None
    number_format: NumberFormat | None = None
    encoding: str | None = None
    repairs: tuple[Repair, ...] = DEFAULT_REPAIRS
    """The repairs that the caller accepts."""
    detects_sale_prices: bool = True
    """If false, sale prices are read only if ``columns`` names their column."""
    accepts_suggestions: bool = False
    """For products: choose unknown columns by their cells, read units and plain text, and do not
    count new variants that have no stock figure."""
    counts_stock: bool | None = None
    """With suggestions, the owner's answer to "Do you count stock?" for this file."""
    directions: Mapping[str, int] = field(default_factory=dict)
    """For a statement: 1 for each word of its type column that means money in, -1 for out.
    The key `ALL_LINES` gives the direction of a file that has none of its own."""
    updates_shop: bool = False
    """With suggestions: read every sheet, and treat the file as `ListUpdate` describes."""
    judges_list: bool = False
    """With ``updates_shop``: identify goods by any column of codes, and never by their position.
    Ask about no sign that marks nothing in this list."""
    answers: Mapping[str, Answer] = field(default_factory=dict)
    """By the key of each `Question`. They are stored for later lists."""
    sells_out_unlisted: bool = False
    """Mark the uncounted variants that the file lacks as sold out."""


PRESELECTED: Final = ImportOptions(accepts_suggestions=True, updates_shop=True, judges_list=True)
"""The options with which the console first previews a catalogue."""


@dataclass(frozen=True, slots=True)
class ParseRequest:
    """Everything that parsing a file depends on, apart from the file."""

    kind: ListKind
    options: ImportOptions
    currency: str = ""
    max_rows: int | None = None
    """A file far above this is not read to its end. It has no rows, and ``expected`` is higher."""
    today: date | None = None
    """The shop's day, for dates that have no year."""
    password: str = field(default="", repr=False)
    """Opens a locked statement. It is never written to a file."""
    account_numbers: Sequence[str] = ()
    """The accounts to look for in a statement that has several."""

    @property
    def suggests(self) -> bool:
        return self.kind is ListKind.PRODUCTS and self.options.accepts_suggestions


def parse_answers(pairs: Iterable[str]) -> dict[str, Answer]:
    """Read ``KEY=ANSWER`` pairs. Raises `BadImportOption`."""
    parts = [pair.rpartition("=") for pair in pairs]
    if not all(key and answer in set(Answer) for key, _, answer in parts):
        raise BadImportOption("write an answer as KEY=ANSWER, such as 'note:promo=on_sale'")
    return {key: Answer(answer) for key, _, answer in parts}


def parse_mapping(pairs: Iterable[str]) -> dict[str, str]:
    """Read ``HEADER=FIELD`` pairs. Raises `BadImportOption`."""
    mapping: dict[str, str] = {}
    for pair in pairs:
        header, _, name = (part.strip() for part in pair.rpartition("="))
        if not header or not name:
            detail = Detail(
                "write a column mapping as HEADER=FIELD, such as 'Harga Ecer=price', not %(pair)s",
                pair=repr(pair[:60]),
            )
            raise BadImportOption(detail)
        if mapping.setdefault(header, name.lower()) != name.lower():
            raise BadImportOption(
                Detail("the column %(header)s is mapped to two fields", header=repr(header[:60]))
            )
    return mapping
