"""Job processing: select the models, render the prompts and run the agents."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field, replace
from datetime import timedelta
from typing import Any, Protocol

from llm_worker.application.dto.processing_dto import ProcessingRequest, ProcessingResult, RunRecord
from llm_worker.application.ports.job_inputs import JobFiles, TemplateVersions
from llm_worker.application.ports.llm_settings import (
    LLMSettingsSource,
    TenantLLMSettings,
    settings_with_model,
)
from llm_worker.domain.entities.agent_config import AgentConfig, AgentType
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.entities.prompt_template import PromptTemplate
from llm_worker.domain.repositories.agent_config_repository import AgentConfigNotFound
from llm_worker.domain.services.job_context import context_block, messages_of
from llm_worker.domain.services.llm_selector import estimated_tokens
from llm_worker.domain.value_objects.job_options import NO_TEMPLATE, JobOptions, text_of
from shared.kernel.errors import DomainError
from shared.kernel.record import record

_IMAGE_TOKENS = 1500
"""About what providers count for one image."""


@record
class Agent:
    """An agent resolved for one run: its system prompt and the models to try, in order."""

    system_prompt: str = field(repr=False)
    models: Sequence[LLMConfig]
    max_retries: int | None = None
    """Retries within one call; ``None`` uses LLM_MAX_RETRIES."""
    answers_after: Callable[[DomainError], bool] | None = None
    """For the fallback agent: selects the other agents' model errors after which it answers."""
    variables: dict[str, Any] = field(default_factory=dict, repr=False)
    """The job's values that are in the system prompt."""


class TextStream(Protocol):
    """A receiver of completion text as it is generated."""

    def begin(self, config_name: str) -> None:
        """Start a call of this model, and discard the text of earlier ones."""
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
        options: JobOptions,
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
        options: JobOptions,
    ) -> tuple[str, int, AgentType]: ...


@dataclass(eq=False)
class ProcessingService:
    """Runs tenants' prompts. The caller decides whether a failure is retried.

    Raises:
        InvalidResponse, ModelRefused: the completion is unusable.
        ModelUnavailable: all models are temporarily unavailable.
        DomainError: the job names a missing model, template or variable.
    """

    settings: LLMSettingsSource
    llm_runner: LLMRunner
    _: KW_ONLY
    versions: TemplateVersions | None = None
    files: JobFiles | None = None

    async def process(
        self,
        request: ProcessingRequest,
        *,
        record: RunRecord | None = None,
        stream: TextStream | None = None,
    ) -> ProcessingResult:
        """Run the prompt through a single agent, using the request's template."""
        record = RunRecord() if record is None else record
        settings, template = await self._settings_with_template(request)
        system_prompt = ""
        if template is not None:
            record.template_name = template.name
            record.template_version = template.version
            system_prompt = template.render(request.variables)
        system_prompt += context_block(request.context)

        options = await self._with_files(request)
        if not options.messages and request.context.get("history"):
            options = replace(options, messages=messages_of(request.prompt, request.context))
        tokens = estimated_tokens([system_prompt]) + _input_tokens(request.prompt, options)
        config, *fallbacks = settings.chain(request.config_name, prompt_tokens=tokens)
        text, tokens = await self.llm_runner.run(
            config,
            system_prompt,
            request.prompt,
            fallbacks=fallbacks,
            deadline=request.deadline,
            record=record,
            stream=stream,
            options=options,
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
        settings = await self._with_batch_templates(
            await self._settings_with_agents(request), request
        )
        options = await self._with_files(request)
        configs = settings.agents_for(request.agent_config_name or request.config_name)
        prompt_tokens = estimated_tokens([request.prompt])
        context_text = context_block(context or {}) if options.messages else str(context or "")
        all_tokens = _input_tokens(request.prompt, options) + estimated_tokens([context_text])
        readers = {AgentType.MAIN, AgentType.FOLLOWUP}
        if needs_moderation:
            readers.add(AgentType.MODERATION)
        agents = {
            kind: _agent(settings, agent, request, all_tokens if kind in readers else prompt_tokens)
            for kind, agent in configs.items()
        }
        config = settings.chain(request.config_name, prompt_tokens=prompt_tokens)[0]
        text, tokens, agent_type = await self.llm_runner.run_multi_agent(
            config,
            agents,
            request.prompt,
            context,
            needs_moderation,
            retry_count=request.retry_count,
            deadline=request.deadline,
            record=record,
            stream=stream,
            options=options,
        )
        if agent_type in configs:
            template = settings.template(configs[agent_type].template_name)
            record.template_name = template.name
            record.template_version = template.version
        return ProcessingResult(text=text, tokens=tokens, agent_type=agent_type.value)

    async def _settings_with_template(
        self, request: ProcessingRequest
    ) -> tuple[TenantLLMSettings, PromptTemplate | None]:
        """Return the settings, and the version that the job names, its batch's or the current."""
        name = request.template_name
        version = request.options.template_version
        needed = None if name == NO_TEMPLATE or version else name
        tenant_id = request.tenant_id
        settings = await settings_with_model(self.settings, tenant_id, request.config_name, needed)
        if version and self.versions:
            return settings, await self.versions.get(tenant_id, name, version)
        if name == NO_TEMPLATE:
            return settings, None
        return settings, (await self._with_batch_templates(settings, request)).template(name)

    async def _with_batch_templates(
        self, settings: TenantLLMSettings, request: ProcessingRequest
    ) -> TenantLLMSettings:
        if request.batch_id is None or self.versions is None:
            return settings
        fixed = await self.versions.of_batch(request.tenant_id, request.batch_id)
        return replace(settings, templates={**settings.templates, **fixed})

    async def _with_files(self, request: ProcessingRequest) -> JobOptions:
        options = request.options
        if self.files is None or not options.file_paths:
            return options
        return await self.files.load(request.tenant_id, options)

    async def _settings_with_agents(self, request: ProcessingRequest) -> TenantLLMSettings:
        """Return the tenant's settings, reloading them if the requested agents are missing."""
        settings = await settings_with_model(self.settings, request.tenant_id, request.config_name)
        name = request.agent_config_name
        if name is None or settings.has_agents(name):
            return settings

        settings = await self.settings.of(request.tenant_id, fresh=True)
        if not settings.has_agents(name):
            raise AgentConfigNotFound(f"There is no agent configuration named {name}")
        return settings


def _agent(
    settings: TenantLLMSettings, agent: AgentConfig, request: ProcessingRequest, input_tokens: int
) -> Agent:
    template = settings.template(agent.template_name)
    system_prompt = template.render(request.variables)
    models = settings.chain(
        agent.llm_config_name or request.config_name,
        prompt_tokens=estimated_tokens([system_prompt]) + input_tokens,
    )
    used = template.names if request.variables else frozenset()
    return Agent(
        system_prompt=system_prompt,
        models=[agent.apply_to(model) for model in models],
        max_retries=agent.max_retries,
        answers_after=request.fallback_on if agent.type is AgentType.FALLBACK else None,
        variables={name: value for name, value in request.variables.items() if name in used},
    )


def _input_tokens(prompt: str, options: JobOptions) -> int:
    """Estimate the tokens of a job's own input."""
    texts = [text_of(message) for message in options.messages] or [prompt]
    texts += [str(each) for each in (options.response_format, options.tools) if each]
    images = len([part for part in options.parts() if part.get("type") != "text"])
    return estimated_tokens(texts) + images * _IMAGE_TOKENS
