"""Delivery methods, addresses and coordinates."""

import math
import re
from dataclasses import dataclass, replace
from datetime import datetime, time
from enum import StrEnum
from typing import Final

from commerce_agent.domain.value_objects.customers.phone import parse_phone
from commerce_agent.domain.value_objects.text import optional_line, paragraph
from shared.kernel import limits
from shared.kernel.errors import Invalid

_EARTH_METRES = 6_371_008.8
"""The mean radius (IUGG)."""
END_OF_DAY: Final = time(23, 59)
"""The time that is stored for an agreed day without an hour."""


def has_hour(local: datetime) -> bool:
    """Check that a time in the shop's zone is more than a day."""
    return local.time() != END_OF_DAY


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

    @property
    def url(self) -> str:
        return f"https://www.google.com/maps?q={self.latitude},{self.longitude}"

    def metres_to(self, other: Location) -> float:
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
class ShippingQuote:
    """A fee for one parcel: a courier's, or the shop's own while rates are unavailable."""

    name: str
    """The service or zone as the customer sees it, such as "JNE Reguler"."""
    fee: int
    """In minor units."""
    address: str
    grams: int
    expires_at: datetime
    courier: str = ""
    """The courier's code, such as ``jne``. Empty for a fee from the shop's table."""
    service: str = ""
    cod_fee: int | None = 0
    """What the courier charges for collecting cash; ``None`` if this service collects none."""
    only_collection: str | None = None
    """A `CollectionMethod`, if the service takes parcels in one way only."""

    @property
    def code(self) -> str:
        """The service's code, such as ``jne:reg``; empty for a fee from the shop's table."""
        return f"{self.courier}:{self.service}" if self.courier else ""

    def fits(self, address: str, grams: int, at: datetime) -> bool:
        """Check that the quote is for this parcel and still valid."""
        return (address, grams) == (self.address, self.grams) and at < self.expires_at


@dataclass(frozen=True, slots=True, kw_only=True)
class Delivery:
    """Shipping to an address, or pick-up at the shop.

    Raises:
        BadText: the address is too long or contains control characters.
        BadDelivery: shipping has no address, the time has no time zone, or the sender no name.
        BadPhone: the recipient's or the sender's phone number is not valid.
    """

    method: DeliveryMethod
    address: str = ""
    location: Location | None = None
    region: str = ""
    """The official district and city that were priced; empty if no fee depends on them."""
    region_code: str = ""
    """The region that the address settles or the customer chose. Without it, the text is read."""
    postal_code: str = ""
    """The postal code that came with ``region_code``."""
    needs_region: bool = False
    """True while the text leaves the region open, so that none may be assumed."""
    recipient_name: str = ""
    """Who receives or picks up the order; empty for the customer."""
    recipient_phone: str = ""
    scheduled_for: datetime | None = None
    """The agreed time of pick-up or delivery; ``None`` for as soon as possible."""
    quote: ShippingQuote | None = None
    sender_name: str = ""
    """The dropshipper whom the parcel names as its sender; empty for the shop."""
    sender_phone: str = ""

    def __post_init__(self) -> None:
        address = paragraph(self.address, field="address", max_length=limits.ADDRESS)
        object.__setattr__(self, "address", address)
        if self.method is DeliveryMethod.SHIPPING and not self.address:
            raise BadDelivery("shipping needs an address")
        name = optional_line(
            self.recipient_name, field="recipient_name", max_length=limits.CONTACT_NAME
        )
        object.__setattr__(self, "recipient_name", name)
        if self.recipient_phone:
            object.__setattr__(self, "recipient_phone", parse_phone(self.recipient_phone))
        sender = optional_line(
            self.sender_name, field="sender_name", max_length=limits.CONTACT_NAME
        )
        object.__setattr__(self, "sender_name", sender)
        if self.sender_phone:
            object.__setattr__(self, "sender_phone", parse_phone(self.sender_phone))
            if not sender:
                raise BadDelivery("a sender's phone number needs the sender's name")
        if self.scheduled_for is not None and self.scheduled_for.tzinfo is None:
            raise BadDelivery("scheduled_for needs a time zone")
        if self.scheduled_for is not None and not 2000 <= self.scheduled_for.year < 3000:
            raise BadDelivery("the year of scheduled_for is not valid")

    @property
    def full_address(self) -> str:
        """The address for a courier: the text, with the region and postal code that it lacks."""
        district, _, city = self.region.rpartition(", ")
        names = (district, city.partition(" ")[2]) if district else (city,)
        after_street = re.split(r"[\d,]", self.address.lower(), maxsplit=1)[-1]
        is_named = all(name.lower() in after_street for name in names)
        region = "" if is_named else self.region
        postal_code = "" if self.postal_code in self.address else self.postal_code
        return ", ".join(filter(None, (self.address, region, postal_code)))

    def with_region_of(self, other: Delivery) -> Delivery:
        """Return a copy that is in the same region as ``other``."""
        return replace(
            self,
            region=other.region,
            region_code=other.region_code,
            postal_code=other.postal_code,
            needs_region=other.needs_region,
        )

    def without_region(self, *, needs_region: bool = False) -> Delivery:
        return replace(self, region="", region_code="", postal_code="", needs_region=needs_region)

    @property
    def can_collect_cash(self) -> bool:
        """False if the chosen courier service has no COD."""
        return self.quote is None or self.quote.cod_fee is not None

    @property
    def courier_cod_fee(self) -> int:
        """The quoted courier's fee for collecting cash."""
        return (self.quote.cod_fee or 0) if self.quote else 0

    def agreed_details(self) -> list[object]:
        """List what a recap's hash covers beyond the address. Empty if there is nothing."""
        details: list[object] = [
            self.recipient_name,
            self.recipient_phone,
            self.scheduled_for and int(self.scheduled_for.timestamp()),
            self.quote and [self.quote.courier, self.quote.service, self.quote.name],
        ]
        if self.sender_name:
            details += [self.sender_name, self.sender_phone]
        if self.region:
            details.append({"region": self.region})
        return details if any(details) else []


PICK_UP = Delivery(method=DeliveryMethod.PICK_UP)
