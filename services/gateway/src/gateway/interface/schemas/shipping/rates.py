"""Request and response schemas for shipping rates and tracking."""

from datetime import datetime

from pydantic import Field

from commerce_agent.domain.services.shipping.couriers import ParcelStatus
from commerce_agent.domain.services.shipping.offer import ShippingOffer
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody
from gateway.interface.schemas.shipping.rules import Grams


class RateRequest(RequestBody):
    address: str = Field(min_length=1, max_length=500, examples=["Wonokromo, Surabaya"])
    weight_grams: Grams = 1000


class ServiceChoice(RequestBody):
    service: str = Field(max_length=100, description="A rate's `code`, such as `jne:reg`.")


class RateResponse(ResponseBody):
    code: str = Field(description="Empty for a fee of the shop's own.")
    name: str
    fee: MoneyAmount
    min_hours: int | None
    max_hours: int | None


class RatesResponse(ResponseBody):
    place: str = Field(description="The district and postal code that couriers were asked about.")
    weight_grams: int
    rates: list[RateResponse] = Field(description="The cheapest first.")

    @classmethod
    def of(cls, offer: ShippingOffer) -> "RatesResponse":
        rates = [
            RateResponse(
                code=each.code,
                name=each.name,
                fee=MoneyAmount.model_validate(offer.fee(each)),
                min_hours=each.hours[0] if each.hours else None,
                max_hours=each.hours[1] if each.hours else None,
            )
            for each in offer.rates
        ]
        return cls(place=offer.place, weight_grams=offer.grams, rates=rates)


class TrackingEventResponse(ResponseBody):
    at: datetime
    note: str


class TrackingResponse(ResponseBody):
    courier: str
    waybill: str
    status: ParcelStatus
    events: list[TrackingEventResponse] = Field(description="The newest first.")
