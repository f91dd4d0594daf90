"""Orders, and the rules that they follow, over HTTP."""

from datetime import datetime, time, timedelta
from typing import Annotated

from pydantic import Field

from commerce_agent.application.services.orders.order_service import OrderPreview
from commerce_agent.domain.services.pricing import DistanceTier, ShippingRule
from commerce_agent.domain.value_objects.contact import QuietHours, VipRule
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod, Location
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, ProductId, VariantId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.recap import Recap
from commerce_agent.domain.value_objects.selling import SellingRules
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody

Fee = Annotated[int, Field(strict=True, ge=0, le=10**9)]
ClockTime = Annotated[str, Field(pattern=r"^([01][0-9]|2[0-3]):[0-5][0-9]$")]
Digest = Annotated[str, Field(pattern=r"^[0-9a-f]{64}$")]


class LocationBody(RequestBody):
    """Degrees, WGS 84."""

    latitude: float = Field(ge=-90, le=90)
    longitude: float = Field(ge=-180, le=180)

    def location(self) -> Location:
        return Location(self.latitude, self.longitude)


class TierBody(RequestBody):
    """The fee, in minor units, for everything up to so many kilometres."""

    kilometres: float = Field(gt=0, le=20_000)
    fee: Fee


class ShippingBody(RequestBody):
    """A flat fee; or, with tiers, one by the distance from the shop. Minor units."""

    flat_fee: Fee = 0
    tiers: list[TierBody] = Field(default=[], max_length=20)
    origin: LocationBody | None = None
    free_from: int | None = Field(default=None, strict=True, ge=0, le=10**12)
    pick_up: bool = True
    service_fee: Fee = 0

    def rule(self) -> ShippingRule:
        return ShippingRule(
            flat_fee=self.flat_fee,
            tiers=tuple(DistanceTier(tier.kilometres, tier.fee) for tier in self.tiers),
            origin=self.origin.location() if self.origin else None,
            free_from=self.free_from,
            pick_up=self.pick_up,
            service_fee=self.service_fee,
        )

    @classmethod
    def of(cls, rule: ShippingRule) -> "ShippingBody":
        return cls(
            flat_fee=rule.flat_fee,
            tiers=[TierBody(kilometres=tier.kilometres, fee=tier.fee) for tier in rule.tiers],
            origin=rule.origin
            and LocationBody(latitude=rule.origin.latitude, longitude=rule.origin.longitude),
            free_from=rule.free_from,
            pick_up=rule.pick_up,
            service_fee=rule.service_fee,
        )


class QuietHoursBody(RequestBody):
    """When nobody is reminded, by the shop's clock; none where both are the same."""

    begins: ClockTime = "21:00"
    ends: ClockTime = "08:00"

    def hours(self) -> QuietHours:
        return QuietHours(time.fromisoformat(self.begins), time.fromisoformat(self.ends))

    @classmethod
    def of(cls, hours: QuietHours) -> "QuietHoursBody":
        return cls(begins=f"{hours.begins:%H:%M}", ends=f"{hours.ends:%H:%M}")


class VipBody(RequestBody):
    """A customer with so many paid orders, or so much spent in minor units, is a VIP."""

    orders: int | None = Field(default=None, strict=True, ge=1, le=10**6)
    spent: int | None = Field(default=None, strict=True, ge=1, le=10**12)


class SellingBody(RequestBody):
    """How a shop sells."""

    order_prefix: str = Field(
        default="",
        pattern=r"^[A-Z0-9]{0,8}$",
        description="Begins an order's number; empty for the initials of the shop's name.",
    )
    hold_minutes: int = Field(
        default=60,
        strict=True,
        ge=5,
        le=10_080,
        description="For so long a confirmed order keeps its stock while it is not paid.",
    )
    most_per_line: int = Field(default=100, strict=True, ge=1, le=100_000)
    most_holds: int = Field(
        default=3, strict=True, ge=1, le=100, description="Unpaid orders of one customer at once."
    )
    shipping: ShippingBody = ShippingBody()
    remind_minutes: int = Field(
        default=15,
        strict=True,
        ge=0,
        le=1440,
        description="So long before its hold ends an unpaid order is recalled; 0: never.",
    )
    quiet_hours: QuietHoursBody = QuietHoursBody()
    vip: VipBody = VipBody()

    def rules(self) -> SellingRules:
        """Raises what `SellingRules` and `ShippingRule` raise."""
        return SellingRules(
            order_prefix=self.order_prefix,
            hold=timedelta(minutes=self.hold_minutes),
            most_per_line=self.most_per_line,
            most_holds=self.most_holds,
            shipping=self.shipping.rule(),
            remind_before=timedelta(minutes=self.remind_minutes),
            quiet_hours=self.quiet_hours.hours(),
            vip=VipRule(orders=self.vip.orders, spent=self.vip.spent),
        )

    @classmethod
    def of(cls, rules: SellingRules) -> "SellingBody":
        return cls(
            order_prefix=rules.order_prefix,
            hold_minutes=rules.hold // timedelta(minutes=1),
            most_per_line=rules.most_per_line,
            most_holds=rules.most_holds,
            shipping=ShippingBody.of(rules.shipping),
            remind_minutes=rules.remind_before // timedelta(minutes=1),
            quiet_hours=QuietHoursBody.of(rules.quiet_hours),
            vip=VipBody(orders=rules.vip.orders, spent=rules.vip.spent),
        )


class OrderCreate(RequestBody):
    customer_id: CustomerId


class ItemAdd(RequestBody):
    product_id: ProductId
    variant_id: VariantId
    quantity: int = Field(default=1, strict=True, ge=1, le=100_000)


class ItemQuantity(RequestBody):
    quantity: int = Field(strict=True, ge=0, le=100_000, description="0 takes the line out.")


class DeliveryBody(RequestBody):
    method: DeliveryMethod
    address: str = Field(default="", max_length=500)
    location: LocationBody | None = None
    note: str | None = Field(default=None, max_length=500, description="For the shop.")

    def delivery(self) -> Delivery:
        """Raises `BadText`, `BadDelivery`, `BadLocation`."""
        return Delivery(
            method=self.method,
            address=self.address,
            location=self.location.location() if self.location else None,
        )


class Confirmation(RequestBody):
    """What the customer agreed to, as `show` gave it."""

    recap: Digest

    def agreed(self) -> Recap:
        return Recap(self.recap)


class Cancellation(RequestBody):
    reason: str = Field(default="", max_length=500)


class Shipment(RequestBody):
    tracking: str = Field(default="", max_length=100)


class OrderLineResponse(ResponseBody):
    variant_id: VariantId
    product_id: ProductId
    sku: str
    name: str
    unit_price: MoneyAmount
    quantity: int
    amount: MoneyAmount


class SignedAmount(ResponseBody):
    """Minor units; a discount is negative."""

    amount: int
    currency: str


class ChargeResponse(ResponseBody):
    kind: str
    amount: SignedAmount
    label: str


class LocationResponse(ResponseBody):
    latitude: float
    longitude: float


class OrderDeliveryResponse(ResponseBody):
    method: str
    address: str
    location: LocationResponse | None


class CancellationResponse(ResponseBody):
    actor: str
    reason: str
    at: datetime


class OrderResponse(ResponseBody):
    id: OrderId
    number: str | None = Field(description="For people; given at the confirmation.")
    customer_id: CustomerId
    status: OrderStatus
    lines: list[OrderLineResponse]
    charges: list[ChargeResponse]
    subtotal: MoneyAmount
    total: MoneyAmount
    delivery: OrderDeliveryResponse | None
    note: str
    tracking: str
    expires_at: datetime | None = Field(description="Until then the stock is held unpaid.")
    called_off: CancellationResponse | None = Field(
        description="Who wanted it cancelled while somebody may have been paying."
    )
    confirmed_at: datetime | None
    created_at: datetime
    version: int


class PriceChangeResponse(ResponseBody):
    variant_id: VariantId
    name: str
    before: MoneyAmount
    now: MoneyAmount


class OrderRecapResponse(ResponseBody):
    """An order as its customer should be shown it before they agree."""

    order: OrderResponse
    recap: Digest = Field(description="To be given to `confirm`.")
    code: str = Field(description="What a customer may write instead of yes.")
    repriced: list[PriceChangeResponse]

    @classmethod
    def of(cls, shown: OrderPreview) -> "OrderRecapResponse":
        return cls(
            order=OrderResponse.model_validate(shown.order),
            recap=shown.recap.digest,
            code=shown.recap.code,
            repriced=[
                PriceChangeResponse(
                    variant_id=change.line.variant_id,
                    name=change.line.name,
                    before=MoneyAmount.model_validate(change.line.unit_price),
                    now=MoneyAmount.model_validate(change.price),
                )
                for change in shown.repriced
            ],
        )
