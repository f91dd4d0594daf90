"""A shop's delivery rules: where it delivers, its zones, its couriers and its times."""

import math
import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import timedelta
from enum import Enum, StrEnum, auto
from typing import Final

from commerce_agent.domain.entities.catalogue.variant import MAX_WEIGHT_GRAMS
from commerce_agent.domain.services.delivery.couriers import CourierAccount
from commerce_agent.domain.services.delivery.places import (
    Place,
    find_places,
    find_regions,
    places_of,
)
from commerce_agent.domain.services.delivery.regions import Level, official_regions
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.orders.shipping_rule import MAX_FEE
from commerce_agent.domain.value_objects.text import line, lines, optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid

MAX_ENTRIES: Final = 100
_POSTAL_PATTERN: Final = re.compile(r"[1-9][0-9x]{4}")


class UnknownPlace(Invalid):
    """``data['place']`` is the entry."""

    code = "unknown_place"
    message = "This is not an Indonesian province, city, district or postal code."


class AmbiguousPlace(Invalid):
    """``data['place']`` is the entry, and ``data['choices']`` what it can mean."""

    code = "ambiguous_place"
    message = "Several districts have this name. Add the city."


class Coverage(Enum):
    INSIDE = auto()
    OUTSIDE = auto()
    UNCLEAR = auto()
    """The address says too little to decide."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Area:
    """Places as a shop wrote them. Call `validate` before saving. Raises `BadText`."""

    cities: tuple[str, ...] = ()
    """Cities, regencies or provinces. "Bandung" is both Kota Bandung and Kabupaten Bandung."""
    districts: tuple[str, ...] = ()
    """Such as "Coblong", or "Sukasari, Bandung" if the name is not unique."""
    postal_codes: tuple[str, ...] = ()
    """Five digits, where ``x`` stands for any: ``401xx``."""

    def __post_init__(self) -> None:
        for name in ("cities", "districts", "postal_codes"):
            entries = lines(
                getattr(self, name), field=name, max_count=MAX_ENTRIES, max_length=limits.PLACE_NAME
            )
            object.__setattr__(self, name, tuple(dict.fromkeys(entries)))

    @classmethod
    def parse(cls, entries: Iterable[str]) -> Area:
        """Sort entries of any kind into an area. Raises as `validate` does."""
        cities = []
        districts = []
        codes = []
        for entry in filter(None, map(str.strip, entries)):
            if entry[0].isdecimal() and entry.lower() not in official_regions():
                codes += re.split(r"[\s,;]+", entry.lower().rstrip(",;"))
            elif any(each.level > Level.CITY for each in find_regions(entry)):
                districts.append(entry)
            else:
                cities.append(entry)
        area = cls(cities=tuple(cities), districts=tuple(districts), postal_codes=tuple(codes))
        area.validate()
        return area

    @property
    def entries(self) -> tuple[str, ...]:
        return (*self.cities, *self.districts, *self.postal_codes)

    def __bool__(self) -> bool:
        return bool(self.entries)

    def validate(self) -> None:
        """Check that every entry names one place. Raises `UnknownPlace`, `AmbiguousPlace`."""
        for entry in (*self.cities, *self.districts):
            regions = find_regions(entry)
            if not regions:
                raise UnknownPlace(
                    Detail("%(place)s is not a known place", place=entry), place=entry
                )
            names = {each.ancestor(Level.CITY).bare_name for each in regions}
            if len(regions) > 1 and (regions[0].level > Level.CITY or len(names) > 1):
                choices = [each.label for each in regions]
                raise AmbiguousPlace(
                    Detail("%(place)s can be %(choices)s", place=entry, choices="; ".join(choices)),
                    place=entry,
                    choices=choices,
                )
        for entry in self.postal_codes:
            if not _POSTAL_PATTERN.fullmatch(entry):
                raise UnknownPlace(
                    Detail("%(place)s is not a postal code", place=entry), place=entry
                )

    def official(self) -> Area:
        """Replace each name of a valid area with the official names of its regions."""
        found = [each for entry in (*self.cities, *self.districts) for each in find_regions(entry)]
        cities = tuple(each.label for each in found if each.level <= Level.CITY)
        districts = tuple(each.label for each in found if each.level > Level.CITY)
        return replace(self, cities=cities, districts=districts)

    def by_level(self) -> dict[Level, Area]:
        """Split the area by the size of its entries. A postal code counts as a village."""
        names: dict[Level, list[str]] = {}
        for entry in (*self.cities, *self.districts):
            level = max((each.level for each in find_regions(entry)), default=Level.PROVINCE)
            names.setdefault(level, []).append(entry)
        parts = {level: Area(cities=tuple(each)) for level, each in names.items()}
        villages = tuple(names.get(Level.VILLAGE, ()))
        return parts | {Level.VILLAGE: Area(districts=villages, postal_codes=self.postal_codes)}

    def match(self, delivery: Delivery) -> Coverage:
        """Decide whether a delivery's address is in the area."""
        found = {self.match_place(each) for each in places_of(delivery)}
        return found.pop() if len(found) == 1 else Coverage.UNCLEAR

    def covers(self, delivery: Delivery) -> bool:
        """Check that a delivery's address is certainly in the area."""
        return self.match(delivery) is Coverage.INSIDE

    def match_place(self, place: Place) -> Coverage:
        regions = [
            each for entry in (*self.cities, *self.districts) for each in find_regions(entry)
        ]
        if any(each.contains(place.region) for each in regions):
            return Coverage.INSIDE
        listed = [self._lists(code) for code in place.postal_codes] if self.postal_codes else []
        if listed and all(listed):
            return Coverage.INSIDE
        is_partly = any(listed) or any(place.region.contains(each) for each in regions)
        return Coverage.UNCLEAR if is_partly else Coverage.OUTSIDE

    def _lists(self, postal_code: str) -> bool:
        return any(
            all(wanted in ("x", digit) for wanted, digit in zip(each, postal_code, strict=False))
            for each in self.postal_codes
        )


MAX_ZONES: Final = 50
MAX_LEAD_TIME: Final = timedelta(days=14)
DEFAULT_PREPARATION_TIME: Final = timedelta(minutes=15)


class BadDeliveryRules(Invalid):
    code = "bad_delivery_rules"
    message = "The delivery rules are not valid."


class OutsideArea(StrEnum):
    """What the agent does with an address outside the delivery area."""

    DECLINE = "decline"
    ASK_STAFF = "ask_staff"


@dataclass(frozen=True, slots=True, kw_only=True)
class Zone:
    """Places with one fee by weight, in minor units. Raises `BadDeliveryRules`, `BadText`."""

    name: str
    area: Area
    fee: int
    included_grams: int = 1000
    """The weight that ``fee`` pays for."""
    fee_per_kg: int = 0
    """Added for each further kilogram or part of one."""
    is_fallback: bool = False
    """True if couriers serve the zone, and its fee applies only without their rates."""
    free_from: int | None = None
    """The subtotal from which shipping to the zone is free, in place of the shop's."""

    def __post_init__(self) -> None:
        object.__setattr__(self, "name", line(self.name, field="name", max_length=limits.ZONE_NAME))
        if not self.area:
            raise BadDeliveryRules("a zone needs at least one place")
        if not (0 <= self.fee <= MAX_FEE and 0 <= self.fee_per_kg <= MAX_FEE):
            raise BadDeliveryRules("a fee must be between 0 and one billion")
        if (self.free_from or 0) < 0:
            raise BadDeliveryRules("free_from must not be negative")
        _validate_weight(self.included_grams)

    def fee_for(self, grams: int) -> int:
        extra_kilograms = math.ceil(max(0, grams - self.included_grams) / 1000)
        return self.fee + extra_kilograms * self.fee_per_kg


@dataclass(frozen=True, slots=True, kw_only=True)
class DeliveryRules:
    """What a shop sets beyond its flat or distance fee. Raises `BadDeliveryRules`, `BadText`."""

    area: Area = field(default_factory=Area)
    """Where the shop delivers; empty for no limit."""
    outside: OutsideArea = OutsideArea.DECLINE
    home_city: str = ""
    """Offered to a customer whose address names no city."""
    zones: tuple[Zone, ...] = ()
    default_grams: int = 500
    """The weight of a variant that has none."""
    takes_times: bool = False
    """True if customers are told that they can choose a time."""
    lead_time: timedelta = timedelta(0)
    """The shortest time from the recap to a chosen time."""
    account: CourierAccount | None = None
    serves_at_once: bool = False
    """True if orders are made and leave at once, like food."""

    def __post_init__(self) -> None:
        object.__setattr__(self, "home_city", optional_line(self.home_city, field="home_city"))
        if len(self.zones) > MAX_ZONES:
            raise BadDeliveryRules(Detail("a shop has at most %(limit)s zones", limit=MAX_ZONES))
        if len({each.name.lower() for each in self.zones}) < len(self.zones):
            raise BadDeliveryRules("two zones have the same name")
        if not timedelta(0) <= self.lead_time <= MAX_LEAD_TIME:
            raise BadDeliveryRules("the lead time must be between 0 and 14 days")
        _validate_weight(self.default_grams)

    @property
    def preparation_time(self) -> timedelta | None:
        """The time allowed for an order that leaves at once; ``None`` if the shop has none."""
        return (self.lead_time or DEFAULT_PREPARATION_TIME) if self.serves_at_once else None

    @property
    def has_fees(self) -> bool:
        """True if zones or couriers decide the fee."""
        return bool(self.zones or self.account)

    @property
    def needs_place(self) -> bool:
        """True if it matters where an address is."""
        return self.has_fees or bool(self.area)

    @property
    def served_places(self) -> tuple[str, ...]:
        """The delivery area or, without one, the places of the zones."""
        return self.area.entries or tuple(e for zone in self.zones for e in zone.area.entries)

    def validate_places(self) -> None:
        """Check the names against the list of regions. Raises `UnknownPlace`, `AmbiguousPlace`."""
        for area in (self.area, *(each.area for each in self.zones)):
            area.validate()
        if self.home_city:
            Area(cities=(self.home_city,)).validate()
            if any(each.region.level > Level.CITY for each in find_places(self.home_city)):
                raise UnknownPlace(
                    Detail("%(place)s is not a city", place=self.home_city), place=self.home_city
                )


def _validate_weight(grams: int) -> None:
    if not 1 <= grams <= MAX_WEIGHT_GRAMS:
        raise BadDeliveryRules("a weight must be between 1 g and 1000 kg")
