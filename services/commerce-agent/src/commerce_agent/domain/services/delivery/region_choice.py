"""Decides the region of a delivery: from its text, or from the choices that a customer gets."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from commerce_agent.domain.services.delivery.address_words import has_street, read_address
from commerce_agent.domain.services.delivery.places import (
    AddressPlace,
    Place,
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
from commerce_agent.domain.services.delivery.rules import Coverage, DeliveryRules
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule

_HOME_CITY_METRES: Final = 20_000


@dataclass(frozen=True, slots=True)
class RegionChooser:
    """The decisions about regions for one shop. None changes the text of an address."""

    rules: DeliveryRules
    basic: ShippingRule
    is_estimate: bool = False

    def read(
        self, delivery: Delivery, proposed: Sequence[Place] = (), earlier: Sequence[Place] = ()
    ) -> Delivery:
        """Settle the region of a customer's address, or mark it as one to ask about."""
        if not (self.rules.needs_place or self.rules.home_city):
            return delivery
        written = find_places(delivery.address)
        if not self.rules.needs_place:
            return delivery.without_region(needs_region=not written)
        places = self.fitting(delivery, proposed, earlier)
        if not places:
            return delivery.without_region(needs_region=True)
        own = written if len(written) > 1 and {*written} <= {*places} else places[:1]
        return self._in_one_of(delivery, own, [each for each in places if each not in own])

    def fitting(
        self, delivery: Delivery, proposed: Sequence[Place], earlier: Sequence[Place]
    ) -> tuple[Place, ...]:
        """Return the places that an address can be in, the likeliest first.

        The model's ``proposed`` place holds if it is served and nothing contradicts it. Otherwise
        it is one more that fits. The ``earlier`` place of the chat fills in what the address lacks.
        """
        reading = read_places(delivery.address)
        meant = self._meanings(delivery)
        hers = _inside(meant, earlier) or _inside(earlier, meant) or meant or tuple(earlier)
        served = self._served(proposed)
        is_allowed = self.allows(delivery, served) if meant else not hers or overlap(hers, served)
        if served and is_allowed:
            return _inside(hers, served) or served
        if proposed and not (served or meant):  # only her own words get an address declined
            return tuple(proposed) if overlap(proposed, (*reading.places, *earlier)) else ()
        if meant or served:
            return hers if reading.has_district_and_city else (*hers, *served)
        return self._served(hers) or self._only_place(delivery)

    def allows(self, delivery: Delivery, proposed: Sequence[Place]) -> bool:
        """Check that the text of an address does not contradict a place."""
        reading = read_places(delivery.address)
        meant = self._meanings(delivery)
        if not meant or overlap(proposed, (*meant, *reading.places)):
            return True
        is_namesake = overlap(proposed, reading.local_namesakes)
        has_part = is_namesake or _within(delivery.address, proposed)
        return bool(has_part) and not reading.has_district_and_city

    def accepts(self, delivery: Delivery, proposed: Sequence[Place]) -> bool:
        """Check that a place which only the model names is served, and fits the address."""
        served = self._served(proposed)
        return bool(served) and self.allows(delivery, served)

    def named_in(self, message: str) -> tuple[Place, ...]:
        """Return the places of a message without a street. Many goods share a district's name."""
        if has_street(message):
            return ()
        reading = read_places(message)
        is_city = all(each.region.level <= Level.CITY for each in reading.places)
        if reading.is_certain and (is_city or reading.has_district_and_city):
            return (*filter(self._is_local, self._namesakes(reading)),) or reading.places
        return self._local_in(message, Level.DISTRICT) or self._local_in(message, Level.CITY)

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

    def choices(self, delivery: Delivery, rivals: Sequence[Place] = ()) -> list[Region]:
        """List the regions to offer: the ``rivals``, or else the likely ones.

        Each settles the question, so a city is left out where its district matters.
        """
        offered = self._settling(sorted(rivals, key=lambda each: each.region.level))
        if len(offered) < 2:
            # Of "Bandung", the regency alone would be taken for the only place that it can mean.
            named = places_of(delivery)
            is_complete = len(self._settling(named)) == len(named)
            offered = self._settling(self._candidates(delivery)) if is_complete else []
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
        namesakes = () if region else self._namesakes(read_places(answer))
        if local := [e for e in namesakes if self._is_local(e) and not overlap([e], named)]:
            return self._served((*local, *named)) or named

        # The address may name a village or a postal code there.
        together = find_places(f"{delivery.address}, {region.label if region else answer}")
        exact = _inside(together, named)
        is_exact = len(exact) == 1 and _has_own_name(exact[0])
        return exact if is_exact else self._merged(named)

    def is_out_of_town(self, delivery: Delivery) -> bool:
        """Check that an address has places, and none in the shop's home city."""
        places = places_of(delivery) if self.rules.home_city else ()
        return bool(places) and not any(self._is_home(each.region) for each in places)

    def _meanings(self, delivery: Delivery) -> tuple[Place, ...]:
        """Return the places that an address names. One that is not served is no rival.

        A name among unknown words counts only if it is a district near the shop.
        """
        reading = read_places(delivery.address)
        places = reading.places
        if not reading.is_certain:
            near = self._local_in(delivery.address, Level.DISTRICT)
            places = _inside(places, near) if places else self._home_village(delivery) or near
        return places and (self._served((*places, *self._namesakes(reading))) or places)

    def _only_place(self, delivery: Delivery) -> tuple[Place, ...]:
        """Return the place of a bare street, if the shop delivers to no other."""
        reading = read_places(delivery.address)
        is_bare = not reading.unexplained and (
            not reading.places or may_be_street(delivery.address)
        )
        if not is_bare or self._serves_everywhere or self._has_distant_pin(delivery):
            return ()
        listed = {place for entry in self.rules.served_places for place in find_places(entry)}
        places = self._merged(sorted(listed)) if listed else ()
        return places if len(places) == 1 and places[0].region.level >= Level.CITY else ()

    @property
    def _serves_everywhere(self) -> bool:
        has_general_fee = self.rules.account or self.basic.flat_fee or self.basic.tiers
        return bool(has_general_fee) and not self.rules.area

    def _is_local(self, place: Place) -> bool:
        """Check for a place in the home city, or in one that the shop's rules single out."""
        largest = Level.DISTRICT if self._serves_everywhere else Level.CITY
        areas = (self.rules.area, *(zone.area for zone in self.rules.zones))
        parts = (part for area in areas for at, part in area.by_level().items() if at >= largest)
        is_listed = any(part.match_place(place) is Coverage.INSIDE for part in parts)
        return is_listed or self._is_home(place.region)

    def _local_in(self, text: str, level: Level) -> tuple[Place, ...]:
        """Return the local regions of one level that a text names, whatever else it says."""
        mentions = (each for each in read_address(text).mentions if not each.follows)
        regions = (region for each in mentions for region in each.regions if region.level is level)
        return tuple(filter(self._is_local, map(Place, dict.fromkeys(regions))))

    def _served(self, places: Iterable[Place]) -> tuple[Place, ...]:
        return tuple(each for each in dict.fromkeys(places) if self._may_serve(each))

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
        return () if any(e != village and self._may_serve(Place(e)) for e in namesakes) else found

    def _only_served_city(self) -> tuple[Place, ...]:
        """Return the city, with its regency, in which all of the shop's places lie."""
        served = (place for entry in self.rules.served_places for place in find_places(entry))
        cities = {place.region.ancestor(Level.CITY) for place in served}
        return tuple(map(Place, cities)) if len({city.bare_name for city in cities}) == 1 else ()

    def _may_serve(self, place: Place) -> bool:
        try:
            route_to([place], self.rules, self.basic)
        except OutsideDeliveryArea:
            return False
        except PlaceUnclear:
            pass
        return True

    def _namesakes(self, reading: AddressPlace) -> list[Place]:
        """List what else an address may mean in this shop. Its own city's name means that city."""
        if any(place in self._homes() for place in reading.places):
            return []
        return [*reading.namesakes, *filter(self._is_local, reading.local_namesakes)]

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
        """Return the places in the home city that an address names, or the city by a near pin."""
        if not self.rules.home_city or self._has_distant_pin(delivery):
            return ()
        if places:
            is_district_name = len(places) > 1 and all(e.region.level > Level.CITY for e in places)
            return tuple(e for e in places if is_district_name and self._is_home(e.region))
        within = _within(delivery.address, self._homes())
        return within or (self._home_city() if delivery.location else ())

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


def _misspelt_cities(reading: AddressPlace) -> list[Place]:
    keys = map(name_key, reading.unexplained)
    return [Place(city) for key in keys for city in cities_spelt_like(key)]


def _has_own_name(place: Place) -> bool:
    """Check that a place is no part of a city with that city's name, which is easily said twice."""
    city = place.region.ancestor(Level.CITY)
    return place.region == city or name_key(place.region.name) != name_key(city.bare_name)


def _inside(places: Sequence[Place], around: Sequence[Place]) -> tuple[Place, ...]:
    return tuple(e for e in places if any(each.region.contains(e.region) for each in around))


def _within(text: str, places: Sequence[Place]) -> tuple[Place, ...]:
    """Return the smaller places that a text names inside these."""
    return tuple(
        found
        for place in places
        for found in find_places(f"{text}, {place.region.label}")
        if found.region != place.region and place.region.contains(found.region)
    )
