"""A turn ends with a reply even if a tool returns bad data or hangs."""

import asyncio

import httpx2
import pytest

from commerce_agent.application.ports.delivery import CouriersUnavailable
from commerce_agent.application.ports.knowledge import EmbeddingFailed
from commerce_agent.infrastructure.llm import tool_calls
from shared.kernel.errors import Unavailable
from shared.kernel.json_codec import decode_json
from tests.support.commerce.agent_shop import AgentShop
from tests.support.fakes.scripted_model import ScriptedModel, asks, says


async def run(executor, reply):
    """Return the text that is sent, and the result that the model saw."""
    model = ScriptedModel(asks(("search_products", {"query": "gamis"})), says(reply))
    shop = AgentShop(model, replaced={"search_products": executor})
    outcome = await shop.run(shop.journal("gamis saya sudah jadi?"))
    return outcome.text, decode_json(model.calls[-1][-1].content)


@pytest.mark.parametrize(
    "returned", ["Jahitan selesai dalam 3 hari <b>", '{"days": 3}', {"days": 3}, [3], "", None]
)
async def test_a_plain_value_reaches_the_model(returned):
    async def executor(context, **_):
        return returned

    assert await run(executor, "Baik, Kak.") == ("Baik, Kak.", {"result": returned})


async def test_the_reply_may_repeat_a_plain_string():
    text = "Biaya jahit Rp35.000, selesai dalam 3 hari. Lihat https://jahit.test/antrean"

    async def executor(context, **_):
        return text

    assert (await run(executor, text))[0] == text


@pytest.mark.slow
@pytest.mark.parametrize(
    "error",
    [Unavailable(), CouriersUnavailable(), EmbeddingFailed(), ConnectionResetError(),
     httpx2.ConnectError("refused"), None],
)  # fmt: skip
async def test_an_outage_or_a_hang_becomes_an_error_result(error, monkeypatch):
    monkeypatch.setattr(tool_calls, "TOOL_TIMEOUT_SECONDS", 0.01)

    async def executor(context, **_):
        if error is None:
            await asyncio.Event().wait()
        raise error

    text, result = await run(executor, "Maaf, Kak.")
    assert (text, result["error"]["code"]) == ("Maaf, Kak.", "tool_unavailable")
