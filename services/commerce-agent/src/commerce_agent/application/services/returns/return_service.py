"""The life cycle of a return: request, decision, arrival, and refund or replacement."""

from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from commerce_agent.application.ports.turns.shop_agent import Effect, journal_step_for
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.cod.credits import replace_credits
from commerce_agent.application.services.payments.endings import end_if_settled, follow_debt
from commerce_agent.application.services.payments.escalations import resolve_overdue
from commerce_agent.application.services.payments.refunds import (
    RefundRequest,
    orders_concerned,
    refund_order,
)
from commerce_agent.application.services.pricing.returns import exchange_sheet, price_lines
from commerce_agent.application.services.returns.lines import (
    ReturnItem,
    repriced_lines,
    request_lines,
    require_on_sale,
)
from commerce_agent.application.services.returns.notifications import (
    notify_customer,
)
from commerce_agent.application.services.returns.replacement import place_replacement
from commerce_agent.application.services.tickets.returns import open_return_ticket, sync_ticket
from commerce_agent.application.tasks import check_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.returns import (
    OrderEffect,
    ReturnApproved,
    ReturnCancelled,
    ReturnReceived,
    ReturnRefunded,
    ReturnRefused,
    ReturnReplaced,
    ReturnRequested,
    ReturnStep,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import (
    BadReturn,
    NotReturnable,
    Return,
    ReturnAmounts,
    ReturnStatus,
)
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.guards import require_one_debtor
from commerce_agent.domain.services.orders.return_credits import (
    before_credit,
    book_credit,
    drop_credits,
    paid_part,
    rebook_credits,
    renew_credits,
    share_debt,
)
from commerce_agent.domain.services.refund_shares import with_rounding
from commerce_agent.domain.services.returns import credit_of, returnable, shows_delivery
from commerce_agent.domain.value_objects.ids import (
    CustomerId,
    LineId,
    MessageId,
    OrderId,
    ReturnId,
    VariantId,
)
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.pricing import Share
from commerce_agent.domain.value_objects.return_policy import ReturnPolicy
from shared.kernel.exact import Exact
from shared.kernel.ids import TenantId, new_id


@dataclass(slots=True)
class _Step:
    """One step of staff on a return, with its locks held."""

    uow: UnitOfWork
    order: Order
    order_return: Return
    at: datetime
    replacement: Order | None = None
    facts: dict[str, Any] = field(default_factory=dict)
    """The fields that only its kind of `ReturnStep` has."""

    async def note_delivery(self) -> None:
        """Record a COD parcel's delivery, if this return shows that it has taken place."""
        returns = await self.uow.returns.of_order(self.order.id)
        if shows_delivery(self.order, returns, approving=self.order_return):
            self.order.deliver(at=self.at)
            await resolve_overdue(self.uow, self.order, at=self.at)
            await replace_credits(self.uow, self.order)


@dataclass(frozen=True, slots=True)
class ReturnService:
    """Each step is one transaction, which also moves the ticket and tells the customer.

    Steps raise `ReturnNotFound`, and `IllegalReturnTransition` when they are repeated.
    """

    uow: UnitOfWorkFactory
    at_counter: bool = False
    """The customer is present, so no step sends a message."""

    async def policy(self, tenant_id: TenantId) -> ReturnPolicy:
        async with self.uow(tenant_id) as uow:
            return (await uow.tenants.get(tenant_id)).return_policy

    async def save_policy(self, tenant_id: TenantId, policy: ReturnPolicy) -> ReturnPolicy:
        async with self.uow(tenant_id) as uow:
            (await uow.tenants.get(tenant_id)).set_return_policy(policy, at=await uow.now())
            await uow.commit()
        return policy

    async def returnable(self, tenant_id: TenantId, order_id: OrderId) -> dict[LineId, Exact]:
        """Return the units that can still come back, by line. Raises `OrderNotFound`."""
        async with self.uow(tenant_id) as uow:
            return returnable(await uow.orders.get(order_id), await uow.returns.of_order(order_id))

    async def request(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        items: Sequence[ReturnItem],
        *,
        actor: str,
        photo_ids: Sequence[MessageId] = (),
        return_id: ReturnId | None = None,
        customer_id: CustomerId | None = None,
        effect: Effect[Return] | None = None,
    ) -> Return:
        """Record a request and open its ticket. It reserves nothing and sends no message.

        With ``return_id``, a repeated call returns what the first one made. With ``effect``, it
        revises a waiting request for the same lines. ``customer_id`` must own the order.

        Raises:
            OrderNotFound, LineNotFound, ProductNotFound, VariantNotFound: it does not exist.
            NotReturnable, BadReturn, BadText, NotForSale, OptionRequired: nothing is changed.
        """
        async with self.uow(tenant_id, effect) as uow:
            chat = effect.key.conversation_id if effect else None
            if chat is None and (latest := await uow.conversations.find_by_order(order_id)):
                chat = latest.id
            order = await uow.orders.get(order_id)
            at = await uow.now()
            if customer_id not in (None, order.customer_id):
                raise OrderNotFound
            returns = await uow.returns.of_order(order_id)
            if repeated := next((each for each in returns if each.id == return_id), None):
                return repeated
            found = _waiting_for(items, returns) if effect else None
            lines = await request_lines(
                uow, order, items, [each for each in returns if each is not found]
            )
            if found is None:
                return_id = return_id or ReturnId(new_id())
                policy = (await uow.tenants.get(tenant_id)).return_policy
                found = Return(
                    id=return_id,
                    tenant_id=tenant_id,
                    order_id=order_id,
                    ticket_id=(await open_return_ticket(uow, order, return_id, chat)).id,
                    lines=lines,
                    requested_by=actor,
                    created_at=at,
                    is_late=policy.is_late(await uow.returns.delivered_at(order_id) or at, at),
                )
                found.announce(actor=actor, at=at)
                uow.returns.add(found)
                await uow.activity.note(ReturnRequested(return_id=found.id, order_id=order_id))
            found.revise(lines)
            found.add_photos(photo_ids)
            await uow.commit(journal_step_for(effect, found))
        return found

    async def add_photos(
        self,
        tenant_id: TenantId,
        return_id: ReturnId,
        photo_ids: Sequence[MessageId],
        *,
        effect: Effect[Return] | None = None,
    ) -> Return:
        """Add photos from the customer's chat. Raises `ReturnNotFound`."""
        async with self.uow(tenant_id, effect) as uow:
            await uow.orders.get(await uow.returns.order_of(return_id))
            order_return = await uow.returns.get(return_id)
            order_return.add_photos(photo_ids)
            await uow.commit(journal_step_for(effect, order_return))
        return order_return

    async def quote(
        self,
        tenant_id: TenantId,
        return_id: ReturnId,
        *,
        wanted: Mapping[LineId, VariantId | None] | None = None,
        unit_prices: Mapping[LineId, Exact] | None = None,
        shipping_fee: int = 0,
    ) -> ReturnAmounts:
        """Return the amounts that `approve` would fix, or after it, that `replace` would book.

        They differ only if money has moved in between. Raises `ReturnNotFound`, `BadReturn`.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(await uow.returns.order_of(return_id))
            found = await uow.returns.get(return_id)
            if not found.status.is_open:
                return found.amounts or ReturnAmounts()
            returns = await uow.returns.of_order(order.id)
            drop_credits(order, returns)
            if shows_delivery(order, returns, approving=found):
                order.deliver(at=await uow.now())  # as the next step will
            deducted = share_debt(order, returns).get(found.id, 0)
            credit = credit_of(order, found)
            order = before_credit(order, found)
            if found.amounts is None:
                lines = await repriced_lines(
                    uow, order, found.lines, wanted or {}, unit_prices or {}, PLATFORM
                )
            else:
                lines = found.lines
                shipping_fee = found.amounts.shipping_fee
            amounts, _ = await price_lines(
                uow, order, lines, shipping_fee, PLATFORM, found.amounts, found.terms
            )
            return replace(amounts, deducted=credit.amount if credit else deducted)

    async def refund_shares(self, tenant_id: TenantId, return_id: ReturnId) -> Sequence[Share]:
        """Return the money that `refund` would pay out. Raises `ReturnNotFound`."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(await uow.returns.order_of(return_id))
            found = await uow.returns.get(return_id)
            found.require_next(ReturnStatus.COMPLETED)
            returns = await uow.returns.of_order(order.id)
            at = await uow.now()
            drop_credits(order, returns)
            if shows_delivery(order, returns):
                order.deliver(at=at)  # as `refund` will
            book_credit(order, found, at=at)
            return with_rounding(order, paid_part(order, found)).shares

    async def closing_charge(self, tenant_id: TenantId, return_id: ReturnId) -> int:
        """Return what `close` would add to the order's debt. Raises `ReturnNotFound`."""
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(await uow.returns.order_of(return_id))
            returns = await uow.returns.of_order(order.id)
            due = order.amount_due.amount
            drop_credits(order, returns)
            renew_credits(order, [e for e in returns if e.id != return_id], at=await uow.now())
            return max(order.amount_due.amount - due, 0)

    async def approve(
        self,
        tenant_id: TenantId,
        return_id: ReturnId,
        *,
        actor: str,
        wanted: Mapping[LineId, VariantId | None] | None = None,
        unit_prices: Mapping[LineId, Exact] | None = None,
        shipping_fee: int = 0,
        answer: str = "",
        expected_version: int | None = None,
    ) -> Return:
        """Reserve the wanted variants, fix their prices and ask the customer for the parcel.

        ``wanted`` changes a line's variant; ``None`` there means a refund. ``unit_prices`` are
        final but for tax; the caller checks the right to set them.

        Raises:
            OutOfStock, NotForSale, VariantNotFound: a wanted variant cannot be had.
            VersionConflict: the customer has changed the request.
            NotReturnable: the order has been refunded.
            BadReturn, BadText: nothing is changed.
        """
        async with self._step(ReturnApproved, tenant_id, return_id, actor) as step:
            uow = step.uow
            order = step.order
            found = step.order_return
            found.require_next(ReturnStatus.APPROVED)
            expect_version(found.version, expected_version)
            if order.status is OrderStatus.REFUNDED:
                raise NotReturnable(left=0)
            step.facts["wanted"] = {line.line_id: line.wanted for line in found.lines}
            found.revise(
                await repriced_lines(
                    uow, order, found.lines, wanted or {}, unit_prices or {}, actor
                )
            )
            await require_on_sale(uow, order, found.lines)
            await step.note_delivery()
            amounts, _ = await price_lines(uow, order, found.lines, shipping_fee, actor)
            prices = await exchange_sheet(uow, order, found.lines)
            found.approve(amounts, prices=prices, answer=answer, actor=actor, at=step.at)
            await uow.stock.reserve_wanted(order, found)
        return found

    async def refuse(
        self, tenant_id: TenantId, return_id: ReturnId, *, actor: str, answer: str = ""
    ) -> Return:
        """Refuse a request. The customer is told ``answer``."""
        async with self._step(ReturnRefused, tenant_id, return_id, actor) as step:
            step.order_return.decide(ReturnStatus.REFUSED, answer=answer, actor=actor, at=step.at)
        return step.order_return

    async def cancel(
        self,
        tenant_id: TenantId,
        return_id: ReturnId,
        *,
        actor: str,
        answer: str = "",
        effect: Effect[Return] | None = None,
    ) -> Return:
        """End a return and release what it reserved. After its parcel's arrival, that closes it.

        With ``effect``, the customer withdraws it before the arrival, and is not notified.
        """
        async with self._step(ReturnCancelled, tenant_id, return_id, actor, effect) as step:
            if effect and step.order_return.status is not ReturnStatus.REQUESTED:
                step.order_return.require_next(ReturnStatus.RECEIVED)
            step.order_return.decide(ReturnStatus.CANCELLED, answer=answer, actor=actor, at=step.at)
            await step.uow.stock.release_wanted(step.order, step.order_return)
        return step.order_return

    async def close(
        self, tenant_id: TenantId, return_id: ReturnId, *, actor: str, reason: str = ""
    ) -> Return:
        """End a received return without moving money. An unpaid order asks for its units again."""
        async with self._step(ReturnCancelled, tenant_id, return_id, actor) as step:
            step.order_return.close(reason, actor=actor, at=step.at)
            await step.uow.stock.release_wanted(step.order, step.order_return)
        return step.order_return

    async def receive(
        self,
        tenant_id: TenantId,
        return_id: ReturnId,
        *,
        actor: str,
        written_off: Mapping[LineId, Exact] | None = None,
    ) -> Return:
        """Restock the parcel's units, except those that are ``written_off``. Raises `BadReturn`.

        Unless it is an exchange, an unpaid order asks for less from now on.
        """
        async with self._step(ReturnReceived, tenant_id, return_id, actor) as step:
            await step.note_delivery()
            step.order_return.receive(written_off or {}, actor=actor, at=step.at)
            await step.uow.stock.restock(step.order, step.order_return)
        return step.order_return

    async def replace(self, tenant_id: TenantId, return_id: ReturnId, *, actor: str) -> Return:
        """Place the replacement of a received exchange. It pays no money out.

        Raises:
            BadReturn: no line wants a replacement, or the order has been refunded.
            RefundInProgress, CannotApply: the order's money cannot move yet.
        """
        async with self._step(ReturnReplaced, tenant_id, return_id, actor) as step:
            uow = step.uow
            order = step.order
            found = step.order_return
            found.require_next(ReturnStatus.COMPLETED)
            await step.note_delivery()
            require_one_debtor(order)
            if order.status is OrderStatus.REFUNDED:
                raise BadReturn("The order's money has gone back. End the return with Refund.")
            fee = found.amounts.shipping_fee if found.amounts else 0
            priced = before_credit(order, found)  # a reopened return may still have one
            amounts, draft = await price_lines(
                uow, priced, found.lines, fee, actor, found.amounts, found.terms
            )
            if draft is None:
                raise BadReturn("This return asks for no replacement. Refund it.")
            was_paid = order.status.is_paid
            taken = await place_replacement(
                uow, found, order, draft, actor=actor, at=step.at, at_counter=self.at_counter
            )
            found.complete(amounts, draft.id, actor=actor, at=step.at)
            step.replacement = draft
            step.facts = {"replacement_id": draft.id, "receipts": taken, "was_paid": was_paid}
        return found

    async def refund(
        self,
        tenant_id: TenantId,
        return_id: ReturnId,
        *,
        actor: str,
        by_hand: bool = False,
        method: ManualMethod | None = None,
        paid_from: str | None = None,
        check_payout: Callable[[], None] = lambda: None,
    ) -> Return:
        """Settle a received return, also in place of an exchange.

        Its value first lowers what is still due, and the rest is refunded. A worker asks the
        provider, and staff get a ticket if it refuses. With no money to return, it just ends.

        Raises `RefundInProgress`, `SurplusFirst`, `BadReceipt`, and if money would be paid out,
        as ``check_payout`` does.
        """
        async with self._step(ReturnRefunded, tenant_id, return_id, actor) as step:
            uow = step.uow
            order = step.order
            found = step.order_return
            found.require_next(ReturnStatus.COMPLETED)
            await step.note_delivery()
            require_one_debtor(order)
            book_credit(order, found, at=step.at)
            items = with_rounding(order, paid_part(order, found))
            credit = credit_of(order, found)
            money = sum(e.amount for e in items.shares)
            deducted = credit.amount if credit else 0
            if money:
                check_payout()
            amounts = ReturnAmounts(credit=money + deducted, deducted=deducted)
            found.complete(amounts, None, actor=actor, at=step.at)
            await uow.stock.release_wanted(order, found)
            await end_if_settled(uow, order, actor=actor, at=step.at)
            request = RefundRequest(
                actor=actor,
                items=items,
                by_hand=by_hand,
                restock=False,
                method=method,
                paid_from=paid_from,
                return_id=found.id,
            )
            for receipt in await refund_order(uow, order, request) if money else ():
                if receipt.refund_due is not None:
                    await uow.tx.enqueue(check_task(receipt.id))
        return found

    @asynccontextmanager
    async def _step(
        self,
        kind: type[ReturnStep],
        tenant_id: TenantId,
        return_id: ReturnId,
        actor: str,
        effect: Effect[Return] | None = None,
    ) -> AsyncIterator[_Step]:
        async with self.uow(tenant_id) as uow:
            order_id = await uow.returns.order_of(return_id)
            concerned = await orders_concerned(uow, [order_id])
        async with self.uow(tenant_id, effect) as uow:
            conversation = None if effect else await uow.conversations.find_by_order(order_id)
            order = (await lock_orders(uow, concerned))[order_id]
            await replace_credits(uow, order)
            found = await uow.returns.get(return_id)
            step = _Step(uow, order, found, await uow.now())
            returns = await uow.returns.of_order(order_id)
            before = replace(order)
            drop_credits(order, returns)
            refund_count = len(order.refunds.done)
            were_open = [other for other in returns if other.status.is_open]
            yield step
            outcome = OrderEffect(
                before=before.standing,
                after=order.standing,
                has_settled=before.runs_unpaid and not order.runs_unpaid,
                refund_count=refund_count,
                ended_return_ids=tuple(other.id for other in were_open if not other.status.is_open),
            )
            noted = kind(return_id=return_id, order_id=order_id, effect=outcome, **step.facts)
            await uow.activity.note(noted)
            rebook_credits(order, returns, at=step.at)
            has_new_debt = await follow_debt(uow, order, before, at=step.at)
            await sync_ticket(uow, found, actor=actor)
            # A refund is announced when it is paid out.
            is_news = step.replacement or has_new_debt or found.status is not ReturnStatus.COMPLETED
            if is_news and not self.at_counter:
                await notify_customer(
                    uow, conversation, found, order, step.replacement, names_debt=has_new_debt
                )
            await uow.commit(journal_step_for(effect, found))


def _waiting_for(items: Sequence[ReturnItem], returns: Sequence[Return]) -> Return | None:
    waiting = (each for each in returns if each.status is ReturnStatus.REQUESTED)
    return next((e for e in waiting if e.units.keys() == {item.line_id for item in items}), None)
