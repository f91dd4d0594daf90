"""What an order costs beyond its lines. The only place where a fee is decided."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod, Location
from shared.kernel.errors import Invalid
from shared.kernel.money import Money

MAX_TIERS = 20
MAX_FEE = 10**9
"""In minor units."""


class BadShippingRule(Invalid):
    """Nobody could charge by this rule."""

    code = "bad_shipping_rule"
    message = "Nobody could charge by this rule."


class LocationNeeded(Invalid):
    """The shop charges by distance, and nobody knows where the order goes."""

    code = "location_needed"
    message = "The shop charges by distance, and nobody knows where the order goes."


class TooFar(Invalid):
    """The shop does not deliver that far. ``data['kilometres']`` is its limit."""

    code = "too_far"
    message = "The shop does not deliver that far. ``data['kilometres']`` is its limit."


class ChargeKind(StrEnum):
    SHIPPING = "shipping"
    SERVICE = "service"
    DISCOUNT = "discount"


@dataclass(frozen=True, slots=True)
class Charge:
    """A line of the bill that is no product. A discount is negative, a fee is not."""

    kind: ChargeKind
    amount: Money
    label: str = ""
    """What it is called, where its kind does not say it: a voucher's code."""


@dataclass(frozen=True, slots=True)
class DistanceTier:
    """The fee, in minor units, for everything up to so many kilometres."""

    kilometres: float
    fee: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ShippingRule:
    """What a shop charges for bringing an order. Amounts are minor units of its currency.

    A flat fee, unless there are tiers; then by distance from ``origin``, and nothing goes farther
    than the last. Raises `BadShippingRule`.
    """

    flat_fee: int = 0
    tiers: tuple[DistanceTier, ...] = ()
    origin: Location | None = None
    free_from: int | None = None
    """Shipping costs nothing when the lines alone come to so much."""
    pick_up: bool = True
    """Customers may fetch it."""
    service_fee: int = 0
    """Added to every order."""

    def __post_init__(self) -> None:
        fees = [self.flat_fee, self.service_fee, *(tier.fee for tier in self.tiers)]
        if any(not 0 <= fee <= MAX_FEE for fee in fees):
            raise BadShippingRule("a fee is not negative and at most a billion")
        if self.free_from is not None and self.free_from < 0:
            raise BadShippingRule("free_from is not negative")
        if len(self.tiers) > MAX_TIERS:
            raise BadShippingRule(f"at most {MAX_TIERS} tiers")
        reaches = [tier.kilometres for tier in self.tiers]
        if any(not 0 < reach <= 20_000 for reach in reaches) or reaches != sorted(set(reaches)):
            raise BadShippingRule("tiers reach farther and farther, to at most 20 000 km")
        if self.tiers and self.origin is None:
            raise BadShippingRule("tiers need the place that they are measured from")


def charges(subtotal: Money, delivery: Delivery, rule: ShippingRule) -> tuple[Charge, ...]:
    """The fees of an order whose lines come to ``subtotal``; none of them is zero.

    Vouchers will join here, as charges of the kind `ChargeKind.DISCOUNT`.

    Raises:
        BadShippingRule: this shop lets nobody fetch an order.
        LocationNeeded, TooFar: the distance decides, and is unknown or too great.
    """
    found = (
        Charge(ChargeKind.SHIPPING, Money(_shipping(subtotal, delivery, rule), subtotal.currency)),
        Charge(ChargeKind.SERVICE, Money(rule.service_fee, subtotal.currency)),
    )
    return tuple(charge for charge in found if charge.amount.amount)


def until_free_shipping(subtotal: Money, rule: ShippingRule) -> Money | None:
    """What lines that come to ``subtotal`` lack for an order without shipping costs; zero when they
    lack nothing, ``None`` where no amount changes what shipping costs."""
    if rule.free_from is None or not (rule.flat_fee or rule.tiers):
        return None
    return Money(max(0, rule.free_from - subtotal.amount), subtotal.currency)


def total(subtotal: Money, charged: Sequence[Charge]) -> Money:
    """What the customer pays: lines and fees less discounts."""
    return sum((charge.amount for charge in charged), subtotal)


def _shipping(subtotal: Money, delivery: Delivery, rule: ShippingRule) -> int:
    if delivery.method is DeliveryMethod.PICK_UP:
        if not rule.pick_up:
            raise BadShippingRule("this shop does not let customers fetch their orders")
        return 0
    fee = _by_distance(delivery, rule) if rule.tiers else rule.flat_fee
    is_free = rule.free_from is not None and subtotal.amount >= rule.free_from
    return 0 if is_free else fee


def _by_distance(delivery: Delivery, rule: ShippingRule) -> int:
    if delivery.location is None or rule.origin is None:
        raise LocationNeeded
    metres = rule.origin.metres_to(delivery.location)
    for tier in rule.tiers:
        if metres <= tier.kilometres * 1000:
            return tier.fee
    raise TooFar(kilometres=rule.tiers[-1].kilometres)
