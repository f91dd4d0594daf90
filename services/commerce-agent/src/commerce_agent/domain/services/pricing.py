"""Shipping and service fees. All of an order's charges are calculated here."""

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
    code = "bad_shipping_rule"
    message = "The shipping rule is not valid."


class LocationNeeded(Invalid):
    code = "location_needed"
    message = "The shop charges shipping by distance, so the delivery location is required."


class TooFar(Invalid):
    """``data['kilometres']`` is the shop's maximum distance."""

    code = "too_far"
    message = "The address is outside the shop's delivery range."


class ChargeKind(StrEnum):
    SHIPPING = "shipping"
    SERVICE = "service"
    DISCOUNT = "discount"


@dataclass(frozen=True, slots=True)
class Charge:
    """A fee or, with a negative amount, a discount on an order."""

    kind: ChargeKind
    amount: Money
    label: str = ""
    """An optional label, such as a voucher code."""


@dataclass(frozen=True, slots=True)
class DistanceTier:
    """The fee, in minor units, for distances up to ``kilometres``."""

    kilometres: float
    fee: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ShippingRule:
    """A shop's shipping fees, in minor units of its currency.

    The fee is flat unless there are tiers. Tiers go by distance from ``origin``, and the last is
    the delivery range. Raises `BadShippingRule`.
    """

    flat_fee: int = 0
    tiers: tuple[DistanceTier, ...] = ()
    origin: Location | None = None
    free_from: int | None = None
    """The subtotal from which shipping is free."""
    pick_up: bool = True
    """True if customers may pick up their orders."""
    service_fee: int = 0
    """Added to every order."""

    def __post_init__(self) -> None:
        fees = [self.flat_fee, self.service_fee, *(tier.fee for tier in self.tiers)]
        if any(not 0 <= fee <= MAX_FEE for fee in fees):
            raise BadShippingRule("a fee must be between 0 and one billion")
        if self.free_from is not None and self.free_from < 0:
            raise BadShippingRule("free_from must not be negative")
        if len(self.tiers) > MAX_TIERS:
            raise BadShippingRule(f"at most {MAX_TIERS} tiers")
        distances = [tier.kilometres for tier in self.tiers]
        if any(not 0 < distance <= 20_000 for distance in distances) or distances != sorted(
            set(distances)
        ):
            raise BadShippingRule(
                "tier distances must be positive, increasing and at most 20 000 km"
            )
        if self.tiers and self.origin is None:
            raise BadShippingRule("distance tiers need an origin")


def charges(subtotal: Money, delivery: Delivery, rule: ShippingRule) -> tuple[Charge, ...]:
    """Calculate an order's non-zero charges.

    Raises:
        BadShippingRule: the shop does not offer pick-up.
        LocationNeeded, TooFar: the fee depends on a distance that is unknown or out of range.
    """
    found = (
        Charge(ChargeKind.SHIPPING, Money(_shipping(subtotal, delivery, rule), subtotal.currency)),
        Charge(ChargeKind.SERVICE, Money(rule.service_fee, subtotal.currency)),
    )
    return tuple(charge for charge in found if charge.amount.amount)


def until_free_shipping(subtotal: Money, rule: ShippingRule) -> Money | None:
    """Return the amount still needed for free shipping, or zero if it is reached.

    Returns ``None`` if shipping does not depend on the subtotal.
    """
    if rule.free_from is None or not (rule.flat_fee or rule.tiers):
        return None
    return Money(max(0, rule.free_from - subtotal.amount), subtotal.currency)


def total(subtotal: Money, charged: Sequence[Charge]) -> Money:
    """Return the subtotal plus fees, less discounts."""
    return sum((charge.amount for charge in charged), subtotal)


def _shipping(subtotal: Money, delivery: Delivery, rule: ShippingRule) -> int:
    if delivery.method is DeliveryMethod.PICK_UP:
        if not rule.pick_up:
            raise BadShippingRule("this shop does not offer pick-up")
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
