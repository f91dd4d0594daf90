"""Invented courier rates and tracking, for the demo and for trying the platform."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final

from commerce_agent.application.ports.couriers import Parcel
from commerce_agent.domain.services.shipping.couriers import (
    COURIERS,
    ParcelStatus,
    Rate,
    Tracking,
    TrackingEvent,
)
from shared.kernel.clock import Clock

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
