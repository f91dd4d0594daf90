"""The lines of a list that have no clear price, and the prices that a program gives them."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, replace
from decimal import Decimal

from commerce_agent.application.services.imports.options import BadImportOption
from commerce_agent.application.services.imports.reading.rows import ListRow, ReadList
from commerce_agent.application.services.imports.updates.shop import ShopNames
from commerce_agent.domain.services.imports.cells import BadCell, make_sku, read_money
from commerce_agent.domain.services.imports.names import Name
from commerce_agent.domain.services.imports.price_lines import read_around_price, says_sold_out
from commerce_agent.domain.services.imports.unit_cells import takes_fractions


@dataclass(frozen=True, slots=True)
class PriceQuestion:
    key: str
    """Its key in `ImportOptions.prices`."""
    name: Name
    has_figure: bool = True
    """False for a line without anything like a price, which may be a greeting."""


class NewPrices:
    """Finds the lines without a price that may be new goods, and enters the answers in the list.

    An answered line then counts as any other with a price. Raises `BadImportOption`.
    """

    def __init__(
        self, found: ReadList, shop: ShopNames, prices: Mapping[str, str], currency: str
    ) -> None:
        unpriced = {
            number: _as_goods(row, currency)
            for number, row in found.rows.items()
            if row.price is None and not says_sold_out(row.name)
        }
        skus = {number: make_sku(row.name, row.variant) for number, row in unpriced.items()}
        uses = Counter(skus.values())

        self.questions: dict[int, PriceQuestion] = {}
        """By row number."""
        rows = dict(found.rows)
        for number, row in unpriced.items():
            sku = skus[number]
            known, rest = shop.find_at_start(row.name)
            if known and (not rest or known.row.sku == sku):
                continue

            key = sku if uses[sku] == 1 else f"{sku}:{number}"
            name = Name(f"{row.name} {row.variant}".strip(), row.unit)
            self.questions[number] = PriceQuestion(key, name, row.has_unclear_price)
            if key in prices:
                rows[number] = _priced(row, prices[key], currency)
        self.answered = replace(found, rows=rows)


def _as_goods(row: ListRow, currency: str) -> ListRow:
    """Take the unclear price out of an unread line's name."""
    read = None if row.has_unclear_price else read_around_price(row.name, currency)
    if read is None:
        return row
    return replace(
        row,
        name=read.name,
        unit=read.unit,
        is_weighed=takes_fractions(read.unit),
        notes=(*read.notes, *row.notes),
        has_unclear_price=True,
    )


def _priced(row: ListRow, answer: str, currency: str) -> ListRow:
    try:
        price = read_money(Decimal(answer), currency)
    except BadCell as error:
        raise BadImportOption(error.detail) from error
    return replace(row, price=price, has_unclear_price=False)
