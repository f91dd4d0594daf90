"""Bank lines from every source: adding them, and staff's decisions on what they stand for."""

import random
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Final, Unpack
from uuid import UUID

from commerce_agent.application.services.bank_lines.links.candidates import (
    find_candidates,
    find_lines_for,
    without_other_names,
)
from commerce_agent.application.services.bank_lines.links.entries import explain
from commerce_agent.application.services.bank_lines.links.open_credits import search_again
from commerce_agent.application.services.bank_lines.matching.acceptance import (
    accept_candidate,
    lock_orders_of,
    restore_amounts,
)
from commerce_agent.application.services.bank_lines.matching.automatic import AutomaticBookings
from commerce_agent.application.services.bank_lines.matching.bookings import reverse_booked
from commerce_agent.application.services.bank_lines.matching.matcher import (
    book_line,
    preview_matches,
    preview_payments,
)
from commerce_agent.application.services.bank_lines.matching.readings import (
    account_of,
    store_reading,
)
from commerce_agent.application.services.bank_lines.matching.suggestions import (
    Suggestions,
    find_suggestions,
)
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.application.services.payments.corrections import (
    NothingToReverse,
    can_reverse,
    reverse_receipt,
)
from commerce_agent.application.tasks import bank_match_task
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.activity.bank import (
    LineDismissed,
    LineExplained,
    LineMarkedPrivate,
)
from commerce_agent.domain.entities.bank_line import (
    BadLink,
    BankLine,
    LineLink,
    LinkKind,
    NothingToUndo,
)
from commerce_agent.domain.services.bank_lines.candidates import Candidate
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.bank_readings import BankReading
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.audit_actor import acting_as, current_actor
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.kernel.tasks import Claim

_LINKED_WITHIN: Final = timedelta(days=366)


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


@dataclass(frozen=True, slots=True)
class BankLineService:
    """Each method that takes a line's id raises `BankLineNotFound`."""

    uow: UnitOfWorkFactory
    rng: random.Random

    @property
    def _automatic(self) -> AutomaticBookings:
        return AutomaticBookings(self.uow, self.rng)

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
            added = [line for reading in stored.values() for line in reading.added]
            steps = [reading.step for reading in stored.values() if reading.step]
            if dry_run:
                matches = await preview_matches(uow, waiting)
            else:
                for step in steps:
                    await uow.activity.note(step)
                # The task also finds an order that was placed during this transaction.
                if waiting or any(line.is_open_credit for line in added):
                    await uow.tx.enqueue(bank_match_task())
                await uow.commit()

        if dry_run:
            async with self.uow(tenant_id) as uow:  # apart, because orders are locked before lines
                paid = await preview_payments(uow, matches)
        else:
            # These bookings are no steps of the request: its undo finds them by their lines.
            with acting_as(replace(current_actor(), request_id=None)):
                settled = await self._automatic.settle_now(tenant_id, waiting)
                paid = await self._automatic.match_now(tenant_id, waiting)
            booked = settled | paid
            lines = [booked.get(line.id, line) for line in lines]
        return ReadingResult(
            lines=lines,
            added=len(added),
            paid=len(paid),
            linked=sum(reading.linked for reading in stored.values()),
        )

    async def handle(self, claim: Claim) -> None:
        """Match the lines that `add` did not get to, and search the open credits again."""
        await self._automatic.settle(claim.tenant_id)
        async with self.uow(claim.tenant_id) as uow:
            waiting = await uow.bank_lines.awaiting_match()
        for line_id, amount in waiting:
            await self._automatic.match_with_balance(claim.tenant_id, line_id, amount)
        async with self.uow(claim.tenant_id) as uow:
            await search_again(uow)
            await uow.commit_task(claim)

    async def account_numbers(self, tenant_id: TenantId) -> dict[UUID, str]:
        async with self.uow(tenant_id) as uow:
            return {account.id: account.number for account in await uow.money_accounts.all()}

    async def get(self, tenant_id: TenantId, line_id: UUID) -> BankLine:
        async with self.uow(tenant_id) as uow:
            return await uow.bank_lines.get(line_id)

    async def candidates(
        self, tenant_id: TenantId, lines: Sequence[BankLine]
    ) -> dict[UUID, list[Candidate]]:
        async with self.uow(tenant_id) as uow:
            return await find_candidates(uow, lines)

    async def suggestions(
        self, tenant_id: TenantId, lines: Sequence[BankLine]
    ) -> dict[UUID, Suggestions]:
        async with self.uow(tenant_id) as uow:
            return await find_suggestions(uow, lines)

    async def lines_for_orders(
        self, tenant_id: TenantId, order_ids: Collection[OrderId], *, if_certain: bool = False
    ) -> list[BankLine]:
        async with self.uow(tenant_id) as uow:
            return await find_lines_for(uow, order_ids, if_certain=if_certain)

    async def without_other_names(
        self, tenant_id: TenantId, lines: Sequence[BankLine], customer_id: UUID
    ) -> list[BankLine]:
        async with self.uow(tenant_id) as uow:
            return await without_other_names(uow, lines, customer_id)

    async def accept(
        self,
        tenant_id: TenantId,
        line_id: UUID,
        ids: Collection[UUID],
        *,
        actor: str,
        if_certain: bool = False,
    ) -> BankLine:
        """Explain a line by the candidate with these ids.

        ``if_certain`` is for a caller who was shown no others: a new rival then stops it.

        Raises `BankLineExplained`, `NoSuchCandidate`, `OutOfStock`, `VoucherRefused`.
        """
        async with self.uow(tenant_id) as uow:
            line = await accept_candidate(
                uow, line_id, ids, if_certain=if_certain, actor=actor, rng=self.rng
            )
            await uow.commit()
        return line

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
        self,
        tenant_id: TenantId,
        line_id: UUID,
        entry_ids: Collection[UUID],
        *,
        actor: str,
        accept_near: bool = False,
    ) -> BankLine:
        """Explain a line by entries that the books have.

        With ``accept_near``, receipts that are a candidate are corrected to the line's amount.

        Raises `BankLineExplained`, `BadLink`.
        """
        if accept_near:
            found = await self.candidates(tenant_id, [await self.get(tenant_id, line_id)])
            for candidate in found[line_id]:
                is_recorded = candidate.can_be_accepted and not candidate.orders
                if is_recorded and candidate.ids == set(entry_ids):
                    return await self.accept(tenant_id, line_id, entry_ids, actor=actor)

        async with self.uow(tenant_id) as uow:
            line = await uow.bank_lines.get(line_id)
            line.require_unexplained()
            near = await uow.bank_matches.unlinked_entries(
                line.account_id,
                start=line.paid_at - _LINKED_WITHIN,
                end=line.paid_at + _LINKED_WITHIN,
            )
            named = [entry for entry in near if not set(entry.ids).isdisjoint(entry_ids)]
            entries = await uow.bank_matches.lock_receipts(named)
            links = [link for entry in entries for link in entry.links]
            is_complete = links and {link.entry_id for link in links} >= set(entry_ids)
            if not is_complete or abs(sum(entry.amount for entry in entries) - line.amount) >= 1:
                raise BadLink
            await explain(uow, line, links, actor=actor)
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
        """Make a line unexplained, and take back what was booked or corrected from it.

        Its receipts' orders wait for payment again, and with ``notify`` the customers are told.

        Raises `NothingToUndo`, `NothingToReverse`, `VersionConflict`, `BadText`, and as
        `reverse_booked` does.
        """
        reason = optional_line(reason, field="reason", max_length=limits.REASON)
        async with self.uow(tenant_id) as uow:  # orders are locked before the line and payments
            seen = await uow.bank_lines.get(line_id)

        async with self.uow(tenant_id) as uow:
            if booked := _booked_entry(seen):
                await reverse_booked(uow, booked, actor=actor, reason=reason)
                line = await uow.bank_lines.get(line_id)
            else:
                await lock_orders_of(uow, seen.entry_ids)
                line = await _release_line(uow, seen, actor=actor, reason=reason, notify=notify)
                await restore_amounts(uow, seen.links, actor=actor, rng=self.rng)
            await uow.commit()
        return line

    async def dismiss(self, tenant_id: TenantId, line_id: UUID) -> BankLine:
        """Leave a credit as money without an order, so that it is no longer open work."""
        async with self.uow(tenant_id) as uow:
            line = await uow.bank_lines.get(line_id)
            if not line.is_held:
                await uow.activity.note(LineDismissed.of(line))
            line.dismiss()
            await uow.commit()
        return line


async def unmark(uow: UnitOfWork, line: BankLine) -> None:
    """Remove a line's private mark, and record that as an undo."""
    if line.is_private:
        await uow.activity.note_undone(LineMarkedPrivate.of(line))
    line.unmark_private()


async def _release_line(
    uow: UnitOfWork, seen: BankLine, *, actor: str, reason: str, notify: bool | None
) -> BankLine:
    """Unlink a line that is still as it was seen, and reverse the receipts booked from it."""
    line = await uow.bank_lines.get(seen.id)
    if line.is_private:
        await unmark(uow, line)
        return line
    if not line.is_explained:
        raise NothingToUndo
    if line.links != seen.links:
        expect_version(line.version, seen.version)

    for payment_id in _booked_receipts(line):
        receipt = await uow.payments.get(payment_id)
        if not can_reverse(receipt):
            raise NothingToReverse("Some of this money was refunded. Reverse that first.")
        await reverse_receipt(uow, receipt, reason=reason, actor=actor, notify=notify)
    await uow.activity.note_undone(LineExplained.of(line))
    line.release()
    return line


def _booked_receipts(line: BankLine) -> list[PaymentId]:
    receipts = (link for link in line.links if link.kind is LinkKind.RECEIPT)
    return [PaymentId(link.entry_id) for link in receipts if link.is_booked]


def _booked_entry(line: BankLine) -> LineLink | None:
    """Return the link to the expense, move, payout or income that was booked from a line."""
    booked = (link for link in line.links if link.is_booked)
    return next((link for link in booked if link.kind is not LinkKind.RECEIPT), None)
