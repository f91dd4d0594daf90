"""OpenAI's chat completions, translated to and from a job."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final, Literal, Self
from uuid import UUID

from pydantic import Field, model_validator

from gateway.application.dto.job_dto import JobDTO, JobStatusDTO
from gateway.domain.entities.job import MAX_RETRIES_LIMIT, Pipeline
from gateway.domain.value_objects.job_id import JobId
from gateway.interface.schemas.common import ResponseBody, StrictInput, refuse
from gateway.interface.schemas.llm.job_options import JobOptionsBody, MaxTokens, shown_prompt
from gateway.interface.schemas.llm.messages import Messages, MessageToolCall
from llm_worker.domain.value_objects.job_options import NO_TEMPLATE, JobOptions
from shared.kernel import limits
from shared.kernel.json_codec import encode_json

MULTI_PREFIX: Final = "multi/"
_DEFAULT_DEADLINE_SECONDS: Final = 570
"""The clients wait 600 seconds, so they hear why the job has failed."""
_END_OF_STREAM: Final = b"data: [DONE]\n\n"


class StreamOptions(StrictInput):
    include_usage: bool | None = None
    include_obfuscation: Literal[False] | None = None


class ChatCompletionCreate(JobOptionsBody):
    model: str = Field(
        min_length=1,
        max_length=len(MULTI_PREFIX) + limits.CONFIG_NAME,
        description="An LLM configuration, or `multi/` and its name for the multi-agent pipeline.",
    )
    messages: Messages
    max_completion_tokens: MaxTokens | None = Field(default=None, description="`max_tokens`.")
    stream: bool | None = None
    stream_options: StreamOptions | None = None
    metadata: dict[str, Any] | None = Field(default=None, description="The job's `metadata`.")
    user: str | None = Field(default=None, description="Kept in the job's `metadata`.")
    safety_identifier: str | None = Field(default=None, description="Kept like `user`.")
    prompt_cache_key: str | None = Field(default=None, description="A hint that is not used.")
    store: bool | None = Field(default=None, description="A job is always stored.")
    n: Literal[1] | None = None
    logprobs: Literal[False] | None = None
    service_tier: Literal["auto", "default"] | None = None
    needs_moderation: bool | None = Field(
        default=None, description="As for a job, but `multi/…` moderates by default."
    )
    max_retries: int | None = Field(
        default=None, strict=True, ge=0, le=MAX_RETRIES_LIMIT, description="As for a job."
    )
    deadline_seconds: float = Field(
        default=_DEFAULT_DEADLINE_SECONDS, ge=1, le=3600, description="As for a job."
    )

    @model_validator(mode="before")
    @classmethod
    def _without_nulls(cls, value: Any) -> Any:
        """Some clients send null or ``{}`` for every option that OpenAI has."""
        if not isinstance(value, dict):
            return value
        return {name: each for name, each in value.items() if each not in (None, {})}

    @model_validator(mode="after")
    def _is_usable(self) -> Self:
        if len({self.max_tokens, self.max_completion_tokens} - {None}) > 1:
            refuse("differs from max_completion_tokens", "max_tokens")
        if self.needs_moderation and not self.model.startswith(MULTI_PREFIX):
            refuse(f"needs the model {MULTI_PREFIX}{self.model}", "needs_moderation")
        self._offered_tools()
        return self

    def dto(self, job_id: JobId, request_digest: UUID | None) -> JobDTO:
        is_multi = self.model.startswith(MULTI_PREFIX)
        users = {"user": self.user, "safety_identifier": self.safety_identifier}
        options = self._job_options()
        return JobDTO(
            prompt=shown_prompt(options.messages),
            config_name=self.model.removeprefix(MULTI_PREFIX),
            template_name=NO_TEMPLATE,
            pipeline=Pipeline.MULTI if is_multi else Pipeline.SINGLE,
            needs_moderation=is_multi if self.needs_moderation is None else self.needs_moderation,
            max_retries=self.max_retries,
            deadline_seconds=self.deadline_seconds,
            metadata={name: each for name, each in users.items() if each} | (self.metadata or {}),
            stream=bool(self.stream),
            job_id=job_id,
            options=options,
            request_digest=request_digest,
            waits_for_budget=False,
        )

    def _job_options(self) -> JobOptions:
        messages = [each.value(f"messages[{index}]") for index, each in enumerate(self.messages)]
        return self._options(messages, max_tokens=self.max_completion_tokens or self.max_tokens)


class CompletionMessage(ResponseBody):
    role: Literal["assistant"]
    content: str | None
    refusal: None
    tool_calls: list[MessageToolCall] | None = None
    reasoning_content: str | None = Field(default=None, description="The job's `reasoning`.")


class CompletionChoice(ResponseBody):
    index: int
    message: CompletionMessage
    finish_reason: Literal["stop", "length", "tool_calls", "content_filter"]
    logprobs: None


class CompletionUsage(ResponseBody):
    """The tokens of all the job's model calls."""

    prompt_tokens: int
    completion_tokens: int
    total_tokens: int


class ChatCompletionResponse(ResponseBody):
    id: str = Field(description="`chatcmpl-` and the job's id.")
    object: Literal["chat.completion"]
    created: int
    model: str = Field(description="The model that answered: the one named, or a fallback of it.")
    choices: list[CompletionChoice]
    usage: CompletionUsage
    agent_type: str | None = Field(description="The agent that wrote it. `fallback` apologises.")


class ListedModel(ResponseBody):
    id: str
    object: Literal["model"] = "model"
    created: int = 0
    owned_by: str


class ModelList(ResponseBody):
    object: Literal["list"] = "list"
    data: list[ListedModel]


@dataclass(frozen=True, slots=True)
class ChatCompletion:
    """A finished job as the body of a response, or as the events of a stream."""

    job: JobStatusDTO
    answered_by: str | None
    cut_off_text: str | None = None
    """The answer of a job that has failed at its token limit, which OpenAI's clients expect."""

    @property
    def text(self) -> str:
        return self.job.result or self.cut_off_text or ""

    def body(self) -> bytes:
        """Return the JSON of a `ChatCompletionResponse`."""
        content = self.text or (None if self.job.tool_calls else "")
        message = {"role": "assistant", "content": content, "refusal": None, **self._further()}
        choice = {"index": 0, "message": message, "logprobs": None}
        choice["finish_reason"] = self._finish_reason()
        head = self._head("chat.completion")
        return encode_json(head | {"choices": [choice], "usage": self._usage()})

    def event(self, delta: Mapping[str, Any], finish_reason: str | None = None) -> bytes:
        choice = {"index": 0, "delta": delta, "logprobs": None, "finish_reason": finish_reason}
        return event_of(self._head("chat.completion.chunk") | {"choices": [choice]})

    def last_events(self, rest: str, *, with_usage: bool) -> bytes:
        """Return the end of a stream. ``rest`` is the text that has not been sent."""
        delta = self._further() | ({"content": rest} if rest else {})
        if calls := self.job.tool_calls:
            delta["tool_calls"] = [{"index": index, **call} for index, call in enumerate(calls)]
        events = [self.event(delta)] if delta else []
        events.append(self.event({}, self._finish_reason()))
        if with_usage:
            usage = {"choices": [], "usage": self._usage()}
            events.append(event_of(self._head("chat.completion.chunk") | usage))
        return b"".join([*events, _END_OF_STREAM])

    def _head(self, kind: str) -> dict[str, Any]:
        created = int(self.job.created_at.timestamp())
        completion_id = f"chatcmpl-{self.job.job_id}"
        prefix = MULTI_PREFIX if self.job.pipeline is Pipeline.MULTI else ""
        model = prefix + (self.answered_by or self.job.config_name)
        head = {"id": completion_id, "object": kind, "created": created, "model": model}
        return head | {"agent_type": self.job.agent_type}

    def _further(self) -> dict[str, Any]:
        fields = {"tool_calls": self.job.tool_calls, "reasoning_content": self.job.reasoning}
        return {name: value for name, value in fields.items() if value}

    def _finish_reason(self) -> str:
        job = self.job
        if self.cut_off_text is not None:
            return "length"
        if job.moderation and job.moderation["verdict"] == "violation":
            return "content_filter"
        return "tool_calls" if job.tool_calls else "stop"

    def _usage(self) -> dict[str, int]:
        job = self.job
        return {
            "prompt_tokens": job.tokens_in,
            "completion_tokens": job.tokens_out,
            "total_tokens": job.tokens,
        }


def event_of(data: Mapping[str, Any]) -> bytes:
    return b"data: %b\n\n" % encode_json(data)
