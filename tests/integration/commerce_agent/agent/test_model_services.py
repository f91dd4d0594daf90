"""Whole turns against servers that enforce each provider's documented rules."""

import json
import re
from contextlib import asynccontextmanager
from dataclasses import replace

import pytest

from commerce_agent.application.ports.turns.shop_agent import (
    AgentUnavailable,
    Draft,
    ModelResponseStep,
)
from commerce_agent.infrastructure.persistence.turns import journal_codec
from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from shared.config.settings import LlmSettings
from shared.security.outbound import safe_transport
from tests.support.commerce.agent_shop import AgentShop
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Fault, Raw
from tests.support.fakes.memory_journal import MemoryJournal
from tests.support.fakes.model_services import SERVICES, config_for, serving
from tests.support.fakes.scripted_model import ScriptedModel

SEARCH = CallTools(("search_products", {"query": "kopi"}), ("search_products", {"query": "teh"}))
STOCK = CallTools(("get_product_details", {"product": "p1"}), text="Sebentar")
ANSWER = "Kopi Susu Rp25.000, stok 12."


@asynccontextmanager
async def a_worker(*models):
    """A shop with a factory of its own, so that it has learned nothing from another."""
    settings = LlmSettings(llm_max_retries=0)
    factory = LLMFactory(settings, transport=lambda: safe_transport(["127.0.0.1"]))
    try:
        yield AgentShop(ScriptedModel(), settings=settings, models=models, factory=factory)
    finally:
        await factory.aclose()


def stored(step):
    """The step as another worker reads it from the database."""
    body = json.loads(json.dumps(journal_codec.to_json(step), sort_keys=True))
    return journal_codec.from_json(journal_codec.kind_of(step), body)


def assert_answered(outcome):
    assert isinstance(outcome, Draft)
    assert (outcome.text, outcome.fault) == (ANSWER, None)


@pytest.mark.parametrize("name", SERVICES)
async def test_another_worker_sends_back_what_the_provider_sent_with_its_calls(name):
    async with serving(name) as llm:
        llm.script(SEARCH, Fault(503), STOCK, "Harganya Rp9.000", ANSWER)
        async with a_worker(config_for(name, llm)) as shop:
            journal = shop.journal("ada kopi?")
            with pytest.raises(AgentUnavailable):
                await shop.run(journal)
        llm.requests.clear()
        async with a_worker(config_for(name, llm)) as other:
            assert_answered(await other.run(MemoryJournal(other.turn, map(stored, journal.steps))))

    sent = re.search(r"(encrypted|signature|thought)_[a-z]+\d+", json.dumps(llm.service.issued))[0]
    assert sent in json.dumps(llm.requests[0].body)
    # Claude's thinking is bound to the tools, which change with the conversation's state
    assert [why for why in llm.refusals if "bound to a different" not in why] == []


@pytest.mark.parametrize("name", SERVICES)
async def test_a_fallback_gets_nothing_of_another_provider_and_takes_its_calls(name):
    first = "gemini" if name != "gemini" else "deepseek"
    async with serving(first) as failing, serving(name) as llm:
        failing.script(SEARCH, Fault(503), Fault(503))
        llm.script(STOCK, ANSWER)
        main = replace(config_for(first, failing), fallbacks=(name,))
        async with a_worker(main, config_for(name, llm)) as shop:
            assert_answered(await shop.run(shop.journal("ada kopi?")))

    assert [why for why in llm.refusals if "bound to a different" not in why] == []
    assert not any(f"_{first}" in json.dumps(request.body) for request in llm.requests)


@pytest.mark.parametrize("name", ["gemini", "deepseek"])
async def test_calls_of_another_model_are_accepted_without_a_preset_too(name):
    async with FakeLlm() as failing, serving(name) as llm:
        failing.script(SEARCH, Fault(503), Fault(503))
        llm.script(STOCK, ANSWER)
        main = replace(config_for("ollama", failing), fallbacks=(name,))
        async with a_worker(main, replace(config_for(name, llm), preset=None)) as shop:
            assert_answered(await shop.run(shop.journal("ada kopi?")))

    assert len(llm.refusals) == 1


@pytest.mark.parametrize(
    ("of_message", "of_call"),
    [
        ({}, {"extra_content": {"google": {"thought_signature": "dGFuZGEtc2F0dQ=="}}}),
        ({"reasoning_content": "Lihat katalog dulu."}, {}),
        ({"reasoning_details": [{"type": "reasoning.text", "text": "a\x00b"}]}, {}),
        ({"thinking_blocks": [{"signature": "c2ln"}]}, {"provider_specific_fields": {"a": 1}}),
    ],
)
async def test_any_field_that_comes_with_a_call_goes_back_unchanged(of_message, of_call):
    function = {"name": "search_products", "arguments": '{"query": "kopi"}'}
    call = {"id": "call_a1", "type": "function", "function": function, **of_call}
    message = {"role": "assistant", "content": None, "tool_calls": [call], **of_message}
    async with FakeLlm() as llm:
        llm.script(Raw({"choices": [{"message": message}]}), "Ada kopinya, Kak.")
        async with a_worker(replace(config_for("ollama", llm), preset=None)) as shop:
            journal = shop.journal("ada kopi?")
            await shop.run(journal)

    *_, returned, result = llm.requests[1].messages
    assert (returned, result["tool_call_id"]) == (message, "call_a1")
    spoken = next(step for step in journal.steps if isinstance(step, ModelResponseStep))
    assert spoken.provider_data.isprintable()  # PostgreSQL's JSON takes no NUL


END_USERS = {
    "openai": "safety_identifier",
    "azure": "safety_identifier",
    "claude": "metadata",
    "deepseek": "user_id",
    "groq": "user",
    "openrouter": "user",
}


@pytest.mark.parametrize("name", SERVICES)
async def test_a_provider_knows_each_customer_by_a_pseudonym_in_its_own_field(name):
    async with serving(name) as llm:
        llm.rule = lambda _: "Halo Kak."
        for _ in range(2):
            async with a_worker(config_for(name, llm)) as shop:
                checked = replace(shop.turn.shop, checking_model=name)
                shop.turn = replace(shop.turn, shop=checked)
                await shop.run(shop.journal("halo"))

    assert llm.refusals == []
    fields = set(END_USERS.values())
    first, second, *checks = (
        {field: request.body[field] for field in fields & set(request.body)}
        for request in llm.requests + llm.checks
    )
    assert list(first) == ([END_USERS[name]] if name in END_USERS else [])
    assert checks == [first, second]
    assert (first != second) is (name in END_USERS)
    assert shop.turn.customer_id.hex not in str(second).replace("-", "")
