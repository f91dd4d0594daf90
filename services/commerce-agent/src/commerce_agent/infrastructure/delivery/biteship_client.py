"""Client for Biteship's Rates and Trackings APIs (https://biteship.com/en/docs/api)."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any, Final, Literal, TypeVar
from urllib.parse import quote

from pydantic import AwareDatetime, BaseModel, Field, ValidationError

from commerce_agent.application.ports.delivery import (
    CourierKeyRefused,
    CouriersUnavailable,
    Parcel,
    TrackingNotFound,
)
from commerce_agent.application.ports.payments.gateway import AccountRefused, ProviderUnavailable
from commerce_agent.domain.services.delivery.couriers import (
    COURIERS,
    ParcelStatus,
    Rate,
    Tracking,
    TrackingEvent,
)
from commerce_agent.domain.services.pricing import MAX_FEE
from commerce_agent.domain.value_objects.text import tidy_line
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from shared.kernel.errors import Detail

M = TypeVar("M", bound=BaseModel)

BITESHIP_URL: Final = "https://api.biteship.com"
_BAD_KEY: Final = "40000001"
"""Error codes are text here, because `ProviderHttp` leaves every number as it was written."""
_NO_SERVICE: Final = ("40001001", "40001010")
"""The postal code is not served, or no courier goes there."""
_NO_TRACKING: Final = ("40003001", "40003002", "40003003")
_STATUSES: Final = {
    **dict.fromkeys(("confirmed", "scheduled", "allocated", "pickingup"), ParcelStatus.WAITING),
    **dict.fromkeys(("picked", "intransit", "droppingoff"), ParcelStatus.IN_TRANSIT),
    "delivered": ParcelStatus.DELIVERED,
    "onhold": ParcelStatus.ON_HOLD,
    **dict.fromkeys(("returnintransit", "returned"), ParcelStatus.RETURNING),
    **dict.fromkeys(("rejected", "couriernotfound", "cancelled", "disposed"), ParcelStatus.FAILED),
}
"""In lower case without underscores: Biteship writes both ``droppingOff`` and ``dropping_off``."""
_HOURS_PER_UNIT: Final = {"hours": 1, "days": 24}


class _Price(BaseModel):
    courier_code: str
    courier_service_code: str = Field(pattern=r"^[\w-]{1,40}$")
    courier_service_name: str
    price: int = Field(gt=0, le=MAX_FEE)
    currency: Literal["IDR"] = "IDR"
    shipment_duration_range: str | None = None
    shipment_duration_unit: str | None = None
    available_for_cash_on_delivery: bool | None = None
    cash_on_delivery_fee: int | None = Field(default=None, ge=0, le=MAX_FEE)
    """Part of ``price``."""


class _Event(BaseModel):
    note: str
    updated_at: AwareDatetime


@dataclass(frozen=True, slots=True)
class BiteshipClient:
    """Implements `CourierGateway`."""

    http: ProviderHttp
    key: str = field(repr=False)
    url: str = BITESHIP_URL

    async def check_key(self) -> None:
        await self._ask("GET", "/v1/couriers")

    async def rates(self, parcel: Parcel, couriers: Sequence[str]) -> list[Rate]:
        """Fetch the rates. COD fees take a second lookup, whose rejection only rules out COD."""
        rates = await self._rates(parcel, couriers)
        fees = [each.fee for each in rates if each.cod_fee is not None]
        if not (parcel.may_be_cod and fees):
            return rates
        try:
            with_cod = await self._rates(
                parcel,
                couriers,
                destination_cash_on_delivery=parcel.value + min(fees),
                destination_cash_on_delivery_type="7_days",
            )
        except CouriersUnavailable as error:
            if "reason" not in error.data:  # an outage says nothing about COD
                raise
            with_cod = []
        cod_fees = {each.code: each.cod_fee for each in with_cod}
        return [replace(each, cod_fee=cod_fees.get(each.code)) for each in rates]

    async def _rates(self, parcel: Parcel, couriers: Sequence[str], **more: object) -> list[Rate]:
        request = more | {
            "origin_postal_code": int(parcel.origin_postal_code),
            "destination_postal_code": int(parcel.postal_code),
            "couriers": ",".join(couriers),
            "items": [
                {"name": "Parcel", "value": parcel.value, "weight": parcel.grams, "quantity": 1}
            ],
        }
        body = await self._ask("POST", "/v1/rates/couriers", request, expected=_NO_SERVICE)
        prices = _readable(_Price, body.get("pricing"))
        return [_rate(each) for each in prices if each.courier_code in couriers]

    async def track(self, courier: str, waybill: str) -> Tracking:
        path = f"/v1/trackings/{quote(waybill, safe='')}/couriers/{quote(courier, safe='')}"
        body = await self._ask("GET", path, expected=_NO_TRACKING)
        if body.get("success") is not True:
            raise TrackingNotFound
        status = str(body.get("status")).replace("_", "").lower()
        events = [
            TrackingEvent(each.updated_at, tidy_line(each.note))
            for each in _readable(_Event, body.get("history"))
        ]
        return Tracking(
            courier=courier,
            waybill=waybill,
            status=_STATUSES.get(status, ParcelStatus.UNKNOWN),
            events=tuple(sorted(events, key=lambda each: each.at, reverse=True)),
        )

    async def _ask(
        self, method: str, path: str, json: object = None, *, expected: Sequence[str] = ()
    ) -> dict[str, Any]:
        """Return the body of a success, or of an error with one of the ``expected`` codes."""
        try:
            response = await self.http.ask(
                method,
                self.url + path,
                key=self.key,
                json=json,
                headers={"authorization": self.key},
            )
        except ProviderUnavailable as error:
            raise CouriersUnavailable from error
        except AccountRefused as error:
            raise CourierKeyRefused from error
        body = response.body
        if body.get("success") is True or body.get("code") in expected:
            return body
        if body.get("code") == _BAD_KEY:
            raise CourierKeyRefused
        # An empty balance has no code, so the message is the only explanation.
        reason = tidy_line(str(body.get("error")))
        raise CouriersUnavailable(Detail("Biteship says: %(reason)s", reason=reason), reason=reason)


def _readable(model: type[M], items: object) -> Iterator[M]:
    """Yield the items of a list that fit a model. One odd courier must not hide the others."""
    for item in items if isinstance(items, list) else ():
        with suppress(ValidationError):
            yield model.model_validate(item)


def _rate(price: _Price) -> Rate:
    unit = _HOURS_PER_UNIT.get(price.shipment_duration_unit or "")
    span = [int(each) for each in re.findall(r"\d{1,3}", price.shipment_duration_range or "")]
    cod_fee = price.cash_on_delivery_fee or 0
    return Rate(
        name=f"{COURIERS[price.courier_code]} {tidy_line(price.courier_service_name, longest=40)}",
        fee=max(price.price - cod_fee, 0),
        cod_fee=cod_fee if price.available_for_cash_on_delivery else None,
        courier=price.courier_code,
        service=price.courier_service_code.lower(),
        hours=(min(span) * unit, max(span) * unit) if unit and span else None,
    )
