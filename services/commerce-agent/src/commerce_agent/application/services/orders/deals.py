"""Deals on a basket or an unpaid order: the agent proposes them, and staff decide."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime

from commerce_agent.application.ports.turns.shop_agent import Effect, journal_step_for
from commerce_agent.application.services.orders.changes import CUSTOMER
from commerce_agent.application.services.orders.steps import note_deal
from commerce_agent.application.services.orders.transitions import grant_credit
from commerce_agent.application.services.payments.applications import close_outdated_links
from commerce_agent.application.services.payments.escalations import resolve_overdue
from commerce_agent.application.services.payments.methods import prepaid_methods
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.services.pricing.order_terms import terms_of
from commerce_agent.application.tasks import correction_task, expiry_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.deals import approval_reason
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.changes import require_not_void
from commerce_agent.domain.services.payments.deadlines import reservation_time
from commerce_agent.domain.services.pricing import price_on
from commerce_agent.domain.services.staff_adjustments import approve_deal, with_payment_deal
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.orders.deals import DealStatus, DealTerms
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class DealService:
    """Changes only the order, under its lock. `DealFollowUp` then tells staff or the customer."""

    uow: UnitOfWorkFactory

    async def propose(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        terms: DealTerms,
        *,
        source: str | None = None,
        effect: Effect[Order] | None = None,
    ) -> Order:
        """Store a deal in place of a waiting one. Raises `BadDeal`, `OrderNotOpen`."""
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            order.propose_deal(terms, at=await uow.now(), source=source)
            await uow.commit(journal_step_for(effect, order))
        return order

    async def withdraw(self, tenant_id: TenantId, order_id: OrderId, effect: Effect[Order]) -> None:
        """End the deal of a customer who would rather not wait. Raises `NoDealWaiting`."""
        async with self.uow(tenant_id, effect) as uow:
            order = await uow.orders.get(order_id)
            order.decide_deal(DealStatus.WITHDRAWN, actor=CUSTOMER, at=await uow.now())
            await uow.commit(journal_step_for(effect, order))

    async def approve(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        actor: str,
        expected_version: int | None = None,
        check: Callable[[Order], None] | None = None,
    ) -> Order:
        """Set the deal's discount, shipping fee and terms of payment in the name of ``actor``.

        ``check`` gets the basket under its lock, and raises to refuse the approval.

        Raises:
            OrderNotFound, NoDealWaiting: there is nothing to approve.
            VersionConflict: the deal or the basket is not the one that staff saw.
            OrderNotChangeable: the order that the basket would change was paid or corrected.
            DiscountTooLarge, OrderIncomplete: the basket has shrunk too far.
            BadDeal: a placed order can no longer have a deposit.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            order.require_waiting_deal()
            expect_version(order.version, expected_version)
            if check is not None:
                check(order)

            tenant = await uow.tenants.get(tenant_id)
            at = await uow.now()
            if order.is_open:
                if order.replaces:
                    require_not_void(order, await uow.orders.get(order.replaces))
                approve_deal(order, reason=approval_reason(tenant.language), actor=actor, at=at)
            else:
                await _approve_for_placed(uow, tenant, order, actor=actor, at=at)
            await uow.commit()
        return order

    async def decline(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        actor: str,
        expected_version: int | None = None,
    ) -> Order:
        """Keep the price. Raises `OrderNotFound`, `NoDealWaiting`, `VersionConflict`."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            order.require_waiting_deal()
            expect_version(order.version, expected_version)
            order.decide_deal(DealStatus.DECLINED, actor=actor, at=await uow.now())
            await uow.commit()
        return order


async def _approve_for_placed(
    uow: UnitOfWork, tenant: Tenant, order: Order, *, actor: str, at: datetime
) -> None:
    """Change how a placed order is paid, and tell its customer. She pays no more for it."""
    terms = order.require_waiting_deal().terms
    order.require_splittable(terms)
    await note_deal(uow, order)
    before = replace(order)
    adjustments = with_payment_deal(order, terms, actor=actor)
    priced_on = replace(await terms_of(uow, order), agreed=None, kept_total=None)
    deposit = price_on(priced_on, order.lines, adjustments).deposit
    method = order.payment_method
    if terms.deposit and order.is_paid_at_hand_over:
        method = next(iter(await prepaid_methods(uow, order)), method)

    order.decide_deal(DealStatus.APPROVED, actor=actor, at=at)
    order.drop_owed_recap()
    order.take_payment_terms(adjustments, deposit=deposit, method=method, at=at)
    if adjustments.credit:
        grant_credit(tenant, order, adjustments.credit, at=at)

    if order.due_at != before.due_at:
        await resolve_overdue(uow, before, at=at)
    if (order.due_now, order.needs_link) != (before.due_now, before.needs_link):
        await close_outdated_links(uow, order, at=at)
    deadline = order.reservation_start(at) + reservation_time(tenant, order, at)
    if order.can_expire and order.is_overdue(deadline):  # she has waited for this decision
        order.hold_until(deadline, at=at)
        await uow.tx.enqueue(expiry_task(order))
    await process_rest(uow, order, at=at)
    nothing = Money(0, order.currency)
    await uow.tx.enqueue(correction_task(order.id, nothing, nothing))
