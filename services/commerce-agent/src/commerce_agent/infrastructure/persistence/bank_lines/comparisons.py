"""SQL queries that compare a bank account's lines and balance with the books."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import Any, Final
from uuid import UUID
from zoneinfo import ZoneInfo

from sqlalchemy import (
    ColumnCollection,
    ColumnElement,
    Select,
    Subquery,
    and_,
    false,
    func,
    literal,
    null,
    or_,
    select,
    true,
    union_all,
)
from sqlalchemy.dialects.postgresql import array
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.cash_book import AccountBalance
from commerce_agent.application.queries.bank_comparisons import (
    BankComparison,
    BankComparisons,
    ComparedDays,
    Difference,
    PaidOrder,
    Subtotal,
)
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.bank_line import BankLine, LinkKind
from commerce_agent.domain.entities.money_account import (
    AccountKind,
    MoneyAccount,
    MoneyAccountNotFound,
)
from commerce_agent.domain.services.bank_lines.counting import closing_balance, lines_following
from commerce_agent.domain.services.bank_lines.matching import RecordedEntry
from commerce_agent.domain.value_objects.bank_readings import LineSource
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.infrastructure.persistence.bank_lines.candidates import (
    COUNTERPART_WITHIN,
    select_unlinked_entries,
    to_entry,
)
from commerce_agent.infrastructure.persistence.bank_lines.last_balance import (
    LastBalance,
    read_last_balance,
)
from commerce_agent.infrastructure.persistence.bank_lines.repository import (
    is_among,
    lines_of,
    with_links,
)
from commerce_agent.infrastructure.persistence.bank_lines.tables import (
    IS_PRIVATE,
    bank_line_links,
    bank_lines,
    bank_readings,
)
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.courier_payouts.parcels import IS_ON_THE_ROAD
from commerce_agent.infrastructure.persistence.money_accounts.repository import (
    SqlMoneyAccountRepository,
)
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.tables import payments
from commerce_agent.infrastructure.persistence.reports.cash_totals import read_balances
from commerce_agent.infrastructure.persistence.reports.totals import FORCE_REPLAN
from shared.kernel.ids import TenantId
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction

_ONE_SNAPSHOT: Final = f"SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; {FORCE_REPLAN}"
_OFFERED_WITHIN: Final = timedelta(days=31)
_FAR_FUTURE: Final = timedelta(days=36_500)
_LINE: Final = bank_lines.c
_IS_BY_HAND: Final = _LINE.sources == [LineSource.MANUAL.value]


@dataclass(frozen=True, slots=True, kw_only=True)
class _Statement:
    """What the bank has reported of one account, as a part of the caller's snapshot."""

    connection: AsyncConnection
    tenant_id: TenantId
    account: MoneyAccount
    last_balance: LastBalance
    days: ComparedDays

    def select_lines(self, *columns: Any) -> Select[Any]:
        return select(*columns).where(
            _LINE.tenant_id == self.tenant_id,
            _LINE.account_id == self.account.id,
            or_(_LINE.day >= self.days.first_day, _LINE.day.is_(None)),
        )

    @property
    def is_in_balance(self) -> ColumnElement[bool]:
        """Match the lines that the bank's balance includes, or without one all that it reported."""
        if self.last_balance.amount is None:
            return ~_IS_BY_HAND
        has_balance = _LINE.balance.is_not(None)
        if self.last_balance.day is None:
            return ~_IS_BY_HAND & (has_balance | _LINE.day.is_not(None))
        is_last_day = _LINE.day == self.last_balance.day
        read_at = self.select_lines(func.max(_LINE.created_at)).where(is_last_day, has_balance)
        was_read = _LINE.created_at <= read_at.correlate(None).scalar_subquery()
        is_included = or_(_LINE.day < self.last_balance.day, is_last_day & was_read)
        return ~_IS_BY_HAND & is_included.is_(True)

    @property
    def is_not_confirmed(self) -> ColumnElement[bool]:
        """Match the booked, hand-entered lines that the bank should have shown by now."""
        return _IS_BY_HAND & _LINE.is_explained & (_LINE.paid_at <= self.days.checked_until)

    def unlinked_entries(self) -> Subquery:
        """Select the entries since the start that are in no line of the bank.

        Only those with ``has_account`` are in our balance.
        """
        start = self.days.start
        recorded = select_unlinked_entries(
            self.tenant_id, self.account.id, start=start, end=start + _FAR_FUTURE
        )
        link = (
            select(bank_line_links)
            .filter_by(tenant_id=self.tenant_id, line_id=_LINE.id)
            .correlate(bank_lines)
            .order_by(bank_line_links.c.entry_id)
            .limit(1)
            .lateral()
        )
        typed = self.select_lines(
            *(array([link.c.entry_id]), link.c.kind, _LINE.whole_amount),
            *(_LINE.paid_at, _LINE.created_at, _LINE.text, true()),
            *(null(), null(), null(), literal(""), null(), false()),  # no order, payer or code
        )
        return union_all(
            select(recorded),
            typed.join_from(bank_lines, link, true()).where(self.is_not_confirmed),
        ).subquery()

    async def compare(self, held: AccountBalance) -> BankComparison:
        lines = await self._sum_lines()
        entries = await self._sum_entries()
        comparison = BankComparison(
            account=self.account,
            currency=held.balance.currency,
            our_balance=Decimal(held.balance.amount),
            days=self.days,
            unexplained_lines=Subtotal(lines.unexplained_count, lines.unexplained),
            private_lines=Subtotal(lines.private_count, lines.private),
            later_lines=Subtotal(lines.later_count, lines.later),
            missing_entries=Subtotal(entries.missing_count, entries.missing),
            missing_receipts=Subtotal(entries.missing_receipts_count, entries.missing_receipts),
            later_receipts=Subtotal(entries.later_receipts_count, entries.later_receipts),
        )
        bank_balance = self.last_balance.amount
        if bank_balance is None:
            return comparison

        our_balance = held.balance.amount - entries.later - lines.booked_later
        parts = {
            "unexplained_lines": lines.unexplained,
            "missing_entries": -entries.missing,
            "missing_lines": await self._gap(bank_balance),
        }
        total = bank_balance - our_balance
        remainder = total - sum(parts.values()) - lines.sen
        opening = round(remainder)
        rounding = lines.sen + remainder - opening
        return replace(
            comparison,
            bank_balance=bank_balance,
            our_balance=our_balance,
            difference=Difference(
                **parts, rounding=rounding, opening_balance=Decimal(opening), total=total
            ),
            proposed_opening_balance=await self._our_opening() + opening if opening else None,
        )

    async def _sum_lines(self) -> Any:
        is_counted = self.is_in_balance
        is_open = ~_LINE.is_explained
        is_booked_later = and_(_LINE.is_explained, ~is_counted, ~self.is_not_confirmed)
        query = self.select_lines(
            *_subtotal("unexplained", _LINE.amount, is_counted & is_open),
            *_subtotal("private", _LINE.amount, is_counted & IS_PRIVATE),
            *_subtotal("later", _LINE.amount, ~is_counted & is_open & ~IS_PRIVATE),
            _sum(_LINE.amount - _LINE.whole_amount, is_counted & ~is_open).label("sen"),
            _sum(_LINE.whole_amount, is_booked_later).label("booked_later"),
        )
        return (await self.connection.execute(query)).one()

    async def _sum_entries(self) -> Any:
        entry = self.unlinked_entries().c
        is_missing = entry.at <= self.days.until
        is_checked = entry.at <= self.days.checked_until
        is_receipt = _is_receipt(entry)
        query = select(
            *_subtotal("missing", entry.amount, is_missing & entry.has_account),
            _sum(entry.amount, ~is_missing & entry.has_account).label("later"),
            *_subtotal("missing_receipts", entry.amount, is_checked & is_receipt),
            *_subtotal("later_receipts", entry.amount, ~is_checked & is_receipt),
        )
        return (await self.connection.execute(query)).one()

    async def _gap(self, bank_balance: Decimal) -> Decimal:
        """Return how far the lines are from leading from the bank's first balance to its last."""
        has_balance = _LINE.balance.is_not(None)
        earliest = self.select_lines(func.min(_LINE.day)).where(has_balance)
        day = await self.connection.scalar(earliest)
        if day is None:
            return Decimal(0)
        is_pending = _LINE.day.is_(None)
        query = lines_of(self.tenant_id).filter_by(account_id=self.account.id)
        query = query.where(or_(_LINE.day == day, is_pending & self.is_in_balance))
        rows = await self.connection.execute(query.order_by(_LINE.paid_at, _LINE.id))
        lines = await with_links(self.connection, self.tenant_id, rows.mappings().all())

        # Pending lines can lie between those that a feed has dated.
        of_day = [line for line in lines if line.day]
        of_day += lines_following(of_day, lines)
        first = closing_balance(of_day)
        assert first is not None
        is_after = or_(_LINE.day > day, is_pending & _LINE.id.not_in([e.id for e in of_day]))
        since = self.select_lines(_sum(_LINE.amount, self.is_in_balance & is_after))
        moved: Decimal = (await self.connection.execute(since)).scalar_one()
        return bank_balance - first - moved

    async def _our_opening(self) -> int:
        if self.account.opening_day == self.days.first_day:
            return self.account.opening_balance
        last_night = self.days.start - time.resolution
        balances = await read_balances(self.connection, self.tenant_id, at=last_night)
        return balances.of(self.account.id).balance.amount


async def _read_statement(
    connection: AsyncConnection, tenant_id: TenantId, account: MoneyAccount
) -> _Statement | None:
    """Find the time that the bank's lines cover. ``None`` if it has reported none."""
    zone_name = select(tenants.c.timezone).filter_by(id=tenant_id).scalar_subquery()
    reported = select(
        func.least(func.min(_LINE.day), func.min(_LINE.listed_from)).label("first_day"),
        func.min(_LINE.paid_at).label("first_at"),
        func.max(_LINE.day).label("last_day"),
        zone_name.label("zone"),
    ).where(_LINE.tenant_id == tenant_id, _LINE.account_id == account.id, ~_IS_BY_HAND)
    span = (await connection.execute(reported)).one()
    if span.first_at is None:
        return None
    readings = select(bank_readings).filter_by(tenant_id=tenant_id, account_id=account.id)
    reading = (await connection.execute(readings)).one()
    last_balance = await read_last_balance(connection, tenant_id, account.id)
    zone = ZoneInfo(span.zone)

    last_day: date | None = span.last_day if last_balance.amount is None else last_balance.day
    until = _covered_until(reading, last_day, zone)
    checked_until = max(until, _covered_until(reading, span.last_day, zone))

    first_day = span.first_day or span.first_at.astimezone(zone).date()
    # What happened before the opening day is in the opening balance, and needs no entry.
    if account.opening_day and first_day < account.opening_day <= until.astimezone(zone).date():
        first_day = account.opening_day
    start = datetime.combine(first_day, time.min, zone)
    return _Statement(
        connection=connection,
        tenant_id=tenant_id,
        account=account,
        last_balance=last_balance,
        days=ComparedDays(
            first_day=first_day, start=start, until=until, checked_until=checked_until
        ),
    )


def _covered_until(reading: Any, last_day: date | None, zone: ZoneInfo) -> datetime:
    until: datetime = reading.read_at
    if last_day is not None:
        until = min(until, datetime.combine(last_day, time.max, zone))
    return max(until, reading.complete_until or until)


class SqlBankComparisonQueries(SqlQueries):
    """SQL implementation of `BankComparisonQueries`."""

    async def compare(
        self, tenant_id: TenantId, account_id: MoneyAccountId | None = None
    ) -> BankComparisons:
        async with Transaction(self._database, tenant_id, tuning=_ONE_SNAPSHOT) as tx:
            balances = await read_balances(tx.connection, tenant_id)
            banks = [
                held
                for held in balances.accounts
                if held.account.kind is AccountKind.BANK and account_id in (None, held.account.id)
            ]
            if account_id is not None and not banks:
                raise MoneyAccountNotFound
            compared = [await _compare(tx.connection, tenant_id, held) for held in banks]
        return BankComparisons(compared, balances)

    async def missing_entries(
        self, tenant_id: TenantId, account_id: MoneyAccountId, *, limit: int, cursor: str | None
    ) -> Page[RecordedEntry]:
        """List the entries that the bank does not show within the days of its lines, newest first.

        Raises `MoneyAccountNotFound`, `BadCursor`, `BadLimit`.
        """
        return await self._missing(tenant_id, account_id, limit, cursor, only_receipts=False)

    async def missing_receipts(
        self, tenant_id: TenantId, account_id: MoneyAccountId, *, limit: int
    ) -> Sequence[RecordedEntry]:
        """List the newest of `BankComparison.missing_receipts`. Raises `MoneyAccountNotFound`."""
        page = await self._missing(tenant_id, account_id, limit, None, only_receipts=True)
        return page.data

    async def _missing(
        self,
        tenant_id: TenantId,
        account_id: MoneyAccountId,
        limit: int,
        cursor: str | None,
        *,
        only_receipts: bool,
    ) -> Page[RecordedEntry]:
        async with Transaction(self._database, tenant_id, tuning=FORCE_REPLAN) as tx:
            account = await SqlMoneyAccountRepository(tx.connection, tenant_id).get(account_id)
            statement = await _read_statement(tx.connection, tenant_id, account)
            if statement is None:
                return Page(data=(), next_cursor=None)
            unlinked = statement.unlinked_entries()
            entries = select(unlinked, unlinked.c.ids[1].label("id")).subquery()
            if only_receipts:
                is_missing = _is_receipt(entries.c) & (entries.c.at <= statement.days.checked_until)
            else:
                is_missing = entries.c.has_account & (entries.c.at <= statement.days.until)
            query = select(entries).where(is_missing)
            key = {"at": entries.c.at.desc(), "id": entries.c.id.desc()}
            page = await select_page(tx.connection, query, limit, cursor, **key)
        return Page(data=tuple(map(to_entry, page.data)), next_cursor=page.next_cursor)

    async def entries_near(self, line: BankLine, *, limit: int) -> Sequence[RecordedEntry]:
        """List unlinked entries that can be all or a part of a line, the likeliest first."""
        entries = select_unlinked_entries(
            line.tenant_id,
            line.account_id,
            start=line.paid_at - _OFFERED_WITHIN,
            end=line.paid_at + _OFFERED_WITHIN,
        )
        amount = entries.c.amount
        distance = func.abs(func.extract("epoch", entries.c.at - literal(line.paid_at)))
        query = (
            select(entries)
            .where(amount.between(min(line.whole_amount, 0), max(line.whole_amount, 0)))
            .order_by(amount != line.whole_amount, distance)
            .limit(limit)
        )
        async with Transaction(self._database, line.tenant_id, tuning=FORCE_REPLAN) as tx:
            return [*map(to_entry, (await tx.connection.execute(query)).mappings())]

    async def counterparts(
        self, tenant_id: TenantId, line_ids: Collection[UUID]
    ) -> Mapping[UUID, MoneyAccountId]:
        other = bank_lines.alias("other").c
        query = (
            select(_LINE.id, func.array_agg(other.account_id.distinct()))
            .where(
                _LINE.tenant_id == tenant_id,
                is_among(_LINE.id, line_ids),
                other.tenant_id == tenant_id,
                other.whole_amount == -_LINE.whole_amount,
                other.account_id != _LINE.account_id,
                ~other.is_explained,
                other.private_at.is_(None),
                other.paid_at.between(
                    _LINE.paid_at - COUNTERPART_WITHIN, _LINE.paid_at + COUNTERPART_WITHIN
                ),
            )
            .group_by(_LINE.id)
        )
        rows = await self._execute(tenant_id, query)
        return {line_id: accounts[0] for line_id, accounts in rows if len(accounts) == 1}

    async def has_parcels_on_the_road(self, tenant_id: TenantId) -> bool:
        query = select(orders.c.id).where(orders.c.tenant_id == tenant_id, IS_ON_THE_ROAD)
        return any(await self._execute(tenant_id, query.limit(1)))

    async def paid_orders(
        self, tenant_id: TenantId, line_ids: Collection[UUID]
    ) -> Mapping[UUID, Sequence[PaidOrder]]:
        """Return, by line, the orders on which its receipts were entered."""
        link = bank_line_links.c
        query = (
            select(link.line_id, orders.c.id, orders.c.number)
            .join_from(payments, orders)
            .where(link.tenant_id == tenant_id, is_among(link.line_id, line_ids))
            .where(payments.c.tenant_id == tenant_id, payments.c.id == link.entry_id)
            .order_by(orders.c.number)
        )
        found = defaultdict(list)
        for line_id, order_id, number in await self._execute(tenant_id, query):
            found[line_id].append(PaidOrder(order_id, number))
        return dict(found)


async def _compare(
    connection: AsyncConnection, tenant_id: TenantId, held: AccountBalance
) -> BankComparison:
    if statement := await _read_statement(connection, tenant_id, held.account):
        return await statement.compare(held)
    by_hand = select(func.count(), _sum(_LINE.amount, true())).where(
        _LINE.tenant_id == tenant_id,
        _LINE.account_id == held.account.id,
        ~_LINE.is_explained,
        ~IS_PRIVATE,
    )
    return BankComparison(
        account=held.account,
        currency=held.balance.currency,
        our_balance=Decimal(held.balance.amount),
        later_lines=Subtotal(*(await connection.execute(by_hand)).one()),
    )


def _is_receipt(entry: ColumnCollection[str, Any]) -> ColumnElement[bool]:
    """Match money for orders. A courier's payout brings it as a move between accounts."""
    return or_(entry.kind == LinkKind.RECEIPT.value, entry.source == AccountKind.COURIER.value)


def _subtotal(
    name: str, amount: ColumnElement[Any], where: ColumnElement[bool]
) -> list[ColumnElement[Any]]:
    return [func.count().filter(where).label(f"{name}_count"), _sum(amount, where).label(name)]


def _sum(value: ColumnElement[Any], where: ColumnElement[bool]) -> ColumnElement[Decimal]:
    return func.coalesce(func.sum(value).filter(where), 0)
