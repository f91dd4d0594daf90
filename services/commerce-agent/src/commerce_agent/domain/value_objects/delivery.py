"""Delivery methods, addresses and coordinates."""

import math
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.value_objects.text import paragraph
from shared.kernel.errors import Invalid

_EARTH_METRES = 6_371_008.8
"""The mean radius (IUGG)."""


class BadLocation(Invalid):
    code = "bad_location"
    message = "The coordinates are not valid."


class BadDelivery(Invalid):
    code = "bad_delivery"
    message = "The delivery details are not valid."


@dataclass(frozen=True, slots=True)
class Location:
    """WGS 84 coordinates in degrees. Raises `BadLocation` if out of range or not finite.

    (0, 0) is rejected because broken clients send it.
    """

    latitude: float
    longitude: float

    def __post_init__(self) -> None:
        if not (-90 <= self.latitude <= 90 and -180 <= self.longitude <= 180):
            raise BadLocation
        if self.latitude == 0 == self.longitude:
            raise BadLocation

    def metres_to(self, other: "Location") -> float:
        """Return the great-circle (haversine) distance, accurate to 0.6 %."""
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
    """Shipping to an address, or pick-up at the shop.

    Raises:
        BadText: the address is too long or contains control characters.
        BadDelivery: shipping has no address.
    """

    method: DeliveryMethod
    address: str = ""
    location: Location | None = None

    def __post_init__(self) -> None:
        object.__setattr__(self, "address", paragraph(self.address, field="address", longest=500))
        if self.method is DeliveryMethod.SHIPPING and not self.address:
            raise BadDelivery("shipping needs an address")


PICK_UP = Delivery(method=DeliveryMethod.PICK_UP)
