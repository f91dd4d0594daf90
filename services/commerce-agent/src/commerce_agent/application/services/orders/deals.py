"""Deals on a basket: the agent proposes them, and staff decide."""

from collections.abc import Callable
from dataclasses import dataclass

from commerce_agent.application.ports.turns.shop_agent import Effect, journal_step_for
from commerce_agent.application.services.orders.order_service import CUSTOMER
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.deals import approval_reason
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.changes import is_change_void, require_changeable
from commerce_agent.domain.services.staff_adjustments import approve_deal
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.orders.deals import DealStatus, DealTerms
from shared.kernel.ids import TenantId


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
        """Set the deal's discount, shipping fee and day to pay in the name of ``actor``.

        ``check`` gets the basket under its lock, and raises to refuse the approval.

        Raises:
            OrderNotFound, NoDealWaiting: there is nothing to approve.
            VersionConflict: the deal or the basket is not the one that staff saw.
            OrderNotChangeable: the order that the basket would change was paid meanwhile.
            DiscountTooLarge, OrderIncomplete: the basket has shrunk too far.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            order.require_waiting_deal()
            expect_version(order.version, expected_version)
            if check is not None:
                check(order)
            original = await uow.orders.get(order.replaces) if order.replaces else None
            if original is not None and is_change_void(original):
                require_changeable(original)

            tenant = await uow.tenants.get(tenant_id)
            reason = approval_reason(tenant.language)
            approve_deal(order, reason=reason, actor=actor, at=await uow.now())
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
