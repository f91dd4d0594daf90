"""Decides how an address is served: by a zone, by couriers, by the basic fee or not at all."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.delivery.places import Place, places_of
from commerce_agent.domain.services.delivery.regions import Level
from commerce_agent.domain.services.delivery.rules import Coverage, DeliveryRules, Zone
from commerce_agent.domain.services.pricing import free_threshold
from commerce_agent.domain.value_objects.delivery import Delivery, Location
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from shared.kernel.errors import Invalid

MAX_CHOICES: Final = 5


class PlaceUnclear(Invalid):
    """``data['choices']`` lists the places that the address can mean, if there are a few."""

    code = "place_unclear"
    message = "The address needs its district and city, or its postal code."

    def __init__(self, places: Sequence[Place]) -> None:
        labels = list(dict.fromkeys(e.region.ancestor(Level.DISTRICT).label for e in places))
        super().__init__(choices=labels if 1 < len(labels) <= MAX_CHOICES else [])


class OutsideDeliveryArea(Invalid):
    code = "outside_delivery_area"
    message = "The address is outside the shop's delivery area."


@dataclass(frozen=True, slots=True)
class Route:
    """With neither a zone nor couriers, the shop's flat or distance fee applies."""

    zone: Zone | None = None
    by_courier: bool = False
    courier_free_from: int | None = None
    """The ``free_from`` of the zone that the couriers serve."""
    is_outside: bool = False
    """True if staff send a parcel to where the shop does not deliver."""

    def free_from(self, basic: ShippingRule, location: Location | None) -> int | None:
        """Return the threshold for free shipping of the zone or the distance, if it has its own."""
        if self.by_courier:
            return self.courier_free_from
        return self.zone.free_from if self.zone else basic.tier_free_from(location)


class Charge(StrEnum):
    """A shop's way of charging for delivery where no zone or courier applies."""

    FLAT = "flat"
    ZONES = "zones"
    """It has only zones or couriers."""
    DISTANCE = "distance"
    FREE = "free"
    PICK_UP = "pick_up"
    """It does not deliver."""


def chosen_charge(rules: DeliveryRules, basic: ShippingRule) -> Charge | None:
    """Return the shop's choice, or ``None`` if it has made none."""
    if not basic.delivers:
        return Charge.PICK_UP
    if basic.tiers:
        return Charge.DISTANCE
    if basic.flat_fee:
        return Charge.FLAT
    if rules.has_fees:
        return Charge.ZONES
    return Charge.FREE if 0 in (basic.flat_fee, basic.free_from) else None


def route_to(places: Sequence[Place], rules: DeliveryRules, basic: ShippingRule) -> Route:
    """Decide for the places that an address can be in. Several may make no difference.

    Raises:
        PlaceUnclear: the answer depends on something that the address does not say.
        OutsideDeliveryArea: the shop does not deliver there.
    """
    if not basic.delivers:
        raise OutsideDeliveryArea
    if not rules.needs_place:
        return Route()
    routes = {route for place in places for route in _routes(place, rules, basic)}
    if len(routes) != 1:
        raise PlaceUnclear(places)
    [route] = routes
    if route is None:
        raise OutsideDeliveryArea
    return route


def free_shipping_from(
    delivery: Delivery | None, rules: DeliveryRules, basic: ShippingRule
) -> int | None:
    """Return the subtotal from which a delivery is free; ``None`` if never, or not known yet."""
    if all(each.free_from is None for each in rules.zones) and all(
        each.free_from is None for each in basic.tiers
    ):
        return basic.free_from
    if delivery is None:
        return None
    try:
        route = route_to(places_of(delivery), rules, basic)
    except PlaceUnclear, OutsideDeliveryArea:
        return None
    if route == Route() and basic.tiers and delivery.location is None:
        return None
    return free_threshold(route.free_from(basic, delivery.location), basic.free_from)


def fallback_zone(places: Sequence[Place], rules: DeliveryRules) -> Zone | None:
    """Return the zone that certainly applies to an address while couriers give no rates."""
    zones = {zone for place in places for zone in _zones(place, rules.zones)}
    return zones.pop() if len(zones) == 1 else None


def courier_place(places: Sequence[Place], *, is_estimate: bool = False) -> Place:
    """Return the place and postal code to get rates for. Raises `PlaceUnclear`.

    Couriers price by district. For an estimate, one postal code stands for a whole city (kota).
    """
    districts = {each.region.ancestor(Level.DISTRICT) for each in places}
    codes = {each.postal_code for each in places}
    has_postal_code = len(codes) == 1 and "" not in codes
    if len(districts) == 1 or has_postal_code:
        region = min(districts)
        is_city = is_estimate and region.is_city
        is_precise = region.level is Level.DISTRICT or has_postal_code or is_city
        if is_precise and places[0].postal_codes:
            return Place(region, places[0].postal_codes[0])
    raise PlaceUnclear(places)


def _routes(place: Place, rules: DeliveryRules, basic: ShippingRule) -> set[Route | None]:
    """Return every route that an address in this place can have; ``None`` is for none."""
    coverage = rules.area.match_place(place) if rules.area else Coverage.INSIDE
    if coverage is Coverage.OUTSIDE:
        return {None}
    inside = {_route(zone, rules, basic) for zone in _zones(place, rules.zones)}
    return inside if coverage is Coverage.INSIDE else inside | {None}


def _route(zone: Zone | None, rules: DeliveryRules, basic: ShippingRule) -> Route | None:
    if rules.account and (zone is None or zone.is_fallback):
        return Route(by_courier=True, courier_free_from=zone.free_from if zone else None)
    # A shop with only zones has not offered free delivery to everywhere else.
    is_served = zone or rules.area or basic.flat_fee or basic.tiers
    return Route(zone) if is_served else None


def _zones(place: Place, zones: Sequence[Zone]) -> set[Zone | None]:
    """Return every zone that an address in this place can be in. The smallest entry wins."""
    parts = [(size, part, zone) for zone in zones for size, part in zone.area.by_level().items()]
    possible: set[Zone | None] = set()
    for _, part, zone in sorted(parts, key=lambda each: -each[0]):
        coverage = part.match_place(place)
        if coverage is Coverage.INSIDE:
            return possible | {zone}
        if coverage is Coverage.UNCLEAR:
            possible.add(zone)
    return possible | {None}
