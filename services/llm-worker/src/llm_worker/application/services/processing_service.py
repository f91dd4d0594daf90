"""From a prompt to a checked answer: which models, which prompt, which agents."""

from collections.abc import Mapping, Sequence
from dataclasses import field
from datetime import timedelta
from typing import Any, Protocol

from llm_worker.application.dto.processing_dto import (
    ProcessingRequest,
    ProcessingResult,
    RunRecord,
)
from llm_worker.application.ports.llm_settings import (
    LLMSettingsSource,
    TenantLLMSettings,
    settings_with_model,
)
from llm_worker.domain.entities.agent_config import AgentConfig, AgentType
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.services.llm_selector import estimated_tokens
from shared.kernel.record import record

HISTORY = 50
"""How many of the last messages of a job's history an agent is shown."""


@record
class Agent:
    """One agent as it answers a run: its prompt, and the models to ask in their order."""

    system_prompt: str = field(repr=False)
    models: Sequence[LLMConfig]
    max_retries: int | None = None
    """Within one call; ``None``: LLM_MAX_RETRIES."""


class TextStream(Protocol):
    """Takes the text of an answer while it is written."""

    def begin(self) -> None:
        """A call begins; what an earlier one has written is void."""
        ...

    def add(self, text: str) -> None: ...


class LLMRunner(Protocol):
    """Runs pipelines; `LangGraphRunner` keeps its promises."""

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
    """Answers prompts for tenants; whoever calls it decides what a failure means.

    Raises, both methods:
        InvalidResponse, ModelRefused: the answer is none.
        ModelUnavailable: no model answers for the moment.
        DomainError: the job asks for a model, template or value that there is not.
    """

    def __init__(self, setups: LLMSettingsSource, llm_runner: LLMRunner) -> None:
        self._setups = setups
        self._llm_runner = llm_runner

    async def process(
        self,
        request: ProcessingRequest,
        *,
        record: RunRecord | None = None,
        stream: TextStream | None = None,
    ) -> ProcessingResult:
        """One question to one model, under the request's template."""
        record = RunRecord() if record is None else record
        setup = await settings_with_model(
            self._setups, request.tenant_id, request.config_name, request.template_name
        )
        template = setup.template(request.template_name)
        record.template_name, record.template_version = template.name, template.version
        system_prompt = template.render(request.variables)
        config, *fallbacks = _chain(setup, request.config_name, system_prompt, request.prompt)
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
        """Moderation, router, and the agent that it chose; each under its own template."""
        record = RunRecord() if record is None else record
        setup = await settings_with_model(self._setups, request.tenant_id, request.config_name)
        configs = setup.agents_for(request.config_name)
        agents = {kind: _agent(setup, agent, request, context) for kind, agent in configs.items()}
        config = _chain(setup, request.config_name, request.prompt)[0]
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
            template = setup.template(configs[agent_type].template_name)
            record.template_name, record.template_version = template.name, template.version
        return ProcessingResult(text=text, tokens=tokens, agent_type=agent_type.value)


def _agent(
    setup: TenantLLMSettings,
    agent: AgentConfig,
    request: ProcessingRequest,
    context: Mapping[str, Any] | None,
) -> Agent:
    system_prompt = setup.template(agent.template_name).render(request.variables)
    name = agent.llm_config_name or request.config_name
    models = _chain(setup, name, system_prompt, request.prompt, _shown(agent.type, context))
    return Agent(
        system_prompt=system_prompt,
        models=[agent.tuned(model) for model in models],
        max_retries=agent.max_retries,
    )


def _shown(to: AgentType, context: Mapping[str, Any] | None) -> str:
    """A text about as long as what this agent is shown of a job's context."""
    if not context or to not in (AgentType.MAIN, AgentType.FOLLOWUP):
        return ""
    history = context.get("history")
    return str({**context, "history": history[-HISTORY:] if isinstance(history, list) else ""})


def _chain(setup: TenantLLMSettings, name: str, *shown: str) -> tuple[LLMConfig, ...]:
    return setup.chain(name, prompt_tokens=estimated_tokens(shown))
