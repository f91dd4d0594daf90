"""Opens a shop's courier service: Biteship, or the sandbox with made-up rates."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final

from commerce_agent.application.ports.delivery import CourierGateway, CouriersUnavailable, Parcel
from commerce_agent.domain.services.delivery.couriers import (
    COURIERS,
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

_SERVICES: Final = {
    "jne": (("reg", "Reguler", 1000, 2), ("yes", "YES", 9000, 1)),
    "jnt": (("ez", "EZ", 500, 2),),
}
"""Code, name, surcharge per kilogram and days, by courier."""
_REGULAR: Final = (("reg", "Reguler", 0, 2),)


@dataclass(frozen=True, slots=True)
class SandboxCouriers:
    """Implements `CourierGateway`. Fees grow with weight and the distance between postal codes."""

    now: Clock

    async def check_key(self) -> None:
        """Accept any key."""

    async def rates(self, parcel: Parcel, couriers: Sequence[str]) -> list[Rate]:
        origin, destination = parcel.origin_postal_code, parcel.postal_code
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
        """Report every parcel as on its way."""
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


_TIMEOUT: Final = timedelta(seconds=8)
"""Short, because a customer is waiting."""


@dataclass(frozen=True, slots=True)
class HttpCourierGateways:
    """Implements `CourierGateways`. Close it with `aclose`."""

    http: ProviderHttp
    biteship_url: str = BITESHIP_URL
    has_sandbox: bool = False

    @classmethod
    def of(cls, settings: PlatformSettings) -> "HttpCourierGateways":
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
