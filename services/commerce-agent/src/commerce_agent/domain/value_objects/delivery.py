"""How an order reaches its customer."""

import math
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.value_objects.text import paragraph
from shared.kernel.errors import Invalid

_EARTH_METRES = 6_371_008.8
"""The mean radius (IUGG)."""


class BadLocation(Invalid):
    """This is no place on Earth."""

    code = "bad_location"
    message = "This is no place on Earth."


class BadDelivery(Invalid):
    """Nobody could deliver like this."""

    code = "bad_delivery"
    message = "Nobody could deliver like this."


@dataclass(frozen=True, slots=True)
class Location:
    """A point in degrees, WGS 84. Raises `BadLocation` when it is out of range or not finite.

    The point where equator and prime meridian meet is refused: it is what broken clients send.
    """

    latitude: float
    longitude: float

    def __post_init__(self) -> None:
        if not (-90 <= self.latitude <= 90 and -180 <= self.longitude <= 180):
            raise BadLocation
        if self.latitude == 0 == self.longitude:
            raise BadLocation

    def metres_to(self, other: "Location") -> float:
        """As the crow flies, by the haversine formula: within 0.6 % of the true distance."""
        north = math.radians(other.latitude - self.latitude)
        east = math.radians(other.longitude - self.longitude)
        shrink = math.cos(math.radians(self.latitude)) * math.cos(math.radians(other.latitude))
        half = math.sin(north / 2) ** 2 + shrink * math.sin(east / 2) ** 2
        return 2 * _EARTH_METRES * math.asin(math.sqrt(min(1.0, half)))


class DeliveryMethod(StrEnum):
    SHIPPING = "shipping"
    PICK_UP = "pick_up"


@dataclass(frozen=True, slots=True, kw_only=True)
class Delivery:
    """Brought to an address, or fetched from the shop.

    Raises:
        BadText: the address is too long or cannot be read.
        BadDelivery: it should be shipped to nowhere.
    """

    method: DeliveryMethod
    address: str = ""
    location: Location | None = None

    def __post_init__(self) -> None:
        object.__setattr__(self, "address", paragraph(self.address, field="address", longest=500))
        if self.method is DeliveryMethod.SHIPPING and not self.address:
            raise BadDelivery("shipping needs an address")


PICK_UP = Delivery(method=DeliveryMethod.PICK_UP)
