"""Read a catalogue's prices, costs, counts and weights."""

import re
from contextlib import suppress
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from typing import Final, NamedTuple

from commerce_agent.application.services.imports.layouts import PRODUCTS
from commerce_agent.application.services.imports.options import ParseRequest, Repair
from commerce_agent.application.services.imports.product_flags import NOT_COUNTED
from commerce_agent.application.services.imports.repairs.consent import Repairs
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.rows import Row, Rows
from commerce_agent.application.services.imports.statements.dates import read_date
from commerce_agent.application.services.imports.units.row_units import may_have_fractions
from commerce_agent.domain.entities.catalogue.variant import MAX_STOCK
from commerce_agent.domain.services.imports.cells import (
    SOLD_OUT,
    BadCell,
    Cell,
    bare_number,
    possible_values,
    read_count,
    read_grams,
    read_money,
    read_number,
)
from commerce_agent.domain.services.imports.number_format import (
    MIN_RUPIAH_PRICE,
    AmbiguousNumber,
    NumberColumn,
)
from commerce_agent.domain.services.text.money_format import in_major_units
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from shared.kernel.errors import Detail

_WITH_UNIT: Final = re.compile(r"(\d{1,3})(?:[.,]\d{1,2})? ?[a-z]{2,10}\.?", re.IGNORECASE)
"""Matches a count such as "12 box" or "2,5 kg"."""
_RANGE: Final = re.compile(r"(\d{4}-\d\d-\d\d)[^/]*/(\d{4}-\d\d-\d\d).*")
"""Matches the days of a sale in a Meta feed."""


class _Remedy(NamedTuple):
    repair: Repair
    value: Decimal | None
    """``None`` leaves the cell out."""


class ProductNumbers:
    """Reads all rows once to infer the formats, then converts one row at a time."""

    def __init__(
        self, rows: Rows, request: ParseRequest, warnings: Warnings, repairs: Repairs
    ) -> None:
        self._repairs = repairs
        self._rows = rows
        self._currency = request.currency
        self._warnings = warnings
        given = request.options.number_format
        self._given_sign = given.sign if given else ""
        self._prices = NumberColumn(request.currency)
        self._stock = NumberColumn()
        self._costs = NumberColumn(request.currency)
        self._sale_prices = NumberColumn(request.currency)
        self._has_tiny_prices = self._has_fractions = self._has_large_prices = False
        self._small_count = self._large_count = 0
        self.low_prices: set[int] = set()
        """The rows whose price is below Rp1.000 in a file where thousands may be missing."""
        self.has_counts = False
        for row in rows:
            for _, price in row.cells.get("price", ()):
                self._observe_price(self._as_typed(price))
            if (stock := row.cell("on_hand")) is not None:
                self._stock.observe(stock)
                self.has_counts |= any(map(str.isdigit, str(stock)))
            if (cost := row.cell("cost")) is not None:
                self._costs.observe(self._as_typed(cost))
            if (sale_price := row.cell("sale_price")) is not None:
                self._sale_prices.observe(self._as_typed(sale_price))
        self._is_mostly_small = (
            self._currency == "IDR" and not given and self._small_count > self._large_count
        )
        self._is_in_thousands = self._is_mostly_small and rows.layout is PRODUCTS
        self._stock_hint = rows.layout.decimal_sign or self._prices.usual_sign

    def price(self, row: Row) -> Decimal | None:
        """Read the price in major units."""
        cell = row.cell("price")
        remedy = None if cell is None else self._price_remedy(cell, row)
        if remedy and self._is_accepted(remedy, row, "price"):
            return remedy.value
        return row.read("price", lambda cell: self._price(cell, row))

    def sale(self, row: Row) -> dict[str, Cell | None]:
        """Read the sale price and its days. Unclear ones do not keep the row out."""
        if (cell := row.cell("sale_price")) is None:
            return {}
        typed = self._as_typed(cell)
        with suppress(BadCell, ValueError, ArithmeticError):
            sign = self._given_sign or self._sale_prices.decimal_sign(typed, hint=self._stock_hint)
            price = read_number(typed, self._currency, sign)
            is_scaled = self._repairs.is_accepted(Repair.PRICE_IN_THOUSANDS)
            if is_scaled and self._is_in_thousands and price < 1000:
                price *= 1000
            return {"sale_price": self._rounded(price), **_sale_days(row)} if price else {}
        detail = "a sale price was not imported: it or its days could not be read"
        self._warnings.add("sale_not_imported", detail, row.number)
        return {}

    def cost(self, row: Row) -> Decimal | None:
        """Read the cost in major units. One that cannot be read does not keep the row out."""
        if "cost" not in row.cells:
            return None
        column, cell = row.cells["cost"][0]
        typed = self._as_typed(cell)
        with suppress(BadCell):
            sign = self._given_sign or self._costs.decimal_sign(typed, hint=self._stock_hint)
            # a till's average cost can have a fraction that the currency does not have
            cost = Decimal(in_major_units(read_money(typed, self._currency, sign, rounded=True)))
            if column.title == "cost":  # our own export
                return cost
            if self._currency != "IDR" or not 0 < cost < MIN_RUPIAH_PRICE:
                return cost or None  # tills write 0 for an unknown cost
        detail = "the cost was not imported: write it out as a number, without separators"
        self._warnings.add("cost_not_imported", detail, row.number)
        return None

    def term(self, row: Row, name: str) -> Decimal | None:
        """Read a lead time or a minimum quantity. An unclear one does not keep the row out."""
        if name not in row.cells:
            return None
        if match := re.fullmatch(
            r"(\d{1,5})(?:\.0{1,2})?(?: ?(?:hari|days?|pcs))?", row.word(name)
        ):
            return Decimal(match[1]) if name == "lead_days" else Decimal(match[1]) or None
        detail = "a lead time or minimum quantity was not imported: write a whole number"
        self._warnings.add("term_not_imported", detail, row.number)
        return None

    def stock(self, row: Row) -> Decimal | None:
        """Read the quantity on hand; ``None`` if the row does not give it."""
        # in WooCommerce, "parent" is stock that is shared with the other variations
        if row.word("on_hand") in ("parent", *NOT_COUNTED):
            return None
        cell = row.cell("on_hand")
        if cell is not None and (quantity := self._in_units(cell, row)) is not None:
            return quantity
        remedy = None if cell is None else self._stock_remedy(cell, row)
        if remedy and self._is_accepted(remedy, row, "on_hand"):
            return remedy.value
        count = row.read("on_hand", lambda cell: self._count(cell, row))
        is_out = row.word("in_stock") in (*SOLD_OUT, "0", "discontinued")
        if count is None and (is_out or row.word("status") in SOLD_OUT):
            return Decimal(0)
        return None if count is None else Decimal(count)

    def weight(self, row: Row) -> Decimal | None:
        """Read the weight in grams. One that cannot be read does not keep the row out."""
        if "weight_grams" not in row.cells:
            return None
        column, cell = row.cells["weight_grams"][0]
        grams = read_grams(cell, f"{self._rows.labels.get('weight_grams', '')} {column.title}")
        if grams is None:
            detail = "the weight was not imported: write it with its unit, such as 250 g or 1.5 kg"
            self._warnings.add("weight_not_imported", detail, row.number)
        return Decimal(grams) if grams else None

    def _in_units(self, cell: Cell, row: Row) -> Decimal | None:
        """Read a stock such as "2,5" or "6 dus" that only the row's unit makes valid."""
        if not row.cells.keys() & {"unit", "step"}:
            return None
        if isinstance(cell, str):
            cell = cell.lower().removesuffix(row.word("unit")).strip()

        step = row.cell("step")
        step_sign = step[1:2] if isinstance(step, str) and step.startswith(("0.", "0,")) else ""
        with suppress(BadCell):
            has_two_readings = len(possible_values(str(cell))) > 1
            sign = step_sign if step_sign and has_two_readings else self._stock_sign(cell)
            quantity = read_number(cell, "", sign)
            if quantity <= MAX_STOCK and (may_have_fractions(row) or not quantity % 1):
                return quantity
        return None

    def _observe_price(self, cell: Cell) -> None:
        self._prices.observe(cell)
        values = possible_values(bare_number(str(cell), self._currency)).values()
        if values and max(values) < 1000:
            self._has_tiny_prices |= 0 < max(values) < MIN_RUPIAH_PRICE
            self._has_fractions |= max(values) % 1 != 0
            self._small_count += max(values) > 0
        else:
            self._has_large_prices = True
            self._large_count += any(map(str.isdigit, str(cell)))

    def _is_accepted(self, remedy: _Remedy, row: Row, name: str) -> bool:
        after = "" if remedy.value is None else remedy.value
        return self._repairs.ask(remedy.repair, row.number, row.cell(name), after)

    def _price_remedy(self, cell: Cell, row: Row) -> _Remedy | None:
        """Propose a price for a cell that is a fault, or that seems to lack its thousands."""
        try:
            amount = read_number(self._as_typed(cell), self._currency, self._price_sign(cell))
            rounded = self._rounded(amount)
        except BadCell, ArithmeticError:
            # other figures, such as a range or another currency, need a person
            is_no_price = re.fullmatch(r"-[\d.,]+|#.*|\D*", str(cell))
            has_prices = self._small_count or self._large_count
            return _Remedy(Repair.MISSING_PRICE, None) if is_no_price and has_prices else None
        if self._currency == "IDR" and 0 < amount < 1000 and not self._given_sign:
            if self._is_in_thousands:
                return _Remedy(Repair.PRICE_IN_THOUSANDS, self._rounded(amount * 1000))
            if self._is_mostly_small or not self._may_lack_thousands(cell, row):
                return None
            if amount < MIN_RUPIAH_PRICE:
                return _Remedy(Repair.MISSING_PRICE, None)
            if amount == rounded:
                return _Remedy(Repair.SMALL_PRICE, rounded)
        return None if amount == rounded else _Remedy(Repair.PRICE_FRACTION, rounded)

    def _stock_remedy(self, cell: Cell, row: Row) -> _Remedy | None:
        """Propose a count for a cell that is a fault."""
        try:
            is_count = self._count(cell, row) <= MAX_STOCK
        except AmbiguousNumber:
            return None  # the number format settles it
        except BadCell:
            text = bare_number(str(cell))
            if re.fullmatch(r"- ?\d[\d.,]*|\d[\d.,]*-|\(\d[\d.,]*\)", text):
                return _Remedy(Repair.NEGATIVE_STOCK, Decimal(0))
            if match := _WITH_UNIT.fullmatch(text):
                return _Remedy(Repair.STOCK_FRACTION, Decimal(match[1]))
            with suppress(BadCell):
                whole = int(read_number(cell, "", self._stock_sign(cell)))
                return _Remedy(Repair.STOCK_FRACTION, Decimal(whole))
            is_count = False
        return None if is_count else _Remedy(Repair.UNREADABLE_STOCK, None)

    def _rounded(self, amount: Decimal) -> Decimal:
        return amount.quantize(Decimal(1).scaleb(-minor_digits(self._currency)), ROUND_HALF_UP)

    def _price_sign(self, cell: Cell) -> str:
        hint = self._rows.layout.decimal_sign
        return self._given_sign or self._prices.decimal_sign(self._as_typed(cell), hint=hint)

    def _stock_sign(self, cell: Cell) -> str:
        return self._given_sign or self._stock.decimal_sign(cell, hint=self._stock_hint)

    def _price(self, cell: Cell, row: Row) -> Decimal:
        money = read_money(self._as_typed(cell), self._currency, self._price_sign(cell))
        price = Decimal(in_major_units(money))
        if isinstance(cell, Decimal) and price != cell:
            detail = "prices that Excel holds as 18.000 with a decimal point were read as 18000"
            self._warnings.add("price_read_as_thousands", detail, row.number)
        elif self._currency == "IDR" and 0 < price < 1000:
            self._check_low_price(price, cell, row)
        return price

    def _may_lack_thousands(self, cell: Cell, row: Row) -> bool:
        """An English Excel turns a typed 18.000 into 18, and 12.500 into 12.5."""
        is_own_format = row.cells["price"][0][0].title == "price"
        from_excel = self._has_tiny_prices and isinstance(cell, Decimal) and not is_own_format
        return (from_excel or self._has_fractions) and not self._given_sign

    def _check_low_price(self, price: Decimal, cell: Cell, row: Row) -> None:
        is_doubtful = self._is_in_thousands or (price < MIN_RUPIAH_PRICE and not self._given_sign)
        if self._may_lack_thousands(cell, row) or is_doubtful:
            detail = Detail(
                "the price is %(price)s, which may have been typed as %(price)s.000: write it"
                " out without separators, or set the number format if it really is Rp%(price)s",
                price=price,
            )
            raise AmbiguousNumber(detail)
        if self._has_tiny_prices or not self._has_large_prices:
            self.low_prices.add(row.number)

    def _as_typed(self, cell: Cell) -> Cell:
        """A rupiah price that a workbook shows with three decimals is judged like that text."""
        shows_three = isinstance(cell, Decimal) and cell.as_tuple().exponent == -3
        return str(cell) if shows_three and self._currency == "IDR" else cell

    def _count(self, cell: Cell, row: Row) -> int:
        text = bare_number(str(cell)).lower()
        if text in SOLD_OUT:
            return 0
        if text[:1] == "-" and text[1:2].isdigit() and self._rows.layout is not PRODUCTS:
            self._warnings.add("negative_stock", "negative stock was read as 0", row.number)
            return 0
        return read_count(cell, self._stock_sign(cell))


def _sale_days(row: Row) -> dict[str, str]:
    """Read a sale's first and last day in ISO format. Raises `ValueError`."""
    cells = {name: row.cell(name) for name in ("sale_first_day", "sale_last_day")}
    if match := _RANGE.fullmatch(str(cells["sale_last_day"])):
        cells = dict(zip(cells, match.groups(), strict=True))
    days = {}
    for name, cell in cells.items():
        if cell is not None:
            written = read_date(cell)
            if written is None or written.year is None:
                raise ValueError(cell)
            days[name] = date(written.year, written.month, written.day).isoformat()
    return days
