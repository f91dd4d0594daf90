"""Records the failures of a shop's courier account."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.application.ports.delivery import (
    Booking,
    BookingRequest,
    CourierBookings,
    CourierGateway,
    CourierKeyRefused,
    Parcel,
)
from commerce_agent.domain.services.delivery.couriers import Rate, Tracking
from shared.health.service_calls import Cause, ServiceCall, ServiceWatch, cause_of
from shared.kernel.errors import Unavailable


@dataclass(frozen=True, slots=True)
class WatchedCouriers:
    """Implements `CourierGateway`."""

    gateway: CourierGateway
    watch: ServiceWatch
    call: ServiceCall

    async def check_key(self) -> None:
        await self.gateway.check_key()

    async def rates(self, parcel: Parcel, couriers: Sequence[str]) -> list[Rate]:
        async with self.watch.calling(self.call, _explain):
            return await self.gateway.rates(parcel, couriers)

    async def track(self, courier: str, waybill: str) -> Tracking:
        async with self.watch.calling(self.call, _explain):
            return await self.gateway.track(courier, waybill)


@dataclass(frozen=True, slots=True)
class WatchedBookings:
    """Implements `CourierBookings`."""

    bookings: CourierBookings
    watch: ServiceWatch
    call: ServiceCall

    async def book(self, request: BookingRequest) -> Booking:
        # Staff see a refusal on its order, and a key that may not book yet still gives rates.
        async with self.watch.calling(self.call, _explain_outage):
            return await self.bookings.book(request)

    async def booking(self, provider_id: str) -> Booking:
        async with self.watch.calling(self.call, _explain):
            return await self.bookings.booking(provider_id)

    async def cancel(self, provider_id: str) -> None:
        async with self.watch.calling(self.call, _explain):
            await self.bookings.cancel(provider_id)


def _explain(error: Exception) -> Cause | None:
    if isinstance(error, CourierKeyRefused):
        return Cause.KEY_REFUSED
    if isinstance(error, Unavailable) and error.data.get("is_balance_empty"):
        return Cause.NO_CREDIT
    return _explain_outage(error)


def _explain_outage(error: Exception) -> Cause | None:
    """An error with the provider's ``reason`` rejects one parcel, and is no outage."""
    is_outage = isinstance(error, Unavailable) and "reason" not in error.data
    return cause_of(error) if is_outage else None
