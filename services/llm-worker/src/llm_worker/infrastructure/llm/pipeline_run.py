"""One run of a job: the model calls of its agents, and the checks of their answers."""

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import lru_cache
from itertools import takewhile
from typing import Any

from langchain_core.messages import BaseMessage, SystemMessage
from pydantic import BaseModel

from llm_worker.application.dto.processing_dto import RunRecord
from llm_worker.application.services.processing_service import Agent, TextStream
from llm_worker.domain.entities.agent_config import AgentType
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.job_options import NO_OPTIONS, JobOptions
from llm_worker.domain.value_objects.model_options import StructuredOutput
from llm_worker.infrastructure.llm.errors import ModelCannotSee
from llm_worker.infrastructure.llm.job_output import JobOutput
from llm_worker.infrastructure.llm.model_call import JobCall, ModelCaller, ModelReply
from llm_worker.infrastructure.llm.response_validator import (
    CompletionOffSchema,
    CompletionTruncated,
    InvalidResponse,
    checked_response,
)
from llm_worker.infrastructure.llm.structured import (
    OutputSchema,
    best_method,
    describe_error,
    repair_messages,
)
from shared.kernel.errors import DomainError

Monotonic = Callable[[], float]

_system_message = lru_cache(maxsize=32)(SystemMessage)
"""Cached, because consecutive jobs usually share a system prompt."""


@dataclass(slots=True, kw_only=True)
class PipelineRun:
    """The runtime context of one job run: its agents, deadline and usage record."""

    caller: ModelCaller
    agents: Mapping[AgentType, Agent]
    end: float
    """The job's deadline on the ``monotonic`` clock."""
    fallback_seconds: float = 0
    """How long before ``end`` the calls of all agents but the fallback agent time out."""
    record: RunRecord
    stream: TextStream | None = None
    monotonic: Monotonic = time.monotonic
    may_decline: bool = True
    """Whether "I can't help with that" is a result. It may be the requested translation."""
    options: JobOptions = NO_OPTIONS
    """They hold for the agents that answer the request, and not for the fallback agent."""

    async def ask(
        self,
        speaker: str,
        agent: Agent,
        messages: Sequence[BaseMessage],
        *,
        form: OutputSchema[Any] | None = None,
        by_schema: bool = False,
        stream: TextStream | None = None,
    ) -> ModelReply:
        """Call an agent's models, and record each attempt under the name ``speaker``."""
        return await self._call(
            speaker,
            agent,
            messages,
            tools=form.tools if form is not None else (),
            must_call=form is not None,
            by_schema=by_schema,
            stream=stream,
        )

    async def answer(
        self, speaker: AgentType, messages: Sequence[BaseMessage], *, prompt: str = ""
    ) -> str:
        """Call an agent and return its validated text. Its tool calls go into the record.

        Raises:
            InvalidResponse: the text is unusable, or not in the job's form after one repair.
            ModelRefused: the provider refused the content.
            ModelCannotSee: the messages have an image, and the agent's model takes none.
            ModelUnavailable: all of the agent's models are temporarily unavailable.
        """
        options = NO_OPTIONS if speaker is AgentType.FALLBACK else self.options
        agent = self.agents[speaker]
        if options is not NO_OPTIONS:
            agent = replace(agent, models=[options.apply_to(each) for each in agent.models])
        output = JobOutput(options, agent.models[0])
        conversation = _with_system(agent.system_prompt + prompt, messages, output.instruction)

        for may_repair in (True, False):
            reply = await self._call(
                speaker.value,
                agent,
                conversation,
                tools=output.tools,
                must_call=output.must_call,
                by_schema=output.by_schema,
                stream=None if options.response_format else self.stream,  # it may need a repair
                job=JobCall(parameters=options.parameters, has_own_limit=bool(options.max_tokens)),
            )
            try:
                self._validate(speaker, agent, reply)
                text, self.record.tool_calls = output.read(reply.completion)
            except InvalidResponse as error:
                raise self._reject(error) from None
            except ValueError as error:
                rejection = self._reject(_off_schema(error))
                if not may_repair:
                    raise rejection from error
                conversation += repair_messages(reply.completion, error, output.instruction)
            else:
                break
        return text

    async def filled[F: BaseModel](
        self, speaker: str, agent: Agent, form: OutputSchema[F], system: str, text: str | list[Any]
    ) -> F | None:
        """Request structured output. Return ``None`` if it is still invalid after one repair."""
        method = best_method(agent.models[0])
        messages = form.question(system, text, in_words=method is not StructuredOutput.TOOL)
        schema = None if method is StructuredOutput.JSON_TEXT else form
        by_schema = method is StructuredOutput.JSON_SCHEMA
        for _ in range(2):
            reply = None
            try:
                reply = await self.ask(speaker, agent, messages, form=schema, by_schema=by_schema)
                return form.read(reply.completion)
            except (InvalidResponse, ValueError) as error:
                if reply is not None:
                    self._reject(_off_schema(error))
                messages += form.repair_messages(
                    reply.completion if reply is not None else None, error
                )
        return None

    def note_verdict(self, verdict: str) -> None:
        """Record what the latest call has decided."""
        attempts = self.record.attempts
        attempts[-1] = replace(attempts[-1], verdict=verdict)

    async def _call(
        self, speaker: str, agent: Agent, messages: Sequence[BaseMessage], **arguments: Any
    ) -> ModelReply:
        end = self.end if speaker == AgentType.FALLBACK else self.end - self.fallback_seconds
        return await self.caller.call_recorded(
            _seeing(agent.models) if _has_images(messages) else agent.models,
            messages,
            deadline=timedelta(seconds=end - self.monotonic()),
            chat=False,
            max_retries=agent.max_retries,
            attempts=self.record.attempts,
            speaker=speaker,
            **arguments,
        )

    def _validate(self, speaker: AgentType, agent: Agent, reply: ModelReply) -> None:
        if reply.is_cut_off:
            raise CompletionTruncated("the answer is cut off")
        if not reply.completion.tool_calls:
            checked_response(
                reply.completion.text,
                min([config.min_answer_length for config in agent.models]),
                ended=reply.ended,
                # the fallback's task is to say what is not possible
                may_decline=self.may_decline or speaker is AgentType.FALLBACK,
            )

    def _reject(self, error: DomainError) -> DomainError:
        """Record on the latest attempt that its output has this error."""
        attempts = self.record.attempts
        attempts[-1] = attempts[-1].rejected(error)
        return error


def _off_schema(error: Exception) -> CompletionOffSchema:
    return CompletionOffSchema(f"The response does not fit the schema: {describe_error(error)}")


def _with_system(start: str, messages: Sequence[BaseMessage], end: str) -> list[BaseMessage]:
    """Join all opening instructions into one system message, since some servers take only one."""
    own = list(takewhile(lambda each: isinstance(each, SystemMessage), messages))
    if not own and not end:
        return [_system_message(start), *messages] if start else list(messages)
    texts = (text.strip() for text in (start, *(each.text for each in own), end))
    return [SystemMessage("\n\n".join(filter(None, texts))), *messages[len(own) :]]


def _has_images(messages: Sequence[BaseMessage]) -> bool:
    contents = (each.content for each in messages if isinstance(each.content, list))
    parts = (part for content in contents for part in content if isinstance(part, dict))
    return any(part.get("type") != "text" for part in parts)


def _seeing(models: Sequence[LLMConfig]) -> list[LLMConfig]:
    """Leave out the fallback models that cannot see. Raises `ModelCannotSee` for the first."""
    if not models[0].sees_images:
        raise ModelCannotSee(
            f"The job has images, and the model {models[0].name} cannot see them."
            " Choose a model with sees_images"
        )
    return [model for model in models if model.sees_images]
