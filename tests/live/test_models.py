"""Hosted models: the calls that a chat and a job need, with short prompts."""

from datetime import timedelta

import pytest
from langchain_core.messages import HumanMessage

from llm_worker.infrastructure.llm.agent_nodes import Route
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.errors import ModelKeyInvalid
from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.llm.probe import round_trip
from llm_worker.infrastructure.llm.structured import OutputSchema
from shared.config.settings import LlmSettings
from shared.security.outbound import safe_transport
from tests.support.fakes.model_services import config_at
from tests.support.live.accounts import MODELS
from tests.support.llm.model_calls import Text

pytestmark = pytest.mark.parametrize("account", MODELS, indirect=True)


@pytest.fixture
async def caller(account):
    settings = LlmSettings(openai_api_key=None, anthropic_api_key=None)
    factory = LLMFactory(settings, transport=lambda: safe_transport(account.hosts), environment={})
    yield ModelCaller(factory, CircuitBreakerRegistry(), settings)
    await factory.aclose()


def config(account, key=None):
    changes = {"model": account.model, "api_key": key or account.key, "max_tokens": 1024}
    return config_at(account.provider, account.url, **changes)


async def ask(caller, config, question, **options):
    limits = {"deadline": timedelta(minutes=1), "chat": False, "max_retries": 0}
    return await caller.call_recorded([config], [HumanMessage(question)], **limits, **options)


@pytest.mark.quick
async def test_a_tool_is_called_and_its_result_is_read(caller, account):
    *_, call, answer = await round_trip(caller, config(account))

    assert (call.outcome, answer.outcome) == ("ok", "ok")


async def test_a_text_is_streamed_and_its_tokens_are_counted(caller, account):
    stream = Text()
    attempts = []

    reply = await ask(caller, config(account), "Say hello.", stream=stream, attempts=attempts)

    assert stream.texts[-1].strip() == reply.message.text
    assert min(attempts[-1].tokens_in, attempts[-1].tokens_out) > 0


async def test_a_form_is_filled_in(caller, account):
    form = OutputSchema(Route)
    _, question = form.question("", "Choose an agent for: Good morning!", in_words=True)

    reply = await ask(caller, config(account), question.text, tools=form.tools, by_schema=True)

    assert form.read(reply.completion).agent in ("main", "followup")


async def test_a_wrong_key_is_told_apart(caller, account):
    with pytest.raises(ModelKeyInvalid):
        await ask(caller, config(account, account.wrong_key), "Say hello.")
