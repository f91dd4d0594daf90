"""A shop connects a reasoning model over REST, and a customer is answered by it."""

import json

import pytest

from tests.support.fakes.fake_llm import CallTools
from tests.support.fakes.model_services import SERVICES, serving
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.servers.stack import a_product
from tests.support.waiting import until

ANSWER = "Kopi Susu Rp18.000 ya kak."


def seller(request):
    return (
        ANSWER if request.tool_results else CallTools(("search_products", {"query": "kopi susu"}))
    )


@pytest.mark.parametrize("name", ["openai", "gemini"])
async def test_a_reasoning_model_serves_a_chat(stack, waha, name):
    async with serving(name) as llm:
        llm.rule = seller
        shop = await stack.a_shop("kopi", waha=waha, products=(a_product("Kopi Susu", 18_000),))
        config = {**SERVICES[name][1], "base_url": llm.openai_url, "api_key": "sk-theirs"}
        await stack.call("PUT", "/v1/llm-configs/kasir", config, key=shop.key)
        await shop.call("PATCH", "", {"llm_config_name": "kasir"})

        await shop.receives(shop.hooks.message("kopi susu berapa kak?"))
        await until(lambda: bool(waha.texts(CUSTOMER)))

    assert (waha.texts(CUSTOMER), llm.refusals) == ([ANSWER], [])
    secret = next(iter(llm.service.issued.values()))
    journal = "SELECT string_agg(body::text, '') FROM turn_steps WHERE tenant_id = $1"
    assert secret in await stack.database.fetchval(journal, shop.id)

    sent = "SELECT id FROM sends WHERE tenant_id = $1 AND state = 'sent'"
    await until(lambda: stack.database.fetchval(sent, shop.id))
    [conversation] = await shop.conversations()
    bubble = await stack.database.fetchval(sent, shop.id)
    why = await shop.call("GET", f"/conversations/{conversation['id']}/messages/{bubble}/why")
    assert "search_products" in json.dumps(why)
    assert secret not in json.dumps(why)
