"""A shop's delivery rules: where it delivers, its zones, its couriers and its lead time."""

import math
from dataclasses import dataclass, field
from datetime import timedelta
from enum import StrEnum
from typing import Final

from commerce_agent.domain.entities.product import MAX_WEIGHT_GRAMS
from commerce_agent.domain.services.pricing import MAX_FEE
from commerce_agent.domain.services.shipping.area import Area, UnknownPlace
from commerce_agent.domain.services.shipping.couriers import CourierAccount
from commerce_agent.domain.services.shipping.places import find_places
from commerce_agent.domain.services.shipping.regions import Level
from commerce_agent.domain.value_objects.text import line, optional_line
from shared.kernel.errors import Detail, Invalid

MAX_ZONES: Final = 50
MAX_LEAD_TIME: Final = timedelta(days=14)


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

    def __post_init__(self) -> None:
        object.__setattr__(self, "name", line(self.name, field="name", longest=50))
        if not self.area:
            raise BadDeliveryRules("a zone needs at least one place")
        if not (0 <= self.fee <= MAX_FEE and 0 <= self.fee_per_kg <= MAX_FEE):
            raise BadDeliveryRules("a fee must be between 0 and one billion")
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
    """The city of an address that names none. If empty, the customer is asked."""
    zones: tuple[Zone, ...] = ()
    default_grams: int = 500
    """The weight of a variant that has none."""
    takes_times: bool = False
    """True if customers are told that they can choose a time."""
    lead_time: timedelta = timedelta(0)
    """The shortest time from the recap to a chosen time."""
    account: CourierAccount | None = None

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
