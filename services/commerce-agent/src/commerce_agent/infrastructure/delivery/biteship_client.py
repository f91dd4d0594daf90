"""Client for Biteship's Rates, Orders and Trackings APIs (https://biteship.com/en/docs/api)."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import Any, Final, Literal
from urllib.parse import quote

import httpx2
from pydantic import AwareDatetime, BaseModel, Field, ValidationError

from commerce_agent.application.ports.delivery import (
    BOOKING_ID,
    Booking,
    BookingNotFound,
    BookingOutcomeUnknown,
    BookingRefused,
    BookingRequest,
    CourierKeyRefused,
    CouriersUnavailable,
    Parcel,
    TrackingNotFound,
)
from commerce_agent.application.ports.payments.gateway import AccountRefused, ProviderUnavailable
from commerce_agent.domain.services.delivery.couriers import (
    COURIERS,
    BookingStatus,
    CollectionMethod,
    Rate,
    Stop,
    Tracking,
    TrackingEvent,
)
from commerce_agent.domain.value_objects.orders.shipping_rule import MAX_FEE
from commerce_agent.domain.value_objects.text import tidy_line
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.payment.wire import read_money, read_nested, read_text
from shared.kernel import limits
from shared.kernel.errors import Detail, DomainError

BITESHIP_URL: Final = "https://api.biteship.com"
_BAD_KEY: Final = ("40000001", "40002001", "40002003")
"""Error codes are text here, because `ProviderHttp` leaves every number as it was written."""
_NOT_ACTIVATED: Final = "40002002"
"""A live key gives rates at once, but books only after Biteship has approved it."""
_NO_SERVICE: Final = ("40001001", "40001010")
"""The postal code is not served, or no courier goes there."""
_NO_TRACKING: Final = ("40003001", "40003002", "40003003")
_NO_BALANCE: Final = "sufficient balance"
"""Part of the message, because this error has no code."""
_NO_ORDER: Final = "40002057"
_REFERENCE_USED: Final = "40002060"
_MAY_BE_BOOKED: Final = ("40002040", "40002059", "40002999", _REFERENCE_USED)
"""Errors that do not rule a booking out: of the courier's own system, or without a cause."""
_NOT_SENT: Final = (httpx2.ConnectError, httpx2.ConnectTimeout, httpx2.UnsupportedProtocol)
_COD_PAYOUT: Final = "7_days"
_STATUSES: Final = {
    **dict.fromkeys(("confirmed", "scheduled", "allocated", "pickingup"), BookingStatus.WAITING),
    **dict.fromkeys(("picked", "intransit", "droppingoff"), BookingStatus.IN_TRANSIT),
    "delivered": BookingStatus.DELIVERED,
    "onhold": BookingStatus.ON_HOLD,
    "returnintransit": BookingStatus.RETURNING,
    "returned": BookingStatus.RETURNED,
    **dict.fromkeys(("rejected", "couriernotfound", "cancelled"), BookingStatus.CANCELLED),
    "disposed": BookingStatus.LOST,
}
"""In lower case without underscores: Biteship writes both ``droppingOff`` and ``dropping_off``."""
_COLLECTIONS: Final = {CollectionMethod.PICK_UP: "pickup", CollectionMethod.DROP_OFF: "drop_off"}
_HOURS_PER_UNIT: Final = {"hours": 1, "days": 24}


class _Price(BaseModel):
    courier_code: str
    courier_service_code: str = Field(pattern=r"^[\w-]{1,40}$")
    courier_service_name: str
    price: int = Field(gt=0, le=MAX_FEE)
    currency: Literal["IDR"] = "IDR"
    shipment_duration_range: str | None = None
    shipment_duration_unit: str | None = None
    available_collection_method: list[str] | None = None
    available_for_cash_on_delivery: bool | None = None
    cash_on_delivery_fee: int | None = Field(default=None, ge=0, le=MAX_FEE)
    """Part of ``price``."""


class _Event(BaseModel):
    status: object = None
    note: str
    updated_at: AwareDatetime


@dataclass(frozen=True, slots=True)
class BiteshipClient:
    """Implements `CourierGateway` and `CourierBookings`."""

    http: ProviderHttp
    key: str = field(repr=False)
    url: str = BITESHIP_URL
    booking_timeout: timedelta = timedelta(seconds=20)
    """Longer than for rates: Biteship waits for the courier, and no customer waits for us."""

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
                destination_cash_on_delivery_type=_COD_PAYOUT,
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
        return Tracking(
            courier=courier,
            waybill=waybill,
            status=_status(body.get("status")).parcel_status,
            events=_events(body),
        )

    async def book(self, request: BookingRequest) -> Booking:
        try:
            body = await self._send("POST", "/v1/orders", _order(request), self.booking_timeout)
        except ProviderUnavailable as error:
            if isinstance(error.__cause__, _NOT_SENT) or error.data.get("status") == 429:
                raise CouriersUnavailable(retry_after=error.retry_after) from error
            raise BookingOutcomeUnknown from error
        if body.get("success") is True and BOOKING_ID.fullmatch(read_text(body, "id")):
            return _booking(body["id"], body)
        earlier = read_nested(body, "details")
        earlier_id = read_text(earlier, "order_id")
        if body.get("code") == _REFERENCE_USED and BOOKING_ID.fullmatch(earlier_id):
            # The booking exists, even if its status cannot be read now.
            with suppress(CouriersUnavailable, CourierKeyRefused, BookingNotFound):
                return await self.booking(earlier_id)
            return _booking(earlier_id, {"courier": earlier})
        if body.get("success") is not False:
            raise BookingOutcomeUnknown
        if body.get("code") in _MAY_BE_BOOKED:
            raise _error_with_message(BookingOutcomeUnknown, body)
        raise _error_with_message(BookingRefused, body)

    async def booking(self, provider_id: str) -> Booking:
        path = f"/v1/orders/{quote(provider_id, safe='')}"
        body = await self._ask("GET", path, expected=[_NO_ORDER])
        if body.get("success") is not True:
            raise BookingNotFound
        return _booking(provider_id, body)

    async def cancel(self, provider_id: str) -> None:
        path = f"/v1/orders/{quote(provider_id, safe='')}/cancel"
        request = {
            "cancellation_reason_code": "others",
            "cancellation_reason": "Cancelled by the shop",
        }
        try:
            body = await self._send("POST", path, request, self.booking_timeout)
        except ProviderUnavailable as error:
            raise CouriersUnavailable(retry_after=error.retry_after) from error
        if body.get("success") is True:
            return
        # Biteship has one error code for "already cancelled" and "already picked up".
        if (await self.booking(provider_id)).status is not BookingStatus.CANCELLED:
            raise _error_with_message(BookingRefused, body)

    async def _ask(
        self, method: str, path: str, json: object = None, *, expected: Sequence[str] = ()
    ) -> dict[str, Any]:
        """Return the body of a success, or of an error with one of the ``expected`` codes."""
        try:
            body = await self._send(method, path, json)
        except ProviderUnavailable as error:
            raise CouriersUnavailable from error
        if body.get("success") is True or body.get("code") in expected:
            return body
        if _NO_BALANCE in read_text(body, "error").lower():
            raise _error_with_message(CouriersUnavailable, body, is_balance_empty=True)
        raise _error_with_message(CouriersUnavailable, body)

    async def _send(
        self, method: str, path: str, json: object, time_limit: timedelta | None = None
    ) -> dict[str, Any]:
        """Return an answer's body. Raises `ProviderUnavailable` and `CourierKeyRefused`."""
        try:
            response = await self.http.ask(
                method,
                self.url + path,
                key=self.key,
                json=json,
                headers={"authorization": self.key},
                time_limit=time_limit,
            )
        except AccountRefused as error:
            raise CourierKeyRefused from error
        if response.body.get("code") in _BAD_KEY:
            raise CourierKeyRefused
        if response.body.get("code") == _NOT_ACTIVATED:
            raise CourierKeyRefused(
                "Biteship has not activated this key for bookings yet. A new key does not help:"
                " follow the activation steps in the shipping settings."
            )
        return response.body


def _error_with_message(kind: type[DomainError], body: dict[str, Any], **data: Any) -> DomainError:
    # An empty balance has no code, so the message is the only explanation.
    reason = tidy_line(str(body.get("error")))
    return kind(Detail("Biteship says: %(reason)s", reason=reason), reason=reason, **data)


def _order(request: BookingRequest) -> dict[str, object]:
    fields = {
        "reference_id": str(request.reference),
        "shipper_contact_name": request.sender_name,
        "shipper_contact_phone": _national(request.sender_phone),
        "shipper_organization": request.sender_name,
        **_stop("origin", request.origin),
        "origin_collection_method": _COLLECTIONS[request.collection],
        **_stop("destination", request.destination),
        "destination_cash_on_delivery": request.cod_amount,
        "destination_cash_on_delivery_type": request.cod_amount and _COD_PAYOUT,
        "courier_company": request.courier,
        "courier_type": request.service,
        "delivery_type": "now",
        "order_note": tidy_line(request.note),
        "items": [
            {
                "name": each.name,
                "value": max(each.value, 1),  # required, even for a gift
                "weight": each.grams,
                "quantity": each.quantity,
            }
            for each in request.items
        ],
    }
    return {name: value for name, value in fields.items() if value}


def _stop(end: str, stop: Stop) -> dict[str, object]:
    return {
        f"{end}_contact_name": stop.name,
        f"{end}_contact_phone": _national(stop.phone),
        f"{end}_address": ", ".join(filter(None, stop.address.splitlines())),
        f"{end}_postal_code": stop.postal_code.isdecimal() and int(stop.postal_code),
    }


def _national(phone: str) -> str:
    return re.sub(r"^\+62", "0", phone)


def _booking(provider_id: str, body: dict[str, Any]) -> Booking:
    """Read an order. Biteship says that any of its fields can be null."""
    courier = read_nested(body, "courier")
    status = _status(body.get("status"))
    steps = [_status(each.status) for each in _readable(_Event, courier.get("history"))]
    if body.get("status") == "rejected" and BookingStatus.IN_TRANSIT in steps:
        status = BookingStatus.ON_HOLD  # the courier still has the parcel
    events = _events(courier)
    price = read_money(read_text(body, "price"), "IDR")
    return Booking(
        id=provider_id,
        status=status,
        reference=tidy_line(read_text(body, "reference_id")),
        note=events[0].note if events else tidy_line(read_text(body, "status")),
        waybill=tidy_line(read_text(courier, "waybill_id")),
        price=price.amount if price and 0 <= price.amount <= MAX_FEE else None,
        routing_code=tidy_line(read_text(courier, "routing_code")),
    )


def _status(written: object) -> BookingStatus:
    return _STATUSES.get(str(written).replace("_", "").lower(), BookingStatus.UNKNOWN)


def _events(body: dict[str, Any]) -> tuple[TrackingEvent, ...]:
    """Read a history, the newest first. Of two events at one time, the later listed is newer."""
    events = sorted(_readable(_Event, body.get("history")), key=lambda each: each.updated_at)
    return tuple(TrackingEvent(each.updated_at, tidy_line(each.note)) for each in reversed(events))


def _readable[M: BaseModel](model: type[M], items: object) -> Iterator[M]:
    """Yield the items of a list that fit a model. One odd courier must not hide the others."""
    for item in items if isinstance(items, list) else ():
        with suppress(ValidationError):
            yield model.model_validate(item)


def _rate(price: _Price) -> Rate:
    unit = _HOURS_PER_UNIT.get(price.shipment_duration_unit or "")
    span = [int(each) for each in re.findall(r"\d{1,3}", price.shipment_duration_range or "")]
    cod_fee = price.cash_on_delivery_fee or 0
    service_name = tidy_line(price.courier_service_name, max_length=limits.COURIER_SERVICE_NAME)
    listed = price.available_collection_method or ()
    methods = [method for method, name in _COLLECTIONS.items() if name in listed]
    return Rate(
        name=f"{COURIERS[price.courier_code]} {service_name}",
        fee=max(price.price - cod_fee, 0),
        cod_fee=cod_fee if price.available_for_cash_on_delivery else None,
        courier=price.courier_code,
        service=price.courier_service_code.lower(),
        hours=(min(span) * unit, max(span) * unit) if unit and span else None,
        only_collection=methods[0] if len(methods) == 1 else None,
    )
