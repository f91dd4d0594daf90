"""The agent over HTTP, against servers of both providers' shapes: what it sends is what their APIs
take, also after tools, a repair and a message in between."""

from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import timedelta
from itertools import pairwise
from typing import Any

import pytest
import pytest_asyncio
from pydantic import SecretStr
from yarl import URL

from commerce_agent.application.ports.turns.shop_agent import (
    AgentUnavailable,
    CustomerInfo,
    Draft,
    HistoryMessage,
    ModelResponseStep,
)
from commerce_agent.domain.services.custom_tools import parse_schema
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.custom_tool import CustomTool, ToolDefinition
from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from shared.config.settings import LlmSettings
from shared.kernel.ids import new_id
from shared.kernel.json_codec import encode_json
from shared.security.addresses import AllowedHosts
from shared.security.outbound import safe_transport
from shared.security.transport import CheckedTransport
from tests.support.commerce.agent_shop import AgentShop, a_turn, customer_step
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Fault, Say
from tests.support.fakes.scripted_model import ScriptedModel
from tests.support.llm.providers import KEY, Provider

SEARCH = ("search_products", {"query": "kopi"})


@pytest_asyncio.fixture(loop_scope="session", params=["openai", "anthropic"])
async def provider(request: pytest.FixtureRequest) -> AsyncIterator[Provider]:
    async with FakeLlm() as llm:
        yield Provider(llm, request.param)


@pytest_asyncio.fixture(loop_scope="session")
async def shop(provider: Provider) -> AsyncIterator[AgentShop]:
    settings = LlmSettings(llm_max_retries=0, openai_api_key=SecretStr(KEY))
    factory = LLMFactory(
        settings, transport=lambda: safe_transport([f"127.0.0.1:{provider.llm.port}"])
    )
    at = a_turn().now
    said = (
        HistoryMessage(by="ai", text="Halo!", at=at),
        HistoryMessage(by="customer", text="pagi", at=at),
    )
    yield AgentShop(
        ScriptedModel(),
        turn=a_turn(history=said),
        settings=settings,
        models=(provider.config(),),
        factory=factory,
    )
    await factory.aclose()


async def test_a_custom_tools_schema_is_sent_last_and_unchanged(
    provider: Provider, shop: AgentShop
) -> None:
    days = {"type": "array", "items": {"type": "string", "format": "date"}}
    schema = parse_schema({"type": "object", "properties": {"days": days}})
    definition = ToolDefinition(name="book", description="Book.", url="", parameters=schema)
    tool = CustomTool(id=new_id(), definition=definition, secret_ciphertext=b"")
    provider.llm.script(Say("Halo Kak."), Say("Halo Kak."))

    await shop.run(shop.journal("halo"))
    shop.turn = replace(shop.turn, shop=replace(shop.turn.shop, custom_tools=(tool,)))
    await shop.run(shop.journal("halo"))

    without, with_tool = (request.body for request in provider.llm.requests)
    *built_in, custom = with_tool["tools"]
    assert with_tool | {"tools": built_in} == without
    assert schema in encode_json(custom).decode()


async def test_a_whole_turn_with_tools_and_a_repair(provider: Provider, shop: AgentShop) -> None:
    provider.llm.script(
        CallTools(SEARCH, ("get_product_details", {"product": "p1"}), text="Sebentar"),
        Say("Harganya Rp9.000"),
        Say("Kopi Susu Rp25.000, stok 12."),
    )
    journal = shop.journal("ada kopi?", "yang enak")

    outcome = await shop.run(journal)

    assert isinstance(outcome, Draft)
    assert (outcome.text, outcome.fault) == ("Kopi Susu Rp25.000, stok 12.", None)
    spoken = [step for step in journal.steps if isinstance(step, ModelResponseStep)]
    assert [(step.model, step.tokens_in) for step in spoken] == [("fake-model", 19)] * 3
    for request in provider.llm.requests:
        _check_conversation(request.api, request.body)
        assert {"search_products", "hand_over_to_human"} <= set(request.tool_names)


async def test_a_message_between_a_call_and_its_result(provider: Provider, shop: AgentShop) -> None:
    provider.llm.script(CallTools(SEARCH), Say("Kopi Susu Rp25.000"), Say("Yang dingin Rp25.000"))
    journal = shop.journal("ada kopi?")
    await shop.run(journal)
    journal.record_inbound(customer_step("yang dingin"))

    assert isinstance(await shop.run(journal), Draft)
    _check_conversation(provider.llm.requests[-1].api, provider.llm.requests[-1].body)


async def test_a_prompt_begins_with_the_same_bytes_from_turn_to_turn(provider: Provider) -> None:
    """Tools, shop and rules: providers know them again, whoever writes what and when."""
    factory = LLMFactory(LlmSettings(), transport=lambda: _OwnHosts(provider.llm))
    config = provider.config(base_url=None) if provider.shape == "anthropic" else provider.config()
    first = a_turn(state=ConversationState.BROWSING)
    later = replace(
        first,
        now=first.now + timedelta(days=1, minutes=7),
        history=(HistoryMessage(by="customer", text="ada kopi?", at=first.now),),
        customer=CustomerInfo(name="Sari"),
    )
    for turn, text in ((first, "ada kopi?"), (later, "yang dingin?")):
        provider.llm.script(Say("Sebentar ya, Kak."))
        shop = AgentShop(ScriptedModel(), turn=turn, models=(config,), factory=factory)
        await shop.run(shop.journal(text))
    await factory.aclose()

    one, other = (_beginning(request.api, request.body) for request in provider.llm.requests)
    assert one == other
    assert b"search_products" in one
    assert b"Never mention tools" in one


async def test_a_refused_key_defers_the_turn_and_is_told_to_nobody(
    provider: Provider, shop: AgentShop
) -> None:
    provider.llm.script(Fault(status=401, message="invalid x-api-key"))
    with pytest.raises(AgentUnavailable) as raised:
        await shop.run(shop.journal("halo"))
    assert raised.value.data["cause"] == "model_key_invalid"
    assert KEY not in str(raised.value)


class _OwnHosts(CheckedTransport):
    """Leads every provider's own address to the fake."""

    def __init__(self, llm: FakeLlm) -> None:
        super().__init__(AllowedHosts(["127.0.0.1"]), max_connections=None)
        self._port = llm.port

    def _check(self, address: str) -> URL:
        return URL(address).with_scheme("http").with_host("127.0.0.1").with_port(self._port)


def _beginning(api: str, body: dict[str, Any]) -> bytes:
    """What a provider can know again: for Anthropic up to the mark that it is given."""
    tools = encode_json(body["tools"])
    if api == "anthropic":
        [lasting] = body["system"]
        assert lasting["cache_control"] == body["cache_control"] == {"type": "ephemeral"}
        return tools + encode_json(lasting)
    return tools + body["messages"][0]["content"].encode()


def _check_conversation(api: str, body: dict[str, Any]) -> None:
    """The rules of order that both providers enforce."""
    messages = body["messages"]
    if api == "openai":
        assert messages[0]["role"] == "system"
        messages = messages[1:]
    else:
        assert body["system"]
    assert messages[0]["role"] == "user"
    assert all(message["role"] != "system" for message in messages)
    for before, after in pairwise(messages):
        if api == "anthropic":
            assert before["role"] != after["role"]
        asked = _asked(before)
        if asked and api == "anthropic":
            assert asked <= {block.get("tool_use_id") for block in after["content"]}
        elif asked:
            assert after["role"] == "tool"


def _asked(message: dict[str, Any]) -> set[str]:
    calls = {call["id"] for call in message.get("tool_calls") or ()}
    content = message.get("content")
    blocks = content if isinstance(content, list) else []
    return calls | {block["id"] for block in blocks if block.get("type") == "tool_use"}
