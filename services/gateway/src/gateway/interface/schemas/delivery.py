"""Request and response schemas for delivery rules, the courier account, rates and tracking."""

from dataclasses import replace
from datetime import datetime, timedelta
from typing import Annotated

from pydantic import Field, SecretStr

from commerce_agent.domain.entities.orders.basket import MAX_LINES
from commerce_agent.domain.services.delivery.couriers import (
    COURIERS,
    CollectionMethod,
    ParcelStatus,
    RateProvider,
    ShippingOffer,
)
from commerce_agent.domain.services.delivery.rules import (
    MAX_ENTRIES,
    MAX_ZONES,
    Area,
    DeliveryRules,
    OutsideArea,
    Zone,
)
from commerce_agent.domain.value_objects.ids import CustomerId
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody, from_attributes
from gateway.interface.schemas.orders import ItemAdd
from gateway.interface.schemas.selling import Fee, OwnFreeFrom
from shared.kernel import limits

Grams = Annotated[int, Field(strict=True, ge=1, le=10**6)]
Places = Annotated[
    list[Annotated[str, Field(max_length=limits.PLACE_NAME)]], Field(max_length=MAX_ENTRIES)
]


class PlacesBody(RequestBody):
    """Places in Indonesia."""

    cities: Places = Field(default=[], description="Cities, regencies or provinces.")
    districts: Places = Field(default=[], examples=[["Coblong", "Sukasari, Bandung"]])
    postal_codes: Places = Field(default=[], description="`x` stands for any digit: `401xx`.")

    def area(self) -> Area:
        return Area(**{name: tuple(places) for name, places in self})


class ZoneBody(RequestBody):
    """Places with one fee by weight, in minor units."""

    name: str = Field(min_length=1, max_length=limits.ZONE_NAME)
    area: PlacesBody
    fee: Fee
    included_grams: Grams = Field(default=1000, description="The weight that `fee` pays for.")
    fee_per_kg: Fee = Field(default=0, description="For each further kilogram or part of one.")
    is_fallback: bool = Field(
        default=False, description="Couriers serve the zone; its fee applies without their rates."
    )
    free_from: OwnFreeFrom = None

    def zone(self) -> Zone:
        return Zone(area=self.area.area(), **self.model_dump(exclude={"area"}))

    @classmethod
    def of(cls, zone: Zone) -> ZoneBody:
        return from_attributes(cls, zone, area=from_attributes(PlacesBody, zone.area))


class DeliveryRulesBody(RequestBody):
    """Where a shop delivers, its zones, and the times that customers can choose."""

    area: PlacesBody = Field(default=PlacesBody(), description="Empty for no limit.")
    outside: OutsideArea = OutsideArea.DECLINE
    home_city: str = Field(
        default="",
        max_length=limits.PLACE_NAME,
        description="Offered in a chat, and assumed through the API, if an address names no place.",
    )
    zones: list[ZoneBody] = Field(default=[], max_length=MAX_ZONES)
    default_grams: Grams = Field(default=500, description="For a variant without a weight.")
    takes_times: bool = Field(default=False, description="Customers can choose a time.")
    lead_minutes: int = Field(default=0, strict=True, ge=0, le=14 * 24 * 60)

    def applied_to(self, rules: DeliveryRules) -> DeliveryRules:
        """Replace everything but the courier account and `serves_at_once`."""
        return replace(
            rules,
            area=self.area.area(),
            outside=self.outside,
            home_city=self.home_city,
            zones=tuple(each.zone() for each in self.zones),
            default_grams=self.default_grams,
            takes_times=self.takes_times,
            lead_time=timedelta(minutes=self.lead_minutes),
        )

    @classmethod
    def of(cls, rules: DeliveryRules) -> DeliveryRulesBody:
        return from_attributes(
            cls,
            rules,
            area=from_attributes(PlacesBody, rules.area),
            zones=[ZoneBody.of(each) for each in rules.zones],
            lead_minutes=rules.lead_time // timedelta(minutes=1),
        )


class CourierAccountBody(RequestBody):
    """Bookings need the contact and the address. Omit them to keep them; send `""` to clear."""

    provider: RateProvider = RateProvider.BITESHIP
    api_key: SecretStr | None = Field(default=None, description="Omit it to keep the saved key.")
    origin_postal_code: str = Field(pattern=r"^[1-9][0-9]{4}$")
    couriers: list[str] = Field(
        min_length=1, max_length=len(COURIERS), description=f"Of {', '.join(COURIERS)}."
    )
    contact_name: str | None = Field(default=None, max_length=limits.CONTACT_NAME)
    contact_phone: str | None = Field(default=None, max_length=limits.PHONE)
    origin_address: str | None = Field(default=None, max_length=limits.ADDRESS)
    collection: CollectionMethod | None = Field(
        default=None, description="The default for bookings."
    )


class CourierAccountResponse(ResponseBody):
    provider: RateProvider
    origin_postal_code: str
    couriers: list[str]
    contact_name: str = ""
    contact_phone: str = ""
    origin_address: str = ""
    collection: CollectionMethod = CollectionMethod.PICK_UP


class RateRequest(RequestBody):
    address: str = Field(min_length=1, max_length=limits.ADDRESS, examples=["Wonokromo, Surabaya"])
    weight_grams: Grams = Field(default=1000, description="With `items`, it defaults to theirs.")
    items: list[ItemAdd] = Field(
        default=[],
        max_length=MAX_LINES,
        description="The goods. Their price decides whether shipping is free.",
    )
    customer_id: CustomerId | None = Field(
        default=None, description="The customer whose prices the `items` have."
    )

    def grams(self) -> int | None:
        """Return the parcel's weight, or ``None`` if the items are to be weighed."""
        is_given = "weight_grams" in self.model_fields_set
        return self.weight_grams if is_given or not self.items else None


class ServiceChoice(RequestBody):
    service: str = Field(
        max_length=limits.COURIER_SERVICE, description="A rate's `code`, such as `jne:reg`."
    )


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
    def of(cls, offer: ShippingOffer) -> RatesResponse:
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
