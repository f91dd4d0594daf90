"""Decides what an imported row's price of 0, missing price or sale price does to its variant."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from functools import partial
from typing import Any, Final

from commerce_agent.application.services.imports.options import Repair
from commerce_agent.application.services.imports.products import UNPRICED
from commerce_agent.application.services.imports.repairs.consent import Repairs
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.domain.entities.catalogue.variant import Variant, awaits_price
from commerce_agent.domain.services.catalogue.price_warnings import PriceWarning, price_warning
from commerce_agent.domain.services.imports.cells import read_money
from commerce_agent.domain.services.text.money_format import in_major_units
from commerce_agent.domain.value_objects.catalogue.prices import SalePrice
from shared.kernel.money import Money

SALE_DAYS: Final = 30
"""The length of a sale whose row gives no last day."""
_NO_SALE: Final = (
    "a sale price was not imported: it is not below the price, is very low, or does not apply today"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class PriceRules:
    """The rules for one file. Each takes a row's values and its variant, if that exists."""

    currency: str
    today: date
    """In the shop's time zone."""
    repairs: Repairs
    warnings: Warnings
    has_prices: bool
    """The file has a column of prices."""
    states_on_sale: bool
    """The file is in our own format, where ``on_sale`` is meant even beside a price of 0."""

    def apply(
        self, number: int, values: Mapping[str, Any], old: Variant | None, *, was_on_sale: bool
    ) -> Mapping[str, Any]:
        """Return the values with the ``price``, ``on_sale`` and ``sale`` to store."""
        result = dict(values)
        ask = partial(self.repairs.ask, row=number, before=values.get("name", values["sku"]))
        if old is None and "price" not in values:
            is_named = self.has_prices and "name" in values
            if is_named and (values[UNPRICED] or ask(Repair.MISSING_PRICE)):
                result |= {"price": Money(0, self.currency), "on_sale": False}
            return result

        is_zero = "price" in values and not values["price"].amount
        erases_price = is_zero and old and old.price.amount
        if erases_price and ask(Repair.PRICE_ERASED):
            del result["price"]
        price: Money = result["price"] if "price" in result or old is None else old.price.rounded()

        is_stated = "on_sale" in values
        is_given_away = not price.amount and values.get("on_sale", old is None)
        is_meant = self.states_on_sale and is_stated
        if is_given_away and not (was_on_sale or is_meant) and ask(Repair.ZERO_PRICE):
            result["on_sale"] = False
        was_waiting = old and not was_on_sale and awaits_price(old.price, active=old.active)
        if was_waiting and price.amount and not is_stated and ask(Repair.NEWLY_PRICED):
            result["on_sale"] = True

        if "sale_price" in values and (sale := self._sale(number, values, price, old)):
            result["sale"] = sale
        return result

    def _sale(
        self, number: int, values: Mapping[str, Any], regular: Money, old: Variant | None
    ) -> SalePrice | None:
        price = read_money(values["sale_price"], self.currency)
        if price == regular:
            return None
        first_day = date.fromisoformat(values.get("sale_first_day", str(date.min)))
        last_day = date.fromisoformat(values.get("sale_last_day", str(date.max)))
        doubt = price_warning(price, regular)
        is_lower = 0 < price.amount < regular.amount and doubt is not PriceWarning.TINY
        if not is_lower or not first_day <= self.today <= last_day:
            self.warnings.add("sale_not_imported", _NO_SALE, number)
            return None
        same_sale = old.sale if old and old.sale and old.sale.price == price else None
        if doubt is PriceWarning.LARGE_CHANGE and not same_sale:
            example = (in_major_units(regular), in_major_units(price))
            if not self.repairs.ask(Repair.LARGE_DISCOUNT, number, *example):
                return None
        if "sale_last_day" in values:
            return SalePrice(price=price, last_day=last_day)
        if same_sale:
            return same_sale
        detail = f"a sale price has no last day, so it lasts {SALE_DAYS} days"
        self.warnings.add("sale_end_assumed", detail, number)
        return SalePrice(price=price, last_day=self.today + timedelta(days=SALE_DAYS))
