"""The units of work for LLM jobs and for model settings."""

from collections.abc import AsyncIterator, Mapping
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Final, Self

from sqlalchemy.ext.asyncio import AsyncConnection

from gateway.application.ports.idempotency import KeyRecord
from gateway.application.ports.llm_work import LLMSettingsUnitOfWork
from gateway.application.services.job_service import JobService
from gateway.domain.entities.job import DEFAULT_MAX_RETRIES, JobNotFinished
from gateway.domain.value_objects.job_id import JobId
from gateway.infrastructure.cache.job_cache import JobCache
from gateway.infrastructure.messaging.rabbitmq_publisher import RabbitMQPublisher
from gateway.infrastructure.persistence.idempotency import insert_keys
from gateway.infrastructure.persistence.job_repository import SqlJobRepository
from gateway.infrastructure.persistence.job_retry_repository import SqlJobRetryRepository
from gateway.infrastructure.persistence.tenant_ciphers import TenantCiphers
from llm_worker.infrastructure.persistence.agent_config_repository import SqlAgentConfigRepository
from llm_worker.infrastructure.persistence.llm_budget_repository import SqlLLMBudgetRepository
from llm_worker.infrastructure.persistence.llm_config_repository import SqlLLMConfigRepository
from llm_worker.infrastructure.persistence.prompt_template_repository import (
    SqlPromptTemplateRepository,
)
from shared.cache.memory import MemoryCache
from shared.cache.port import Cache
from shared.jobs import RUN
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Task
from shared.messaging.dead_letters import RedriveHandler
from shared.persistence.database import Database, SystemRole, commit, connection
from shared.persistence.unit_of_work import Transaction


class SqlJobUnitOfWork:
    """One transaction for jobs, events and tasks. Exiting without `commit` rolls back.

    async with SqlJobUnitOfWork(database, cache, tenant_id, ttl=...) as work:
        accepted = await work.jobs.submit_job(dto)
        await work.commit()
    """

    jobs: JobService
    retries: SqlJobRetryRepository

    def __init__(
        self,
        database: Database,
        cache: Cache,
        tenant_id: TenantId,
        *,
        ttl: timedelta,
        default_max_retries: int = DEFAULT_MAX_RETRIES,
    ) -> None:
        self._tx = Transaction(database, tenant_id)
        self._cache = JobCache(cache, tenant_id, ttl)
        self._default_max_retries = default_max_retries

    async def __aenter__(self) -> Self:
        await self._tx.__aenter__()
        self.jobs = _service(self._tx, self._cache, self._default_max_retries)
        self.retries = SqlJobRetryRepository(self._tx)
        return self

    async def __aexit__(self, *failure: Any) -> None:
        await self._tx.__aexit__(*failure)

    async def add_keys(self, *keys: KeyRecord) -> None:
        await insert_keys(self._tx, keys)

    async def commit(self) -> None:
        """Commit, then notify the jobs' watchers."""
        await self._tx.commit()
        await self._cache.publish_changes()


def _service(
    tx: Transaction, cache: JobCache, default_max_retries: int = DEFAULT_MAX_RETRIES
) -> JobService:
    return JobService(
        SqlJobRepository(tx),
        RabbitMQPublisher(tx),
        cache,
        SqlLLMBudgetRepository(tx.connection, tx.tenant_id),
        default_max_retries=default_max_retries,
    )


async def _redrive_job(tx: Transaction, key: str) -> None:
    job_id = JobId.parse(key)
    cache = JobCache(MemoryCache(), tx.tenant_id, timedelta(0))  # a new job has no watchers yet
    try:
        await _service(tx, cache).retry_job(job_id)
    except JobNotFinished:  # a worker dead-lettered an unreadable task without failing the job
        await RabbitMQPublisher(tx).publish_task(job_id)


REDRIVE_HANDLERS: Final[Mapping[str, RedriveHandler]] = {RUN: _redrive_job}
"""A dead-lettered job has failed, which is final, so a redrive creates a new job."""


class SqlLLMUnitOfWork:
    """Implements `LLMUnitOfWork`."""

    models: SqlLLMConfigRepository
    templates: SqlPromptTemplateRepository
    agents: SqlAgentConfigRepository
    budget: SqlLLMBudgetRepository

    def __init__(self, database: Database, ciphers: TenantCiphers, tenant_id: TenantId) -> None:
        self._tx = Transaction(database, tenant_id)
        self._ciphers = ciphers

    async def __aenter__(self) -> Self:
        tenant_id = self._tx.tenant_id
        cipher = await self._ciphers.of(tenant_id)
        await self._tx.__aenter__()
        connection = self._tx.connection
        self.models = SqlLLMConfigRepository(connection, tenant_id, cipher)
        self.templates = SqlPromptTemplateRepository(connection, tenant_id)
        self.agents = SqlAgentConfigRepository(connection, tenant_id)
        self.budget = SqlLLMBudgetRepository(connection, tenant_id)
        return self

    async def __aexit__(self, *failure: Any) -> None:
        await self._tx.__aexit__(*failure)

    async def enqueue(self, task: Task) -> None:
        await self._tx.enqueue(task)

    async def commit(self) -> None:
        await self._tx.commit()


@dataclass(frozen=True, slots=True)
class PlatformLLMSettingsUnitOfWork:
    """Implements `LLMSettingsUnitOfWork` for the platform's own rows.

    It uses the operator role, which sees no tenant's rows. A tenant's role cannot write the
    platform's.
    """

    connection: AsyncConnection
    models: SqlLLMConfigRepository
    templates: SqlPromptTemplateRepository
    agents: SqlAgentConfigRepository

    async def commit(self) -> None:
        await commit(self.connection)


def open_llm_settings_unit_of_work(
    database: Database, ciphers: TenantCiphers, tenant_id: TenantId | None
) -> AbstractAsyncContextManager[LLMSettingsUnitOfWork]:
    """Open the tenant's unit of work, or the platform's if ``tenant_id`` is ``None``."""
    return (
        _of_platform(database)
        if tenant_id is None
        else SqlLLMUnitOfWork(database, ciphers, tenant_id)
    )


@asynccontextmanager
async def _of_platform(database: Database) -> AsyncIterator[LLMSettingsUnitOfWork]:
    async with connection(database.engine, f"SET LOCAL ROLE {SystemRole.OPERATOR.value}") as opened:
        yield PlatformLLMSettingsUnitOfWork(
            opened,
            SqlLLMConfigRepository(opened, None, None),
            SqlPromptTemplateRepository(opened, None),
            SqlAgentConfigRepository(opened, None),
        )
