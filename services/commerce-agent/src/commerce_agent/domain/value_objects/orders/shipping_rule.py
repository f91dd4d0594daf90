"""A shop's flat or distance fee for shipping."""

from dataclasses import dataclass

from commerce_agent.domain.value_objects.delivery import Location
from shared.kernel.errors import Detail, Invalid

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


class ShippingFeeNeeded(Invalid):
    code = "shipping_fee_needed"
    message = (
        "The shop has no delivery fee for this address. Set the order's shipping fee (0 for free),"
        " or choose a fee in the shipping settings."
    )


@dataclass(frozen=True, slots=True)
class DistanceTier:
    """The fee, in minor units, for distances up to ``kilometres``."""

    kilometres: float
    fee: int
    free_from: int | None = None
    """The subtotal from which this distance is free, in place of the shop's."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ShippingRule:
    """A shop's shipping fees, in minor units of its currency.

    The fee is flat unless there are tiers. Tiers go by distance from ``origin``, and the last is
    the delivery range. Raises `BadShippingRule`.
    """

    flat_fee: int | None = None
    """``None`` until the shop chooses one. Zero is the choice to deliver free."""
    tiers: tuple[DistanceTier, ...] = ()
    origin: Location | None = None
    free_from: int | None = None
    """The subtotal from which shipping is free, where no zone or tier has its own."""
    pick_up: bool = True
    """True if customers may pick up their orders."""
    service_fee: int = 0
    """Added to every order."""
    delivers: bool = True
    """False if orders can only be picked up, unless staff set a fee for one."""

    def __post_init__(self) -> None:
        if not (self.delivers or self.pick_up):
            raise BadShippingRule("a shop that does not deliver must offer pick-up")
        fees = [self.flat_fee or 0, self.service_fee, *(tier.fee for tier in self.tiers)]
        if any(not 0 <= fee <= MAX_FEE for fee in fees):
            raise BadShippingRule("a fee must be between 0 and one billion")
        if any((each or 0) < 0 for each in (self.free_from, *(t.free_from for t in self.tiers))):
            raise BadShippingRule("free_from must not be negative")
        if len(self.tiers) > MAX_TIERS:
            raise BadShippingRule(Detail("at most %(limit)s tiers", limit=MAX_TIERS))
        distances = [tier.kilometres for tier in self.tiers]
        if any(not 0 < distance <= 20_000 for distance in distances) or distances != sorted(
            set(distances)
        ):
            raise BadShippingRule(
                "tier distances must be positive, increasing and at most 20 000 km"
            )
        if self.tiers and self.origin is None:
            raise BadShippingRule("distance tiers need an origin")

    def fee_to(self, location: Location | None) -> int | None:
        """Return the fee below ``free_from``, if any. Raises `LocationNeeded`, `TooFar`."""
        if not self.tiers:
            return self.flat_fee
        if location is None:
            raise LocationNeeded
        if (tier := self._tier_to(location)) is None:
            raise TooFar(kilometres=self.tiers[-1].kilometres)
        return tier.fee

    def tier_free_from(self, location: Location | None) -> int | None:
        """Return the threshold for free shipping of a location's tier, if it has its own."""
        tier = self._tier_to(location) if location else None
        return tier.free_from if tier else None

    def _tier_to(self, location: Location) -> DistanceTier | None:
        if self.origin is None:
            return None
        metres = self.origin.metres_to(location)
        return next((tier for tier in self.tiers if metres <= tier.kilometres * 1000), None)
