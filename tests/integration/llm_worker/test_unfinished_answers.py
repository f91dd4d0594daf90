"""Only a known good ending makes an answer whole, for jobs and chats alike."""

import json
from datetime import timedelta
from unittest.mock import AsyncMock, Mock

import pytest
from langchain_core.messages import HumanMessage

from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.model_call import ModelCaller
from tests.support.fakes.fake_llm import Raw, Say
from tests.support.llm.providers import Provider

HALF = "Keripik ada kak, tetapi untuk yang alergi kacang sebaiknya"
WHOLE = "Keripik ada kak."


@pytest.fixture
def ask(factory, settings, llm):
    caller = ModelCaller(factory, CircuitBreakerRegistry(), settings, sleep=AsyncMock())

    async def asked(shape, *, streams, chat=False):
        attempts = []
        reply = await caller.call_recorded(
            [Provider(llm, shape).config()],
            [HumanMessage("Hai")],
            deadline=timedelta(seconds=30),
            stream=Mock() if streams else None,
            chat=chat,
            attempts=attempts,
        )
        return reply, attempts

    return asked


def stream_of(text, end):
    event = {"choices": [{"index": 0, "delta": {"content": text}}]}
    return Raw(f"data: {json.dumps(event)}\n\n{end}", content_type="text/event-stream")


@pytest.mark.parametrize(("streams", "chat"), [(False, False), (True, False), (False, True)])
@pytest.mark.parametrize("shape", ["openai", "anthropic"])
@pytest.mark.parametrize("reason", ["abort", "error", "insufficient_system_resource"])
async def test_half_an_answer_is_asked_for_again(ask, llm, reason, shape, streams, chat):
    llm.script(Say(HALF, finish=reason), WHOLE)
    reply, (first, second) = await ask(shape, streams=streams, chat=chat)

    assert reply.completion.text == WHOLE
    assert (first.outcome, second.outcome) == ("model_unavailable", "ok")
    assert reason in first.error
    assert first.tokens_out > 0


async def test_a_stream_that_just_closes_is_unfinished(ask, llm):
    llm.script(stream_of(HALF, ""), WHOLE)
    reply, attempts = await ask("openai", streams=True)
    assert reply.completion.text == WHOLE
    assert [each.output for each in attempts] == [HALF, WHOLE]


async def test_a_whole_response_or_done_needs_no_reason(ask, llm):
    llm.script(Raw({"choices": [{"message": {"content": WHOLE}}]}))
    llm.script(stream_of(WHOLE, "data: [DONE]\n\n"))
    for streams in (False, True):
        _, [attempt] = await ask("openai", streams=streams)
        assert (attempt.outcome, attempt.output) == ("ok", WHOLE)


@pytest.mark.parametrize("streams", [False, True])
async def test_a_text_beyond_the_platforms_limit_is_cut_off(ask, llm, streams):
    text = "x" * 100_001
    llm.script(stream_of(text, "data: [DONE]\n\n") if streams else text)
    reply, _ = await ask("openai", streams=streams)
    assert reply.ended == "length"
