"""Request schemas for a shop's selling rules."""

from datetime import time, timedelta
from typing import Annotated

from pydantic import (
    Field,
)

from commerce_agent.domain.value_objects.customers.contact import QuietHours, VipRule
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.domain.value_objects.orders.selling import SellingRules
from commerce_agent.domain.value_objects.orders.shipping_rule import (
    MAX_TIERS,
    DistanceTier,
    ShippingRule,
)
from gateway.interface.schemas.common import (
    RequestBody,
    from_attributes,
)
from gateway.interface.schemas.money import MoneyInput

FreeFrom = Annotated[int, Field(strict=True, ge=0, le=10**12), MoneyInput()]
OwnFreeFrom = Annotated[
    FreeFrom | None,
    Field(
        description="The subtotal from which shipping is free here, in place of the shop's.",
        exclude_if=lambda amount: amount is None,
    ),
]
Fee = Annotated[int, Field(strict=True, ge=0, le=10**9), MoneyInput()]
ClockTime = Annotated[str, Field(pattern=r"^([01][0-9]|2[0-3]):[0-5][0-9]$")]


class LocationBody(RequestBody):
    """Coordinates in degrees (WGS 84)."""

    latitude: float = Field(ge=-90, le=90)
    longitude: float = Field(ge=-180, le=180)

    def location(self) -> Location:
        return Location(self.latitude, self.longitude)


class TierBody(RequestBody):
    """The shipping fee, in minor units, for distances up to `kilometres`."""

    kilometres: float = Field(gt=0, le=20_000)
    fee: Fee
    free_from: OwnFreeFrom = None


class ShippingBody(RequestBody):
    """Shipping fees in minor units: a flat fee, or tiers by distance from the shop."""

    flat_fee: Fee | None = Field(
        default=None,
        description="0 delivers free. With `null`, staff set each fee that no other rule gives.",
    )
    tiers: list[TierBody] = Field(default=[], max_length=MAX_TIERS)
    origin: LocationBody | None = None
    free_from: FreeFrom | None = None
    pick_up: bool = True
    service_fee: Fee = 0
    delivers: bool = True

    def rule(self) -> ShippingRule:
        return self.build(
            ShippingRule,
            tiers=tuple(DistanceTier(**tier.model_dump()) for tier in self.tiers),
            origin=self.origin.location() if self.origin else None,
        )

    @classmethod
    def of(cls, rule: ShippingRule) -> ShippingBody:
        return from_attributes(
            cls,
            rule,
            tiers=[from_attributes(TierBody, tier) for tier in rule.tiers],
            origin=rule.origin
            and LocationBody(latitude=rule.origin.latitude, longitude=rule.origin.longitude),
        )


class QuietHoursBody(RequestBody):
    """Hours without reminders, in the shop's time zone. Equal times mean no quiet hours."""

    begins: ClockTime = "21:00"
    ends: ClockTime = "08:00"

    def hours(self) -> QuietHours:
        return QuietHours(time.fromisoformat(self.begins), time.fromisoformat(self.ends))

    @classmethod
    def of(cls, hours: QuietHours) -> QuietHoursBody:
        return cls(begins=f"{hours.begins:%H:%M}", ends=f"{hours.ends:%H:%M}")


class VipBody(RequestBody):
    """The number of paid orders, or the amount spent in minor units, that makes a VIP."""

    orders: int | None = Field(default=None, strict=True, ge=1, le=10**6)
    spent: Annotated[int, Field(strict=True, ge=1, le=10**12), MoneyInput()] | None = None


class SellingBody(RequestBody):
    """A shop's selling rules."""

    order_prefix: str = Field(
        default="",
        pattern=r"^[A-Z0-9]{0,8}$",
        description="The prefix of order numbers. If empty, the shop's initials are used.",
    )
    hold_minutes: int = Field(
        default=60,
        strict=True,
        ge=5,
        le=10_080,
        description="How long stock stays reserved for a confirmed, unpaid order.",
    )
    most_per_line: int = Field(default=10_000, strict=True, ge=1, le=100_000)
    most_holds: int = Field(
        default=3,
        strict=True,
        ge=1,
        le=100,
        description="Maximum number of unpaid orders per customer.",
    )
    shipping: ShippingBody = ShippingBody()
    remind_minutes: int = Field(
        default=15,
        strict=True,
        ge=0,
        le=1440,
        description=(
            "Send a payment reminder this long before the reservation expires. 0 disables it."
        ),
    )
    quiet_hours: QuietHoursBody = QuietHoursBody()
    vip: VipBody = VipBody()

    def rules(self) -> SellingRules:
        """Build the rules. Raises the validation errors of `SellingRules` and `ShippingRule`."""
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
    def of(cls, rules: SellingRules) -> SellingBody:
        return from_attributes(
            cls,
            rules,
            hold_minutes=rules.hold // timedelta(minutes=1),
            shipping=ShippingBody.of(rules.shipping),
            remind_minutes=rules.remind_before // timedelta(minutes=1),
            quiet_hours=QuietHoursBody.of(rules.quiet_hours),
            vip=VipBody(orders=rules.vip.orders, spent=rules.vip.spent),
        )
