"""Read a catalogue's prices, costs, counts and weights."""

import re
from contextlib import suppress
from decimal import Decimal

from commerce_agent.application.services.imports.layouts import PRODUCTS
from commerce_agent.application.services.imports.options import ParseRequest
from commerce_agent.application.services.imports.product_flags import NOT_COUNTED, SOLD_OUT
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.rows import Row, Rows
from commerce_agent.domain.services.imports.cells import (
    BadCell,
    Cell,
    bare_number,
    possible_values,
    read_count,
    read_grams,
    read_money,
)
from commerce_agent.domain.services.imports.number_format import (
    MIN_RUPIAH_PRICE,
    AmbiguousNumber,
    NumberColumn,
)
from commerce_agent.domain.services.text.money_format import in_major_units
from shared.kernel.errors import Detail


class ProductNumbers:
    """Reads all rows once to infer the formats, then converts one row at a time."""

    def __init__(self, rows: Rows, request: ParseRequest, warnings: Warnings) -> None:
        self._rows, self._currency, self._warnings = rows, request.currency, warnings
        given = request.options.number_format
        self._given_sign = given.sign if given else ""
        self._prices, self._stock = NumberColumn(request.currency), NumberColumn()
        self._costs = NumberColumn(request.currency)
        self._has_tiny_prices = self._has_fractions = self._has_large_prices = False
        for row in rows:
            if (price := row.cell("price")) is not None:
                self._observe_price(self._as_typed(price))
            if (stock := row.cell("on_hand")) is not None:
                self._stock.observe(stock)
            if (cost := row.cell("cost")) is not None:
                self._costs.observe(self._as_typed(cost))
        self._stock_hint = rows.layout.decimal_sign or self._prices.usual_sign

    def price(self, row: Row) -> Decimal | None:
        """Read the price in major units."""
        return row.read("price", lambda cell: self._price(cell, row))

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

    def _observe_price(self, cell: Cell) -> None:
        self._prices.observe(cell)
        values = possible_values(bare_number(str(cell), self._currency)).values()
        if values and max(values) < 1000:
            self._has_tiny_prices |= 0 < max(values) < MIN_RUPIAH_PRICE
            self._has_fractions |= max(values) % 1 != 0
        else:
            self._has_large_prices = True

    def _price(self, cell: Cell, row: Row) -> Decimal:
        typed = self._as_typed(cell)
        sign = self._given_sign or self._prices.decimal_sign(
            typed, hint=self._rows.layout.decimal_sign
        )
        price = Decimal(in_major_units(read_money(typed, self._currency, sign)))
        if isinstance(cell, Decimal) and price != cell:
            detail = "prices that Excel holds as 18.000 with a decimal point were read as 18000"
            self._warnings.add("price_read_as_thousands", detail, row.number)
        elif self._currency == "IDR" and 0 < price < 1000:
            self._check_low_price(price, cell, row)
        return price

    def _check_low_price(self, price: Decimal, cell: Cell, row: Row) -> None:
        """An English Excel turns a typed 18.000 into 18, and 12.500 into 12.5."""
        is_own_format = row.cells["price"][0][0].title == "price"
        from_excel = self._has_tiny_prices and isinstance(cell, Decimal) and not is_own_format
        if (from_excel or self._has_fractions) and not self._given_sign:
            raise AmbiguousNumber(
                Detail(
                    "the price is %(price)s, which may have been typed as %(price)s.000: write it"
                    " out without separators, or set the number format if it really is Rp%(price)s",
                    price=price,
                )
            )
        if self._has_tiny_prices or not self._has_large_prices:
            detail = "the price is below Rp1.000: check that no thousands are missing"
            self._warnings.add("low_price", detail, row.number)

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
        sign = self._given_sign or self._stock.decimal_sign(cell, hint=self._stock_hint)
        return read_count(cell, sign)
