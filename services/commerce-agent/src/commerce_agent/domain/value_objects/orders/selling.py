"""A shop's rules for orders, stock reservations and reminders, and the fingerprint of a recap."""

import hashlib
import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from math import ceil
from typing import Protocol

from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.customers.contact import QuietHours, VipRule
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from shared.kernel.errors import Invalid

_PREFIX = re.compile(r"[A-Z0-9]{1,8}")


class BadSellingRules(Invalid):
    code = "bad_selling_rules"
    message = "The selling rules are not valid."


class _Variant(Protocol):
    @property
    def unit(self) -> Unit: ...
    @property
    def quantity_prices(self) -> Iterable[QuantityPrice]: ...


class _Product(Protocol):
    @property
    def min_quantity(self) -> int: ...
    @property
    def variants(self) -> Iterable[_Variant]: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class SellingRules:
    """A shop's order settings. Raises `BadSellingRules`, `BadShippingRule`."""

    order_prefix: str = ""
    """The prefix of order numbers; empty for the initials of the shop's name."""
    hold: timedelta = timedelta(minutes=60)
    """Time for which a confirmed, unpaid order reserves its stock."""
    most_per_line: int = 10_000
    most_holds: int = 3
    """Limit on one customer's unpaid orders with reserved stock."""
    shipping: ShippingRule = field(default_factory=ShippingRule)
    remind_before: timedelta = timedelta(minutes=15)
    """Time before the reservation ends at which a payment reminder is sent; zero for none."""
    quiet_hours: QuietHours = field(default_factory=QuietHours)
    vip: VipRule = field(default_factory=VipRule)
    low_stock_at: int | None = None
    """The low-stock limit of variants that have none of their own."""
    counts_stock: bool | None = None
    """The owner's answer to whether new products are counted; ``None`` until she is asked."""

    def __post_init__(self) -> None:
        if self.order_prefix and not _PREFIX.fullmatch(self.order_prefix):
            raise BadSellingRules("order_prefix must be 1 to 8 capital letters or digits")
        if not timedelta(minutes=5) <= self.hold <= timedelta(days=7):
            raise BadSellingRules("the stock reservation must last between 5 minutes and 7 days")
        if not 1 <= self.most_per_line <= 100_000:
            raise BadSellingRules("most_per_line must be between 1 and 100 000")
        if not 1 <= self.most_holds <= 100:
            raise BadSellingRules("most_holds must be between 1 and 100")
        if not timedelta(0) <= self.remind_before <= timedelta(days=1):
            raise BadSellingRules(
                "the reminder must be at most one day before the reservation ends"
            )

    def effective_counts_stock(self, *, has_counted_stock: bool) -> bool | None:
        """Return the shop's answer, or ``None`` to ask. A shop that has counted is not asked."""
        if self.counts_stock is None and has_counted_stock:
            return True
        return self.counts_stock

    def max_units_of(self, product: _Product) -> int:
        """Return `max_units` for a product, in whole units."""
        prices = (
            replace(price, min_quantity=ceil(variant.unit.to_units(price.min_quantity)))
            for variant in product.variants
            for price in variant.quantity_prices
        )
        return self.max_units(product.min_quantity, prices)

    def max_units(self, min_quantity: int, steps: Iterable[QuantityPrice]) -> int:
        """Return the most units of one variant that an order may have.

        A product whose minimum or quantity price starts at `most_per_line` or above could not be
        ordered on those terms, so it allows ten times that quantity.
        """
        start = max((min_quantity, *(ceil(step.min_quantity) for step in steps)))
        return (
            min(10 * start, 100_000) if start >= max(self.most_per_line, 2) else self.most_per_line
        )

    def reminder_at(self, expires_at: datetime) -> datetime | None:
        """Return the payment reminder's time, never before half of the reservation has passed."""
        if not self.remind_before:
            return None
        return expires_at - min(self.remind_before, self.hold / 2)


def initials(shop_name: str) -> str:
    """Return the default order number prefix, such as ``KB`` for "Kopi Baik"."""
    words = re.findall(r"[A-Za-z0-9]+", shop_name)
    return "".join(word[0] for word in words[:3]).upper() or "NO"


_ALPHABET = "ABCDEFGHJKLMNPQRSTUVWXYZ"
"""Without I and O, which read like digits."""
_DIGITS = "23456789"


@dataclass(frozen=True, slots=True)
class Recap:
    """A hash of everything in an order that the customer agrees to.

    Any change to a line, a price, a fee or the address gives a different recap.
    """

    digest: str
    """SHA-256 over the canonical text, in hexadecimal."""

    @classmethod
    def of(cls, canonical: str) -> Recap:
        return cls(hashlib.sha256(canonical.encode()).hexdigest())

    @property
    def code(self) -> str:
        """A confirmation code such as ``KR47``, which the customer may type instead of yes."""
        number = int(self.digest[:12], 16)
        number, first = divmod(number, len(_ALPHABET))
        number, second = divmod(number, len(_ALPHABET))
        number, third = divmod(number, len(_DIGITS))
        fourth = number % len(_DIGITS)
        return _ALPHABET[first] + _ALPHABET[second] + _DIGITS[third] + _DIGITS[fourth]
