"""Port for loading a tenant's model, template and agent settings."""

import hmac
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Protocol
from uuid import UUID

from llm_worker.domain.entities.agent_config import DEFAULT_AGENTS, AgentConfig, AgentType
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.entities.prompt_template import PromptTemplate
from llm_worker.domain.repositories.prompt_template_repository import PromptTemplateNotFound
from llm_worker.domain.services.llm_selector import select_models
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class LLMSettingNames:
    """The model, template and agent names that a tenant's jobs may use."""

    models: frozenset[str]
    """Includes inactive models, whose fallbacks may answer."""
    templates: frozenset[str]
    """Published templates only."""
    agents: frozenset[str] = frozenset()
    """Published agent configurations only."""
    template_versions: frozenset[tuple[str, int]] = frozenset()
    """Every name with each of its versions, drafts included."""


class DoubtTests(Protocol):
    """The results of one tenant's models on the planted doubts."""

    async def run_once(
        self, model_digest: str, test: Callable[[], Awaitable[bool | None]], *, max_wait: timedelta
    ) -> bool | None:
        """Return a model's stored result, or else run ``test`` and store what it returns.

        ``None`` is not stored. It means that the test gave no result, or that another chat's test
        took longer than ``max_wait``.
        """
        ...


@dataclass(frozen=True, slots=True, kw_only=True)
class TenantLLMSettings:
    """A snapshot of a tenant's models, templates and agents, including the platform defaults."""

    models: Mapping[str, LLMConfig]
    unusable: Mapping[str, DomainError]
    """The error of each model whose stored configuration is invalid."""
    templates: Mapping[str, PromptTemplate]
    agents: Sequence[AgentConfig]
    pseudonym_key: bytes = field(default=b"", repr=False)
    doubt_tests: DoubtTests | None = field(default=None, compare=False)

    def pseudonym(self, customer_id: UUID) -> str:
        """Return what providers know a customer by: a hash of the id under the tenant's key."""
        return hmac.digest(self.pseudonym_key, customer_id.bytes, "sha256").hex()[:32]

    def has(self, config_name: str, template_name: str | None) -> bool:
        """Return whether the model and the template both exist."""
        return (config_name in self.models or config_name in self.unusable) and (
            template_name is None or template_name in self.templates
        )

    def has_agents(self, name: str) -> bool:
        return any(agent.name == name for agent in self.agents)

    def chain(self, name: str, *, prompt_tokens: int) -> tuple[LLMConfig, ...]:
        """Return the models to try, in order. See `select_models`.

        Raises:
            LLMConfigNotFound, NoModelFits: as `select_models`.
            DomainError: the requested model's configuration is invalid.
        """
        if name in self.unusable:
            raise self.unusable[name]
        return select_models(name, self.models, prompt_tokens=prompt_tokens)

    def template(self, name: str) -> PromptTemplate:
        """Return the published version. Raises `PromptTemplateNotFound`."""
        found = self.templates.get(name)
        if found is None:
            raise PromptTemplateNotFound(f"There is no template named {name}")
        return found

    def agents_for(self, config_name: str) -> Mapping[AgentType, AgentConfig]:
        """Return the agents of a configuration, using ``default`` for each type that it lacks."""
        chosen = {agent.type: agent for agent in self.agents if agent.name == DEFAULT_AGENTS}
        for kind in AgentType:  # a type without an agent_configs row uses "<type>-agent", if any
            if kind not in chosen and (template := f"{kind}-agent") in self.templates:
                chosen[kind] = AgentConfig(name=DEFAULT_AGENTS, type=kind, template_name=template)
        return chosen | {agent.type: agent for agent in self.agents if agent.name == config_name}


class LLMSettingsSource(Protocol):
    async def of(self, tenant_id: TenantId, *, fresh: bool = False) -> TenantLLMSettings:
        """Return the tenant's settings, at most 5 s old. ``fresh`` bypasses the cache.

        Raises:
            DatabaseUnavailable: the database cannot be reached.
        """
        ...


async def settings_with_model(
    setups: LLMSettingsSource,
    tenant_id: TenantId,
    config_name: str,
    template_name: str | None = None,
) -> TenantLLMSettings:
    """Return the tenant's settings, reloading them if the model or template is missing.

    The reload lets a job use a model or template that is newer than the cache.

    Raises:
        DatabaseUnavailable: the database cannot be reached.
    """
    settings = await setups.of(tenant_id)
    if settings.has(config_name, template_name):
        return settings
    return await setups.of(tenant_id, fresh=True)
