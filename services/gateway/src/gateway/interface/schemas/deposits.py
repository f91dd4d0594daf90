"""Schemas of deposit rules, the rest of an order, and who owes what."""

from dataclasses import replace
from datetime import datetime
from typing import Annotated

from pydantic import AliasChoices, ConfigDict, Field

from commerce_agent.application.queries.receivables import Receivables
from commerce_agent.domain.value_objects.deposits import (
    DEFAULT_DUE_DAYS,
    MAX_DEPOSIT,
    MAX_DUE_DAYS,
    DepositRule,
    DepositSettings,
)
from commerce_agent.domain.value_objects.ids import CustomerId, MoneyAccountId, OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from gateway.interface.schemas.common import (
    Moment,
    MoneyAmount,
    PageOf,
    RequestBody,
    ResponseBody,
    from_attributes,
)
from gateway.interface.schemas.money import AmountInput, MinorUnitsInput, MoneyInput
from shared.kernel import limits


class DepositRuleBody(RequestBody):
    """What is paid in advance: either `percent` or `amount`."""

    model_config = ConfigDict(from_attributes=True)

    percent: int | None = Field(default=None, strict=True, ge=1, le=100)
    amount: Annotated[int, Field(strict=True, ge=1, le=MAX_DEPOSIT), MoneyInput()] | None = Field(
        default=None,
        description="In minor units: per order for a shop, and per unit for a product.",
    )

    def rule(self) -> DepositRule:
        return DepositRule(percent=self.percent, amount=self.amount)


class DepositSettingsBody(RequestBody):
    """A shop's terms for deposits."""

    rule: DepositRuleBody | None = Field(
        default=None, description="For products without their own. Null if they are paid in full."
    )
    min_total: Annotated[int, Field(strict=True, ge=0, le=MAX_DEPOSIT), MoneyInput()] = Field(
        default=0,
        description="The lowest total, in minor units, to which `rule` applies.",
    )
    made_to_order_only: bool = Field(
        default=False,
        description="`rule` covers only products with `lead_days`. Unchanged if left out.",
    )
    round_to: MinorUnitsInput = Field(
        default=0,
        description="1000 rounds a computed deposit to the nearest Rp1.000, and 0 does not."
        " Unchanged if left out.",
    )
    due_days: int = Field(
        default=DEFAULT_DUE_DAYS,
        strict=True,
        ge=1,
        le=MAX_DUE_DAYS,
        description="Days until the rest is due, for an order without an agreed time. If left"
        " out, the rest is due by the ready day, or after 7 days if the order has none.",
    )
    approval_above: MinorUnitsInput | None = Field(
        default=None,
        description="A cash or COD order from a chat waits for approval above this amount, in"
        " minor units. Null for no limit. Unchanged if left out.",
    )
    due_by_ready_day: bool = Field(
        default=False,
        description="True while the shop has not set `due_days`, which then reads 7. Sent back"
        " with that 7, it leaves them unset.",
    )

    @classmethod
    def of(cls, settings: DepositSettings) -> DepositSettingsBody:
        return from_attributes(
            cls,
            settings,
            rule=DepositRuleBody.model_validate(settings.rule) if settings.rule else None,
            due_days=settings.due_days or DEFAULT_DUE_DAYS,
            due_by_ready_day=settings.due_days is None,
        )

    def settings(self, current: DepositSettings) -> DepositSettings:
        """Return the new terms. The fields that say so keep their value if they are left out."""
        given = self.model_dump(
            include={"made_to_order_only", "round_to", "approval_above"}, exclude_unset=True
        )
        is_sent_back = self.due_by_ready_day and self.due_days == DEFAULT_DUE_DAYS
        has_days = "due_days" in self.model_fields_set and not is_sent_back
        return replace(
            current,
            rule=self.rule.rule() if self.rule else None,
            min_total=self.min_total,
            due_days=self.due_days if has_days else None,
            **given,
        )


class RestRequest(RequestBody):
    with_link: bool = Field(
        default=False, description="Also send a provider's link, whatever the order's method."
    )


class CollectLater(RequestBody):
    due_at: Moment | None = Field(
        default=None, description="By default the order's own, or else after the shop's `due_days`."
    )


class OpeningBalanceCreate(RequestBody):
    amount: AmountInput
    note: str = Field(default="", max_length=limits.ORDER_NOTE)
    due_at: Moment | None = Field(
        default=None, description="By default after the shop's `due_days`."
    )


class OpeningBalanceCorrection(RequestBody):
    amount: AmountInput = Field(description="What was owed before any payment. Zero cancels it.")


class ReceivableResponse(ResponseBody):
    order_id: OrderId
    number: str
    customer_id: CustomerId
    customer_name: str | None
    customer_phone: str | None
    total: MoneyAmount
    amount_paid: MoneyAmount = Field(validation_alias=AliasChoices("amount_paid", "paid"))
    amount_due: MoneyAmount = Field(validation_alias=AliasChoices("amount_due", "due"))
    due_at: datetime = Field(
        description="For an order without a due date, when the order was placed."
    )
    is_overdue: bool = Field(description="The day of `due_at` is over, in the shop's time zone.")
    held_by_courier: bool = Field(
        description="A delivered COD order that awaits the remittance. It is never overdue."
    )
    courier: str = Field(description="The courier that holds the money; otherwise empty.")
    is_payout_late: bool = Field(description="The courier's `payout_days` are over.")
    collect_later: bool
    fulfilment_status: FulfilmentStatus
    is_opening_balance: bool = False


class CourierDebtResponse(ResponseBody):
    account_id: MoneyAccountId
    name: str
    parcels: int = Field(description="The delivered parcels that it has not paid out.")
    held: MoneyAmount = Field(description="Its account's balance, and never negative.")
    paid_ahead: MoneyAmount = Field(description="What its payouts have left over.")
    payout_days: int
    due_at: datetime | None = Field(description="When its oldest parcel should be paid out.")
    is_late: bool


class ReceivablesResponse(PageOf[ReceivableResponse]):
    """One page of what customers and couriers owe. The count and the sums cover all pages."""

    count: int
    total: MoneyAmount = Field(
        description="The sum of the rows' `amount_due`, less the `paid_ahead` of the `couriers`."
    )
    overdue: MoneyAmount
    held_by_couriers: MoneyAmount = Field(
        description="A part of `total`. Without a filter, it is less what payouts have left over."
    )
    on_the_road: MoneyAmount = Field(
        description="The COD of shipped parcels that are not in the list or in `total`."
    )
    couriers: list[CourierDebtResponse] = Field(description="Empty if the list is filtered.")

    @classmethod
    def of(cls, found: Receivables) -> ReceivablesResponse:
        return cls(
            data=[ReceivableResponse.model_validate(each) for each in found.page.data],
            next_cursor=found.page.next_cursor,
            count=found.count,
            total=MoneyAmount.model_validate(found.total),
            overdue=MoneyAmount.model_validate(found.overdue),
            held_by_couriers=MoneyAmount.model_validate(found.held_by_couriers),
            on_the_road=MoneyAmount.model_validate(found.on_the_road),
            couriers=[CourierDebtResponse.model_validate(each) for each in found.couriers],
        )
