"""The ports to a service that knows couriers' rates, books them and tracks their parcels."""

import json
import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final, Protocol, runtime_checkable
from uuid import UUID

from commerce_agent.domain.services.delivery.couriers import (
    BookingStatus,
    CollectionMethod,
    Rate,
    RateProvider,
    Stop,
    Tracking,
)
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, NotFound, Unavailable

BOOKING_ID: Final = re.compile(rf"[A-Za-z0-9_-]{{1,{limits.PROVIDER_ID}}}")
"""A provider's id that is safe to store and to put into a URL."""


class CouriersUnavailable(Unavailable):
    code = "couriers_unavailable"
    message = "The courier service cannot be reached. Try again later."


class CourierKeyRefused(Invalid):
    code = "courier_key_refused"
    message = "The courier service has refused the API key."


class TrackingNotFound(NotFound):
    code = "tracking_not_found"
    message = "The courier does not know this tracking number yet."


class NotTrackable(Conflict):
    code = "not_trackable"
    message = "Tracking needs courier rates switched on, and a number such as JNE 0123456789."


class BookingRefused(Conflict):
    """``data['reason']`` has the provider's words."""

    code = "booking_refused"
    message = "The courier service has refused the request."


class BookingOutcomeUnknown(Unavailable):
    code = "booking_outcome_unknown"
    message = "The courier service has not said whether the parcel is booked."


class BookingNotFound(NotFound):
    code = "booking_not_found"
    message = "The courier account has no such booking."


@dataclass(frozen=True, slots=True, kw_only=True)
class Parcel:
    origin_postal_code: str
    postal_code: str
    grams: int
    value: int
    """In rupiah."""
    may_be_cod: bool = False
    """Asks for each service's fee for collecting cash too."""


class CourierGateway(Protocol):
    """One shop's account. Every method raises `CouriersUnavailable` and `CourierKeyRefused`."""

    async def check_key(self) -> None: ...

    async def rates(self, parcel: Parcel, couriers: Sequence[str]) -> list[Rate]:
        """Return the couriers' services for a parcel; none if they do not go there."""
        ...

    async def track(self, courier: str, waybill: str) -> Tracking:
        """Raises `TrackingNotFound`."""
        ...


class CourierGateways(Protocol):
    def open(self, provider: RateProvider, key: str) -> CourierGateway:
        """Raises `CouriersUnavailable` if this server does not offer the provider."""
        ...


@dataclass(frozen=True, slots=True, kw_only=True)
class BookingItem:
    name: str
    value: int
    """Of one unit, in rupiah."""
    grams: int
    """Of one unit."""
    quantity: int


@dataclass(frozen=True, slots=True, kw_only=True)
class BookingRequest:
    reference: UUID
    """Ours, a UUIDv7. One account makes at most one booking for it."""
    sender_name: str
    """The shop or the dropshipper, as the recipient sees it."""
    sender_phone: str
    origin: Stop
    destination: Stop
    courier: str
    service: str
    collection: CollectionMethod
    items: tuple[BookingItem, ...]
    cod_amount: int = 0
    """The cash to collect, in rupiah."""
    note: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Booking:
    """A booking as the provider reports it. An empty field was not stated in this answer."""

    id: str
    status: BookingStatus
    reference: str = ""
    note: str = ""
    """The latest event in the courier's words."""
    waybill: str = ""
    """It may come later, and may change."""
    price: int | None = None
    """In rupiah, with the COD fee. It changes if the courier weighs the parcel differently."""
    routing_code: str = ""
    """The courier's sorting code, for the label."""


@runtime_checkable
class CourierBookings(Protocol):
    """The bookings of a `CourierGateway` that offers them.

    Every method raises `CouriersUnavailable` and `CourierKeyRefused`, and is safe to repeat.
    """

    async def book(self, request: BookingRequest) -> Booking:
        """Book a parcel, or return the booking that already has the request's reference.

        Raises:
            BookingOutcomeUnknown: it may be booked. Repeat the request to find out.
            BookingRefused, CourierKeyRefused, CouriersUnavailable: this call booked nothing. An
                earlier one may have: its charge can be the reason why the balance is now too low.
        """
        ...

    async def booking(self, provider_id: str) -> Booking:
        """Raises `BookingNotFound`."""
        ...

    async def cancel(self, provider_id: str) -> None:
        """Cancel a booking, unless it is cancelled already.

        Raises:
            BookingRefused: it stands, usually because the courier has the parcel.
            BookingNotFound: this account did not make it.
            CouriersUnavailable: it may or may not be cancelled.
        """
        ...


def notified_booking(body: bytes) -> str:
    """Return the id of the booking that a webhook is about, or an empty string.

    Biteship signs nothing, so the rest of the body is not read. When the address is saved in its
    dashboard, it sends a request without a booking and expects 200.
    """
    try:
        found = json.loads(body)["order_id"]
    except ValueError, LookupError, TypeError, RecursionError:
        return ""
    return found if isinstance(found, str) and BOOKING_ID.fullmatch(found) else ""
