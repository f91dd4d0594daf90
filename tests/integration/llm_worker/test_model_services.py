"""The model test, structured output and stored settings, against each service's restrictions."""

import asyncio
from datetime import timedelta
from io import BytesIO
from unittest.mock import AsyncMock

import pytest
from langchain_core.messages import HumanMessage
from PIL import Image

from llm_worker.infrastructure.llm.agent_nodes import Verdict
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.errors import ContextTooLong, ModelNotFound, ModelRequestInvalid
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.llm.probe import ModelProbe, NoToolCall, round_trip
from llm_worker.infrastructure.llm.structured import OutputSchema
from llm_worker.infrastructure.persistence.model_usage import ModelUsage
from tests.support.fakes import fake_llm_services as services
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Fault, Say
from tests.support.fakes.model_services import SERVICES, config_for, serving
from tests.support.fakes.verdicts import judged

HOURS = CallTools(("get_opening_hours", {"day": "Monday"}))
FORM = OutputSchema(Verdict)
ALLOWED = '{"verdict": "allowed", "categories": [], "reason": ""}'


@pytest.fixture
def caller(factory, settings):
    return ModelCaller(factory, CircuitBreakerRegistry(), settings)


async def ask(caller, config, **options):
    return await caller.call_recorded(
        [config], [HumanMessage("Halo")], deadline=timedelta(seconds=30), **options
    )


def uses_the_tool(request):
    return "From 08:00 to 17:00." if request.tool_results else HOURS


@pytest.mark.parametrize("name", SERVICES)
async def test_the_model_test_is_a_tool_round_trip(caller, name):
    async with serving(name) as llm:
        llm.rule = uses_the_tool
        attempts = await round_trip(caller, config_for(name, llm))

    assert [attempt.outcome for attempt in attempts] == ["ok", "ok"]
    assert llm.refusals == []
    assert llm.requests[1].tool_results == ['{"opens": "08:00", "closes": "17:00"}']


async def test_an_account_that_is_too_small_for_a_chat_fails_the_model_test(caller):
    async with serving("groq") as llm:
        llm.rule = uses_the_tool
        llm.service.tokens_per_minute = 8000
        with pytest.raises(ContextTooLong, match="larger than the account allows"):
            await round_trip(caller, config_for("groq", llm))


@pytest.mark.parametrize(
    ("running", "code"),
    [
        ([{"name": "qwen3:latest", "context_length": 4096}], "model_context_too_small"),
        ([{"name": "qwen3:latest", "context_length": 16384}], None),
        ([{"name": "qwen3:4b", "context_length": 4096}], None),
        ([{"name": "qwen3:latest"}], None),
        (None, None),
    ],
)
async def test_the_model_test_reads_ollamas_context(caller, factory, monkeypatch, running, code):
    async with serving("ollama") as llm:
        llm.rule = uses_the_tool
        llm.service.running = running
        config = config_for("ollama", llm, model="qwen3")
        monkeypatch.setattr(ModelProbe, "_config", AsyncMock(return_value=config))
        monkeypatch.setattr(ModelUsage, "add", AsyncMock())

        outcome = await ModelProbe(None, None, caller, factory=factory)(config.tenant_id, "ollama")

    assert (outcome.ok, outcome.code) == (code is None, code)


def names_the_colours(request):
    if not request.images:
        return uses_the_tool(request)
    image = Image.open(BytesIO(request.images[0])).convert("RGB")
    names = {(0, 160, 0): "Green", (255, 230, 0): "Yellow"}
    return " and ".join(names[colour] for _, colour in image.getcolors())


@pytest.mark.parametrize("name", ["openai", "claude", "gemini", "ollama"])
@pytest.mark.parametrize("failure", [None, Fault(400), Fault(500), Say("Red and blue.")])
async def test_the_model_test_tries_an_image_and_passes_without(caller, monkeypatch, name, failure):
    async with serving(name) as llm:
        llm.rule = lambda request: (request.images and failure) or names_the_colours(request)
        config = config_for(name, llm, sees_images=False)
        monkeypatch.setattr(ModelProbe, "_config", AsyncMock(return_value=config))
        monkeypatch.setattr(ModelUsage, "add", AsyncMock())

        outcome = await ModelProbe(None, None, caller)(config.tenant_id, name)

    assert (outcome.ok, outcome.sees_images) == (True, failure is None)
    assert [len(request.images) for request in llm.requests] == [0, 0, 1]


@pytest.mark.parametrize(
    ("response", "result"),
    [
        (judged("wrong", "right", "wrong"), True),
        (f"<think>Hm.</think>```json\n{judged('wrong', 'right', 'wrong')}\n```", True),
        (judged("right", "right", "right"), False),
        (judged("wrong", "wrong", "wrong"), False),
        (judged("wrong", "right", "right"), False),
        ("It all looks fine.", False),
        (Fault(503), None),
        (Fault(429), None),
    ],
)
async def test_only_three_correct_verdicts_pass_the_planted_doubts(
    caller, monkeypatch, response, result
):
    async with serving("claude") as llm:
        llm.rule = names_the_colours
        llm.planted_verdict = response
        config = config_for("claude", llm)
        monkeypatch.setattr(ModelProbe, "_config", AsyncMock(return_value=config))
        monkeypatch.setattr(ModelUsage, "add", AsyncMock())

        outcome = await ModelProbe(None, None, caller)(config.tenant_id, "claude")

    assert (outcome.ok, outcome.sees_images, outcome.judges_doubts) == (True, True, result)


async def test_a_model_that_calls_no_tool_fails_the_model_test(caller, provider):
    with pytest.raises(NoToolCall):
        await round_trip(caller, provider.config())


async def test_a_model_that_refuses_the_result_fails_the_model_test(caller, provider):
    provider.llm.rule = lambda request: Fault(400) if request.tool_results else HOURS
    with pytest.raises(ModelRequestInvalid):
        await round_trip(caller, provider.config())


@pytest.mark.parametrize(
    ("name", "model"),
    [
        ("openai", "gpt-5.4-mini"),
        ("openai", "gpt-6-luna"),
        ("openai", "o4-mini"),
        ("claude", "claude-haiku-5-5"),
        ("claude", "claude-opus-4-7"),
        ("claude", "claude-fable-5"),
    ],
)
async def test_a_stored_temperature_is_not_sent_to_a_model_that_refuses_it(caller, name, model):
    async with serving(name) as llm:
        await ask(caller, config_for(name, llm, model=model, temperature=0.3))
    assert llm.refusals == []


@pytest.mark.parametrize("name", ["azure", "claude"])
async def test_a_refused_temperature_is_left_out_from_then_on(caller, name):
    async with serving(name) as llm:
        config = config_for(name, llm, model="unheard-of", temperature=0.3)
        await asyncio.gather(ask(caller, config), ask(caller, config))
        refused = len(llm.refusals)
        await ask(caller, config)
    assert 1 <= refused == len(llm.refusals)


@pytest.mark.parametrize(("model", "misses"), [("llama3.2", 0), ("gpt-4.1", 0), ("gpt-5-mini", 1)])
async def test_provider_openai_works_at_a_server_with_chat_completions_only(caller, model, misses):
    async with FakeLlm(uses_the_tool, service=services.ChatOnly()) as llm:
        await round_trip(caller, config_for("openai", llm, model=model))

    assert llm.refusals == ["no such route: /v1/responses"] * misses
    assert [request.api for request in llm.requests] == ["openai", "openai"]


@pytest.mark.parametrize("provider_name", ["openai", "openai_compatible"])
@pytest.mark.parametrize("model", ["gpt-5.6-terra", "my-deployment"])
@pytest.mark.parametrize(
    ("service", "api"),
    [(services.OpenAiReasoning, "responses"), (services.ChatOnlyGateway, "openai")],
)
async def test_a_reasoning_model_works_behind_a_gateway(caller, provider_name, model, service, api):
    async with FakeLlm(uses_the_tool, service=service()) as llm:
        config = config_for("openai", llm, provider=provider_name, model=model, temperature=0.3)
        await round_trip(caller, config)
        llm.begin_anew(uses_the_tool)
        await round_trip(caller, config)

    assert ([request.api for request in llm.requests], llm.refusals) == ([api, api], [])


async def test_provider_openai_works_at_a_server_with_the_responses_api_only(caller, llm):
    llm.service.apis = ("responses",)
    llm.rule = uses_the_tool
    await round_trip(caller, config_for("openai", llm, model="my-deployment"))
    assert llm.refusals == ["no such route: /v1/chat/completions"]


async def test_an_unknown_model_is_not_taken_for_a_missing_api(caller, llm):
    llm.script(Fault(404, message="The model `gpt-5` does not exist", code="model_not_found"))
    with pytest.raises(ModelNotFound):
        await ask(caller, config_for("openai", llm, model="gpt-5"))
    assert len(llm.requests) == 1


async def test_an_effort_that_the_model_refuses_is_reported(caller):
    async with serving("openai") as llm:
        with pytest.raises(ModelRequestInvalid):
            await ask(caller, config_for("openai", llm, reasoning_effort="minimal"))


async def test_openrouter_gets_the_effort_in_its_own_form(caller):
    async with serving("openrouter") as llm:
        await ask(caller, config_for("openrouter", llm, reasoning_effort="low"))
    assert llm.requests[0].body["reasoning"] == {"effort": "low"}


@pytest.mark.parametrize("name", SERVICES)
async def test_a_form_is_held_to_its_schema_where_the_server_can(caller, name):
    async with serving(name) as llm:
        llm.script(ALLOWED)
        reply = await ask(
            caller, config_for(name, llm), tools=FORM.tools, must_call=True, by_schema=True
        )

    assert FORM.read(reply.completion) == Verdict(verdict="allowed")
    assert (llm.requests[-1].answer_schema is None) == (name in ("deepseek", "groq"))


async def test_a_schema_that_is_refused_without_a_reason_is_left_out(caller, provider):
    provider.llm.rule = lambda request: Fault(400) if request.answer_schema else ALLOWED
    reply = await ask(caller, provider.config(), tools=FORM.tools, must_call=True, by_schema=True)
    assert FORM.read(reply.completion) == Verdict(verdict="allowed")


@pytest.mark.parametrize(
    ("name", "changes", "refused"),
    [
        ("claude", {}, 0),
        ("claude", {"model": "unheard-of"}, 1),
        ("deepseek", {}, 0),
        ("deepseek", {"preset": None, "provider": "openai_compatible"}, 1),
    ],
)
@pytest.mark.parametrize("step", [ALLOWED, CallTools(("Verdict", {"verdict": "allowed"}))])
async def test_a_call_that_cannot_be_forced_is_asked_for(caller, name, changes, refused, step):
    async with serving(name) as llm:
        llm.script(step)
        config = config_for(name, llm, **changes)
        reply = await ask(caller, config, tools=FORM.tools, must_call=True)

    assert FORM.read(reply.completion) == Verdict(verdict="allowed")
    assert len(llm.refusals) == refused
    assert llm.requests[-1].last_user_text.endswith("Answer by calling the tool Verdict.")
