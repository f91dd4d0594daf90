"""What a basket costs on the terms of one moment. It imports no product code."""

from dataclasses import dataclass
from fractions import Fraction
from math import ceil, floor, inf

from tests.support.money.goods import PIECES, SKUS, Goods

WHOLESALE_FROM = 4
CUSTOM = "Gift wrap"
CUSTOM_PRICE = 15_000
VOUCHER_PERCENT = 15
VOUCHER_FROM = 90_000
DEPOSIT_PERCENT = 30
DEPOSIT_FROM = 150_000
SHIPPING = 12_000
COD_FEE = 2_000
COIN = 500


def rounded(number):
    return floor(number + Fraction(1, 2))


def percent(rate, amount):
    return rounded(Fraction(rate * amount, 100))


@dataclass(frozen=True)
class Bill:
    prices: dict
    unit_worth: dict
    """Each line's amount, divided by its quantity."""
    subtotal: int
    discount: int
    tax: int
    goods: int
    """What the customer pays for the items, with their tax."""
    total: int
    deposit: int

    def share(self, units):
        return Fraction(sum(self.unit_worth[k] * n for k, n in units.items()), self.subtotal)


@dataclass(frozen=True)
class KeptDiscount:
    """A replacement's discount. It covers the exchanged units, and falls for fewer or cheaper."""

    sku: str
    count: int | Fraction
    price: int
    amount: int
    rule: tuple | None
    """The rate that gave it, and the most for one unit."""
    alike: list
    """The SKUs that it can cover."""

    def covered(self, units):
        own = min(self.count, units[self.sku])
        others = {sku: min(self.count - own, units[sku]) for sku in self.alike}
        return dict.fromkeys(SKUS, 0) | others | {self.sku: own}

    def off(self, units, prices):
        rate = Fraction(self.amount, self.price * self.count)
        return {k: rate * min(prices[k], self.price) * n for k, n in self.covered(units).items()}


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
    kept: KeptDiscount | None = None
    code: int = 0
    """The unique code, which the product chooses."""
    balance_code: int = 0
    goods: Goods = PIECES

    def amount(self, sku, price, quantity):
        """Return a line's amount, which is rounded once."""
        return rounded(price * quantity) + self.goods.extras(sku)

    def price_to_cover(self, sku, price, quantity, amount):
        """Raise a price until a line costs this much. Whole steps keep a whole price each."""
        if self.amount(sku, price, quantity) >= amount:
            return price
        extras = self.goods.extras(sku)
        steps = self.goods.steps(sku)
        if extras or price % steps or quantity * steps % 1:
            return ceil(Fraction(amount - extras, quantity))
        return ceil(Fraction(amount, quantity * steps)) * steps

    def bill(self, units):
        prices = {**self.prices, CUSTOM: CUSTOM_PRICE}
        for sku, price in self.wholesale.items():
            if sum(units[other] for other in self.goods.of_same_unit(sku)) >= WHOLESALE_FROM:
                prices[sku] = min(price, prices[sku])
        amounts = {sku: self.amount(sku, prices[sku], n) for sku, n in units.items() if n}
        unit_worth = {sku: Fraction(amount, units[sku]) for sku, amount in amounts.items()}
        subtotal = sum(amounts.values())
        discount = 0
        if self.kept:
            discount = rounded(sum(self.kept.off(units, prices).values()))
        elif self.has_voucher and subtotal >= VOUCHER_FROM:
            discount = percent(VOUCHER_PERCENT, subtotal)
        goods = subtotal - discount
        tax = rounded(Fraction(goods * self.tax, 100 + self.tax * self.includes_tax))
        goods += 0 if self.includes_tax else tax
        total = goods + self.shipping
        deposit = 0
        if self.method == "cod":
            total += COD_FEE + percent(self.cod_percent, total)
        if self.method in ("cash", "cod"):
            total = rounded(Fraction(total, COIN)) * COIN
        elif self.method and total >= DEPOSIT_FROM:
            deposit = percent(DEPOSIT_PERCENT, total) + self.code - self.balance_code
        return Bill(prices, unit_worth, subtotal, discount, tax, goods, total + self.code, deposit)

    def of_replacement(self, units, parcel, prices):
        """Keep an order's unit prices, its tax and what its discount gives the returned units."""
        sku = parcel.sku
        kept = self.kept
        rule = (Fraction(VOUCHER_PERCENT, 100), inf) if self.bill(units).discount else None
        if kept and kept.rule and kept.covered(units)[sku] == units[sku]:
            rule = kept.rule
        elif kept:
            off = kept.off(units, prices)[sku]
            rule = off / self.amount(sku, prices[sku], units[sku]), off / units[sku]
        price = prices[parcel.wanted]
        rate = min(price * rule[0], rule[1]) / price if rule else 0
        amount = rounded(rate * (price * parcel.count + self.goods.extras(parcel.wanted)))
        alike = self.goods.of_same_steps(sku)
        kept = KeptDiscount(parcel.wanted, parcel.count, price, amount, rule, alike)
        return Terms(prices, {}, self.tax, self.includes_tax, kept=kept, goods=self.goods)
