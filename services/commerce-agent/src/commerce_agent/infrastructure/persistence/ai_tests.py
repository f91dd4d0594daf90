"""SQL storage for a shop's AI tests, their runs and their results."""

from collections.abc import Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any, Final
from uuid import UUID

from pydantic import TypeAdapter
from sqlalchemy import Boolean, Column, Table, Text, delete, select, update
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, insert
from sqlalchemy.dialects.postgresql import UUID as PG_UUID
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.ai_test import AiTest, AiTestResult, AiTestRun, Outcome
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.tables import turns
from shared.kernel.ids import TenantId
from shared.persistence.mapping import to_row
from shared.persistence.metadata import belongs_to, metadata, tenant_id

MAX_RUNS: Final = 20
_TESTS = TypeAdapter(list[AiTest])
_RUN = TypeAdapter(AiTestRun)


def _table(name: str, *columns: Any) -> Table:
    return Table(name, metadata, tenant_id(primary_key=True), *columns, belongs_to("tenants"))


tests = _table(
    "ai_tests",
    Column("id", PG_UUID, primary_key=True),
    Column("conversation_id", PG_UUID),
    Column("messages", ARRAY(Text), nullable=False),
    Column("expected", JSONB, nullable=False),
    Column("baseline", JSONB(none_as_null=True)),
    Column("is_starter", Boolean, nullable=False),
    Column("is_deleted", Boolean, nullable=False),
    belongs_to("conversations", "conversation_id", ondelete="CASCADE"),
)
"""Erasing a customer deletes their tests and results with the conversation."""
runs = _table(
    "ai_test_runs",
    Column("id", PG_UUID, primary_key=True),
    Column("model", Text),
    Column("profile", JSONB, nullable=False),
    Column("replaces", JSONB(none_as_null=True)),
)
_IS_TRIAL = runs.c.replaces.is_not(None)
results = _table(
    "ai_test_results",
    Column("run_id", PG_UUID, primary_key=True),
    Column("test_id", PG_UUID, primary_key=True),
    Column("outcome", JSONB(none_as_null=True)),
    Column("before", JSONB(none_as_null=True)),
    belongs_to("ai_test_runs", "run_id", ondelete="CASCADE"),
    belongs_to("ai_tests", "test_id", ondelete="CASCADE"),
)


class SqlAiTestRepository(TenantStore):
    """SQL implementation of `AiTestRepository`."""

    def __init__(self, connection: AsyncConnection, tenant: TenantId, visibility: VisibilityFilter):
        super().__init__(connection, tenant)
        self._own = {"tenant_id": tenant}
        self._visible = (tests.c.tenant_id == tenant) & visibility.allows(tests)

    async def all(self) -> Sequence[AiTest]:
        query = select(tests).where(self._visible).order_by(tests.c.id.desc())
        return _TESTS.validate_python(await self._rows(query))

    async def save(self, test: AiTest) -> None:
        row = asdict(test)
        await self._connection.execute(
            insert(tests)
            .values(self._own | row)
            .on_conflict_do_update(tests.primary_key, set_=row, where=~tests.c.is_deleted)
        )

    async def remove(self, test_id: UUID) -> None:
        await self._connection.execute(delete(tests).where(self._visible, tests.c.id == test_id))

    async def set_baseline(self, test_id: UUID, outcome: Outcome | None) -> None:
        if outcome and outcome.verdict != "no_verdict":
            test = update(tests).filter_by(id=test_id, **self._own)
            await self._connection.execute(test.values(baseline=asdict(outcome)))

    async def find_run(
        self, run_id: UUID | None = None, *, trial: bool = False
    ) -> AiTestRun | None:
        latest = select(runs).filter_by(**self._own).order_by(runs.c.id.desc()).limit(1)
        last = latest.where(_IS_TRIAL) if trial else latest.filter_by(model=None, profile={})
        for run in await self._rows(latest.filter_by(id=run_id) if run_id else last):
            query = select(results, tests.c.messages).join(tests).order_by(tests.c.id)
            found = await self._rows(query.where(self._visible, results.c.run_id == run["id"]))
            return _RUN.validate_python(run | {"results": found})
        return None

    async def find_running(self) -> AiTestRun | None:
        waiting = select(results.c.run_id).filter_by(outcome=None, **self._own)
        run_id = await self._connection.scalar(waiting.order_by(results.c.run_id).limit(1))
        return await self.find_run(run_id) if run_id else None

    async def save_run(self, run: AiTestRun) -> None:
        row = to_row(run, runs)
        new = insert(runs).values(id=run.id, **self._own, **row)
        await self._connection.execute(new.on_conflict_do_update(runs.primary_key, set_=row))
        for each in run.results:
            new = insert(results).values(run_id=run.id, test_id=each.test_id, **self._own)
            await self._connection.execute(new.on_conflict_do_nothing())
        old = select(runs.c.id).filter_by(**self._own).order_by(runs.c.id.desc()).offset(MAX_RUNS)
        running = select(results.c.run_id).filter_by(outcome=None, **self._own)
        ended = delete(runs).where(runs.c.id.not_in(running), ~_IS_TRIAL)
        await self._connection.execute(ended.where(runs.c.id.in_(old)))

    async def remove_trial(self) -> None:
        await self._connection.execute(delete(runs).filter_by(**self._own).where(_IS_TRIAL))

    async def record(self, run_id: UUID, result: AiTestResult) -> None:
        row = update(results).filter_by(run_id=run_id, test_id=result.test_id, **self._own)
        values = {name: asdict(result)[name] for name in ("outcome", "before")}
        await self._connection.execute(row.values(values))

    async def ending_of(self, chat: Conversation, since: datetime) -> tuple[OrderId | None, bool]:
        placed = select(orders.c.id).filter_by(customer_id=chat.customer_id, **self._own)
        last = placed.where(orders.c.confirmed_at >= since).order_by(orders.c.confirmed_at.desc())
        ended = select(turns).filter_by(conversation_id=chat.id, outcome="handed_over", **self._own)
        handed_over = await self._connection.scalar(
            select(ended.where(turns.c.ended_at >= since).exists())
        )
        return await self._connection.scalar(last.limit(1)), bool(handed_over)

    async def _rows(self, query: Any) -> list[dict[str, Any]]:
        return [dict(row) for row in (await self._connection.execute(query)).mappings()]
