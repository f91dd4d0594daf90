"""SQL storage for bank lines and their links."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime
from typing import Any, Final
from uuid import UUID

from pydantic import TypeAdapter
from sqlalchemy import (
    ColumnElement,
    Select,
    any_,
    delete,
    literal,
    or_,
    select,
    text,
    union,
)
from sqlalchemy.dialects.postgresql import ARRAY, insert
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.bank_line import (
    BadLink,
    BankLine,
    BankLineNotFound,
    LineLink,
    LineReport,
    LinkKind,
)
from commerce_agent.domain.value_objects.bank_readings import Coverage
from commerce_agent.infrastructure.persistence.bank_lines.tables import (
    bank_line_links,
    bank_lines,
    bank_readings,
)
from commerce_agent.infrastructure.persistence.base.identity_map import IdentityMap, Row
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from shared.kernel.events import DomainEvent
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row, to_row

_REPORTS: Final = TypeAdapter(tuple[LineReport, ...])
_LAST_REPORTED: Final = text("""
    SELECT max(greatest(created_at, CAST(report ->> 'created_at' AS timestamptz))),
           max(greatest(listed_until, CAST(report ->> 'listed_until' AS date)))
    FROM bank_lines LEFT JOIN LATERAL jsonb_array_elements(reports) report ON true
    WHERE tenant_id = :tenant_id AND account_id = :account_id
""")


class SqlBankLineStore(TenantStore):
    """SQL implementation of `BankLineStore`."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        self._identity_map: IdentityMap[BankLine] = IdentityMap(_to_row_with_links)

    async def get(self, line_id: UUID) -> BankLine:
        if not (found := await self._lock(bank_lines.c.id == line_id)):
            raise BankLineNotFound
        return found[0]

    async def get_many(self, line_ids: Collection[UUID]) -> list[BankLine]:
        found = await self._lock(is_among(bank_lines.c.id, line_ids))
        if len(found) < len(set(line_ids)):
            raise BankLineNotFound
        return found

    def add(self, line: BankLine) -> None:
        self._identity_map.add(line)

    async def remove(self, lines: Sequence[BankLine]) -> None:
        statement = delete(bank_lines).filter_by(tenant_id=self._tenant_id)
        is_named = is_among(bank_lines.c.id, [line.id for line in lines])
        await self._connection.execute(statement.where(is_named))
        for line in lines:
            self._identity_map.forget(line)

    async def of_import(self, account_id: UUID, import_id: UUID) -> list[BankLine]:
        is_reported = bank_lines.c.reports.contains([{"import_id": str(import_id)}])
        query = lines_of(self._tenant_id).filter_by(account_id=account_id).where(is_reported)
        rows = await self._connection.execute(query)
        return await with_links(self._connection, self._tenant_id, rows.mappings().all())

    async def lock_coverage(self, account_id: UUID) -> Coverage:
        query = select(bank_readings).filter_by(tenant_id=self._tenant_id, account_id=account_id)
        rows = await self._connection.execute(query.with_for_update())
        return from_row(Coverage, rows.mappings().one())

    async def save_coverage(self, account_id: UUID, coverage: Coverage) -> None:
        own = bank_readings.update().filter_by(tenant_id=self._tenant_id, account_id=account_id)
        await self._connection.execute(
            own.values(to_row(coverage, bank_readings, but=("account_id",)))
        )

    async def last_reported(self, account_id: UUID) -> tuple[datetime | None, date | None]:
        key = {"tenant_id": self._tenant_id, "account_id": account_id}
        read_at, listed_until = (await self._connection.execute(_LAST_REPORTED, key)).one()
        return read_at, listed_until

    async def alike(self, lines: Sequence[BankLine]) -> list[BankLine]:
        columns = bank_lines.c
        amounts = {sign * line.whole_amount for line in lines for sign in (1, -1)}
        query = lines_of(self._tenant_id).where(
            is_among(columns.whole_amount, amounts),
            is_among(columns.day, {line.day for line in lines}) | columns.day.is_(None),
        )
        rows = await self._connection.execute(query)
        return await with_links(self._connection, self._tenant_id, rows.mappings().all())

    async def start_reading(
        self, account_id: UUID, *, complete_until: datetime | None, at: datetime
    ) -> datetime | None:
        key = {"tenant_id": self._tenant_id, "account_id": account_id}
        reading = insert(bank_readings).values(**key, read_at=at)
        before: datetime | None = await self._connection.scalar(
            reading.on_conflict_do_update(index_elements=key, set_={"read_at": at}).returning(
                bank_readings.c.complete_until
            )
        )
        if complete_until is not None and (before is None or before < complete_until):
            await self._connection.execute(
                bank_readings.update().filter_by(**key).values(complete_until=complete_until)
            )
        return before

    async def resembling(
        self, account_id: UUID, lines: Sequence[BankLine], *, first_day: date, last_day: date
    ) -> list[BankLine]:
        columns = bank_lines.c
        own = select(columns.id).filter_by(tenant_id=self._tenant_id, account_id=account_id)
        amounts = is_among(columns.whole_amount, {line.whole_amount for line in lines})
        found = union(
            own.where(is_among(columns.feed_id, {line.feed_id for line in lines})),
            own.where(is_among(columns.api_id, {line.api_id for line in lines})),
            own.where(amounts, _is_within(first_day, last_day)),
        )
        ids = (await self._connection.scalars(found)).all()
        return await self._lock(is_among(columns.id, ids)) if ids else []

    async def unexplained(
        self, amount: int, *, account_id: UUID | None, first_day: date, last_day: date
    ) -> list[BankLine]:
        where = [bank_lines.c.whole_amount == amount, ~bank_lines.c.is_explained]
        if account_id is not None:
            where.append(bank_lines.c.account_id == account_id)
        lines = await self._lock(*where, _is_within(first_day, last_day))
        return [line for line in lines if not (line.is_explained or line.is_private)]

    async def find_by_entry(self, entry_id: UUID) -> BankLine | None:
        link = select(bank_line_links.c.line_id).filter_by(
            tenant_id=self._tenant_id, entry_id=entry_id
        )
        lines = await self._lock(bank_lines.c.id == link.scalar_subquery())
        return next((line for line in lines if entry_id in line.entry_ids), None)

    async def awaiting_match(self) -> list[tuple[UUID, int]]:
        query = select(bank_lines.c.id, bank_lines.c.whole_amount).where(
            bank_lines.c.tenant_id == self._tenant_id, text("awaits_match")
        )
        rows = await self._connection.execute(query.order_by(bank_lines.c.id))
        return [(row.id, row.whole_amount) for row in rows]

    async def flush(self) -> list[DomainEvent]:
        new = self._identity_map.new()
        if new:
            key = {"tenant_id": self._tenant_id}
            rows = [key | {"id": line.id} | _to_row(line) for line in new]
            await self._connection.execute(insert(bank_lines), rows)

        relinked = []
        for line, changes, _ in self._identity_map.changed():
            if changes.pop("links", None) is not None:
                relinked.append(line)
            await self._write_changes(bank_lines, line, changes)
        if relinked:
            stale = is_among(bank_line_links.c.line_id, [line.id for line in relinked])
            await self._connection.execute(
                delete(bank_line_links).filter_by(tenant_id=self._tenant_id).where(stale)
            )
        await self._insert_links([*new, *relinked])
        return self._identity_map.settle()

    async def _insert_links(self, lines: Sequence[BankLine]) -> None:
        rows = [
            to_row(link, bank_line_links, kind=link.kind.value, line_id=line.id)
            | {"tenant_id": self._tenant_id}
            for line in lines
            for link in line.links
        ]
        if not rows:
            return
        statement = insert(bank_line_links).on_conflict_do_nothing()
        added = await self._connection.execute(statement.returning(bank_line_links.c.line_id), rows)
        if len(added.all()) < len(rows):
            raise BadLink

    async def _lock(self, *where: ColumnElement[bool]) -> list[BankLine]:
        query = lines_of(self._tenant_id).where(*where).order_by(bank_lines.c.id)
        rows = await self._connection.execute(query.with_for_update(key_share=True))
        lines = await with_links(self._connection, self._tenant_id, rows.mappings().all())
        return [self._identity_map.load(line) for line in lines]


def lines_of(tenant_id: TenantId) -> Select[Any]:
    return select(bank_lines).filter_by(tenant_id=tenant_id)


async def with_links(
    connection: AsyncConnection, tenant_id: TenantId, rows: Sequence[Mapping[Any, Any]]
) -> list[BankLine]:
    """Map rows to lines. A statement of its own sees the links that a lock has waited for."""
    links: dict[UUID, list[LineLink]] = {row["id"]: [] for row in rows if row["is_explained"]}
    if links:
        query = select(bank_line_links).filter_by(tenant_id=tenant_id).order_by("entry_id")
        found = await connection.execute(query.where(is_among(bank_line_links.c.line_id, links)))
        for link in found.mappings():
            links[link["line_id"]].append(from_row(LineLink, link, kind=LinkKind(link["kind"])))
    return [
        from_row(
            BankLine,
            row,
            reports=_REPORTS.validate_python(row["reports"]),
            links=tuple(links.get(row["id"], ())),
        )
        for row in rows
    ]


def is_among(column: ColumnElement[Any], values: Any) -> ColumnElement[bool]:
    """Compare with one array parameter, since a statement may have more values than parameters."""
    given = [value for value in values if value is not None]
    return column == any_(literal(given, ARRAY(column.type)))


def _is_within(first_day: date, last_day: date) -> ColumnElement[bool]:
    return or_(bank_lines.c.day.between(first_day, last_day), bank_lines.c.day.is_(None))


def _to_row(line: BankLine) -> Row:
    return to_row(
        line,
        bank_lines,
        whole_amount=line.whole_amount,
        is_explained=line.is_explained,
        reports=_REPORTS.dump_python(line.reports, mode="json"),
    )


def _to_row_with_links(line: BankLine) -> Row:
    return _to_row(line) | {"links": line.links}
