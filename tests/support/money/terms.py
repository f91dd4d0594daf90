"""What a basket costs on the terms of one moment. It imports no product code."""

from dataclasses import dataclass, field, replace
from fractions import Fraction
from math import floor

PRICES = {"BOLU": 47_500, "LAPIS": 31_333}
WHOLESALE, WHOLESALE_FROM = {"BOLU": 43_000, "LAPIS": 27_777}, 4
CUSTOM, CUSTOM_PRICE = "Gift wrap", 15_000
VOUCHER_PERCENT, VOUCHER_FROM = 15, 90_000
DEPOSIT_PERCENT, DEPOSIT_FROM = 30, 150_000
SHIPPING, COD_FEE, COIN = 12_000, 2_000, 500


def rounded(number):
    return floor(number + Fraction(1, 2))


def percent(rate, amount):
    return rounded(Fraction(rate * amount, 100))


@dataclass(frozen=True)
class Bill:
    prices: dict
    subtotal: int
    discount: int
    tax: int
    goods: int
    """What the customer pays for the items, with their tax."""
    total: int
    deposit: int

    def share(self, units):
        return Fraction(sum(self.prices[sku] * n for sku, n in units.items()), self.subtotal)


@dataclass(frozen=True)
class Terms:
    prices: dict
    """The regular or the sale price."""
    wholesale: dict
    tax: int
    includes_tax: bool = False
    cod_percent: int = 0
    method: str | None = None
    shipping: int = 0
    has_voucher: bool = False
    kept_rates: dict = field(default_factory=dict)
    """A replacement's discount by SKU, and under ``None`` that of its original."""

    def bill(self, units):
        prices = {**self.prices, CUSTOM: CUSTOM_PRICE}
        if sum(units[sku] for sku in PRICES) >= WHOLESALE_FROM:
            prices |= {sku: min(price, prices[sku]) for sku, price in self.wholesale.items()}
        subtotal = sum(prices[sku] * n for sku, n in units.items())
        discount = 0
        if rates := self.kept_rates:
            discount = rounded(sum(rates.get(k, rates[None]) * prices[k] * units[k] for k in units))
        elif self.has_voucher and subtotal >= VOUCHER_FROM:
            discount = percent(VOUCHER_PERCENT, subtotal)
        goods = subtotal - discount
        tax = rounded(Fraction(goods * self.tax, 100 + self.tax * self.includes_tax))
        goods += 0 if self.includes_tax else tax
        total, deposit = goods + self.shipping, 0
        if self.method == "cod":
            total += COD_FEE + percent(self.cod_percent, total)
        if self.method in ("cash", "cod"):
            total = rounded(Fraction(total, COIN)) * COIN
        elif self.method and total >= DEPOSIT_FROM:
            deposit = percent(DEPOSIT_PERCENT, total)
        return Bill(prices, subtotal, discount, tax, goods, total, deposit)

    def of_replacement(self, bill):
        """Keep an order's unit prices, its tax and the share that its discount took off."""
        rate = self.kept_rates.get(None, Fraction(bill.discount, bill.subtotal))
        kept = Terms(bill.prices, {}, self.tax, self.includes_tax)
        return replace(kept, kept_rates={None: rate})
