"""Booking a bank line that pays no order: an expense, a move, a courier's payout or income."""

import random
from collections.abc import Collection
from dataclasses import dataclass, replace
from uuid import UUID

from commerce_agent.application.services.bank_lines.links.candidates import find_candidates
from commerce_agent.application.services.bank_lines.links.entries import explain_with_booked
from commerce_agent.application.services.bank_lines.matching.acceptance import NoSuchCandidate
from commerce_agent.application.services.courier_payouts import (
    NO_REASON,
    NewPayout,
    book_payout,
    reverse_payout,
)
from commerce_agent.application.services.money_accounts.entries import (
    book_income,
    move_money,
    reverse_entries,
)
from commerce_agent.application.services.money_accounts.expenses import (
    book_expense,
    reverse_expense,
)
from commerce_agent.application.services.money_accounts.supplier_debts import (
    book_supplier_payment,
    require_debt,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.bank_line import BadLink, BankLine, LineLink, LinkKind
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.entities.payments.courier_payout import CourierPayout
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


class CannotRemoveLine(Conflict):
    code = "cannot_remove_bank_line"
    message = "Only a transfer that was entered by hand can be removed. The bank reported this one."


@dataclass(frozen=True, slots=True)
class BankLineBookings:
    """Books an entry with a line's amount, account and date, and links the two.

    Each method raises `BankLineNotFound`, `BankLineExplained`, and as the entry's booking does.
    """

    uow: UnitOfWorkFactory
    rng: random.Random

    async def book_expense(
        self,
        tenant_id: TenantId,
        line_id: UUID,
        category: ExpenseCategory,
        *,
        actor: str,
        note: str = "",
    ) -> None:
        """Raises `BadLink` for money that came in."""
        line = await self._unexplained(tenant_id, line_id)
        if line.is_credit:
            raise BadLink("Only money that went out can be an expense.")
        async with self.uow(tenant_id) as uow:
            expense = await book_expense(
                uow,
                _unsigned(line),
                category=category,
                money_account_id=MoneyAccountId(line.account_id),
                paid_at=line.paid_at,
                note=note,
                actor=actor,
            )
            await _link(uow, line_id, LinkKind.EXPENSE, expense.id, actor)
            await uow.commit()

    async def pay_supplier(
        self, tenant_id: TenantId, line_id: UUID, supplier_id: UUID, *, actor: str
    ) -> None:
        """Raises `SupplierNotOwed`, and `BadLink` for money that came in."""
        line = await self._unexplained(tenant_id, line_id)
        if line.is_credit:
            raise BadLink("Only money that went out can be an expense.")
        async with self.uow(tenant_id) as uow:
            expense = await book_supplier_payment(
                uow,
                await require_debt(uow, supplier_id),
                _unsigned(line),
                money_account_id=MoneyAccountId(line.account_id),
                paid_at=line.paid_at,
                actor=actor,
            )
            await _link(uow, line_id, LinkKind.EXPENSE, expense.id, actor)
            await uow.commit()

    async def book_income(
        self, tenant_id: TenantId, line_id: UUID, *, actor: str, note: str = ""
    ) -> None:
        """Raises `BadLink` for money that went out."""
        line = await self._unexplained(tenant_id, line_id)
        if not line.is_credit:
            raise BadLink("Only money that came in can be income.")
        account_id = MoneyAccountId(line.account_id)
        async with self.uow(tenant_id) as uow:
            income = await book_income(
                uow, account_id, line.money, paid_at=line.paid_at, note=note, actor=actor
            )
            await _link(uow, line_id, LinkKind.ACCOUNT_ENTRY, income.id, actor)
            await uow.commit()

    async def book_move(
        self,
        tenant_id: TenantId,
        line_id: UUID,
        other_account_id: MoneyAccountId,
        *,
        actor: str,
        fee: int = 0,
    ) -> None:
        """Book money from or to another account. From a courier it is a payout.

        ``fee`` is what the other account lost beside the amount that came in.

        Raises `BadLink` for a fee or a courier on money that went out.
        """
        line = await self._unexplained(tenant_id, line_id)
        own_id = MoneyAccountId(line.account_id)
        async with self.uow(tenant_id) as uow:
            other = await uow.money_accounts.get(other_account_id)
            is_payout = other.kind is AccountKind.COURIER
            if not line.is_credit and (fee or is_payout):
                raise BadLink("Only money that came in can have a fee or be a courier's payout.")

            if is_payout:
                new = _from_line(NewPayout(amount=line.money, fee=fee, courier_id=other.id), line)
                entry_id = (await book_payout(uow, new, actor=actor, rng=self.rng)).entry_id
            else:
                sides = (other.id, own_id) if line.is_credit else (own_id, other.id)
                move = await move_money(
                    uow, *sides, _unsigned(line), fee=fee, paid_at=line.paid_at, actor=actor
                )
                entry_id = move.arrived.id if line.is_credit else move.sent.id
            await _link(uow, line_id, LinkKind.ACCOUNT_ENTRY, entry_id, actor)
            await uow.commit()

    async def book_payout(
        self, tenant_id: TenantId, line_id: UUID, new: NewPayout, *, actor: str
    ) -> CourierPayout:
        """Raises `BadLink` for money that went out."""
        line = await self._unexplained(tenant_id, line_id)
        if not line.is_credit:
            raise BadLink("Only money that came in can have a fee or be a courier's payout.")
        async with self.uow(tenant_id) as uow:
            payout = await book_payout(uow, _from_line(new, line), actor=actor, rng=self.rng)
            await _link(uow, line_id, LinkKind.ACCOUNT_ENTRY, payout.entry_id, actor)
            await uow.commit()
        return payout

    async def add_payout_fee(
        self,
        tenant_id: TenantId,
        line_id: UUID,
        entry_ids: Collection[UUID],
        *,
        fee_includes_shipping: bool | None,
        actor: str,
    ) -> None:
        """Replace payouts that lack their fee with one of the line's amount, for the same parcels.

        Raises `NoSuchCandidate`, `PayoutNotReversible`.
        """
        line = await self._unexplained(tenant_id, line_id)
        async with self.uow(tenant_id) as uow:
            fee = await _unrecorded_fee(uow, line, entry_ids)
            found = [await uow.courier_payouts.find_by_entry(key) for key in set(entry_ids)]
            wrong = [payout for payout in found if payout]
            parcels = [parcel.order_id for payout in wrong for parcel in payout.parcels]
            await uow.courier_payouts.lock_parcels(parcels)
            for payout in wrong:
                await reverse_payout(
                    uow, payout.id, reason=NO_REASON, actor=actor, is_replaced=True
                )
            await uow.flush()

            new = NewPayout(
                amount=line.money,
                fee=fee,
                fee_includes_shipping=fee_includes_shipping,
                courier_id=wrong[0].courier_account_id,
                parcels=[*map(str, parcels)],
            )
            right = await book_payout(uow, _from_line(new, line), actor=actor, rng=self.rng)
            await _link(uow, line_id, LinkKind.ACCOUNT_ENTRY, right.entry_id, actor)
            await uow.commit()

    async def remove(self, tenant_id: TenantId, line_id: UUID) -> None:
        """Delete a line that was entered by hand. Raises `CannotRemoveLine`."""
        async with self.uow(tenant_id) as uow:
            line = await uow.bank_lines.get(line_id)
            if not line.is_by_hand:
                raise CannotRemoveLine
            line.require_unexplained()
            for subject_id in (line.id, *(report.import_id for report in line.reports)):
                if subject_id is not None:
                    await uow.activity.mark_undone(await uow.activity.standing(subject_id))
            await uow.bank_lines.remove([line])
            await uow.commit()

    async def _unexplained(self, tenant_id: TenantId, line_id: UUID) -> BankLine:
        """Read a line in a transaction apart, since a payout locks its orders before the line."""
        async with self.uow(tenant_id) as uow:
            line = await uow.bank_lines.get(line_id)
        line.require_unexplained()
        return line


async def reverse_booked(uow: UnitOfWork, link: LineLink, *, actor: str, reason: str) -> None:
    """Take back the expense, move, payout or income that was booked from a line, which frees it.

    The caller must not hold the line's lock, because a payout locks its orders first.

    Raises `ExpenseNotReversible`, `PayoutNotReversible`, `AccountEntryNotReversible`.
    """
    if link.kind is LinkKind.EXPENSE:
        await reverse_expense(uow, link.entry_id, actor=actor, reason=reason)
    elif payout := await uow.courier_payouts.find_by_entry(link.entry_id):
        await reverse_payout(uow, payout.id, actor=actor, reason=reason or NO_REASON)
    else:
        entry = await uow.money_accounts.get_entry(link.entry_id)
        await reverse_entries(uow, entry.source_id, actor=actor, reason=reason)


async def _unrecorded_fee(uow: UnitOfWork, line: BankLine, entry_ids: Collection[UUID]) -> int:
    found = await find_candidates(uow, [line])
    for candidate in found[line.id]:
        if candidate.unrecorded_fee and candidate.ids == set(entry_ids):
            return candidate.unrecorded_fee
    raise NoSuchCandidate


async def _link(uow: UnitOfWork, line_id: UUID, kind: LinkKind, entry_id: UUID, actor: str) -> None:
    line = await uow.bank_lines.get(line_id)
    link = LineLink(kind=kind, entry_id=entry_id, is_booked=True)
    await explain_with_booked(uow, line, [link], actor=actor)


def _from_line(new: NewPayout, line: BankLine) -> NewPayout:
    account_id = MoneyAccountId(line.account_id)
    return replace(new, amount=line.money, account_id=account_id, paid_at=line.paid_at)


def _unsigned(line: BankLine) -> Money:
    return Money(abs(line.whole_amount), line.currency)
