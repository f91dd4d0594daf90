"""The model that takes the exam, and its test before the first case."""

import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Final, Self

from langchain_core.messages import HumanMessage

from ai_platform.errors import CommandFailed
from llm_worker.bootstrap import open_models
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.services.planted_doubts import passes_planted_doubts
from llm_worker.domain.value_objects.api_key import ApiKey
from llm_worker.infrastructure.llm.llm_factory import resolve_key
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.llm.probe import ask_planted_doubts
from shared.config.settings import LlmSettings, SecuritySettings
from shared.kernel.errors import DomainError

_PROMPT: Final = "Reply with the word OK."
_TOOL: Final = {
    "name": "get_time",
    "description": "Look up the time.",
    "parameters": {"type": "object", "properties": {"city": {"type": "string"}}},
}
"""It is offered so that a server which refuses tools says so at once."""


@dataclass(frozen=True, slots=True)
class Candidate:
    """A model without its fallbacks, so that the results are its own."""

    config: LLMConfig
    call_timeout: timedelta | None = None
    """``None`` for the time that a shop's chats allow."""
    passes_doubts: bool | None = None
    """Its result in the model test, which each shop gets as if its owner had run it."""

    @classmethod
    async def tested(cls, config: LLMConfig, call_timeout: timedelta | None) -> Self:
        """Ask the model twice. Raises `CommandFailed` with the cause if it does not answer."""
        if not config.provider.is_remote:
            return cls(config)
        config = replace(config, fallbacks=(), timeout=call_timeout or config.timeout)
        untested = cls(config, call_timeout)
        await untested.require_answer()
        async with untested._calling() as (caller, limit):
            end = time.monotonic() + limit.total_seconds()
            response = await ask_planted_doubts(caller, config, end, [])
        key = resolve_key(config, LlmSettings())
        keyed = replace(config, api_key=ApiKey(key), api_key_env=None)
        return cls(keyed, call_timeout, passes_planted_doubts(response))

    async def require_answer(self) -> None:
        """Raise `CommandFailed` with the cause if the model does not answer."""
        if not self.config.provider.is_remote:
            return
        async with self._calling() as (caller, limit):
            await caller.call_recorded(
                [replace(self.config, min_answer_length=1)],
                [HumanMessage(_PROMPT)],
                tools=[_TOOL],
                deadline=limit,
                max_retries=1,
            )

    @asynccontextmanager
    async def _calling(self) -> AsyncIterator[tuple[ModelCaller, timedelta]]:
        """Yield a caller and the time for one call, and explain a call's failure."""
        settings = LlmSettings()
        limit = self.call_timeout or settings.llm_chat_timeout_seconds
        settings = settings.model_copy(update={"llm_chat_timeout_seconds": limit})
        allowed = SecuritySettings().outbound_allow_hosts
        started = time.monotonic()
        async with open_models(settings, allow_hosts=allowed) as models:
            try:
                yield models.caller, limit
            except DomainError as error:
                is_late = time.monotonic() - started >= limit.total_seconds()
                advice = " For a slow model, raise --timeout." if is_late else ""
                raise CommandFailed(
                    f"The model {self.config.model} at {self.config.address} does not answer"
                    f" ({error.code}): {error.detail.rstrip('.')}.{advice}"
                ) from error
