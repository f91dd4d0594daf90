"""A tenant names its model's server, and all tenants share the worker that reads its answers."""

import json
from typing import Any

import pytest

from llm_worker.infrastructure.llm.errors import ModelUnavailable
from llm_worker.infrastructure.llm.response_validator import InvalidResponse
from tests.support.fakes.fake_llm import FakeLlm, Raw, Say
from tests.support.llm.model_calls import ANSWER, Asking
from tests.support.llm.model_calls import ask as ask
from tests.support.llm.providers import Provider

both_ways = pytest.mark.parametrize("streams", [False, True], ids=["whole", "streamed"])

TOO_MUCH = {
    "bytes": "x" * 2_000_000,
    "values": json.dumps({"choices": [{}] * 6000}),
    "lines": "a\n" * 6000,
}


def _stream(*events: dict[str, Any]) -> Raw:
    written = "".join(f"data: {json.dumps(event)}\n\n" for event in events)
    return Raw(f"{written}data: [DONE]\n\n", content_type="text/event-stream")


def _word(text: str) -> dict[str, Any]:
    return {"choices": [{"index": 0, "delta": {"role": "assistant", "content": text}}]}


def _usage(read: int, written: int) -> dict[str, Any]:
    return {"usage": {"prompt_tokens": read, "completion_tokens": written, "total_tokens": 1}}


async def test_an_answer_of_megabytes_is_not_read(ask: Asking, llm: FakeLlm) -> None:
    llm.script("kopi " * 400_000, ANSWER)
    reply = await ask(Provider(llm, "openai").config())
    assert ask.outcomes == ["model_answer_too_large", "ok"]
    assert reply.completion.text == ANSWER


@both_ways
@pytest.mark.parametrize("what", TOO_MUCH)
async def test_oversized_answer_is_retried_once_and_refused(
    ask: Asking, provider: Provider, what: str, streams: bool
) -> None:
    provider.llm.rule = lambda request: Raw(TOO_MUCH[what], content_type="text/event-stream")
    with pytest.raises(InvalidResponse):
        await ask(provider.config(), stream=ask.text if streams else None)
    assert ask.outcomes == ["model_answer_too_large"] * 2


@both_ways
async def test_large_error_page_still_counts_as_an_outage(
    ask: Asking, provider: Provider, streams: bool
) -> None:
    provider.llm.script(Raw("<p>away</p>\n\n" * 200_000, 503, "text/html"))
    with pytest.raises(ModelUnavailable, match="503"):
        await ask(provider.config(), stream=ask.text if streams else None, max_retries=0)


@pytest.mark.parametrize("text", ['"a",1,\\\n' * 12_000 + ".", "咖" * 100_000], ids=["csv", "han"])
async def test_the_longest_answers_pass(ask: Asking, provider: Provider, text: str) -> None:
    provider.llm.script(text)
    assert (await ask(provider.config())).completion.text == text


@pytest.mark.parametrize("told", [-5, 10**30])
async def test_impossible_token_counts_are_replaced_by_estimates(
    ask: Asking, llm: FakeLlm, told: int
) -> None:
    config = Provider(llm, "openai").config()
    lie = {"choices": [{"message": {"content": ANSWER}}]} | _usage(told, told)
    llm.script(Say(ANSWER, usage=False), Raw(lie))
    untold = (await ask(config)).record
    lied = (await ask(config)).record
    assert (lied.tokens_in, lied.tokens_out) == (untold.tokens_in, untold.tokens_out)


async def test_cumulative_usage_in_a_stream_counts_once(ask: Asking, llm: FakeLlm) -> None:
    llm.script(_stream(*(_word("kopi ") | _usage(19, so_far) for so_far in (1, 2, 3))))
    reply = await ask(Provider(llm, "openai").config(), stream=ask.text)
    assert (reply.record.tokens_in, reply.record.tokens_out) == (19, 3)
