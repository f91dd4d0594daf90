"""`ModelCaller` for jobs: recorded attempts, streamed text, structured output and retry limits."""

import asyncio
from datetime import timedelta
from decimal import Decimal

import pytest
from langchain_core.language_models import FakeMessagesListChatModel
from langchain_core.messages import AIMessage

from llm_worker.infrastructure.llm.errors import ModelRefused, ModelUnavailable
from llm_worker.infrastructure.llm.prepared import PreparedModel, ToolSet
from llm_worker.infrastructure.llm.response_validator import InvalidResponse
from tests.support.fakes.fake_llm import CallTools, Drip, Fault, Hang, Raw, Reset, Say
from tests.support.llm.model_calls import ANSWER, QUESTION, Asking, Text
from tests.support.llm.model_calls import ask as ask
from tests.support.llm.providers import SEARCH, Provider
from tests.support.waiting import until


async def test_every_call_is_an_attempt_of_whoever_asked(ask: Asking, provider: Provider) -> None:
    prices = {"price_in_per_million": Decimal(3), "price_out_per_million": Decimal(15)}
    provider.llm.script(Fault(503), ANSWER)
    await ask(provider.config(**prices), speaker="moderation")
    assert ask.outcomes == ["model_unavailable", "ok"]
    failed, answered = ask.attempts
    assert (failed.tokens_in, failed.tokens_out, failed.cost_nanos) == (0, 0, 0)
    assert failed.error == "The model's provider answered 503"
    assert (answered.tokens_in, answered.tokens_out) == (19, 10)
    assert answered.cost_nanos == 19 * 3_000 + 10 * 15_000
    assert {attempt.agent for attempt in ask.attempts} == {"moderation"}
    assert answered.model == "fake-model"
    assert failed.started_at <= answered.started_at


async def test_attempts_are_kept_also_when_the_call_fails(ask: Asking, provider: Provider) -> None:
    provider.llm.rule = lambda request: Fault(500)
    with pytest.raises(ModelUnavailable):
        await ask(provider.config(), max_retries=2)
    assert ask.outcomes == ["model_unavailable"] * 3


async def test_attempts_are_kept_also_when_the_call_is_cancelled(
    ask: Asking, provider: Provider
) -> None:
    provider.llm.script(Hang())
    asking = asyncio.create_task(ask(provider.config()))
    await until(lambda: provider.llm.requests)
    asking.cancel()
    with pytest.raises(asyncio.CancelledError):
        await asking
    assert ask.outcomes == ["cancelled"]


@pytest.mark.parametrize("retries", [0, 1, 3])
async def test_the_callers_own_number_of_retries_holds(
    ask: Asking, provider: Provider, retries: int
) -> None:
    provider.llm.rule = lambda request: Fault(500)
    with pytest.raises(ModelUnavailable):
        await ask(provider.config(), max_retries=retries)
    assert len(provider.llm.requests) == retries + 1


async def test_text_is_told_while_it_is_written_and_is_the_same_answer(
    ask: Asking, provider: Provider
) -> None:
    provider.llm.script(ANSWER)
    reply = await ask(provider.config(), stream=ask.text)
    assert provider.llm.requests[0].stream
    assert ask.text.texts == [ANSWER] == [reply.completion.text]
    assert len(ask.text.calls[0]) > 2
    [attempt] = ask.attempts
    assert (attempt.tokens_in, attempt.tokens_out) == (19, 10)
    assert reply.ended in ("stop", "end_turn")


async def test_a_stream_that_breaks_off_is_told_anew(ask: Asking, provider: Provider) -> None:
    provider.llm.script(Reset("this will never be complete", chunks=4), ANSWER)
    reply = await ask(provider.config(), stream=ask.text)
    assert reply.completion.text == ANSWER
    assert ask.text.texts[-1] == ANSWER
    assert len(ask.text.calls) == 2
    assert ask.outcomes == ["model_unavailable", "ok"]


@pytest.mark.parametrize("streams", [False, True])
@pytest.mark.parametrize("body", ["", "not json", "{", "null", "[]", "{}", '"text"', "7"])
async def test_garbage_is_asked_for_again(
    ask: Asking, provider: Provider, body: str, streams: bool
) -> None:
    provider.llm.script(Raw(body), ANSWER)
    reply = await ask(provider.config(), stream=ask.text if streams else None)
    assert reply.completion.text == ANSWER
    assert ask.outcomes == ["model_unavailable", "ok"]


async def test_a_byte_a_time_keeps_no_stream_alive(ask: Asking, provider: Provider) -> None:
    provider.llm.rule = lambda request: Drip(ANSWER, 0.05)
    config = provider.config(timeout=timedelta(seconds=0.3))
    with pytest.raises(ModelUnavailable):
        await ask(config, stream=ask.text, max_retries=0)
    assert ask.outcomes == ["model_timeout"]


async def test_calls_of_tools_come_out_of_a_stream_too(ask: Asking, provider: Provider) -> None:
    provider.llm.script(CallTools(("search_products", {"query": "kopi"})))
    reply = await ask(provider.config(), tools=[SEARCH], stream=ask.text)
    assert [(call.name, call.args) for call in reply.completion.tool_calls] == [
        ("search_products", {"query": "kopi"})
    ]


@pytest.mark.parametrize("must_call", [True, False])
async def test_a_form_has_to_be_filled_in(ask: Asking, provider: Provider, must_call: bool) -> None:
    provider.llm.script(CallTools(("search_products", {"query": "kopi"})))
    await ask(provider.config(), tools=[SEARCH], must_call=must_call)
    choice = provider.llm.requests[0].body.get("tool_choice")
    forced = "required" if provider.shape != "anthropic" else {"type": "any"}
    assert choice == (forced if must_call else None)


async def test_a_provider_is_held_to_the_schema_of_an_answer(
    ask: Asking, provider: Provider
) -> None:
    filled = '{"query": "kopi"}'
    provider.llm.script(filled)
    reply = await ask(provider.config(), tools=[SEARCH], must_call=True, by_schema=True)

    [request] = provider.llm.requests
    assert reply.completion.text == filled
    assert list(request.answer_schema["properties"]) == ["query"]
    assert "tools" not in request.body


@pytest.mark.parametrize(("least", "answers"), [(1, True), (3, False)])
async def test_answer_below_the_minimum_length_is_retried_once(
    ask: Asking, provider: Provider, least: int, answers: bool
) -> None:
    provider.llm.rule = lambda request: Say("Ya")
    config = provider.config(min_answer_length=least)
    if answers:
        assert (await ask(config)).completion.text == "Ya"
        assert len(provider.llm.requests) == 1
    else:
        with pytest.raises(InvalidResponse):
            await ask(config)
        assert len(provider.llm.requests) == 2


@pytest.mark.parametrize("stream", [False, True])
async def test_a_refusal_is_paid_for(ask: Asking, provider: Provider, stream: bool) -> None:
    provider.llm.script(Say("no", finish="content_filter"))
    with pytest.raises(ModelRefused):
        await ask(provider.config(), stream=ask.text if stream else None)
    [attempt] = ask.attempts
    assert (attempt.outcome, attempt.tokens_in, attempt.tokens_out) == ("model_refused", 19, 10)


async def test_a_model_that_cannot_stream_tells_its_text_at_once() -> None:
    model = FakeMessagesListChatModel(responses=[AIMessage(ANSWER)])
    text = Text()
    text.begin("local")
    message = await PreparedModel(model).ask([*QUESTION], ToolSet(()), text)
    assert (message.text, text.calls) == (ANSWER, [[ANSWER]])
