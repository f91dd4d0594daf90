"""Opens a shop's courier service: Biteship, or the sandbox with made-up rates and parcels."""

import math
import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import Final

from commerce_agent.application.ports.delivery import (
    Booking,
    BookingNotFound,
    BookingRefused,
    BookingRequest,
    CourierGateway,
    CouriersUnavailable,
    Parcel,
)
from commerce_agent.domain.services.delivery.couriers import (
    COURIERS,
    BookingStatus,
    ParcelStatus,
    Rate,
    RateProvider,
    Tracking,
    TrackingEvent,
)
from commerce_agent.infrastructure.delivery.biteship_client import BITESHIP_URL, BiteshipClient
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from shared.config.settings import PlatformSettings
from shared.kernel.clock import Clock, utc_now
from shared.kernel.errors import Detail

_SERVICES: Final = {
    "jne": (("reg", "Reguler", 1000, 2), ("yes", "YES", 9000, 1)),
    "jnt": (("ez", "EZ", 500, 2),),
}
"""Code, name, surcharge per kilogram and days, by courier."""
_REGULAR: Final = (("reg", "Reguler", 0, 2),)
_JOURNEY: Final = (
    (timedelta(0), BookingStatus.WAITING, "Menunggu kurir [demo]"),
    (timedelta(minutes=10), BookingStatus.IN_TRANSIT, "Paket diterima kurir [demo]"),
    (timedelta(minutes=20), BookingStatus.DELIVERED, "Paket sudah diterima [demo]"),
)
"""The steps of a booked parcel, by the time since its booking."""
_WAYBILL: Final = re.compile(r"DEMO([0-9]{16})")
_TICKS_PER_MILLISECOND: Final = 4096
"""A waybill is its booking's time, then the end of the counter in the booking's id."""


@dataclass(frozen=True, slots=True)
class SandboxCouriers:
    """Implements `CourierGateway` and `CourierBookings`, and stores nothing.

    Fees grow with weight and the distance between postal codes. A waybill holds the time of its
    booking's reference, from which the parcel's status follows. A cancellation is not remembered.
    """

    now: Clock

    async def check_key(self) -> None:
        """Accept any key."""

    async def rates(self, parcel: Parcel, couriers: Sequence[str]) -> list[Rate]:
        origin = parcel.origin_postal_code
        destination = parcel.postal_code
        is_near = origin[:2] == destination[:2]
        distance = 0 if is_near else 1 + abs(int(origin[0]) - int(destination[0]))
        kilograms = math.ceil(parcel.grams / 1000)
        return [
            Rate(
                name=f"{COURIERS[courier]} {name} [demo]",
                fee=(8000 + 3000 * distance + surcharge) * kilograms,
                courier=courier,
                service=service,
                hours=(24 * days, 24 * (days + distance // 2)),
            )
            for courier in couriers
            for service, name, surcharge, days in _SERVICES.get(courier, _REGULAR)
        ]

    async def track(self, courier: str, waybill: str) -> Tracking:
        """Report a booked parcel's journey, and any other parcel as on its way."""
        if journey := self._journey(waybill):
            status, events = journey
            return Tracking(
                courier=courier, waybill=waybill, status=status.parcel_status, events=events
            )
        now = self.now()
        return Tracking(
            courier=courier,
            waybill=waybill,
            status=ParcelStatus.IN_TRANSIT,
            events=(
                TrackingEvent(now - timedelta(minutes=1), "Paket menuju kota tujuan [demo]"),
                TrackingEvent(now - timedelta(minutes=2), "Paket diterima kurir [demo]"),
            ),
        )

    async def book(self, request: BookingRequest) -> Booking:
        parcel = Parcel(
            origin_postal_code=request.origin.postal_code,
            postal_code=request.destination.postal_code,
            grams=sum(each.grams * each.quantity for each in request.items),
            value=0,
        )
        rates = await self.rates(parcel, [each for each in COURIERS if each == request.courier])
        fee = next((each.fee for each in rates if each.service == request.service), None)
        if fee is None:
            reason = Detail("the courier has no such service")
            raise BookingRefused(reason, reason=reason)
        milliseconds = request.reference.int >> 80  # `time` is wrong in the UUID class of asyncpg
        ticks = (request.reference.int >> 32) % _TICKS_PER_MILLISECOND
        waybill = f"DEMO{milliseconds * _TICKS_PER_MILLISECOND + ticks}"
        return replace(await self.booking(waybill), price=fee)

    async def booking(self, provider_id: str) -> Booking:
        if not (journey := self._journey(provider_id)):
            raise BookingNotFound
        status, events = journey
        return Booking(id=provider_id, status=status, note=events[0].note, waybill=provider_id)

    async def cancel(self, provider_id: str) -> None:
        if (await self.booking(provider_id)).status is not BookingStatus.WAITING:
            error = Detail("the courier has already picked the parcel up")
            raise BookingRefused(error, reason=error)

    def _journey(self, waybill: str) -> tuple[BookingStatus, tuple[TrackingEvent, ...]] | None:
        if not (match := _WAYBILL.fullmatch(waybill)):
            return None
        booked_at = datetime.fromtimestamp(int(match[1]) / _TICKS_PER_MILLISECOND / 1000, UTC)
        age = max(self.now() - booked_at, timedelta(0))
        steps = [each for each in reversed(_JOURNEY) if each[0] <= age]
        return steps[0][1], tuple(
            TrackingEvent(booked_at + after, note) for after, _, note in steps
        )


_TIMEOUT: Final = timedelta(seconds=8)
"""Short, because a customer is waiting."""


@dataclass(frozen=True, slots=True)
class HttpCourierGateways:
    """Implements `CourierGateways`. Close it with `aclose`."""

    http: ProviderHttp
    biteship_url: str = BITESHIP_URL
    has_sandbox: bool = False

    @classmethod
    def of(cls, settings: PlatformSettings) -> HttpCourierGateways:
        return cls(
            ProviderHttp([*settings.courier_hosts, "api.biteship.com:443"], timeout=_TIMEOUT),
            settings.couriers.biteship_server_url or BITESHIP_URL,
            settings.http.simulator_enabled,
        )

    def open(self, provider: RateProvider, key: str) -> CourierGateway:
        if provider is RateProvider.BITESHIP:
            return BiteshipClient(self.http, key, self.biteship_url)
        if not self.has_sandbox:
            raise CouriersUnavailable("the sandbox is switched off on this server")
        return SandboxCouriers(utc_now)

    async def aclose(self) -> None:
        await self.http.aclose()
