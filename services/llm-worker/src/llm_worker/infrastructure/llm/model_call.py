"""Resilient model calls, used by all conversations and jobs.

The layers, from the outside in: fallback chain → retries → concurrency limit → circuit breaker →
timeout → call and parsing. The SDKs' own retries are disabled.
"""

import asyncio
import json
import random
import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import lru_cache, partial
from itertools import zip_longest
from typing import TYPE_CHECKING, Any

import structlog
from langchain_core.messages import AIMessage, BaseMessage

from llm_worker.application.dto.processing_dto import Attempt
from llm_worker.application.services.processing_service import TextStream
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.prices import TokenUsage
from llm_worker.infrastructure.llm.backoff import (
    BackoffConfig,
    RetryBudget,
    RetryBudgets,
    Sleep,
    retry_with_backoff,
)
from llm_worker.infrastructure.llm.circuit_breaker import (
    CircuitBreaker,
    CircuitBreakerConfig,
    CircuitBreakerRegistry,
    CircuitState,
    Monotonic,
)
from llm_worker.infrastructure.llm.completions import Completion, is_too_long, read_as_written
from llm_worker.infrastructure.llm.concurrency_limit import ConcurrencyLimiter
from llm_worker.infrastructure.llm.endings import Ending, ending_of
from llm_worker.infrastructure.llm.errors import (
    CompletionUnfinished,
    MalformedToolCall,
    ModelRefused,
    as_platform_error,
    redacted,
)
from llm_worker.infrastructure.llm.fallback import Failure, chain_error, max_retry_after
from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from llm_worker.infrastructure.llm.prepared import PreparedModel, ToolSet, ToolSets
from llm_worker.infrastructure.llm.prompts import messages_for_model
from llm_worker.infrastructure.llm.provider_data import carrying, provider_data_of
from llm_worker.infrastructure.llm.reasoning import CompletionStream, has_unmarked_start
from llm_worker.infrastructure.llm.response_validator import (
    CompletionTooLarge,
    InvalidResponse,
    ResponseQuality,
    validate_response,
)
from llm_worker.infrastructure.llm.telemetry import meters_of, trace_model_call
from llm_worker.infrastructure.llm.timeout import DeadlineExceeded, LLMTimeoutError, with_timeout
from llm_worker.infrastructure.llm.token_usage import usage_of
from llm_worker.infrastructure.price_list import load_price_list, prices_of
from shared.config.settings import LlmSettings
from shared.kernel.clock import utc_now
from shared.kernel.errors import DomainError
from shared.kernel.record import record

if TYPE_CHECKING:
    from langchain_core.tools import BaseTool

log = structlog.get_logger()

_MIN_CONCLUSIVE_SECONDS = 10
"""A timeout counts against the provider only if the call had this long, or its full timeout."""
_NOTHING = Completion("")


@record
class CallRecord:
    """The model that produced a completion, and its usage."""

    config_name: str
    model: str
    attempts: int
    """The number of calls started, across all configurations in the chain."""
    tokens_in: int
    tokens_out: int
    cost_nanos: int
    """Tokens and cost cover only the calls to this configuration."""
    milliseconds: int
    """From the first attempt to the completion, including waits."""


@dataclass(frozen=True, slots=True)
class ModelReply:
    """A parsed completion and its usage record."""

    completion: Completion
    record: CallRecord
    sent: AIMessage
    """The model's original message."""

    @property
    def ended(self) -> str | None:
        """The provider's finish reason."""
        return _finish_reason(self.sent)

    @property
    def is_cut_off(self) -> bool:
        return ending_of(self.ended) is Ending.CUT_OFF

    @property
    def message(self) -> AIMessage:
        """The completion as a message that is safe to store."""
        return _clean_message(self.sent, self.completion)


@record
class JobCall:
    """Marks a call whose text is a job's result, and so is not searched for reasoning or calls."""

    parameters: Mapping[str, Any]
    """The job's options for the provider, such as ``top_p``."""
    has_own_limit: bool
    """True if the job has set ``max_tokens``. Reaching it is then no reason for another call."""


def breaker_config(settings: LlmSettings) -> CircuitBreakerConfig:
    """Return the circuit breaker configuration from the settings."""
    return CircuitBreakerConfig(
        failure_threshold=settings.circuit_breaker_failure_threshold,
        success_threshold=settings.circuit_breaker_success_threshold,
        timeout_seconds=settings.circuit_breaker_timeout_seconds.total_seconds(),
    )


class ModelCaller:
    """Calls models with fallbacks, retries, limits and circuit breakers. One per process."""

    def __init__(
        self,
        factory: LLMFactory,
        registry: CircuitBreakerRegistry,
        settings: LlmSettings,
        *,
        sleep: Sleep = asyncio.sleep,
        limiter: ConcurrencyLimiter | None = None,
        budgets: RetryBudgets | None = None,
        dice: random.Random | None = None,
        monotonic: Monotonic = time.monotonic,
    ) -> None:
        self.factory = factory
        self._registry = registry
        self.limiter = limiter or ConcurrencyLimiter(settings.llm_provider_concurrency)
        self._settings = settings
        self._sleep = sleep
        self._random = dice or random.Random()
        self._monotonic = monotonic
        self._budgets = budgets or RetryBudgets(monotonic=monotonic)
        self._tool_sets = ToolSets()
        self._backoff = BackoffConfig(
            initial_delay=settings.llm_retry_initial_delay.total_seconds(),
            max_delay=settings.llm_retry_max_delay.total_seconds(),
        )

    async def call(
        self,
        configs: Sequence[LLMConfig],
        messages: Sequence[BaseMessage],
        *,
        tools: "Sequence[BaseTool | Mapping[str, Any]]" = (),
        deadline: timedelta,
        chat: bool = True,
    ) -> AIMessage:
        """Run `call_recorded` and return only the message."""
        reply = await self.call_recorded(
            configs, messages, tools=tools, deadline=deadline, chat=chat
        )
        return reply.message

    async def call_recorded(
        self,
        configs: Sequence[LLMConfig],
        messages: Sequence[BaseMessage],
        *,
        tools: "Sequence[BaseTool | Mapping[str, Any]]" = (),
        deadline: timedelta,
        chat: bool = True,
        must_call: bool = False,
        by_schema: bool = False,
        max_retries: int | None = None,
        attempts: list[Attempt] | None = None,
        speaker: str = "main",
        stream: TextStream | None = None,
        end_user: str | None = None,
        job: JobCall | None = None,
    ) -> ModelReply:
        """Try ``configs`` in order until one responds, all within ``deadline``.

        Retries and waits for a concurrency slot stop early enough to leave time for the next
        configuration. A permanent error or a Retry-After moves on to it at once.

        The returned message is never empty. It holds clean text, parsed ``tool_calls``, and
        ``invalid_tool_calls`` that can only be answered with their ``error``.

        Args:
            chat: a customer is waiting, so LLM_CHAT_TIMEOUT_SECONDS caps each attempt.
            must_call: the model must call one of the tools.
            by_schema: where supported, request JSON in the single tool's schema instead.
            max_retries: overrides LLM_MAX_RETRIES.
            attempts: receives every started call under the name ``speaker``, even on failure.
            stream: receives the text as it is generated.
            end_user: a pseudonym of the customer, so that a provider can block one abuser
                instead of the account.

        Raises:
            ModelUnavailable: all models are temporarily unavailable; includes `LLMTimeoutError`,
                `CircuitOpenError` and `ModelAtCapacity`. ``retry_after`` is the shortest delay.
            ModelRefused: the content was refused; no fallback is tried.
            DomainError: the first configuration's error, if no failure is temporary.
        """
        tool_set = self._tool_sets.of(tools, must_call=must_call, by_schema=by_schema)
        retries = self._settings.llm_max_retries if max_retries is None else max_retries
        recorded = [] if attempts is None else attempts
        run = _Run(
            self,
            list(messages),
            tool_set,
            deadline,
            chat,
            retries,
            recorded,
            speaker,
            stream,
            end_user,
            job,
        )
        failures: list[Failure] = []
        for config, following in zip_longest(configs, configs[1:]):
            max_wait = max_retry_after(failures, has_fallback=following is not None, chat=chat)
            try:
                return await run.ask(config, following, max_wait)
            except ModelRefused:
                raise
            except DomainError as error:
                failures.append(Failure(config, error))
        raise chain_error(failures)

    def _circuit(self, config: LLMConfig, account: str) -> tuple[CircuitBreaker, RetryBudget]:
        breaker = self._registry.get_or_create(f"{config.provider}:{config.model}:{account}")
        floor = self._settings.llm_retry_budget_floor
        return breaker, self._budgets.of(f"{config.provider}:{account}", floor=floor)


@dataclass(eq=False, repr=False)
class _Run:
    """The state of one `ModelCaller.call`: its deadline, attempts and usage."""

    caller: ModelCaller
    messages: list[BaseMessage]
    tools: ToolSet
    deadline: timedelta
    chat: bool
    max_retries: int
    all_attempts: list[Attempt]
    speaker: str
    stream: TextStream | None
    end_user: str | None
    job: JobCall | None

    def __post_init__(self) -> None:
        self._started = self.caller._monotonic()
        self._end = self._started + self.deadline.total_seconds()
        self._attempts = 0
        self._tokens_in = self._tokens_out = self._cost = 0

    async def ask(
        self, config: LLMConfig, following: LLMConfig | None, max_wait: timedelta
    ) -> ModelReply:
        """Call one configuration, ending its retries in time for a call to ``following``."""
        caller = self.caller
        self._tokens_in = self._tokens_out = self._cost = 0
        await caller.factory.load(config.provider)
        await load_price_list(config)
        try:
            model, account = caller.factory.ready(config)
        except DomainError:
            raise
        except ValueError as exc:  # the integration rejects a setting: a fallback may still answer
            raise as_platform_error(exc) from exc
        breaker, budget = caller._circuit(config, account)
        end = self._end if following is None else self._end - self._max_timeout(following)
        once = partial(self._once, config, model, breaker, end)
        return await retry_with_backoff(
            partial(self._until_usable, once, config, budget),
            self.max_retries,
            caller._backoff,
            deadline=self._until(end),
            budget=budget,
            max_retry_after=max_wait,
            sleep=caller._sleep,
            dice=caller._random,
            monotonic=caller._monotonic,
        )

    async def _until_usable(
        self, once: Callable[[], Awaitable[ModelReply]], config: LLMConfig, budget: RetryBudget
    ) -> ModelReply:
        """Retry once after an unusable completion, if the retry budget allows."""
        try:
            reply = await once()
        except MalformedToolCall:  # not charged to the budget: the provider itself is healthy
            reply = await once()
        if not self._reject_unusable(reply, config):
            return reply
        if budget.take() and not self._reject_unusable(reply := await once(), config):
            return reply
        cause = ", and has used up max_tokens" if reply.is_cut_off else ""
        raise InvalidResponse(f"The model {config.name} sent no usable answer{cause}")

    def _reject_unusable(self, reply: ModelReply, config: LLMConfig) -> bool:
        """Return whether the completion is unusable, and if so record that on its attempt."""
        is_as_asked = self.job and self.job.has_own_limit and reply.is_cut_off
        if reply.completion.tool_calls or is_as_asked:
            return False
        result = validate_response(reply.completion.text, config.min_answer_length)
        if result.quality not in _UNUSABLE:
            return False
        self.all_attempts[-1] = self.all_attempts[-1].rejected(InvalidResponse(result.reason))
        return True

    async def _once(
        self, config: LLMConfig, model: PreparedModel, breaker: CircuitBreaker, end: float
    ) -> ModelReply:
        """Make one attempt through the breaker, waiting until ``end`` for a concurrency slot."""
        attempt = partial(self._attempt, config, model)
        try:
            if breaker.state is CircuitState.OPEN:  # it will be rejected, so do not wait for a slot
                return await breaker.call(attempt)
            waiting = meters_of(config.provider, str(config.model)).waiting
            limiter = self.caller.limiter
            async with limiter.slot(breaker.name, within=self._until(end), waiting=waiting):
                return await breaker.call(attempt)
        except CompletionTooLarge:  # treated as empty; the recorded attempt has the real error
            return ModelReply(_NOTHING, self._record(config), AIMessage(""))

    async def _attempt(self, config: LLMConfig, model: PreparedModel) -> ModelReply:
        started = self.caller._monotonic()
        started_at = utc_now()
        limit, is_conclusive = self._attempt_timeout(config, self._end - started)
        name = str(config.model)
        meters = meters_of(config.provider, name)
        self._attempts += 1
        meters.in_flight += 1
        outcome = "cancelled"
        detail = None
        usage = TokenUsage()
        cost = 0
        completion = _NOTHING
        output = None
        try:
            message = await with_timeout(
                self._request(config, model), limit, f"The model {config.name}"
            )
            usage = usage_of(message, self.messages)  # a refusal is billed too
            cost = _cost_of(config, usage, started_at)
            completion = self._read(config, model, message)
            if not self.chat:
                output = _output_of(completion, _finish_reason(message))
            _check_ending(message)
            outcome = "ok"
        except Exception as exc:
            error = as_platform_error(exc)
            if isinstance(error, LLMTimeoutError) and not is_conclusive:
                error = DeadlineExceeded(error.timeout_seconds, error.operation)
            outcome = error.code
            detail = error.detail
            log.warning("model_call_failed", config=config.name, model=name, code=outcome)
            raise error from exc
        finally:
            seconds = self.caller._monotonic() - started
            meters.in_flight -= 1
            meters.count(outcome, seconds, usage.input, usage.output)
            trace_model_call(config, outcome, seconds, usage)
            self.all_attempts.append(
                Attempt(
                    agent=self.speaker,
                    config_name=config.name,
                    model=name,
                    started_at=started_at,
                    milliseconds=round(seconds * 1000),
                    tokens_in=usage.input,
                    tokens_out=usage.output,
                    cost_nanos=cost,
                    outcome=outcome,
                    error=detail,
                    output=output,
                    reasoning=completion.reasoning or None,
                    is_platform_model=config.tenant_id is None,
                    is_unpriced=not cost and usage.input > 0 and not config.provider.is_offline,
                )
            )
        self._tokens_in += usage.input
        self._tokens_out += usage.output
        self._cost += cost
        return ModelReply(completion, self._record(config), message)

    def _request(self, config: LLMConfig, model: PreparedModel) -> Awaitable[AIMessage]:
        stream = self.stream
        if stream is not None and config.has_inline_reasoning:
            stream = CompletionStream(stream, expects_reasoning=model.reasons_without_mark)
        if stream is not None:
            stream.begin(config.name)
        messages = messages_for_model(config, self.messages)
        parameters: Mapping[str, Any] = {}
        if self.job is not None:
            parameters = {"is_job": True} if config.provider.is_offline else self.job.parameters
        return model.ask(
            messages, self.tools, stream, end_user=self.end_user, parameters=parameters
        )

    def _read(self, config: LLMConfig, model: PreparedModel, message: AIMessage) -> Completion:
        if self.job is None:
            return self.tools.read(message)
        completion = read_as_written(message, has_inline_reasoning=config.has_inline_reasoning)
        is_unmarked = bool(completion.reasoning) and has_unmarked_start(message.text)
        # an answer that a schema or a limit has shaped says nothing about the next one
        is_whole = ending_of(_finish_reason(message)) is Ending.WHOLE
        if is_unmarked or (is_whole and not self.tools.names):
            model.reasons_without_mark = is_unmarked
        return completion

    def _attempt_timeout(self, config: LLMConfig, remaining: float) -> tuple[float, bool]:
        """Return this attempt's timeout in seconds, and whether expiry blames the provider."""
        if remaining <= 0:
            raise DeadlineExceeded(0, f"The model {config.name}")
        own = self._max_timeout(config)
        return min(own, remaining), remaining >= min(own, _MIN_CONCLUSIVE_SECONDS)

    def _max_timeout(self, config: LLMConfig) -> float:
        """Return the configured timeout of one attempt, in seconds."""
        settings = self.caller._settings
        own = config.timeout or settings.llm_default_timeout_seconds
        return (min(own, settings.llm_chat_timeout_seconds) if self.chat else own).total_seconds()

    def _until(self, end: float) -> timedelta:
        return timedelta(seconds=end - self.caller._monotonic())

    def _record(self, config: LLMConfig) -> CallRecord:
        return CallRecord(
            config_name=config.name,
            model=str(config.model),
            attempts=self._attempts,
            tokens_in=self._tokens_in,
            tokens_out=self._tokens_out,
            cost_nanos=self._cost,
            milliseconds=round((self.caller._monotonic() - self._started) * 1000),
        )


_UNUSABLE = frozenset(
    {
        ResponseQuality.EMPTY,
        ResponseQuality.WHITESPACE_ONLY,
        ResponseQuality.TOO_SHORT,
        ResponseQuality.ERROR_INDICATOR,
    }
)
"""Refusals and truncated completions are not included: the caller decides about those."""


def _check_ending(message: AIMessage) -> None:
    """Raise `ModelRefused` or `CompletionUnfinished`. The caller decides about a token limit."""
    reason = _finish_reason(message)
    ending = ending_of(reason)
    if ending is Ending.REFUSED or message.additional_kwargs.get("refusal"):
        raise ModelRefused()
    if ending is Ending.UNFINISHED:
        named = redacted(str(reason)[:40])
        raise CompletionUnfinished(f"The model's provider did not finish its answer ({named})")


def _output_of(completion: Completion, finish_reason: str | None) -> str | None:
    """Return the text, followed by one line for each tool call of a whole answer."""
    if not completion.tool_calls or ending_of(finish_reason) is not Ending.WHOLE:
        return completion.text or None
    calls = (
        f"{call.name}({call.problem or json.dumps(call.args, ensure_ascii=False)})"
        for call in completion.tool_calls
    )
    return "\n".join([completion.text, *calls]).strip()


def _cost_of(config: LLMConfig, usage: TokenUsage, at: datetime) -> int:
    prices = prices_of(config, usage.input, at)
    if not prices.is_known:
        _warn_of_unknown_price(config.name, str(config.model))
    return prices.cost_nanos(usage)


@lru_cache(maxsize=1024)  # once per model, not once per call
def _warn_of_unknown_price(config: str, model: str) -> None:
    log.warning("model_price_unknown", config=config, model=model)


def _clean_message(message: AIMessage, completion: Completion) -> AIMessage:
    """Return the message for storage, without reasoning or tool calls in its text."""
    return AIMessage(
        content=completion.text,
        tool_calls=[
            {"id": call.id, "name": call.name, "args": call.args, "type": "tool_call"}
            for call in completion.tool_calls
            if call.problem is None
        ],
        invalid_tool_calls=[
            {
                "id": call.id,
                "name": call.name,
                "args": call.problem,  # not JSON, so parsing it again still reports a problem
                "error": call.problem,
                "type": "invalid_tool_call",
            }
            for call in completion.tool_calls
            if call.problem is not None
        ],
        additional_kwargs=carrying(provider_data_of(message)),
        usage_metadata=message.usage_metadata,
        response_metadata=message.response_metadata,
        id=message.id,
    )


def _finish_reason(message: AIMessage) -> str | None:
    metadata = message.response_metadata
    reason = metadata.get("finish_reason") or metadata.get("stop_reason")
    if ending_of(reason) is Ending.WHOLE and is_too_long(message):
        return "length"
    return str(reason) if reason else None
