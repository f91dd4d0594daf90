"""Routes for the COD money that couriers pay out."""

from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import Depends
from pydantic import Field

from commerce_agent.application.services.courier_payouts import CourierPayoutService, NewPayout
from commerce_agent.domain.value_objects.ids import (
    CourierPayoutId,
    MoneyAccountId,
    OrderId,
    PaymentId,
)
from commerce_agent.infrastructure.persistence.courier_payouts.queries import (
    SqlCourierPayoutQueries,
)
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import (
    Cursor,
    Limit,
    Moment,
    MoneyAmount,
    PageOf,
    RequestBody,
    ResponseBody,
    page_of,
)
from gateway.interface.schemas.money import AmountInput
from shared.kernel import limits
from shared.kernel.ids import TenantId

router = tenant_router("", tag="payments")

Recorder = Annotated[TenantId, Depends(PathTenant(Scope.PAYMENTS_RECORD))]
Payouts = Service[CourierPayoutService]


class CourierPayoutCreate(RequestBody):
    amount: AmountInput = Field(description="What arrived.")
    fee: AmountInput | None = Field(default=None, description="All that the courier kept.")
    fee_includes_shipping: bool | None = Field(
        default=None,
        description="Whether `fee` includes the charges of the parcels' bookings, which are already"
        " expenses. Needed with a fee if they have any.",
    )
    parcels: list[Annotated[str, Field(max_length=limits.TRACKING_NUMBER)]] = Field(
        default=[],
        max_length=limits.PAYOUT_PARCELS,
        description="Order ids, order numbers or tracking numbers. A parcel that is still on the"
        " road is marked as delivered.",
    )
    courier_account_id: MoneyAccountId | None = Field(
        default=None,
        description="One of the `couriers` of `…/receivables`. By default the courier of the first"
        " parcel, or else the only one that holds money.",
    )
    account_id: MoneyAccountId | None = Field(
        default=None, description="The bank account or cash drawer into which it came."
    )
    paid_into: str | None = Field(
        default=None,
        max_length=limits.PAID_INTO,
        description="Instead of `account_id`, the number or bank of one of the shop's accounts. By"
        " default the only one.",
    )
    paid_at: Moment | None = Field(default=None, description="When it arrived.")
    note: str = Field(default="", max_length=limits.PAYMENT_NOTE)
    allow_left_over: bool = Field(
        default=True,
        description="If false, money that pays only a part of a parcel returns `payout_too_low`,"
        " which names the likely fee.",
    )

    def new_payout(self) -> NewPayout:
        return NewPayout(
            amount=self.amount.money(),
            fee=self.fee.amount if self.fee else 0,
            courier_id=self.courier_account_id,
            **self.model_dump(exclude={"amount", "fee", "courier_account_id"}),
        )


class CourierPayoutReversal(RequestBody):
    reason: str = Field(min_length=1, max_length=limits.REASON)


class PayoutDays(RequestBody):
    days: int = Field(strict=True, ge=1, le=limits.PAYOUT_DAYS)


class SettledParcelResponse(ResponseBody):
    order_id: OrderId
    number: str
    amount: MoneyAmount


class CourierPayoutResponse(ResponseBody):
    id: CourierPayoutId
    courier_account_id: MoneyAccountId
    account_id: MoneyAccountId
    entry_id: UUID = Field(description="Its entry in the cash book of `account_id`.")
    amount: MoneyAmount
    fee: MoneyAmount
    kept_shipping: MoneyAmount = Field(description="The part of `fee` that is no new expense.")
    left_over: MoneyAmount = Field(description="It counts towards the courier's next payout.")
    parcels: list[SettledParcelResponse]
    payment_ids: list[PaymentId] = Field(description="One payment for each customer.")
    note: str
    actor: str
    paid_at: datetime
    created_at: datetime
    reversed_at: datetime | None
    reversed_by: str


@router.post("/courier-payouts", status_code=201, responses=errors(409))
async def record_courier_payout(
    body: CourierPayoutCreate, tenant: Recorder, caller: CurrentCaller, payouts: Payouts
) -> CourierPayoutResponse:
    """Record COD money that a courier has paid out, and pay the orders that it settles.

    It settles the named parcels, and then the courier's oldest as far as each is fully covered.
    Returns 422 `payout_too_high` for more than the courier holds, `payout_too_low` for less than
    the named parcels, `fee_unclear` and `bad_payout`. Send an `Idempotency-Key`, or a retry can be
    a second payout.

    The courier is needed if several hold money and no parcel is named. An opening balance or other
    income in its account is paid out before its oldest parcels. `fee` is shared among the settled
    orders; if it is more than half of their money, or none is settled, it is an expense of the
    courier's account. A fee with booked parcels needs `fee_includes_shipping`.
    """
    payout = await payouts.record(tenant, body.new_payout(), actor=caller.name)
    return CourierPayoutResponse.model_validate(payout)


@router.get("/courier-payouts")
async def list_courier_payouts(
    tenant: Recorder,
    payouts: Service[SqlCourierPayoutQueries],
    courier_account_id: MoneyAccountId | None = None,
    payment_id: PaymentId | None = None,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[CourierPayoutResponse]:
    """List couriers' payouts, the newest first."""
    page = await payouts.list(
        tenant, courier_id=courier_account_id, payment_id=payment_id, limit=limit, cursor=cursor
    )
    return page_of(page, CourierPayoutResponse.model_validate)


@router.get("/courier-payouts/{payout_id}")
async def get_courier_payout(
    payout_id: CourierPayoutId, tenant: Recorder, payouts: Service[SqlCourierPayoutQueries]
) -> CourierPayoutResponse:
    """Get a courier's payout."""
    return CourierPayoutResponse.model_validate(await payouts.get(tenant, payout_id))


@router.post("/courier-payouts/{payout_id}/reverse", responses=errors(409))
async def reverse_courier_payout(
    payout_id: CourierPayoutId,
    body: CourierPayoutReversal,
    tenant: Recorder,
    caller: CurrentCaller,
    payouts: Payouts,
) -> CourierPayoutResponse:
    """Take back a payout that was recorded by mistake. The courier holds its money again.

    Returns 409 `payout_not_reversible` the second time, and if its money has been refunded since.
    """
    payout = await payouts.reverse(tenant, payout_id, reason=body.reason, actor=caller.name)
    return CourierPayoutResponse.model_validate(payout)


@router.put("/money-accounts/{money_account_id}/payout-days")
async def set_payout_days(
    money_account_id: MoneyAccountId, body: PayoutDays, tenant: Recorder, payouts: Payouts
) -> PayoutDays:
    """Set the days after a delivery from which a courier's payout is late."""
    courier = await payouts.set_payout_days(tenant, money_account_id, body.days)
    return PayoutDays(days=courier.payout_days)
