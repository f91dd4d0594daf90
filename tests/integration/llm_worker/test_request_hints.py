"""The effort, the cache marks and the customer's pseudonym, against each service's rules."""

from datetime import timedelta

import pytest
from langchain_core.messages import HumanMessage

from llm_worker.domain.services.known_models import OFFERED
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.errors import ModelRefused
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.llm.prompts import system_message
from tests.support.fakes.fake_llm import FakeLlm
from tests.support.fakes.fake_llm_services import ChatOnlyGateway, Refusal
from tests.support.fakes.model_services import config_for, serving
from tests.support.llm.providers import SEARCH

MARK = {"prompt_cache_breakpoint": {"mode": "explicit"}}


@pytest.fixture
def ask(factory, settings):
    caller = ModelCaller(factory, CircuitBreakerRegistry(), settings)

    async def ask(config, rules="Rules.", *, tools=(SEARCH,), customer="sari"):
        messages = [system_message(rules, f" For {customer}."), HumanMessage("Halo")]
        deadline = timedelta(seconds=30)
        reply = await caller.call_recorded(
            [config], messages, tools=tools, deadline=deadline, end_user=customer
        )
        return reply.completion.text

    return ask


@pytest.mark.parametrize("row", OFFERED, ids=lambda row: row.name)
async def test_an_offered_model_takes_what_its_row_says(ask, row):
    service = "claude" if row.service == "anthropic" else row.service
    async with serving(service) as llm:
        await ask(config_for(service, llm, model=row.name, reasoning_effort=row.effort))

    [body] = [request.body for request in llm.requests]
    nested = body.get("reasoning") or body.get("output_config") or {}
    assert body.get("reasoning_effort", nested.get("effort")) == row.effort
    assert ("prompt_cache_breakpoint" in str(body)) is ("luna" in row.name)
    assert llm.refusals == []


async def test_customers_of_a_shop_share_a_marked_prefix_and_its_key(ask):
    async with serving("openai") as llm:
        config = config_for("openai", llm, model="gpt-6-luna")
        await ask(config)
        await ask(config, customer="budi")
        await ask(config, "Another shop's rules.", tools=())

    sari, budi, question = (request.body for request in llm.requests)
    assert sari["input"][0]["content"] == [
        {"type": "input_text", "text": "Rules.", **MARK},
        {"type": "input_text", "text": " For sari."},
    ]
    assert sari["prompt_cache_key"] == budi["prompt_cache_key"] != question["prompt_cache_key"]
    assert "prompt_cache_options" not in sari  # a turn's next call reads what this one writes
    assert question["prompt_cache_options"] == {"mode": "explicit"}


async def test_chat_completions_carry_the_same_hints(ask):
    async with FakeLlm(service=ChatOnlyGateway()) as llm:
        await ask(config_for("openai", llm, model="gpt-6-luna"), tools=())

    [request] = llm.requests
    assert request.messages[0]["content"][0] == {"type": "text", "text": "Rules.", **MARK}
    assert request.body["safety_identifier"] == "sari"


@pytest.mark.parametrize(
    "field", ["safety_identifier", "prompt_cache_key", "prompt_cache_breakpoint"]
)
async def test_a_gateway_that_refuses_a_hint_is_asked_without_it_from_then_on(ask, field):
    async with serving("openai") as llm:
        llm.service.unknown = (field,)
        config = config_for("openai", llm)
        assert [await ask(config), await ask(config)] == ["echo: Halo"] * 2

    assert [field in str(request.body) for request in llm.requests] == [True, False, False]


async def test_tools_are_marked_as_not_strict_until_a_server_refuses_the_field(ask):
    class WithoutStrict(ChatOnlyGateway):
        def check(self, request):
            if "strict" in request.body["tools"][0]["function"]:
                raise Refusal("tools.0.function.strict: Extra inputs are not permitted")

    async with FakeLlm(service=WithoutStrict()) as llm:
        config = config_for("openai", llm, model="gpt-6-luna")
        assert [await ask(config), await ask(config)] == ["echo: Halo"] * 2

    sent = [request.body["tools"][0]["function"].get("strict") for request in llm.requests]
    assert sent == [False, None, None]


async def test_a_blocked_customer_is_refused_and_the_others_are_served(ask):
    async with serving("openai") as llm:
        llm.service.blocked = ("abuser",)
        config = config_for("openai", llm)
        for _ in range(10):  # more than opens a circuit breaker
            with pytest.raises(ModelRefused):
                await ask(config, customer="abuser")
        assert await ask(config) == "echo: Halo"

    assert [each.body["safety_identifier"] for each in llm.requests] == ["abuser"] * 10 + ["sari"]
