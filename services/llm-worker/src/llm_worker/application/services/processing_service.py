"""Job processing: select the models, render the prompts and run the agents."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import field
from datetime import timedelta
from typing import Any, Protocol

from llm_worker.application.dto.processing_dto import ProcessingRequest, ProcessingResult, RunRecord
from llm_worker.application.ports.llm_settings import (
    LLMSettingsSource,
    TenantLLMSettings,
    settings_with_model,
)
from llm_worker.domain.entities.agent_config import AgentConfig, AgentType
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.repositories.agent_config_repository import AgentConfigNotFound
from llm_worker.domain.services.llm_selector import estimated_tokens
from shared.kernel.errors import DomainError
from shared.kernel.record import record

MAX_HISTORY_MESSAGES = 50
"""Maximum number of recent history messages that an agent receives."""


@record
class Agent:
    """An agent resolved for one run: its system prompt and the models to try, in order."""

    system_prompt: str = field(repr=False)
    models: Sequence[LLMConfig]
    max_retries: int | None = None
    """Retries within one call; ``None`` uses LLM_MAX_RETRIES."""
    answers_after: Callable[[DomainError], bool] | None = None
    """For the fallback agent: selects the other agents' model errors after which it answers."""


class TextStream(Protocol):
    """A receiver of completion text as it is generated."""

    def begin(self) -> None:
        """Start a new call and discard the text of earlier ones."""
        ...

    def add(self, text: str) -> None: ...


class LLMRunner(Protocol):
    """The pipeline runner port, implemented by `LangGraphRunner`."""

    async def run(
        self,
        config: LLMConfig,
        system_prompt: str,
        user_prompt: str,
        *,
        fallbacks: Sequence[LLMConfig],
        deadline: timedelta,
        record: RunRecord,
        stream: TextStream | None,
    ) -> tuple[str, int]: ...

    async def run_multi_agent(
        self,
        config: LLMConfig,
        agent_configs: Mapping[AgentType, Agent],
        user_prompt: str,
        context: Mapping[str, Any] | None,
        needs_moderation: bool,
        *,
        retry_count: int,
        deadline: timedelta,
        record: RunRecord,
        stream: TextStream | None,
    ) -> tuple[str, int, AgentType]: ...


class ProcessingService:
    """Runs tenants' prompts. The caller decides whether a failure is retried.

    Raises:
        InvalidResponse, ModelRefused: the completion is unusable.
        ModelUnavailable: all models are temporarily unavailable.
        DomainError: the job names a missing model, template or variable.
    """

    def __init__(self, setups: LLMSettingsSource, llm_runner: LLMRunner) -> None:
        self._settings = setups
        self._llm_runner = llm_runner

    async def process(
        self,
        request: ProcessingRequest,
        *,
        record: RunRecord | None = None,
        stream: TextStream | None = None,
    ) -> ProcessingResult:
        """Run the prompt through a single agent, using the request's template."""
        record = RunRecord() if record is None else record
        settings = await settings_with_model(
            self._settings, request.tenant_id, request.config_name, request.template_name
        )
        template = settings.template(request.template_name)
        record.template_name = template.name
        record.template_version = template.version
        system_prompt = template.render(request.variables)
        config, *fallbacks = _chain(settings, request.config_name, system_prompt, request.prompt)
        text, tokens = await self._llm_runner.run(
            config,
            system_prompt,
            request.prompt,
            fallbacks=fallbacks,
            deadline=request.deadline,
            record=record,
            stream=stream,
        )
        return ProcessingResult(text=text, tokens=tokens, agent_type=AgentType.MAIN.value)

    async def process_multi_agent(
        self,
        request: ProcessingRequest,
        context: Mapping[str, Any] | None = None,
        needs_moderation: bool = True,
        *,
        record: RunRecord | None = None,
        stream: TextStream | None = None,
    ) -> ProcessingResult:
        """Run moderation, the router and the selected agent, each with its own template."""
        record = RunRecord() if record is None else record
        settings = await self._settings_with_agents(request)
        configs = settings.agents_for(request.agent_config_name or request.config_name)
        agents = {
            kind: _agent(settings, agent, request, context) for kind, agent in configs.items()
        }
        config = _chain(settings, request.config_name, request.prompt)[0]
        text, tokens, agent_type = await self._llm_runner.run_multi_agent(
            config,
            agents,
            request.prompt,
            context,
            needs_moderation,
            retry_count=request.retry_count,
            deadline=request.deadline,
            record=record,
            stream=stream,
        )
        if agent_type in configs:
            template = settings.template(configs[agent_type].template_name)
            record.template_name = template.name
            record.template_version = template.version
        return ProcessingResult(text=text, tokens=tokens, agent_type=agent_type.value)

    async def _settings_with_agents(self, request: ProcessingRequest) -> TenantLLMSettings:
        """Return the tenant's settings, reloading them if the requested agents are missing."""
        settings = await settings_with_model(self._settings, request.tenant_id, request.config_name)
        name = request.agent_config_name
        if name is None or settings.has_agents(name):
            return settings

        settings = await self._settings.of(request.tenant_id, fresh=True)
        if not settings.has_agents(name):
            raise AgentConfigNotFound(f"There is no agent configuration named {name}")
        return settings


def _agent(
    settings: TenantLLMSettings,
    agent: AgentConfig,
    request: ProcessingRequest,
    context: Mapping[str, Any] | None,
) -> Agent:
    system_prompt = settings.template(agent.template_name).render(request.variables)
    name = agent.llm_config_name or request.config_name
    models = _chain(
        settings, name, system_prompt, request.prompt, _context_text(agent.type, context)
    )
    return Agent(
        system_prompt=system_prompt,
        models=[agent.apply_to(model) for model in models],
        max_retries=agent.max_retries,
        answers_after=request.fallback_on if agent.type is AgentType.FALLBACK else None,
    )


def _context_text(agent_type: AgentType, context: Mapping[str, Any] | None) -> str:
    """Return text about as long as the context that this agent receives, to estimate tokens."""
    if not context or agent_type not in (AgentType.MAIN, AgentType.FOLLOWUP):
        return ""
    history = context.get("history")
    return str(
        {**context, "history": history[-MAX_HISTORY_MESSAGES:] if isinstance(history, list) else ""}
    )


def _chain(settings: TenantLLMSettings, name: str, *texts: str) -> tuple[LLMConfig, ...]:
    return settings.chain(name, prompt_tokens=estimated_tokens(texts))
