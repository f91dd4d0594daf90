"""Returns at the counter, where the goods and the money change hands at once."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.refunds import orders_concerned
from commerce_agent.application.services.pricing.returns import price_lines
from commerce_agent.application.services.returns.lines import ReturnItem, request_lines
from commerce_agent.application.services.returns.return_service import ReturnService
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import PayoutChanged, Return, ReturnAmounts
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.orders.return_credits import drop_credits
from commerce_agent.domain.value_objects.ids import LineId, OrderId, ReturnId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import all_or_nothing


@dataclass(frozen=True, slots=True, kw_only=True)
class CounterReturn:
    """The arguments of all the steps of `ReturnService`."""

    order_id: OrderId
    items: Sequence[ReturnItem]
    written_off: Mapping[LineId, Exact] = field(default_factory=dict)
    by_hand: bool = False
    method: ManualMethod | None = None
    paid_from: str | None = None


@dataclass(frozen=True, slots=True)
class CounterReturnService:
    uow: UnitOfWorkFactory

    async def quote(
        self, tenant_id: TenantId, order_id: OrderId, items: Sequence[ReturnItem]
    ) -> ReturnAmounts:
        """Return the amounts that `complete` would book. Raises as `ReturnService.request` does."""
        async with self.uow(tenant_id) as uow:
            amounts, _draft = await _price(uow, await uow.orders.get(order_id), items)
        return amounts

    async def complete(
        self,
        tenant_id: TenantId,
        new: CounterReturn,
        *,
        actor: str,
        check_payout: Callable[[], None],
        return_id: ReturnId | None = None,
        expected_payout: int | None = None,
    ) -> Return:
        """Request, approve and receive a return, and refund or replace it, in one transaction.

        With ``return_id``, a repeated call returns what the first one made.

        Raises:
            PayoutChanged: the customer would not get back ``expected_payout``.
            DomainError: as each step of `ReturnService` does. Nothing is changed.
        """
        async with all_or_nothing():
            if repeated := await self._lock(tenant_id, new, return_id):
                return repeated
            made = await self._take_steps(tenant_id, new, return_id, actor, check_payout)
            if made.amounts and expected_payout not in (None, made.amounts.surplus):
                raise PayoutChanged
        return made

    async def _lock(
        self, tenant_id: TenantId, new: CounterReturn, return_id: ReturnId | None
    ) -> Return | None:
        """Take the locks of all the steps in the usual order, or find the return already made."""
        async with self.uow(tenant_id) as uow:
            concerned = await orders_concerned(uow, [new.order_id])
        async with self.uow(tenant_id) as uow:
            await uow.conversations.find_by_order(new.order_id)
            order = (await lock_orders(uow, concerned))[new.order_id]
            for earlier in await uow.returns.of_order(order.id):
                if earlier.id == return_id:
                    return earlier

            await uow.payments.receipts_of(order.id)
            _amounts, draft = await _price(uow, order, new.items)
            if draft:
                await uow.orders.lock_numbers()
            await uow.stock.lock(order, draft or order)
            await uow.commit()  # or its locks would end with it
        return None

    async def _take_steps(
        self,
        tenant_id: TenantId,
        new: CounterReturn,
        return_id: ReturnId | None,
        actor: str,
        check_payout: Callable[[], None],
    ) -> Return:
        steps = ReturnService(self.uow, at_counter=True)
        made = await steps.request(
            tenant_id, new.order_id, new.items, actor=actor, return_id=return_id
        )
        await steps.approve(tenant_id, made.id, actor=actor)
        await steps.receive(tenant_id, made.id, actor=actor, written_off=new.written_off)
        if made.is_exchange:
            return await steps.replace(tenant_id, made.id, actor=actor)
        return await steps.refund(
            tenant_id,
            made.id,
            actor=actor,
            by_hand=new.by_hand,
            method=new.method,
            paid_from=new.paid_from,
            check_payout=check_payout,
        )


async def _price(
    uow: UnitOfWork, order: Order, items: Sequence[ReturnItem]
) -> tuple[ReturnAmounts, Order | None]:
    others = await uow.returns.of_order(order.id)
    lines = await request_lines(uow, order, items, others)
    uncredited = replace(order)
    drop_credits(uncredited, others)
    return await price_lines(uow, uncredited, lines, 0, PLATFORM)
