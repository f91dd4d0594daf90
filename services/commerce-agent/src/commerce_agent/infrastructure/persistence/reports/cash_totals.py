"""The cash book's stored daily sums, and the totals and balances that are read from them.

Triggers note in ``cash_changes`` from when the sums are out of date. A reader takes the days before
that from ``cash_totals`` and the rest from the entries, so it is exact without a refresh.
"""

from datetime import date, datetime, time, timedelta
from typing import Final, NamedTuple
from uuid import UUID
from zoneinfo import ZoneInfo

from sqlalchemy import func, select, text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.cash_book import (
    AccountBalance,
    Balances,
    CashBookFilter,
    CashSum,
)
from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.domain.entities.money_account import MoneyAccount
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.money_accounts.repository import (
    accounts_of,
    to_account,
)
from commerce_agent.infrastructure.persistence.reports.cash_entries import (
    ACCOUNT_CHANGES,
    CHANGES_BALANCE,
    END_OF_TIME,
    EXPENSES,
    FIRST_REFUND_AT,
    MATCHES,
    OWN_ENTRIES,
    POSTINGS,
    START_OF_TIME,
    all_entries,
    parameters,
)
from commerce_agent.infrastructure.persistence.reports.tables import cash_changes
from shared.kernel.ids import TenantId
from shared.persistence.tables import tenants

_KEY: Final = "day, method, account, member, kind, currency, member_id, money_account_id"
_ENTRIES: Final = f"""
    SELECT {_KEY}, NULL AS category, NULL AS source, moved_at, amount FROM ({POSTINGS}) postings
    UNION ALL
    SELECT {_KEY}, category, source, moved_at, amount FROM ({EXPENSES}) spent
    UNION ALL
    SELECT {_KEY}, NULL, NULL, moved_at, amount FROM ({OWN_ENTRIES}) own
"""  # noqa: S608 - constants

_SUMS: Final = text(
    f"""
    SELECT day, method, account, member, kind, currency, CAST(sum(amount) AS bigint), member_id,
           category, source, money_account_id
    FROM (
        SELECT {_KEY}, category, source, amount FROM cash_totals
        WHERE tenant_id = :tenant AND day BETWEEN :first AND :last AND day < :unstored
          AND {MATCHES}
        UNION ALL
        SELECT {_KEY}, category, source, amount FROM ({_ENTRIES}) entries
    ) parts GROUP BY {_KEY}, category, source
    """  # noqa: S608 - constants
)

# Before its opening day an account held the opening balance less what came in between.
_BALANCES: Final = text(
    f"""
    SELECT c.money_account_id, CAST(sum(c.amount * (
               CAST(c.moved_at <= :at AS integer)
               - CAST(c.moved_at < coalesce(opened.at, :first_opening) AS integer))) AS bigint)
    FROM (
        SELECT money_account_id, amount, currency,
               CAST(moved_day AS timestamp) AT TIME ZONE :zone AS moved_at
        FROM cash_totals WHERE tenant_id = :tenant AND day < :unstored AND {CHANGES_BALANCE}
        UNION ALL
        SELECT money_account_id, amount, currency, moved_at FROM ({ACCOUNT_CHANGES}) changes
    ) c
    LEFT JOIN unnest(CAST(:accounts AS uuid[]), CAST(:openings AS timestamptz[])) opened (id, at)
        ON opened.id = c.money_account_id
    WHERE c.currency = :currency GROUP BY 1
    """  # noqa: S608 - constants
)

_MOVEMENTS: Final = text(
    f"""
    SELECT money_account_id, kind, category, moved_day > :last, CAST(sum(amount) AS bigint) FROM (
        SELECT money_account_id, kind, category, source, currency, moved_day, amount
        FROM cash_totals
        WHERE tenant_id = :tenant AND day >= CAST(:first AS date) - 1 AND day < :unstored
        UNION ALL
        SELECT money_account_id, kind, category, source, currency,
               CAST(moved_at AT TIME ZONE :zone AS date), amount FROM ({_ENTRIES}) entries
        UNION ALL
        SELECT money_account_id, kind, NULL, NULL, posting.currency,
               CAST(side.at AT TIME ZONE :zone AS date), side.sign * posting.amount
        FROM (
            SELECT id, {FIRST_REFUND_AT} AS first_at, created_at FROM ledger_entries e
            WHERE tenant_id = :tenant AND refund_id IS NOT NULL AND account = 'refunded' OFFSET 0
        ) refund, LATERAL (
            SELECT * FROM ({POSTINGS.replace(":start", "refund.created_at")}) postings
            WHERE id = refund.id AND refund.created_at > refund.first_at OFFSET 0
        ) posting, LATERAL (VALUES (refund.created_at, -1), (refund.first_at, 1)) side (at, sign)
    ) parts WHERE moved_day >= :first AND currency = :currency AND {CHANGES_BALANCE}
    GROUP BY 1, 2, 3, 4
    """  # noqa: S608 - constants
)
"""The last part moves a refund's reversal to the day of the refund."""

_TAKE_CHANGES: Final = text(
    """
    WITH taken AS (DELETE FROM cash_changes WHERE tenant_id = :tenant RETURNING since)
    SELECT min(since) AS since, (SELECT timezone FROM tenants WHERE id = :tenant) AS zone FROM taken
    """
)
_DELETE_OUTDATED: Final = text("DELETE FROM cash_totals WHERE tenant_id = :tenant AND day >= :day")
_STORE: Final = text(
    f"""
    INSERT INTO cash_totals (tenant_id, {_KEY}, category, source, moved_day, amount)
    SELECT :tenant, {_KEY}, category, source,
           CAST(moved_at AT TIME ZONE :zone AS date) AS moved_day, sum(amount)
    FROM ({_ENTRIES}) entries GROUP BY {_KEY}, category, source, moved_day
    """  # noqa: S608 - constants
)


class Movement(NamedTuple):
    """A sum of entries that changed an account's balance."""

    money_account_id: UUID | None
    kind: str
    category: str | None
    is_later: bool
    """True if the money moved after the period."""
    amount: int


async def store_cash_totals(connection: AsyncConnection, tenant_id: TenantId) -> None:
    """Sum the days from the earliest change on again. The caller holds the shop's refresh lock."""
    change = (await connection.execute(_TAKE_CHANGES, {"tenant": tenant_id})).one()
    if change.since is None:
        return
    day = _day_of(change.since, change.zone)
    await connection.execute(_DELETE_OUTDATED, {"tenant": tenant_id, "day": day})
    values = all_entries(tenant_id, _start_of(day, change.zone))
    await connection.execute(_STORE, values | {"zone": change.zone})


async def read_sums(
    connection: AsyncConnection,
    tenant_id: TenantId,
    period: Period,
    zone: str,
    which: CashBookFilter,
) -> list[CashSum]:
    unstored = await _first_unstored_day(connection, tenant_id, zone)
    values = parameters(tenant_id, period, zone, which)
    values |= {
        "first": period.first,
        "last": period.last,
        "unstored": unstored,
        "start": max(values["start"], _start_of(unstored, zone)),
    }
    return [CashSum(*row) for row in await connection.execute(_SUMS, values)]


async def read_balances(
    connection: AsyncConnection, tenant_id: TenantId, *, at: datetime | None = None
) -> Balances:
    """Return the balances now, or at a moment, in the caller's transaction."""
    query = select(tenants.c.timezone, tenants.c.currency).filter_by(id=tenant_id)
    shop = (await connection.execute(query)).one()
    accounts = [*map(to_account, (await connection.execute(accounts_of(tenant_id))).mappings())]
    openings = {
        account.id: _start_of(account.opening_day, shop.timezone)
        for account in accounts
        if account.opening_day
    }
    first_opening = min(openings.values(), default=START_OF_TIME)
    openings = {account.id: START_OF_TIME for account in accounts} | openings

    at = at or END_OF_TIME
    # The sums have no times. Money that moved on the day of `at` was recorded on that day or later,
    # or just before it by a clock that ran ahead.
    day_before = _day_of(at, shop.timezone) - timedelta(days=1)
    unstored = min(day_before, await _first_unstored_day(connection, tenant_id, shop.timezone))
    values = all_entries(tenant_id, _start_of(unstored, shop.timezone)) | {
        "zone": shop.timezone,
        "unstored": unstored,
        "at": at,
        "currency": shop.currency,
        "accounts": list(openings),
        "openings": list(openings.values()),
        "first_opening": first_opening,
    }
    rows = await connection.execute(_BALANCES, values)
    gains: dict[UUID | None, int] = dict(rows.all())

    def balance(account: MoneyAccount) -> AccountBalance:
        held = account.opening_balance + gains.get(account.id, 0)
        return AccountBalance(account, Amount(held, shop.currency))

    return Balances(
        accounts=tuple(map(balance, accounts)),
        without_account=Amount(gains.get(None, 0), shop.currency),
    )


async def read_movements(
    connection: AsyncConnection, shop: TenantRow, period: Period
) -> list[Movement]:
    """Return the money that has moved since a period began. A reversal has its entry's day."""
    unstored = await _first_unstored_day(connection, shop.id, shop.timezone)
    values = all_entries(shop.id, _start_of(unstored, shop.timezone)) | {
        "zone": shop.timezone,
        "currency": shop.currency,
        "unstored": unstored,
        "first": period.first,
        "last": period.last,
    }
    return [Movement(*row) for row in await connection.execute(_MOVEMENTS, values)]


async def _first_unstored_day(connection: AsyncConnection, tenant_id: TenantId, zone: str) -> date:
    earliest = select(func.min(cash_changes.c.since)).filter_by(tenant_id=tenant_id)
    return _day_of(await connection.scalar(earliest) or END_OF_TIME, zone)


def _day_of(at: datetime, zone: str) -> date:
    return at.astimezone(ZoneInfo(zone)).date()


def _start_of(day: date, zone: str) -> datetime:
    return datetime.combine(day, time.min, ZoneInfo(zone))
