"""Calling a model through `ModelCaller`."""

from datetime import timedelta
from typing import Any

import pytest
from langchain_core.messages import HumanMessage

from llm_worker.application.dto.processing_dto import Attempt
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from llm_worker.infrastructure.llm.model_call import ModelCaller, ModelReply
from shared.config.settings import LlmSettings
from tests.support.llm.fake_time import Dice, FakeTime

QUESTION = [HumanMessage("Ada kopi?")]

ANSWER = "Ada: kopi susu, americano dan cold brew."


class Text:
    """Keeps what it is told, one text for each call."""

    def __init__(self) -> None:
        self.calls: list[list[str]] = []

    def begin(self, config_name: str) -> None:
        self.calls.append([])

    def add(self, text: str) -> None:
        self.calls[-1].append(text)

    @property
    def texts(self) -> list[str]:
        return ["".join(pieces) for pieces in self.calls]


class Asking:
    """One caller whose waits take no time, and what it has written down."""

    def __init__(self, factory: LLMFactory, settings: LlmSettings) -> None:
        time = FakeTime()
        self.attempts: list[Attempt] = []
        self.text = Text()
        self._caller = ModelCaller(
            factory,
            CircuitBreakerRegistry(monotonic=time.monotonic),
            settings,
            sleep=time.sleep,
            dice=Dice(0),
            monotonic=time.monotonic,
        )

    async def __call__(self, *configs: LLMConfig, **options: Any) -> ModelReply:
        values: dict[str, Any] = {
            "deadline": timedelta(seconds=60),
            "chat": False,
            "attempts": self.attempts,
            "speaker": "main",
        }
        return await self._caller.call_recorded(configs, QUESTION, **(values | options))

    @property
    def outcomes(self) -> list[str]:
        return [attempt.outcome for attempt in self.attempts]


@pytest.fixture
def ask(factory: LLMFactory, settings: LlmSettings) -> Asking:
    return Asking(factory, settings)
