"""Decides how an address is served: by a zone, by couriers, by the basic fee or not at all."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from typing import Final

from commerce_agent.domain.services.delivery.places import Place, find_places, may_be_street
from commerce_agent.domain.services.delivery.regions import Level
from commerce_agent.domain.services.delivery.rules import Coverage, DeliveryRules, Zone
from commerce_agent.domain.services.pricing import ShippingRule
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from shared.kernel.errors import Invalid

_MAX_CHOICES: Final = 5
_HOME_CITY_METRES: Final = 20_000


class PlaceUnclear(Invalid):
    """``data['choices']`` lists the places that the address can mean, if there are a few."""

    code = "place_unclear"
    message = "The address needs its district and city, or its postal code."

    def __init__(self, places: Sequence[Place]) -> None:
        labels = _labels(places)
        super().__init__(choices=labels if 1 < len(labels) <= _MAX_CHOICES else [])


class OutsideDeliveryArea(Invalid):
    code = "outside_delivery_area"
    message = "The address is outside the shop's delivery area."


@dataclass(frozen=True, slots=True)
class Route:
    """With neither a zone nor couriers, the shop's flat or distance fee applies."""

    zone: Zone | None = None
    by_courier: bool = False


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
    """Return the shop's choice, or ``None`` if delivery is free everywhere only by default."""
    if not basic.delivers:
        return Charge.PICK_UP
    if basic.tiers:
        return Charge.DISTANCE
    if basic.flat_fee:
        return Charge.FLAT
    if rules.has_fees:
        return Charge.ZONES
    return Charge.FREE if basic.free_by_choice or rules.area else None


def is_out_of_town(address: str, rules: DeliveryRules) -> bool:
    """Check that the address names places, and none in the shop's home city."""
    places, homes = find_places(address), find_places(rules.home_city)
    return bool(places) and not any(h.region.contains(e.region) for h in homes for e in places)


def find_route(address: str, rules: DeliveryRules, basic: ShippingRule) -> Route:
    """Decide for an address. It may be ambiguous, as long as that makes no difference.

    Raises:
        PlaceUnclear: the answer depends on something that the address does not say.
        OutsideDeliveryArea: the shop does not deliver there.
    """
    if not basic.delivers:
        raise OutsideDeliveryArea
    if not rules.needs_place:
        return Route()
    places = find_places(address)
    if may_be_street(address):
        places = tuple(dict.fromkeys((*places, *find_places(rules.home_city))))
    routes = {route for place in places for route in _routes(place, rules, basic)}
    if len(routes) != 1:
        raise PlaceUnclear(places)
    [route] = routes
    if route is None:
        raise OutsideDeliveryArea
    return route


def priced_region(address: str, rules: DeliveryRules) -> str:
    """Name the district and city that decide an address's fee, or the few that it can be in."""
    labels = _labels(find_places(address)) if rules.needs_place else []
    return " / ".join(labels) if len(labels) <= _MAX_CHOICES else ""


def _labels(places: Sequence[Place]) -> list[str]:
    return list(dict.fromkeys(each.region.ancestor(Level.DISTRICT).label for each in places))


def find_fallback(address: str, rules: DeliveryRules) -> Zone | None:
    """Return the zone that certainly applies to an address while couriers give no rates."""
    zones = {zone for place in find_places(address) for zone in _zones(place, rules.zones)}
    return zones.pop() if len(zones) == 1 else None


def courier_destination(address: str, *, is_estimate: bool = False) -> Place:
    """Return the place and postal code to get rates for. Raises `PlaceUnclear`.

    Couriers price by district. For an estimate, one postal code stands for a whole city (kota).
    """
    places = find_places(address)
    districts = {each.region.ancestor(Level.DISTRICT) for each in places}
    codes = {each.postal_code for each in places}
    if len(districts) == 1 or (len(codes) == 1 and "" not in codes):
        place, region = places[0], min(districts)
        is_city = is_estimate and region.name.startswith("Kota ")
        if (region.level is Level.DISTRICT or is_city) and place.postal_codes:
            return Place(region, place.postal_codes[0])
    raise PlaceUnclear(places)


def with_home_city(
    delivery: Delivery, rules: DeliveryRules, basic: ShippingRule, *, is_estimate: bool = False
) -> Delivery:
    """Add the shop's home city to an address that names no other, so that the recap shows it.

    An estimate has no recap, so there the name must be of a place in the home city.
    """
    if not rules.home_city or delivery.method is DeliveryMethod.PICK_UP:
        return delivery
    pin, origin = delivery.location, basic.origin
    if pin and not (origin and origin.metres_to(pin) <= _HOME_CITY_METRES):
        return delivery
    places = find_places(delivery.address)
    homes = [each.region for each in find_places(rules.home_city)]
    at_home = [each for each in places if any(home.contains(each.region) for home in homes)]
    is_district_name = len(places) > 1 and all(e.region.level > Level.CITY for e in places)
    if places and not (is_district_name and 0 < len(at_home) < len(places)):
        return delivery
    address = f"{delivery.address}, {rules.home_city}"
    if is_estimate and any(each.region.level <= Level.CITY for each in find_places(address)):
        return delivery
    return replace(delivery, address=address)


def _routes(place: Place, rules: DeliveryRules, basic: ShippingRule) -> set[Route | None]:
    """Return every route that an address in this place can have; ``None`` is for none."""
    coverage = rules.area.match_place(place) if rules.area else Coverage.INSIDE
    if coverage is Coverage.OUTSIDE:
        return {None}
    inside = {_route(zone, rules, basic) for zone in _zones(place, rules.zones)}
    return inside if coverage is Coverage.INSIDE else inside | {None}


def _route(zone: Zone | None, rules: DeliveryRules, basic: ShippingRule) -> Route | None:
    if rules.account and (zone is None or zone.is_fallback):
        return Route(by_courier=True)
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
