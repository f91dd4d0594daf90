"""Models, templates, agents and budgets, in one transaction."""

from collections.abc import Callable
from contextlib import AbstractAsyncContextManager
from typing import Protocol, TypeAlias

from llm_worker.domain.repositories.agent_config_repository import AgentConfigRepository
from llm_worker.domain.repositories.llm_budget_repository import LLMBudgetRepository
from llm_worker.domain.repositories.llm_config_repository import LLMConfigRepository
from llm_worker.domain.repositories.prompt_template_repository import PromptTemplateRepository
from shared.kernel.ids import TenantId
from shared.messaging.port import Task


class LLMSettingsUnitOfWork(Protocol):
    """What a tenant, or the platform for all of them, has jobs answered with. Leaving it without
    `commit` undoes all."""

    @property
    def models(self) -> LLMConfigRepository: ...

    @property
    def templates(self) -> PromptTemplateRepository: ...

    @property
    def agents(self) -> AgentConfigRepository: ...

    async def commit(self) -> None: ...


class LLMUnitOfWork(LLMSettingsUnitOfWork, Protocol):
    """The same of a tenant, with its budget."""

    @property
    def budget(self) -> LLMBudgetRepository: ...

    async def enqueue(self, task: Task) -> None: ...


LLMSettingsUnitOfWorkFactory: TypeAlias = Callable[
    [TenantId | None], AbstractAsyncContextManager[LLMSettingsUnitOfWork]
]
"""Without a tenant it opens the platform's own."""
LLMUnitOfWorkFactory: TypeAlias = Callable[[TenantId], AbstractAsyncContextManager[LLMUnitOfWork]]
