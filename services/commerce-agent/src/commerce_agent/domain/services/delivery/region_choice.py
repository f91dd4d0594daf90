"""Decides the region of a delivery: from its text, or from the choices that a customer gets."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from commerce_agent.domain.services.delivery.places import (
    Place,
    Reading,
    find_places,
    may_be_street,
    overlap,
    places_of,
    read_places,
)
from commerce_agent.domain.services.delivery.regions import (
    Level,
    Region,
    cities_spelt_like,
    find_region,
    name_key,
    villages_with_shared_names,
)
from commerce_agent.domain.services.delivery.routes import (
    MAX_CHOICES,
    OutsideDeliveryArea,
    PlaceUnclear,
    Route,
    courier_place,
    route_to,
)
from commerce_agent.domain.services.delivery.rules import DeliveryRules
from commerce_agent.domain.services.pricing import ShippingRule
from commerce_agent.domain.value_objects.delivery import Delivery

_HOME_CITY_METRES: Final = 20_000


@dataclass(frozen=True, slots=True)
class RegionChooser:
    """The decisions about regions for one shop. None changes the text of an address."""

    rules: DeliveryRules
    basic: ShippingRule
    is_estimate: bool = False

    def read(self, delivery: Delivery, proposed: Sequence[Place] = ()) -> Delivery:
        """Settle the region of a customer's new address, or mark it as one to ask about.

        A ``proposed`` place counts as one more that the address can be in.
        """
        if not (self.rules.needs_place or self.rules.home_city):
            return delivery
        reading = read_places(delivery.address)
        if not self.rules.needs_place:
            return delivery.without_region(needs_region=not reading.places)
        places = reading.places if reading.is_certain else self._home_village(delivery)
        if not places:
            return delivery.without_region(needs_region=True)
        rivals = self._namesakes(reading)
        is_supported = not reading.is_certain and overlap(proposed, places)
        if not (reading.has_district_and_city or is_supported):
            rivals += [e for e in proposed if not overlap([e], places)]
        return self._in_one_of(delivery, places, rivals)

    def assume(self, delivery: Delivery, *, may_be_home: bool = True) -> Delivery:
        """Take the likeliest region of an address that came as text only, as from the API.

        A region that is stored, or left to the customer, stays as it is.
        """
        if delivery.needs_region or not (self.rules.needs_place or self.rules.home_city):
            return delivery
        if delivery.region_code:
            return self.in_place(delivery, places_of(delivery)[0])
        places = places_of(delivery)
        at_home = self._at_home(delivery, places)
        if at_home and not may_be_home:
            return delivery.without_region(needs_region=True)
        rivals = self._homes() if may_be_street(delivery.address) and not delivery.region else ()
        return self._in_one_of(delivery, at_home or places, rivals)

    def in_place(self, delivery: Delivery, place: Place) -> Delivery:
        """Store a place as the delivery's region. A quote for another region is dropped."""
        has_moved = delivery.region_code not in ("", place.region.code)
        return replace(
            delivery,
            region=place.region.ancestor(Level.DISTRICT).label if self.rules.needs_place else "",
            region_code=place.region.code,
            postal_code=place.postal_code,
            needs_region=False,
            quote=None if has_moved else delivery.quote,
        )

    def route(self, delivery: Delivery) -> Route:
        """Decide how a delivery is served. Raises as `route_to` does."""
        places = places_of(delivery) if self.rules.needs_place else ()
        return route_to(places, self.rules, self.basic)

    def settles(self, places: Sequence[Place]) -> bool:
        """Check that the route and the fee are the same wherever in these places an address is."""
        try:
            if route_to(places, self.rules, self.basic).by_courier:
                courier_place(places, is_estimate=self.is_estimate)
        except PlaceUnclear:
            return False
        except OutsideDeliveryArea:
            pass
        return True

    def choices(self, delivery: Delivery, proposed: Sequence[Place] = ()) -> list[Region]:
        """List the regions to offer: the proposed ones, or else the likely ones.

        Each settles the question, so a city is left out where its district matters.
        """
        stored = places_of(delivery) if delivery.region_code else proposed
        offered = self._settling([each for each in proposed if overlap([each], stored)])
        # Of "Bandung", the regency alone would be taken for the only place that it can mean.
        named = places_of(delivery)
        if not offered and len(self._settling(named)) == len(named):
            offered = self._settling(self._candidates(delivery))
        home_first = sorted(offered, key=lambda each: not self._is_home(each))
        return home_first[:MAX_CHOICES]

    def read_answer(self, delivery: Delivery, answer: str) -> tuple[Place, ...]:
        """Return the places that a name, a postal code or a region code means for an address."""
        known = places_of(delivery) or find_places(delivery.address)
        region = find_region(answer)
        named = (Place(region),) if region else find_places(answer)
        if delivery.region_code and not region:
            named = _within(answer, known) or named
        if len(named) != 1:  # such as a village, or a district that has namesakes
            within = _within(answer, known) or (() if named else _within(answer, self._homes()))
            fitting = (*filter(_has_own_name, within),) or [e for e in named if overlap([e], known)]
            named = tuple(fitting) or named
        if not named:
            return ()

        # The address may name a village or a postal code there.
        together = find_places(f"{delivery.address}, {region.label if region else answer}")
        exact = [e for e in together if any(each.region.contains(e.region) for each in named)]
        is_exact = len(exact) == 1 and _has_own_name(exact[0])
        return tuple(exact) if is_exact else self._merged(named)

    def is_out_of_town(self, delivery: Delivery) -> bool:
        """Check that an address has places, and none in the shop's home city."""
        places = places_of(delivery) if self.rules.home_city else ()
        return bool(places) and not any(self._is_home(each.region) for each in places)

    def _home_village(self, delivery: Delivery) -> tuple[Place, ...]:
        """Return the village of the home city that an address names, if it names no other place.

        A common name counts only if the shop delivers to no other village of that name.
        """
        reading = read_places(delivery.address)
        is_far = self.basic.origin is not None and self._has_distant_pin(delivery)
        if reading.places or is_far or _misspelt_cities(reading):
            return ()
        found = _within(delivery.address, self._homes() or self._only_served_city())
        if len(found) != 1:
            return ()
        village = found[0].region
        namesakes = villages_with_shared_names().get(name_key(village.name), ())
        return () if any(e != village and self._may_serve(e) for e in namesakes) else found

    def _only_served_city(self) -> tuple[Place, ...]:
        """Return the city, with its regency, in which all of the shop's places lie."""
        served = (place for entry in self.rules.served_places for place in find_places(entry))
        cities = {place.region.ancestor(Level.CITY) for place in served}
        return tuple(map(Place, cities)) if len({city.bare_name for city in cities}) == 1 else ()

    def _may_serve(self, region: Region) -> bool:
        try:
            route_to([Place(region)], self.rules, self.basic)
        except OutsideDeliveryArea:
            return False
        except PlaceUnclear:
            pass
        return True

    def _namesakes(self, reading: Reading) -> list[Place]:
        """List what else an address may mean in this shop. Its own city's name means that city."""
        if any(place in self._homes() for place in reading.places):
            return []
        at_home = [place for place in reading.local_namesakes if self._is_home(place.region)]
        return [*reading.namesakes, *at_home]

    def _in_one_of(
        self, delivery: Delivery, places: Sequence[Place], rivals: Sequence[Place]
    ) -> Delivery:
        if rivals and not self.settles((*places, *rivals)):
            return delivery.without_region(needs_region=True)
        return self.in_place(delivery, places[0]) if len(places) == 1 else delivery.without_region()

    def _merged(self, places: Sequence[Place]) -> tuple[Place, ...]:
        """Join a city and its regency, or districts with one postal code, if the fee allows."""
        cities = [each.region.ancestor(Level.CITY) for each in places]
        city = Place(max(cities, key=lambda each: each.is_city), places[0].postal_code)
        has_one_name = len({each.bare_name for each in cities}) == 1
        is_one = len(places) > 1 and has_one_name and self.settles((*places, city))
        return (city,) if is_one else tuple(places)

    def _candidates(self, delivery: Delivery) -> Iterator[Place]:
        reading = read_places(delivery.address)
        yield from sorted(
            (*reading.places, *self._namesakes(reading)), key=lambda e: e.region.level
        )
        if reading.is_certain and not may_be_street(delivery.address):
            return
        yield from _misspelt_cities(reading)
        names_home = any(self._is_home(each.region) for each in reading.places)
        if not (names_home or self._has_distant_pin(delivery)):
            yield from _within(delivery.address, self._homes()) or self._home_city()

    def _settling(self, places: Iterable[Place]) -> list[Region]:
        regions = dict.fromkeys(self._without_repeated_name(each.region) for each in places)
        return [each for each in regions if self.settles([Place(each)])]

    def _without_repeated_name(self, region: Region) -> Region:
        """Take the district for a village of the same name, unless the village matters."""
        district = region.ancestor(Level.DISTRICT)
        is_repeated = region != district and name_key(region.name) == name_key(district.name)
        return district if is_repeated and self.settles([Place(district)]) else region

    def _at_home(self, delivery: Delivery, places: Sequence[Place]) -> tuple[Place, ...]:
        """Return the places in the home city, if they explain all words or a pin is near."""
        if not self.rules.home_city or self._has_distant_pin(delivery):
            return ()
        if places:
            is_district_name = len(places) > 1 and all(e.region.level > Level.CITY for e in places)
            return tuple(e for e in places if is_district_name and self._is_home(e.region))
        within = _within(delivery.address, self._homes())
        is_only_street = not (read_places(delivery.address).unexplained or self.is_estimate)
        return within or (self._home_city() if is_only_street or delivery.location else ())

    def _has_distant_pin(self, delivery: Delivery) -> bool:
        pin = delivery.location
        origin = self.basic.origin
        return pin is not None and not (origin and origin.metres_to(pin) <= _HOME_CITY_METRES)

    def _homes(self) -> tuple[Place, ...]:
        return find_places(self.rules.home_city)

    def _home_city(self) -> tuple[Place, ...]:
        """Return the home city alone, without a regency of the same name."""
        return tuple(sorted(self._homes(), key=lambda each: each.region.is_city)[-1:])

    def _is_home(self, region: Region) -> bool:
        return any(each.region.contains(region) for each in self._homes())


def _misspelt_cities(reading: Reading) -> list[Place]:
    keys = map(name_key, reading.unexplained)
    return [Place(city) for key in keys for city in cities_spelt_like(key)]


def _has_own_name(place: Place) -> bool:
    """Check that a place is no part of a city with that city's name, which is easily said twice."""
    city = place.region.ancestor(Level.CITY)
    return place.region == city or name_key(place.region.name) != name_key(city.bare_name)


def _within(text: str, places: Sequence[Place]) -> tuple[Place, ...]:
    """Return the smaller places that a text names inside these."""
    return tuple(
        found
        for place in places
        for found in find_places(f"{text}, {place.region.label}")
        if found.region != place.region and place.region.contains(found.region)
    )
