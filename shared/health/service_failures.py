"""The stored failures of outside services, and the health problems that follow from them."""

import asyncio
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from time import monotonic
from typing import Final

import structlog
from sqlalchemy import exists, select
from sqlalchemy.dialects.postgresql import distinct_on
from sqlalchemy.exc import DBAPIError
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.health.problems import Problem, ProblemKind, Wording
from shared.health.service_calls import Cause, OutsideService, ServiceCall, ServiceWatch
from shared.health.service_texts import word_failure
from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.driver.single_statement import SingleStatement
from shared.persistence.tables import channels, service_failures, tenants

log = structlog.get_logger()

_SHORT_MEMORY: Final = timedelta(minutes=30)
"""How long a failed call counts. A quiet shop makes no later call that would end the failure."""
_LONG_MEMORY: Final = timedelta(days=7)
"""The same for a cause that needs a person."""
_WRITE_TIMEOUT_SECONDS: Final = 3
_BUSY_SERVICES: Final = (OutsideService.WHATSAPP, OutsideService.MEDIA_BUCKET)
_CLEAR_INTERVAL_SECONDS: Final = 30
"""Successes at a busy service cost one query in this time, unless this process sees a failure."""

_RECORD: Final = SingleStatement(
    """
    saved AS (
        INSERT INTO service_failures AS known
            (tenant_id, service, subject_id, is_minor, name, cause, expires_at)
        VALUES (:tenant, :service, :subject, :is_minor, :name, :cause,
                platform_now() + CAST(:memory AS interval))
        ON CONFLICT (tenant_id, service, subject_id, is_minor) DO UPDATE
        SET name = excluded.name, cause = excluded.cause, expires_at = excluded.expires_at,
            failing_since = CASE WHEN known.expires_at > platform_now()
                                 THEN known.failing_since ELSE platform_now() END
    )
    """,
    "SELECT 1",
)
_CLEAR: Final = SingleStatement(
    """
    ended AS (
        DELETE FROM service_failures
        WHERE tenant_id = :tenant AND service = :service AND subject_id = :subject
          AND (is_minor OR NOT :is_minor)
    )
    """,
    "SELECT 1",
)
_IS_DISCONNECTED_NUMBER: Final = exists(channels.c.id).where(
    channels.c.tenant_id == service_failures.c.tenant_id,
    channels.c.id == service_failures.c.subject_id,
    channels.c.unable_to_send_since.is_not(None),
)
"""Such a number is a problem already."""
_FAILING: Final = (
    select(service_failures)
    .join(tenants, tenants.c.id == service_failures.c.tenant_id)
    .where(tenants.c.status == "active", ~_IS_DISCONNECTED_NUMBER)
    .ext(distinct_on(*service_failures.c["tenant_id", "service", "name"]))
    .order_by(*service_failures.c["tenant_id", "service", "name", "is_minor", "failing_since"])
)


@dataclass(slots=True)
class SqlFailureStore:
    """Implements `FailureStore`."""

    database: Database
    _cleared: set[ServiceCall] = field(default_factory=set, init=False)
    _cleared_until: float = field(default=0, init=False)

    async def record(self, call: ServiceCall, cause: Cause) -> None:
        memory = _LONG_MEMORY if cause.needs_person else _SHORT_MEMORY
        await self._write(_RECORD, call, name=call.name, cause=cause.value, memory=memory)
        self._cleared.clear()

    async def clear(self, call: ServiceCall) -> None:
        if monotonic() >= self._cleared_until:
            self._cleared.clear()
            self._cleared_until = monotonic() + _CLEAR_INTERVAL_SECONDS
        if call in self._cleared:
            return

        if call.service in _BUSY_SERVICES:
            self._cleared.add(call)
        await self._write(_CLEAR, call)

    async def _write(self, statement: SingleStatement, call: ServiceCall, **values: object) -> None:
        key = {
            "service": call.service.value,
            "subject": call.subject_id or call.tenant_id,
            "is_minor": call.is_minor,
        }
        try:
            async with asyncio.timeout(_WRITE_TIMEOUT_SECONDS):
                await statement.commit(self.database, call.tenant_id, key | values)
        except Unavailable, DBAPIError, TimeoutError:
            # The caller needs the service's answer, which may be money. The next call writes again.
            self._cleared.discard(call)
            log.warning("service_call_not_recorded", outside_service=call.service.value)


def service_watch(database: Database) -> ServiceWatch:
    return ServiceWatch(SqlFailureStore(database))


@dataclass(frozen=True, slots=True, kw_only=True)
class ServiceFailure(Problem):
    """An outside service whose last call failed."""

    service: OutsideService
    cause: Cause

    def _usual_wording(self, language: str) -> Wording:
        return word_failure(self.service, self.cause, self.name, language)


async def read_service_problems(
    connection: AsyncConnection, now: datetime
) -> list[tuple[TenantId, Problem]]:
    """Return one problem for each failing service of each active shop. Needs the sweeper role."""
    problems: list[tuple[TenantId, Problem]] = []
    for row in await connection.execute(_FAILING.where(service_failures.c.expires_at > now)):
        service = OutsideService(row.service)
        stops_replies = service is OutsideService.WHATSAPP
        problem = ServiceFailure(
            ProblemKind.SERVICE_OUTAGE if stops_replies else ProblemKind.SERVICE_FAILING,
            row.name or service.value,
            f"since {row.failing_since:%Y-%m-%d %H:%M} UTC",
            service=service,
            cause=Cause(row.cause),
        )
        problems.append((row.tenant_id, problem))
    return problems
