"""Processes are killed at the worst moments; the customer notices nothing, or waits a little.

Each test has a stack of its own. The ledgers of the fake model and the fake WAHA say what really
left, the database what was kept.
"""

import pytest

from tests.support.fakes.fake_llm import CallTools, FakeLlm, Hang, LlmRequest, Say
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.fake_waha import Hang as HangingCall
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.servers.stack import Shop, Stack
from tests.support.waiting import until

ANSWER = "Siap Kak Ani, sudah dicatat."


@pytest.fixture
def stack(own_stack: Stack) -> Stack:
    return own_stack


async def test_a_worker_killed_after_a_tools_effect_does_it_once(
    stack: Stack, llm: FakeLlm, waha: FakeWaha
) -> None:
    shop = await stack.a_shop("kopi", llm=llm, waha=waha)
    llm.script(CallTools(("update_customer_profile", {"name": "Ani"})), Hang())
    await shop.receives(shop.hooks.message("nama saya Ani"))
    await until(lambda: len(llm.requests) == 2)  # the effect has committed, the answer hangs
    stack.kill("commerce-agent")
    llm.rule = lambda request: Say(ANSWER)
    stack.start("commerce-agent")
    await _answered_once(shop, waha)
    assert _tools_run(llm.requests[-1]) == ["update_customer_profile"]
    effects = await stack.database.fetchval(
        "SELECT count(*) FROM turn_steps WHERE tenant_id = $1 AND kind = 'tool'", shop.id
    )
    assert effects == 1
    told = await stack.database.fetchval(
        "SELECT count(*) FROM domain_events WHERE tenant_id = $1 AND name LIKE 'customer.%updated'",
        shop.id,
    )
    assert told == 1
    assert await stack.database.fetchval("SELECT name FROM customers") == "Ani"


async def test_a_messenger_killed_after_the_send_finds_it_without_an_echo(
    stack: Stack, llm: FakeLlm, waha: FakeWaha
) -> None:
    shop = await stack.a_shop("kopi", llm=llm, waha=waha)
    llm.rule = lambda request: Say(ANSWER)
    waha.fault("/api/sendText", HangingCall(done=True))
    await shop.receives(shop.hooks.message("halo"))
    await until(lambda: bool(waha.texts(CUSTOMER)))
    stack.kill("messenger")
    stack.start("messenger")
    await _answered_once(shop, waha)


async def test_without_redis_everything_is_answered_all_the_same(
    stack: Stack, llm: FakeLlm, waha: FakeWaha
) -> None:
    shop = await stack.a_shop("kopi", llm=llm, waha=waha)
    llm.rule = lambda request: Say(ANSWER)
    stack.kill_redis()
    await shop.receives(shop.hooks.message("halo"))
    await _answered_once(shop, waha)
    ready = await stack.http.get("/ready")
    assert (ready.status_code, ready.json()["checks"]["cache"]) == (200, "degraded")


# -- what every crash must lead to -------------------------------------------------------------


async def _answered_once(shop: Shop, waha: FakeWaha) -> None:
    async def settled() -> bool:
        left = await shop.stack.database.fetchval("SELECT count(*) FROM queue_messages")
        sent = await shop.stack.database.fetchval("SELECT count(*) FROM sends WHERE state = 'sent'")
        return left == 0 and sent == 1

    await until(settled)
    assert waha.texts(CUSTOMER) == [ANSWER]
    database = shop.stack.database
    assert await database.fetchval("SELECT count(*) FROM sends") == 1
    assert await database.fetchval("SELECT count(*) FROM turns") == 1
    unanswered = "SELECT count(*) FROM messages WHERE answered_how IS DISTINCT FROM 'ai'"
    assert await database.fetchval(f"{unanswered} AND direction = 'in'") == 0


def _tools_run(request: LlmRequest) -> list[str]:
    """The tools whose results this request already carries."""
    return [
        call["function"]["name"]
        for message in request.body["messages"]
        for call in message.get("tool_calls") or ()
    ]
