"""Bank lines from every source: adding them, and staff's decisions on what they stand for."""

import random
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final, Unpack
from uuid import UUID

import structlog

from commerce_agent.application.ports.bank_lines import OrderSuggestion
from commerce_agent.application.services.bank_lines.bookings import reverse_booked
from commerce_agent.application.services.bank_lines.matcher import (
    Match,
    book_line,
    find_sole_order,
    mark_balance,
    match_line,
    may_pay,
)
from commerce_agent.application.services.bank_lines.readings import account_of, store_reading
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.application.services.payments.corrections import (
    NothingToReverse,
    can_reverse,
    reverse_receipt,
)
from commerce_agent.application.tasks import bank_match_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.bank_line import (
    BadLink,
    BankLine,
    LineLink,
    LinkKind,
    NothingToUndo,
)
from commerce_agent.domain.services.bank_lines.matching import RecordedEntry
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.bank_readings import BankReading
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, Unavailable
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.messaging.port import Claim

log = structlog.get_logger()

_SUGGESTED_WITHIN: Final = timedelta(days=31)
_LINKED_WITHIN: Final = timedelta(days=366)
_MAX_SUGGESTED_ENTRIES: Final = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class ReadingResult:
    lines: list[BankLine]
    """The stored line for each incoming one, in their order."""
    added: int
    paid: int
    """The lines that paid an order by themselves."""
    linked: int
    """The lines that were linked to entries which the books already had."""

    @property
    def known(self) -> int:
        return len(self.lines) - self.added


@dataclass(frozen=True, slots=True, kw_only=True)
class Suggestions:
    """The orders and entries that may explain a line, the likeliest first."""

    orders: Sequence[OrderSuggestion] = ()
    entries: Sequence[RecordedEntry] = ()


@dataclass(frozen=True, slots=True)
class BankLineService:
    """Each method that takes a line's id raises `BankLineNotFound`."""

    uow: UnitOfWorkFactory
    rng: random.Random

    async def add(
        self, tenant_id: TenantId, *readings: BankReading, dry_run: bool = False
    ) -> ReadingResult:
        """Store all readings or none, and pay the orders that their lines prove to be paid.

        Each order is paid in a transaction of its own. A queued task finishes what a crash leaves.

        Raises `UnknownBankAccount`, `MoneyAccountNotFound`, `BadBankLine`, `BankLineChanged`.
        """
        async with self.uow(tenant_id) as uow:
            accounts = [await account_of(uow, reading) for reading in readings]
            by_account = sorted(range(len(readings)), key=lambda index: accounts[index].id)
            stored = {i: await store_reading(uow, readings[i], accounts[i]) for i in by_account}
            lines = [line for index in sorted(stored) for line in stored[index].lines]
            waiting = [line for line in dict.fromkeys(lines) if line.awaits_match]
            if dry_run:
                paid = await _preview(uow, waiting)
            else:
                if waiting:
                    await uow.tx.enqueue(bank_match_task())
                await uow.commit()

        if not dry_run:
            paid = await self._match_now(tenant_id, waiting)
            lines = [paid.get(line.id, line) for line in lines]
        return ReadingResult(
            lines=lines,
            added=sum(reading.added for reading in stored.values()),
            paid=len(paid),
            linked=sum(reading.linked for reading in stored.values()),
        )

    async def handle(self, claim: Claim) -> None:
        """Match the lines that `add` stored and did not get to."""
        async with self.uow(claim.tenant_id) as uow:
            waiting = await uow.bank_lines.awaiting_match()
        for line_id, amount in waiting:
            await self._match_with_balance(claim.tenant_id, line_id, amount)
        async with self.uow(claim.tenant_id) as uow:
            uow.tx.finish_with_commit(claim)
            await uow.commit()

    async def account_numbers(self, tenant_id: TenantId) -> dict[UUID, str]:
        async with self.uow(tenant_id) as uow:
            return {account.id: account.number for account in await uow.money_accounts.all()}

    async def get(self, tenant_id: TenantId, line_id: UUID) -> BankLine:
        async with self.uow(tenant_id) as uow:
            return await uow.bank_lines.get(line_id)

    async def suggestions(
        self, tenant_id: TenantId, lines: Sequence[BankLine]
    ) -> dict[UUID, Suggestions]:
        """Return the suggestions for each of these lines. An explained one has none."""
        unexplained = [line for line in lines if not line.is_explained]
        credits = [line.id for line in unexplained if line.is_credit]
        async with self.uow(tenant_id) as uow:
            orders = await uow.bank_matches.suggested_orders(credits) if credits else {}
            entries = await _entries_near(uow, unexplained, _SUGGESTED_WITHIN)

        found = dict.fromkeys((line.id for line in lines), Suggestions())
        for line in unexplained:
            equal = [
                entry
                for entry in entries[line.account_id]
                if entry.amount == line.whole_amount and entry.distance(line) <= _SUGGESTED_WITHIN
            ]
            equal.sort(key=lambda entry: entry.distance(line))
            found[line.id] = Suggestions(
                orders=orders.get(line.id, ()), entries=equal[:_MAX_SUGGESTED_ENTRIES]
            )
        return found

    async def pay_orders(
        self,
        tenant_id: TenantId,
        line_id: UUID,
        claims: Mapping[OrderId, Money | None],
        *,
        actor: str,
        **options: Unpack[ReceiptOptions],
    ) -> BankLine:
        """Book a credit for orders, each with a given sum or else what is due.

        Raises `BankLineExplained`, `BadLink`, and as `ManualPaymentService.record` does.
        """
        async with self.uow(tenant_id) as uow:
            orders = await lock_orders(uow, claims)
            line = await uow.bank_lines.get(line_id)
            wanted = [(orders[order_id], claim) for order_id, claim in claims.items()]
            await book_line(uow, line, wanted, actor, options, self.rng)
            await uow.commit()
        return line

    async def link(
        self, tenant_id: TenantId, line_id: UUID, entry_ids: Collection[UUID], *, actor: str
    ) -> BankLine:
        """Explain a line by entries that the books have. Raises `BankLineExplained`, `BadLink`."""
        async with self.uow(tenant_id) as uow:
            line = await uow.bank_lines.get(line_id)
            line.require_unexplained()
            near = (await _entries_near(uow, [line], _LINKED_WITHIN))[line.account_id]
            named = [entry for entry in near if not set(entry.ids).isdisjoint(entry_ids)]
            entries = await uow.bank_matches.lock_receipts(named)
            links = [link for entry in entries for link in entry.links]
            is_complete = links and {link.entry_id for link in links} >= set(entry_ids)
            if not is_complete or abs(sum(entry.amount for entry in entries) - line.amount) >= 1:
                raise BadLink
            line.explain(links, actor=actor, at=await uow.now())
            await uow.commit()
        return line

    async def undo(
        self,
        tenant_id: TenantId,
        line_id: UUID,
        *,
        actor: str,
        reason: str = "",
        notify: bool | None = None,
    ) -> BankLine:
        """Make a line unexplained, and reverse what was booked from it.

        Its receipts' orders wait for payment again, and with ``notify`` the customers are told.

        Raises `NothingToUndo`, `NothingToReverse`, `VersionConflict`, `BadText`, and as
        `reverse_booked` does.
        """
        reason = optional_line(reason, field="reason", longest=limits.REASON)
        async with self.uow(tenant_id) as uow:  # orders are locked before the line and payments
            seen = await uow.bank_lines.get(line_id)
            unlocked = [await uow.payments.get(key) for key in _booked_receipts(seen)]

        async with self.uow(tenant_id) as uow:
            if booked := _booked_entry(seen):
                await reverse_booked(uow, booked, actor=actor, reason=reason)
                line = await uow.bank_lines.get(line_id)
            else:
                await lock_orders(uow, (key for receipt in unlocked for key in receipt.order_ids))
                line = await _release_line(uow, seen, actor=actor, reason=reason, notify=notify)
            await uow.commit()
        return line

    async def dismiss(self, tenant_id: TenantId, line_id: UUID) -> BankLine:
        """Leave a credit as money without an order, so that it is no longer open work."""
        async with self.uow(tenant_id) as uow:
            line = await uow.bank_lines.get(line_id)
            line.dismiss()
            await uow.commit()
        return line

    async def _match_now(
        self, tenant_id: TenantId, lines: Sequence[BankLine]
    ) -> dict[UUID, BankLine]:
        """Match stored lines, and return those that paid an order."""
        paid: dict[UUID, BankLine] = {}
        for line in lines:
            try:
                matched = await self._match_with_balance(tenant_id, line.id, line.whole_amount)
                paid |= {each.id: each for each in matched}
            except Unavailable as error:  # the reading is stored, and the task tries again
                log.warning("bank_match_deferred", line=str(line.id), code=error.code)
        return paid

    async def _match_with_balance(
        self, tenant_id: TenantId, line_id: UUID, amount: int
    ) -> list[BankLine]:
        """Match a line and, if it is a deposit, a stored line of the balance."""
        first = await self._match(tenant_id, line_id, amount)
        if first is None:
            return []
        if not first.order.amount_due.amount:
            return [first.line]

        async with self.uow(tenant_id) as uow:  # apart, because lines are locked before stock
            balance = await mark_balance(uow, first.order.id)
            if balance is None:
                return [first.line]
            await uow.tx.enqueue(bank_match_task())
            await uow.commit()
        second = await self._match(tenant_id, balance.id, balance.whole_amount)
        return [first.line, second.line] if second else [first.line]

    async def _match(self, tenant_id: TenantId, line_id: UUID, amount: int) -> Match | None:
        try:
            async with self.uow(tenant_id) as uow:
                paid = await match_line(uow, line_id, amount, self.rng)
                await uow.commit()
        except (Conflict, Invalid) as error:  # the order refused it, so it stays a suggestion
            log.warning("bank_match_refused", line=str(line_id), code=error.code)
            async with self.uow(tenant_id) as uow:
                line = await uow.bank_lines.get(line_id)
                line.leave_unmatched(at=await uow.now())
                await uow.commit()
            return None
        return paid


async def _release_line(
    uow: UnitOfWork, seen: BankLine, *, actor: str, reason: str, notify: bool | None
) -> BankLine:
    """Unlink a line that is still as it was seen, and reverse the receipts booked from it."""
    line = await uow.bank_lines.get(seen.id)
    if not line.is_explained:
        raise NothingToUndo
    if line.links != seen.links:
        expect_version(line.version, seen.version)

    for payment_id in _booked_receipts(line):
        receipt = await uow.payments.get(payment_id)
        if not can_reverse(receipt):
            raise NothingToReverse("Some of this money was refunded. Reverse that first.")
        await reverse_receipt(uow, receipt, reason=reason, actor=actor, notify=notify)
    line.release()
    return line


async def _preview(uow: UnitOfWork, lines: Sequence[BankLine]) -> dict[UUID, BankLine]:
    """Return the lines that would pay an order. Of two equal ones, the first does."""
    paying: dict[int, BankLine] = {}
    for line in lines:
        order_id = await find_sole_order(uow, line.whole_amount)
        if order_id and await may_pay(uow, line, await uow.orders.get(order_id)):
            paying.setdefault(line.whole_amount, line)
    return {line.id: line for line in paying.values()}


async def _entries_near(
    uow: UnitOfWork, lines: Sequence[BankLine], within: timedelta
) -> dict[UUID, list[RecordedEntry]]:
    """Return, for each of the lines' accounts, the unlinked entries around their times."""
    entries = {}
    for account_id in {line.account_id for line in lines}:
        times = [line.paid_at for line in lines if line.account_id == account_id]
        entries[account_id] = await uow.bank_matches.unlinked_entries(
            account_id, start=min(times) - within, end=max(times) + within
        )
    return entries


def _booked_receipts(line: BankLine) -> list[PaymentId]:
    receipts = (link for link in line.links if link.kind is LinkKind.RECEIPT)
    return [PaymentId(link.entry_id) for link in receipts if link.is_booked]


def _booked_entry(line: BankLine) -> LineLink | None:
    """Return the link to the expense, move, payout or income that was booked from a line."""
    booked = (link for link in line.links if link.is_booked)
    return next((link for link in booked if link.kind is not LinkKind.RECEIPT), None)
