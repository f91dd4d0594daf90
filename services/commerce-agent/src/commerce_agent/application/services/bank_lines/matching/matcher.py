"""Pays the order that a bank line proves to be paid, in the caller's transaction."""

import random
from collections.abc import Sequence
from contextlib import suppress
from typing import NamedTuple
from uuid import UUID

from commerce_agent.application.services.bank_lines.links.entries import explain
from commerce_agent.application.services.bank_lines.links.linking import link_lines
from commerce_agent.application.services.bank_lines.links.open_credits import leave_to_staff
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.booking import (
    ReceiptOptions,
    book_receipts,
    revive_expired,
)
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.bank_line import BadLink, BankLine, LineLink, LinkKind
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.events.bank_line_events import BankLineMatched
from commerce_agent.domain.services.bank_lines.matching import (
    MATCHER,
    MAX_GAP,
    is_accounted_for,
)
from commerce_agent.domain.services.bank_lines.paying import pays_by_itself, sole_claimant
from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.errors import Conflict, Invalid
from shared.kernel.money import Money


class Match(NamedTuple):
    """A line, and the order that it has paid in full or in part."""

    line: BankLine
    order: Order


async def match_line(
    uow: UnitOfWork, line_id: UUID, amount: int, rng: random.Random
) -> Match | None:
    """Match a line that awaits it.

    The order's lock comes first. Staff who approve its proof at the same moment hold that lock,
    so either their receipt is found here, or they find the order paid.
    """
    order = await _lock_sole_order(uow, amount)
    line = await uow.bank_lines.get(line_id)
    if not line.awaits_match:
        return None
    is_free = line.is_open_to_matcher and not await _has_receipt(uow, line)
    if not (is_free and order and await may_pay(uow, line, order)):
        await leave_to_staff(uow, [line])
        return None

    options: ReceiptOptions = {"allow_partial": True}
    [receipt] = await book_line(uow, line, [(order, None)], MATCHER, options, rng)
    uow.tx.record(
        BankLineMatched(
            tenant_id=line.tenant_id,
            occurred_at=receipt.created_at,
            line_id=line.id,
            order_id=order.id,
            payment_id=receipt.id,
        )
    )
    return Match(line, order)


async def mark_balance(uow: UnitOfWork, order_id: OrderId) -> BankLine | None:
    """Mark a line that was stored before its order's deposit was paid, and that pays the rest."""
    order = await uow.orders.get(order_id)
    if order.confirmed_at is None:
        return None
    first_day = (order.confirmed_at - MAX_GAP).date()
    last_day = (await uow.now() + MAX_GAP).date()
    for line in await uow.bank_lines.unexplained(
        order.due_now.amount, account_id=None, first_day=first_day, last_day=last_day
    ):
        entries = await uow.bank_matches.unlinked_entries(
            line.account_id, start=line.paid_at - MAX_GAP, end=line.paid_at + MAX_GAP
        )
        if await may_pay(uow, line, order) and not is_accounted_for(line, entries):
            line.queue_for_matching()
            return line
    return None


async def preview_matches(uow: UnitOfWork, lines: Sequence[BankLine]) -> list[Match]:
    """Pair lines with the orders that they would pay. Of two equal lines, the first does.

    No order is locked, because the caller holds the lines.
    """
    claimants = await uow.bank_matches.claimants({line.whole_amount for line in lines})
    matches: dict[int, Match] = {}
    for line in lines:
        sole = sole_claimant(claimants.get(line.whole_amount, ()))
        for order in await uow.bank_matches.read_orders([sole.id] if sole else []):
            if await may_pay(uow, line, order):
                matches.setdefault(line.whole_amount, Match(line, order))
    return list(matches.values())


async def preview_payments(uow: UnitOfWork, matches: Sequence[Match]) -> dict[UUID, BankLine]:
    """Return the matches' lines, without those whose expired order has lost its stock or voucher.

    The caller holds no lock yet, and rolls back, because both are taken to see that they are there.
    """
    expired = await lock_orders(uow, [order.id for _, order in matches if order.has_expired])
    if expired:
        await uow.stock.lock(*expired.values())

    paying = {}
    for line, order in matches:
        with suppress(Conflict, Invalid):
            if order.id in expired:
                await revive_expired(uow, expired[order.id], honour_voucher=False)
            paying[line.id] = line
    return paying


async def may_pay(uow: UnitOfWork, line: BankLine, order: Order) -> bool:
    """Check whether a line pays the only order that awaits its amount."""
    tenant = await uow.tenants.get(line.tenant_id)
    account = await uow.money_accounts.get(MoneyAccountId(line.account_id))
    if not pays_by_itself(line, order, tenant, account.number, at=await uow.now()):
        return False
    return not await uow.bank_matches.has_counterpart(line)


async def book_line(
    uow: UnitOfWork,
    line: BankLine,
    claims: Sequence[tuple[Order, Money | None]],
    actor: str,
    options: ReceiptOptions,
    rng: random.Random,
) -> list[Payment]:
    """Book a credit as the receipt of orders, which the caller has locked before the line.

    Raises `BankLineExplained`, `BadLink`, and as `ManualPaymentService.record` does.
    """
    line.require_unexplained()
    if not line.is_credit:
        raise BadLink("Only money that came in can pay an order.")
    if any(order.is_test for order, _ in claims):
        raise BadLink("Real money cannot pay a test order.")
    options = options | {"bank_line": line, "paid_at": line.paid_at}
    transfer = ManualMethod.BANK_TRANSFER
    receipts = await book_receipts(uow, claims, transfer, line.money, actor, options, rng)
    links = [LineLink(kind=LinkKind.RECEIPT, entry_id=each.id, is_booked=True) for each in receipts]
    await explain(uow, line, links, actor=actor)
    return receipts


async def _lock_sole_order(uow: UnitOfWork, amount: int) -> Order | None:
    claimants = await uow.bank_matches.claimants([amount])
    sole = sole_claimant(claimants.get(amount, ()))
    return await uow.orders.get(sole.id) if sole else None


async def _has_receipt(uow: UnitOfWork, line: BankLine) -> bool:
    """Check for a receipt that staff recorded since the line was stored, and link the two."""
    found = await uow.bank_matches.unlinked_receipts(
        line.account_id, line.whole_amount, start=line.paid_at - MAX_GAP, end=line.paid_at + MAX_GAP
    )
    receipts = await uow.bank_matches.lock_receipts(found)
    await link_lines(uow, [line], receipts)
    return is_accounted_for(line, receipts)
