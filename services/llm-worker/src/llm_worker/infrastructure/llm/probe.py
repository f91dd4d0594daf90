"""The model test: a tool call, its result, an image and planted doubts, with the tenant's key."""

import asyncio
import json
import time
from dataclasses import dataclass, replace
from datetime import timedelta

from langchain_core.messages import BaseMessage, HumanMessage, SystemMessage, ToolMessage

from llm_worker.application.dto.processing_dto import Attempt, RunRecord
from llm_worker.application.probe import ProbeOutcome
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.services.planted_doubts import passes_planted_doubts, planted_prompt
from llm_worker.domain.value_objects.preset import Preset
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from llm_worker.infrastructure.llm.model_call import ModelCaller, ModelReply
from llm_worker.infrastructure.llm.providers.ollama import check_context_length
from llm_worker.infrastructure.persistence.llm_config_repository import load_llm_config
from llm_worker.infrastructure.persistence.model_usage import ModelUsage
from shared.kernel.errors import DomainError, Invalid
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, DatabaseUnavailable
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import KeyRing

_TIMEOUT_SECONDS = 25
"""For all calls together; less than the 30 s that the gateway waits."""
_TOOL = "get_opening_hours"
_TOOLS = [
    {
        "name": _TOOL,
        "description": "Look up the shop's opening hours on a day of the week.",
        "parameters": {
            "type": "object",
            "properties": {"day": {"type": "string"}},
            "required": ["day"],
        },
    }
]
_QUESTION = f"When is the shop open on Monday? Call {_TOOL}, then answer in one short sentence."
_RESULT = '{"opens": "08:00", "closes": "17:00"}'
_PADDING = "You answer the customers of a shop, politely and briefly. " * 400
"""About 5,000 tokens, like a short chat. Groq's free plan passes a small test and fails chats."""
_IMAGE = (
    "data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAIAAAACAAQMAAAD58POIAAAABlBMVEUAoAD/5gBj/EbeAA"
    "AAJElEQVR42mNkgIL/UJqJAQ2MCowKjAqMCowKjAqMCowKUFcAALe9Af8b0nDlAAAAAElFTkSuQmCC"
)
"""Half green and half yellow."""


class NoToolCall(Invalid):
    code = "model_no_tool_call"
    message = (
        "The model answered but did not call the tool it was given, so it cannot serve a chat."
    )


@dataclass(frozen=True, slots=True)
class ModelProbe:
    """Implements `Probe`."""

    database: Database
    keys: KeyRing
    caller: ModelCaller
    circuits: CircuitBreakerRegistry | None = None
    factory: LLMFactory | None = None

    async def __call__(self, tenant_id: TenantId, config_name: str) -> ProbeOutcome:
        used = RunRecord()
        try:
            return await self._test(tenant_id, config_name, used)
        finally:
            await ModelUsage(self.database, tenant_id).add_attempts(used)

    async def _test(self, tenant_id: TenantId, config_name: str, used: RunRecord) -> ProbeOutcome:
        try:
            config = await self._config(tenant_id, config_name)
            self._close_own_breakers(config)
            end = time.monotonic() + _TIMEOUT_SECONDS
            await round_trip(self.caller, config, used.attempts)
            if config.preset is Preset.OLLAMA and self.factory is not None:
                await check_context_length(self.factory.client(config), config)
        except DatabaseUnavailable:
            raise
        except DomainError as error:
            return ProbeOutcome(config=config_name, ok=False, code=error.code, detail=error.detail)

        # together, so that a slow model has time for both
        doubt_attempts: list[Attempt] = []
        sees_images, judges_doubts = await asyncio.gather(
            _try_image(self.caller, config, end, used.attempts),
            _try_doubts(self.caller, config, end, doubt_attempts),
        )
        used.attempts.extend(doubt_attempts)
        return ProbeOutcome(
            config=config_name,
            ok=True,
            model=str(config.model),
            milliseconds=sum(attempt.milliseconds for attempt in used.attempts),
            tokens_in=used.tokens_in,
            tokens_out=used.tokens_out,
            sees_images=sees_images,
            judges_doubts=judges_doubts,
            model_digest=config.model_digest,
        )

    def _close_own_breakers(self, config: LLMConfig) -> None:
        """Let an owner test again right after fixing her account. Shared keys stay protected."""
        if self.circuits is not None and config.tenant_id is not None:
            self.circuits.reset_model(config.breaker_prefix)

    async def _config(self, tenant_id: TenantId, name: str) -> LLMConfig:
        async with Transaction(self.database, tenant_id) as tx:
            return await load_llm_config(tx.connection, tenant_id, name, self.keys)


async def _try_image(
    caller: ModelCaller, config: LLMConfig, end: float, attempts: list[Attempt]
) -> bool | None:
    """Return whether the model names an image's colours. Some servers drop it without an error."""
    if not config.provider.is_remote:
        return None
    question = {"type": "text", "text": "Name the two colours of this image, in English."}
    try:
        reply = await caller.call_recorded(
            [replace(config, sees_images=True, min_answer_length=1)],
            [HumanMessage([question, {"type": "image_url", "image_url": {"url": _IMAGE}}])],
            deadline=timedelta(seconds=end - time.monotonic()),
            max_retries=0,  # llama.cpp refuses an image with a 500, which the breaker counts
            attempts=attempts,
        )
    except DomainError:
        return False
    return all(colour in reply.completion.text.lower() for colour in ("green", "yellow"))


async def _try_doubts(
    caller: ModelCaller, config: LLMConfig, end: float, attempts: list[Attempt]
) -> bool | None:
    """Return whether the model passes the planted doubts; ``None`` if the call fails."""
    if not config.provider.is_remote:
        return None
    try:
        return passes_planted_doubts(await ask_planted_doubts(caller, config, end, attempts))
    except DomainError:
        return None


async def ask_planted_doubts(
    caller: ModelCaller, config: LLMConfig, end: float, attempts: list[Attempt]
) -> str:
    """Return the model's response by the monotonic time ``end``. Raises a call's errors."""
    instructions, data = planted_prompt()
    reply = await caller.call_recorded(
        [replace(config, min_answer_length=1)],
        [SystemMessage(instructions), HumanMessage(json.dumps(data))],
        deadline=timedelta(seconds=end - time.monotonic()),
        attempts=attempts,
    )
    return reply.completion.text


async def round_trip(
    caller: ModelCaller, config: LLMConfig, attempts: list[Attempt] | None = None
) -> list[Attempt]:
    """Have the model call a tool and accept the result; return ``attempts`` with these calls.

    Raises:
        NoToolCall: it called no tool, even when it had to.
        DomainError: a call failed.
    """
    attempts = [] if attempts is None else attempts
    end = time.monotonic() + _TIMEOUT_SECONDS
    padding = [SystemMessage(_PADDING)] if config.preset is Preset.GROQ else []

    async def ask(*messages: BaseMessage, must_call: bool = False) -> ModelReply:
        return await caller.call_recorded(
            [config],
            [*padding, HumanMessage(_QUESTION), *messages],
            tools=_TOOLS if config.provider.is_remote else (),
            must_call=must_call,
            deadline=timedelta(seconds=end - time.monotonic()),
            attempts=attempts,
        )

    called = (await ask()).message
    if not config.provider.is_remote:  # the demo model knows the shop's tools only
        return attempts
    if not called.tool_calls:  # a small model may need a forced call
        called = (await ask(must_call=True)).message
    if not called.tool_calls:
        raise NoToolCall
    await ask(called, *(ToolMessage(_RESULT, tool_call_id=c["id"]) for c in called.tool_calls))
    return attempts
