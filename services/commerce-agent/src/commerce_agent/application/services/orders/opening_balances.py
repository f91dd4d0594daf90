"""Entering and correcting what customers owed before the shop kept its books here."""

from dataclasses import dataclass
from datetime import datetime

from commerce_agent.application.services.orders.counter_sales import (
    add_walk_in_customer,
    tab_method,
)
from commerce_agent.application.services.orders.deposits import require_due_date
from commerce_agent.application.services.orders.steps import note_correction
from commerce_agent.application.services.orders.transitions import allocate_number
from commerce_agent.application.services.payments.applications import close_outdated_links
from commerce_agent.application.services.payments.endings import end_if_settled, note_cancellation
from commerce_agent.application.services.payments.escalations import resolve_overdue
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import OldDebtEntered
from commerce_agent.domain.entities.customer import require_real_customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.entities.orders.opening_balance import BadOpeningBalance
from commerce_agent.domain.services.customer_texts.balance_summary import (
    money_holder_name,
    opening_balance_name,
)
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class OpeningBalanceService:
    """Nothing that it does sends the customer a message."""

    uow: UnitOfWorkFactory

    async def add(
        self,
        tenant_id: TenantId,
        customer_id: CustomerId,
        amount: Money,
        *,
        actor: str,
        note: str = "",
        due_at: datetime | None = None,
        order_id: OrderId | None = None,
    ) -> Order:
        """Enter an old debt. With ``order_id``, a repeated call returns the first one's.

        Raises `CustomerNotFound`, `WalkInCustomer`, `BadOpeningBalance`, `BadDueDate`,
        `CurrencyMismatch`, `BadText`.
        """
        require_real_customer(customer_id)
        async with self.uow(tenant_id) as uow:
            await uow.orders.find_draft(customer_id)  # serializes repeated calls
            if order_id is not None and (added := await uow.orders.find(order_id)):
                return added
            tenant = await uow.tenants.get(tenant_id)
            at = await uow.now()
            if due_at is not None:
                require_due_date(due_at, tenant, at=at)
            order = Order(
                id=order_id or OrderId(new_id()),
                tenant_id=tenant_id,
                customer_id=customer_id,
                currency=tenant.currency,
                created_at=at,
            )
            order.require_currency(amount)
            order.set_note(note)
            order.set_payment_method(await tab_method(uow))
            await _add_beside_basket(uow, order)

            name = opening_balance_name(tenant.language)
            number = await allocate_number(uow, tenant, order, at=at)
            order.become_opening_balance(amount, name=name, number=number, at=at)
            await uow.activity.note(OldDebtEntered(order_id=order.id, amount=amount))
            term = tenant.payment_settings.deposits.term
            order.allow_collect_later(at=at, due_at=due_at, term=term, actor=actor)
            await process_rest(uow, order, at=at)
            await uow.commit()
        return order

    async def correct(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        amount: Money,
        *,
        actor: str,
        expected_version: int | None = None,
    ) -> Order:
        """Set what was owed before any payment. Zero cancels the debt.

        Raises `OrderNotFound`, `VersionConflict`, `CurrencyMismatch`, `BadOpeningBalance`,
        `IllegalOrderTransition`.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            if order.kind is not SaleKind.OPENING_BALANCE:
                raise OrderNotFound
            if order.is_payable and amount == order.subtotal:
                return order
            expect_version(order.version, expected_version)
            order.require_currency(amount)

            at = await uow.now()
            if amount.amount:
                await note_correction(uow, order, total=amount)
            else:
                await note_cancellation(uow, order)
            order.correct_opening_balance(amount, actor=actor, at=at)
            await close_outdated_links(uow, order, at=at)
            if amount.amount:
                await end_if_settled(uow, order, actor=actor, at=at)
            else:
                await resolve_overdue(uow, order, at=at)
            await uow.commit()
        return order


async def add_money_holder(uow: UnitOfWork, customer_id: CustomerId) -> Order:
    """Add the order on which a customer's money is kept if it pays none. Raises as `add` does."""
    require_real_customer(customer_id)
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    at = await uow.now()
    order = Order(
        id=OrderId(new_id()),
        tenant_id=tenant.id,
        customer_id=customer_id,
        currency=tenant.currency,
        created_at=at,
        is_test=await uow.conversations.is_test_customer(customer_id),
    )
    await _add_beside_basket(uow, order)
    number = await allocate_number(uow, tenant, order, at=at)
    order.become_money_holder(name=money_holder_name(tenant.language), number=number, at=at)
    await uow.flush()
    return order


async def _add_beside_basket(uow: UnitOfWork, order: Order) -> None:
    await add_walk_in_customer(uow)
    customer = await uow.customers.get(order.customer_id)
    if customer.is_erased:
        raise BadOpeningBalance("This customer's data was erased.")
    if not order.is_test and await uow.conversations.is_test_customer(customer.id):
        raise BadOpeningBalance("A test customer from the simulator cannot have an old debt.")
    order.place_beside_basket()
    uow.orders.add(order)
