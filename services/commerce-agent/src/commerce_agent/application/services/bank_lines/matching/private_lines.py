"""Private lines: the household's money on an account that the shop also uses."""

from collections.abc import AsyncIterator, Collection, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.cash_book import Balances
from commerce_agent.application.queries.bank_line_queries import BankLineFilter, BankLineQueries
from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from commerce_agent.application.services.bank_lines.links.candidates import (
    find_candidates,
    from_known_senders,
)
from commerce_agent.application.services.bank_lines.matching.comparisons import (
    BankComparisonService,
    find_offers,
)
from commerce_agent.application.services.bank_lines.matching.service import BankLineService, unmark
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.activity.bank import LineMarkedPrivate
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.services.bank_lines.actions import LineAction, has_returned
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.ids import TenantId

_RETURNS_WITHIN: Final = timedelta(days=92)
"""Bounds the search that each view of the bank page makes."""


@dataclass(frozen=True, slots=True)
class PrivateLineService:
    """Marks lines as not the shop's. A mark books nothing, and a repeat changes nothing.

    Each method that takes a line's id raises `BankLineNotFound`.
    """

    uow: UnitOfWorkFactory
    lines: BankLineService
    queries: BankLineQueries
    comparisons: BankComparisonService

    async def mark(self, tenant_id: TenantId, line_id: UUID) -> BankLine:
        """Mark a line, and reject its candidates. Raises `BankLineExplained`."""
        async with self.uow(tenant_id) as uow:
            line = await uow.bank_lines.get(line_id)
            found = await find_candidates(uow, [line])
            rejected = (key for candidate in found[line_id] for key in candidate.subject_ids)
            step = LineMarkedPrivate.of(line)
            line.mark_private(rejected, at=await uow.now())
            if line.marks != step.before:
                await uow.activity.note(step)
            await uow.commit()
        return line

    async def mark_many(self, tenant_id: TenantId, line_ids: Collection[UUID]) -> list[BankLine]:
        """Mark and return those of these lines that are unexplained and have no candidate.

        It rejects nothing, so a candidate that appears meanwhile brings its line back.
        """
        async with self.uow(tenant_id) as uow:
            seen = await uow.bank_lines.get_many(line_ids)
        balances = await self.comparisons.accounts.balances(tenant_id)
        chosen = await self._without_candidate(tenant_id, seen, balances)

        async with self.uow(tenant_id) as uow:
            lines = await uow.bank_lines.get_many([line.id for line in chosen])
            unexplained = [line for line in lines if not line.is_explained]
            now = await uow.now()
            for line in unexplained:
                if not line.is_private:  # without their amounts, the list gives them one row
                    await uow.activity.note(LineMarkedPrivate.of(line, has_amount=False))
                line.mark_private(at=now)
            await uow.commit()
        return unexplained

    async def unmark(self, tenant_id: TenantId, line_ids: Collection[UUID]) -> list[BankLine]:
        async with self.uow(tenant_id) as uow:
            lines = await uow.bank_lines.get_many(line_ids)
            for line in lines:
                await unmark(uow, line)
            await uow.commit()
        return lines

    async def without_candidate(
        self, tenant_id: TenantId, account_id: MoneyAccountId
    ) -> list[BankLine]:
        """List the newest open lines that `mark_many` takes. Raises `MoneyAccountNotFound`."""
        compared = await self.comparisons.queries.compare(tenant_id, account_id)
        found: list[BankLine] = []
        async for lines in self._pages(tenant_id, compared.accounts[0].open_lines_filter):
            found += await self._without_candidate(tenant_id, lines, compared.balances)
            if len(found) >= limits.PRIVATE_LINES:
                break
        return found[: limits.PRIVATE_LINES]

    async def from_known_senders(
        self, tenant_id: TenantId, lines: Sequence[BankLine]
    ) -> list[BankLine]:
        """Return the credits that may be a customer's money although they have no candidate."""
        async with self.uow(tenant_id) as uow:
            return await from_known_senders(uow, lines)

    async def returned(self, tenant_id: TenantId, account_id: UUID | None = None) -> list[BankLine]:
        """List the recent private lines that have a new candidate, newest first.

        This is not stored, so a line leaves the list again when its candidate is paid otherwise.
        """
        first_day = (utc_now() - _RETURNS_WITHIN).date()
        which = BankLineFilter(account_id=account_id, is_private=True, first_day=first_day)
        # One search for all pages, because each search loads the open orders.
        lines = [line async for page in self._pages(tenant_id, which) for line in page]
        if not lines:
            return []
        candidates = await self.lines.candidates(tenant_id, lines)
        return [line for line in lines if has_returned(line, candidates[line.id])]

    async def _without_candidate(
        self, tenant_id: TenantId, lines: Sequence[BankLine], balances: Balances
    ) -> list[BankLine]:
        offers = await find_offers(self.lines, self.comparisons, tenant_id, lines, balances)
        return [line for line in lines if offers.first_action(line) is LineAction.PRIVATE]

    async def _pages(
        self, tenant_id: TenantId, which: BankLineFilter
    ) -> AsyncIterator[Sequence[BankLine]]:
        cursor = None
        while True:
            page = await self.queries.list(tenant_id, which, limit=MAX_PAGE_SIZE, cursor=cursor)
            if page.data:
                yield page.data
            cursor = page.next_cursor
            if cursor is None:
                return
