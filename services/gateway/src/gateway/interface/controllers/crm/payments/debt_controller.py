"""Routes for customers' debts: their list, opening balances, and a payment for the oldest first."""

from commerce_agent.application.queries.customer_queries import CustomerQueries
from commerce_agent.application.queries.debts import DebtQueries
from commerce_agent.application.services.orders.debts import DebtService
from commerce_agent.application.services.orders.opening_balances import OpeningBalanceService
from commerce_agent.application.services.orders.receipts import NewReceipt, ReceiptService
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from gateway.crm.dependencies import CurrentCaller, Service
from gateway.domain.entities.api_key import Right
from gateway.interface.controllers.crm.orders.responses import Responses
from gateway.interface.controllers.crm.payments.deposit_controller import Reader
from gateway.interface.controllers.crm.payments.manual_payment_controller import Recorder
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import Cursor, Limit
from gateway.interface.schemas.debts import DebtorsResponse
from gateway.interface.schemas.deposits import OpeningBalanceCorrection, OpeningBalanceCreate
from gateway.interface.schemas.orders import OrderResponse
from gateway.interface.schemas.payments import PaymentResponse
from gateway.interface.schemas.receipts import DebtPaymentRecord

router = tenant_router("", tag="payments")


@router.get("/debts")
async def list_debts(
    tenant: Reader,
    caller: CurrentCaller,
    debts: Service[DebtQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
    customer_id: CustomerId | None = None,
    overdue: bool = False,
) -> DebtorsResponse:
    """List who owes, by customer, beginning with the oldest debt.

    Unlike the receivables, it has every unpaid recorded sale, and no parcel whose money a courier
    collects. Each walk-in sale has a row of its own. `overdue` selects the customers with an
    overdue debt. A member needs the right `manage_orders`.
    """
    caller.require_right(Right.MANAGE_ORDERS)
    page = await debts.list(
        tenant, customer_id=customer_id, overdue_only=overdue, limit=limit, cursor=cursor
    )
    return DebtorsResponse.of(page, await debts.sums(tenant), await debts.sums(tenant, net=True))


@router.post(
    "/customers/{customer_id}/opening-balances",
    status_code=201,
    responses=errors(409),
)
async def add_opening_balance(
    customer_id: CustomerId,
    body: OpeningBalanceCreate,
    tenant: Recorder,
    caller: CurrentCaller,
    balances: Service[OpeningBalanceService],
    responses: Responses,
) -> OrderResponse:
    """Enter what a customer owed before the shop kept its books here.

    It becomes a silent order with `is_opening_balance`, which is paid or waived like any other. It
    is among the receivables, but not in the list of orders, the sales or the profit. Returns 422
    `bad_opening_balance` or `bad_due_date`.
    """
    order = await balances.add(
        tenant,
        customer_id,
        body.amount.money(),
        actor=caller.name,
        note=body.note,
        due_at=body.due_at,
    )
    return await responses.one(order)


@router.post(
    "/orders/{order_id}/correct-opening-balance",
    responses=errors(409),
)
async def correct_opening_balance(
    order_id: OrderId,
    body: OpeningBalanceCorrection,
    tenant: Recorder,
    caller: CurrentCaller,
    balances: Service[OpeningBalanceService],
    responses: Responses,
) -> OrderResponse:
    """Correct or cancel an opening balance.

    Returns 422 `bad_opening_balance` if more has been paid, and 409 `illegal_order_transition` if
    it is paid in full or cancelled.
    """
    order = await balances.correct(tenant, order_id, body.amount.money(), actor=caller.name)
    return await responses.one(order)


@router.post("/customers/{customer_id}/record-payment", responses=errors(409))
async def record_debt_payment(
    customer_id: CustomerId,
    body: DebtPaymentRecord,
    tenant: Recorder,
    caller: CurrentCaller,
    customers: Service[CustomerQueries],
    debts: Service[DebtService],
    receipts: Service[ReceiptService],
) -> PaymentResponse:
    """Record one payment that settles a customer's debts, the oldest first.

    Opening balances come first, and parcels whose courier collects money are left out. Returns 409
    `nothing_to_pay` without a debt, and 422 `amount_too_high` for more than all of them. Send an
    `Idempotency-Key`, or a retry books the money again.
    """
    customer = await customers.get(tenant, customer_id)
    owed = await debts.of_customer(tenant, customer.id)
    amount = body.amount.money()
    new = NewReceipt(orders=owed, method=body.method, amount=amount, in_turn=True)
    [payment] = await receipts.record(new, actor=caller.name, **body.options())
    return PaymentResponse.of(payment)
