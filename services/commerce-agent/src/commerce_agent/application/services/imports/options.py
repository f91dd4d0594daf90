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
    DUPLICATE_ROW = "duplicate_row"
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
    declined_repairs: tuple[Repair, ...] = ()
    """Those that a program has answered with no, so that they are no open questions."""
    counts_stock: bool | None = None
    """The owner's answer to "Do you count stock?" for this file."""
    directions: Mapping[str, int] = field(default_factory=dict)
    """For a statement: 1 for each word of its type column that means money in, -1 for out.
    The key `ALL_LINES` gives the direction of the amounts that have no sign."""
    answers: Mapping[str, Answer] = field(default_factory=dict)
    """By the key of each `Question`. They are stored for later lists."""
    sells_out_unlisted: bool | None = None
    """Mark the uncounted variants that the file lacks as sold out."""
    prices: Mapping[str, str] = field(default_factory=dict)
    """By `PriceQuestion.key`, the price in major units of a line that has no clear one."""
    confirms_prices: bool | None = None
    """Import the prices that may be typing errors. Their rows wait otherwise."""
    answered_keys: Sequence[str] = ()
    """The keys of a program's answers, so that the report can name those that were not used."""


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
