"""Stores a reading: each line once, linked to what the books already have of it."""

from collections.abc import Container, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.services.bank_lines.links.linking import link_lines
from commerce_agent.application.services.bank_lines.links.open_credits import leave_to_staff
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.bank import ImportStep, LinesAdded, StatementImported
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.money_account import AccountKind, MoneyAccount
from commerce_agent.domain.services.bank_lines.counting import find_known
from commerce_agent.domain.services.bank_lines.dating import (
    POSTING_DELAY,
    BankCalendar,
    note_absence,
    read_lines,
)
from commerce_agent.domain.services.bank_lines.matching import (
    MAX_GAP,
    is_accounted_for,
    is_round,
)
from commerce_agent.domain.services.bank_lines.origins import is_marked_by_bank
from commerce_agent.domain.services.bank_lines.paying import is_not_older, may_be_transfer
from commerce_agent.domain.services.bank_lines.qris_settlements import settlement_gross
from commerce_agent.domain.value_objects.bank_readings import BankReading, Coverage, LineSource
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from shared.kernel.errors import Detail, Invalid
from shared.kernel.ids import new_id

_SEARCHED: Final = MAX_GAP + timedelta(days=1)
_UNDATED_FILE_AGE: Final = timedelta(days=92)
"""A file that has only pending lines does not show when it was downloaded."""


class UnknownBankAccount(Invalid):
    """``data['choices']`` lists the numbers of the shop's accounts."""

    code = "unknown_bank_account"
    message = "The shop has no such bank account."


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredReading:
    lines: list[BankLine]
    """The stored line for each of the reading's."""
    added: list[BankLine]
    linked: int
    step: ImportStep | None = None
    """``None`` for a feed, and for a reading that only repeats what its source has said."""


async def account_of(uow: UnitOfWork, reading: BankReading) -> MoneyAccount:
    """Return a reading's account. Raises `UnknownBankAccount`, `MoneyAccountNotFound`."""
    if reading.account_id is None:
        account = await uow.money_accounts.find_bank(reading.account_number)
    else:
        account = await uow.money_accounts.get(MoneyAccountId(reading.account_id))
    if account is not None and account.kind is AccountKind.BANK:
        return account
    banks = [each for each in await uow.money_accounts.all() if each.kind is AccountKind.BANK]
    message = Detail(
        "The shop has no bank account %(number)s. Its accounts: %(accounts)s.",
        number=reading.account_number,
        accounts=", ".join(bank.name for bank in banks) or "-",
    )
    choices = [bank.number for bank in banks]
    raise UnknownBankAccount(message, field="account_number", choices=choices)


async def store_reading(
    uow: UnitOfWork, reading: BankReading, account: MoneyAccount
) -> StoredReading:
    """Store the new lines, and mark those that may pay an order for the matcher.

    Raises `BadBankLine`, `BankLineChanged`.
    """
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    calendar = BankCalendar.of(tenant)
    now = await uow.now()
    incoming = read_lines(reading, tenant, account.id, at=now)
    complete_until = min(reading.complete_until, now) if reading.complete_until else None
    absent_at = await uow.bank_lines.start_reading(
        account.id, complete_until=complete_until, at=now
    )
    if not incoming:
        return StoredReading(lines=[], added=[], linked=0)

    first_day, last_day = _days_to_search(incoming, now)
    stored = await uow.bank_lines.resembling(
        account.id, incoming, first_day=first_day, last_day=last_day
    )
    known = find_known(incoming, stored)
    await _disregard_remarks(uow, incoming, known, tenant.payment_settings)
    bounds_before = {line.id: line.not_before for line in stored}
    import_id = None if reading.source is LineSource.FEED else new_id()
    for line in incoming:
        if line.id in known:
            known[line.id].merge(line, import_id)
        else:
            note_absence(line, absent_at, calendar)
            if import_id:
                line.record_import(import_id)
            uow.bank_lines.add(line)

    lines = [known.get(line.id, line) for line in incoming]
    unexplained = [line for line in dict.fromkeys(lines) if line.is_open_to_matcher]
    # A repeated line is tried again only if the reading has proved more about its time.
    untried = [
        line
        for line in unexplained
        if line.id not in bounds_before or bounds_before[line.id] != line.not_before
    ]
    linked = await _link_or_mark(uow, account, unexplained, untried) if unexplained else 0
    for line in untried:
        if settlement_gross(line):
            line.queue_for_matching()
    added = [line for line in incoming if line.id not in known]
    await leave_to_staff(uow, [line for line in added if not line.awaits_match])
    await uow.flush()

    step = None
    if import_id and any(line.is_from(import_id) for line in lines):
        kind = StatementImported if reading.source is LineSource.FILE else LinesAdded
        step = kind(
            import_id=import_id,
            account_id=account.id,
            coverage=Coverage(read_at=now, complete_until=complete_until),
            amount=lines[0].money if len(lines) == 1 else None,
        )
    return StoredReading(lines=lines, added=added, linked=linked, step=step)


async def _disregard_remarks(
    uow: UnitOfWork, lines: Sequence[BankLine], known: Container[UUID], settings: PaymentSettings
) -> None:
    """Drop an origin that may come from a remark, if the amount is a customer's.

    Otherwise it stays as a hint, since a courier writes "COD" in the same place. A known line
    keeps what its first reading decided.
    """
    for line in lines:
        if line.origin is None or is_marked_by_bank(line.text, settings.bank_accounts):
            continue
        if line.id in known or await _is_customers_amount(uow, line):
            line.disregard_remark()


async def _is_customers_amount(uow: UnitOfWork, line: BankLine) -> bool:
    """Check for an order that awaits exactly this amount, or a receipt of it without a line."""
    amount = line.whole_amount
    if is_round(amount, line.currency):
        return False
    if amount in await uow.bank_matches.claimants([amount]):
        return True
    receipts = await uow.bank_matches.unlinked_receipts(
        line.account_id, amount, start=line.paid_at - MAX_GAP, end=line.paid_at + MAX_GAP
    )
    return bool(receipts)


def _days_to_search(lines: Sequence[BankLine], now: datetime) -> tuple[date, date]:
    days = [line.day for line in lines if line.day is not None]
    if not days and LineSource.FILE in lines[0].sources:
        return now.date() - _UNDATED_FILE_AGE, now.date() + POSTING_DELAY
    if len(days) < len(lines):  # a pending line may have been posted on any day since
        days.append(now.date())
    return min(days) - POSTING_DELAY, max(days) + POSTING_DELAY


async def _link_or_mark(
    uow: UnitOfWork,
    account: MoneyAccount,
    lines: Sequence[BankLine],
    untried: Sequence[BankLine],
) -> int:
    """Link lines to recorded entries, mark others for the matcher, and count the links."""
    # Orders are read first: one that staff are paying now is then seen either way.
    claimants = await uow.bank_matches.claimants({line.whole_amount for line in lines})
    times = [line.paid_at for line in lines]
    entries = await uow.bank_matches.unlinked_entries(
        account.id, start=min(times) - _SEARCHED, end=max(times) + _SEARCHED
    )
    amounts = {line.whole_amount for line in lines}
    entries = await uow.bank_matches.lock_receipts([e for e in entries if e.amount in amounts])

    left = await link_lines(uow, lines, entries)
    for line in filter(may_be_transfer, untried):
        orders = claimants.get(line.whole_amount, ())
        is_possible = any(line.is_fresh or is_not_older(line, o.confirmed_at) for o in orders)
        if is_possible and not is_accounted_for(line, left):
            line.queue_for_matching()
    return len(entries) - len(left)
