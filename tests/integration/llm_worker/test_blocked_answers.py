"""A blocked answer refuses one message: no retry, and no failure for the circuit breaker."""

import json
from datetime import timedelta
from unittest.mock import Mock

import pytest
from langchain_core.messages import HumanMessage

from llm_worker.infrastructure.llm.circuit_breaker import (
    CircuitBreakerConfig,
    CircuitBreakerRegistry,
)
from llm_worker.infrastructure.llm.errors import ModelRefused
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.llm.response_validator import InvalidResponse
from tests.support.fakes.fake_llm import Blocked, Raw
from tests.support.fakes.model_services import config_for, serving

pytestmark = pytest.mark.parametrize("streams", [False, True])
FLAGGED = "Your prompt was flagged as violating our usage policy. Please try again with another."
ENDED = {"index": 0, "finish_reason": "error"}


@pytest.fixture
def ask(factory, settings, streams):
    circuits = CircuitBreakerRegistry()
    circuits.config = CircuitBreakerConfig(failure_threshold=1)
    caller = ModelCaller(factory, circuits, settings)

    async def asked(name, llm):
        options = {"deadline": timedelta(seconds=30), "stream": Mock() if streams else None}
        reply = await caller.call_recorded(
            [config_for(name, llm)], [HumanMessage("Hai")], **options
        )
        return reply.completion.text

    return asked


def raw(body, streams):
    event = f"data: {json.dumps(body)}\n\ndata: [DONE]\n\n"
    return Raw(event, content_type="text/event-stream") if streams else Raw(body)


@pytest.mark.parametrize("text", ["", "Ini liriknya: "])
@pytest.mark.parametrize("name", ["gemini", "openai", "claude", "groq"])
async def test_the_next_customer_is_answered_after_a_blocked_answer(ask, name, text):
    async with serving(name) as llm:
        llm.script(Blocked(text), "Halo, Kak.")
        with pytest.raises(ModelRefused):
            await ask(name, llm)
        assert await ask(name, llm) == "Halo, Kak."


@pytest.mark.parametrize(
    "body",
    [
        {"choices": [{"index": 0, "finish_reason": "content_filter", "message": None}]},
        {"choices": [{"index": 0, "finish_reason": "IMAGE_SAFETY"}]},
        {"choices": [ENDED | {"native_finish_reason": "PROHIBITED_CONTENT"}]},
        {"choices": [ENDED | {"error": {"code": 502, "message": "PROHIBITED_CONTENT"}}]},
        {"choices": [], "promptFeedback": {"blockReason": "OTHER"}},
        {"error": {"code": 502, "message": "Gemini blocked the request: SAFETY"}},
        {"error": {"code": "invalid_prompt", "message": FLAGGED}},
    ],
)
async def test_every_shape_of_a_block_is_a_refusal(ask, streams, body):
    async with serving("openrouter") as llm:
        llm.script(raw(body, streams), "Halo, Kak.")
        with pytest.raises(ModelRefused):
            await ask("openrouter", llm)
        assert await ask("openrouter", llm) == "Halo, Kak."


@pytest.mark.parametrize(
    "body",
    [{"choices": [{"index": 0, "finish_reason": "length"}]}, {"usage": {"prompt_tokens": 9}}],
)
async def test_a_prompt_that_was_read_and_not_answered_is_no_outage(ask, streams, body):
    async with serving("gemini") as llm:
        llm.script(raw(body, streams), raw(body, streams), "Halo, Kak.")
        with pytest.raises(InvalidResponse):
            await ask("gemini", llm)
        assert await ask("gemini", llm) == "Halo, Kak."
