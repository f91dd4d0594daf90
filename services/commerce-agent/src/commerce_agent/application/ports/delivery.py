"""The port to a service that knows couriers' rates and tracks their parcels."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.services.delivery.couriers import Rate, RateProvider, Tracking
from shared.kernel.errors import Conflict, Invalid, NotFound, Unavailable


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
