"""The repairs that a file needs, and whether the caller has accepted each."""

from collections.abc import Collection, Iterable
from dataclasses import replace
from typing import Final

from commerce_agent.application.services.imports.options import Repair
from commerce_agent.application.services.imports.report import MAX_WARNING_ROWS, RepairOffer

_DETAILS: Final = {
    Repair.VARIANT_COLUMN: "names repeat, and an unread column tells the rows apart:"
    " it names their variants",
    Repair.DUPLICATE_ROW: "a row repeats an earlier one: it is skipped",
    Repair.BAD_CODE: "a SKU is too long, or has characters other than letters, digits and . _ / -:"
    " it is rewritten",
    Repair.MISSING_CODE: "a SKU is empty, or a spreadsheet has damaged it:"
    " one is made from the name",
    Repair.SHARED_CODE: "different rows have the same SKU: each gets its names after it",
    Repair.PRICE_FRACTION: "a price has a fraction that the currency does not have: it is rounded",
    Repair.PRICE_IN_THOUSANDS: "the prices seem to be in thousands: they are multiplied by 1000",
    Repair.SMALL_PRICE: "a few prices are below Rp1.000: they are read as written",
    Repair.MISSING_PRICE: "a row has no usable price: a new variant is imported off sale,"
    " and a known one keeps its price",
    Repair.ZERO_PRICE: "the price is 0: the variant is imported off sale",
    Repair.PRICE_ERASED: "the price is 0, but the variant has one: it keeps its price",
    Repair.NEWLY_PRICED: "a variant that is off sale at 0 gets a price: it is put on sale",
    Repair.LARGE_DISCOUNT: "a sale price is less than half of the price, so it may be the amount"
    " off: the sale is started at that price",
    Repair.NEGATIVE_STOCK: "the stock is negative: it is read as 0",
    Repair.STOCK_FRACTION: "the stock has a fraction or a unit: its whole number is read",
    Repair.UNREADABLE_STOCK: "the stock is no count: the row is imported without it",
    Repair.LONG_TEXT: "a text is too long or has control characters: it is cut or cleaned",
}
_MAX_EXAMPLE_LENGTH: Final = 60


class Repairs:
    """Collects the repairs that one reading of a file needs."""

    def __init__(self, accepted: Collection[Repair]) -> None:
        self._accepted = accepted
        self._rows: dict[Repair, set[int]] = {}
        self._first: dict[Repair, RepairOffer] = {}

    def is_accepted(self, repair: Repair) -> bool:
        return repair in self._accepted

    def ask(
        self, repair: Repair, row: int, before: object, after: object = "", *, column: str = ""
    ) -> bool:
        """Record that a row needs a repair, and return whether it may be made."""
        self._rows.setdefault(repair, set()).add(row)
        if repair not in self._first:
            self._first[repair] = RepairOffer(
                code=repair,
                detail=_DETAILS[repair] + (f" (column {column!r})" if column else ""),
                accepted=self.is_accepted(repair),
                rows=[],
                count=0,
                column=column,
                before=str(before)[:_MAX_EXAMPLE_LENGTH],
                after=str(after)[:_MAX_EXAMPLE_LENGTH],
            )
        return self.is_accepted(repair)

    def summary(self, earlier: Iterable[RepairOffer] = ()) -> list[RepairOffer]:
        """List one offer for each cause. ``earlier`` offers concern other rows of the same file."""
        offers = {Repair(offer.code): offer for offer in earlier}
        for repair, rows in self._rows.items():
            offer = offers.get(repair, self._first[repair])
            first_rows = sorted({*offer.rows, *rows})[:MAX_WARNING_ROWS]
            offers[repair] = replace(offer, rows=first_rows, count=offer.count + len(rows))
        return [offers[repair] for repair in Repair if repair in offers]
