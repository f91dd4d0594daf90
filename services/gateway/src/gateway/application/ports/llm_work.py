"""Unit-of-work interfaces for LLM configs, prompt templates, agents and budgets."""

from collections.abc import Callable
from contextlib import AbstractAsyncContextManager
from typing import Protocol, TypeAlias

from llm_worker.domain.repositories.agent_config_repository import AgentConfigRepository
from llm_worker.domain.repositories.llm_budget_repository import LLMBudgetRepository
from llm_worker.domain.repositories.llm_config_repository import LLMConfigRepository
from llm_worker.domain.repositories.prompt_template_repository import PromptTemplateRepository
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Task


class LLMSettingsUnitOfWork(Protocol):
    """A transaction on a tenant's or the platform's LLM settings.

    Exiting without `commit` rolls back.
    """

    @property
    def models(self) -> LLMConfigRepository: ...

    @property
    def templates(self) -> PromptTemplateRepository: ...

    @property
    def agents(self) -> AgentConfigRepository: ...

    async def commit(self) -> None: ...


class LLMUnitOfWork(LLMSettingsUnitOfWork, Protocol):
    """A transaction on a tenant's LLM settings, with its budget and the task queue."""

    @property
    def budget(self) -> LLMBudgetRepository: ...

    async def enqueue(self, task: Task) -> None: ...


LLMSettingsUnitOfWorkFactory: TypeAlias = Callable[
    [TenantId | None], AbstractAsyncContextManager[LLMSettingsUnitOfWork]
]
"""A tenant id of ``None`` opens the platform's settings."""
LLMUnitOfWorkFactory: TypeAlias = Callable[[TenantId], AbstractAsyncContextManager[LLMUnitOfWork]]
