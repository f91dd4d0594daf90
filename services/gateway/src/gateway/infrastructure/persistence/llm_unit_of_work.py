"""SQL units of work for LLM configs, prompt templates, agents and budgets."""

from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass
from types import TracebackType
from typing import Self

from sqlalchemy.ext.asyncio import AsyncConnection

from gateway.application.ports.llm_work import LLMSettingsUnitOfWork
from gateway.infrastructure.persistence.tenant_ciphers import TenantCiphers
from llm_worker.infrastructure.persistence.agent_config_repository import SqlAgentConfigRepository
from llm_worker.infrastructure.persistence.llm_budget_repository import SqlLLMBudgetRepository
from llm_worker.infrastructure.persistence.llm_config_repository import SqlLLMConfigRepository
from llm_worker.infrastructure.persistence.prompt_template_repository import (
    SqlPromptTemplateRepository,
)
from shared.kernel.ids import TenantId
from shared.messaging.port import Task
from shared.persistence.database import Database, SystemRole, commit, connection
from shared.persistence.unit_of_work import Transaction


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

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        await self._tx.__aexit__(kind, error, trace)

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
