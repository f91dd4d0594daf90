"""The bookings that bank lines make without a person."""

import random
from collections.abc import Sequence
from dataclasses import dataclass
from uuid import UUID

import structlog

from commerce_agent.application.services.bank_lines.links.open_credits import leave_to_staff
from commerce_agent.application.services.bank_lines.matching.matcher import (
    Match,
    mark_balance,
    match_line,
)
from commerce_agent.application.services.bank_lines.matching.qris_settlements import (
    book_settlements,
)
from commerce_agent.application.tasks import bank_match_task
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.bank_line import (
    BankLine,
    BankLineNotFound,
    LineOrigin,
)
from shared.kernel.errors import Conflict, Invalid, Unavailable
from shared.kernel.ids import TenantId

log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class AutomaticBookings:
    """Books QRIS settlements, and pays each order in a transaction of its own."""

    uow: UnitOfWorkFactory
    rng: random.Random

    async def settle_now(
        self, tenant_id: TenantId, lines: Sequence[BankLine]
    ) -> dict[UUID, BankLine]:
        """Book QRIS settlements if one is among these lines, and return the booked ones."""
        if not any(line.origin is LineOrigin.QRIS for line in lines):
            return {}
        try:
            return await self.settle(tenant_id)
        except Unavailable as error:  # the reading is stored, and the task tries again
            log.warning("qris_settlement_deferred", code=error.code)
            return {}

    async def settle(self, tenant_id: TenantId) -> dict[UUID, BankLine]:
        async with self.uow(tenant_id) as uow:
            booked = await book_settlements(uow)
            await uow.commit()
        return {line.id: line for line in booked}

    async def match_now(
        self, tenant_id: TenantId, lines: Sequence[BankLine]
    ) -> dict[UUID, BankLine]:
        """Match stored lines, and return those that paid an order."""
        paid: dict[UUID, BankLine] = {}
        for line in lines:
            try:
                matched = await self.match_with_balance(tenant_id, line.id, line.whole_amount)
                paid |= {each.id: each for each in matched}
            except Unavailable as error:  # the reading is stored, and the task tries again
                log.warning("bank_match_deferred", line=str(line.id), code=error.code)
        return paid

    async def match_with_balance(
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
        except BankLineNotFound:  # its import was undone meanwhile
            return None
        except (Conflict, Invalid) as error:  # the order refused it, so it stays a suggestion
            log.warning("bank_match_refused", line=str(line_id), code=error.code)
            async with self.uow(tenant_id) as uow:
                line = await uow.bank_lines.get(line_id)
                await leave_to_staff(uow, [line])
                await uow.commit()
            return None
        return paid
