"""A shop that was not set up in the console is asked once whether to forget quiet chats."""

from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.console import owner as owner

URL = "/console/settings/quiet-chats"


async def test_home_asks_once(work, http, owner, gateway_db, shop):
    await work.chat()
    assert URL not in await text_of(http, "/console/home", owner)
    await gateway_db.execute("UPDATE channels SET ai_mode = 'assist' WHERE tenant_id = $1", shop.id)
    _, agent = await console_member(gateway_db, shop, "agent")
    assert URL not in await text_of(http, "/console/home", agent)
    assert URL in await text_of(http, "/console/home", owner)

    await http.post(URL, data={"forgets": "true"}, headers=owner)

    assert URL not in await text_of(http, "/console/home", owner)
    assert URL in await text_of(http, "/console/ai", owner)
    assert await work.must("GET", "/chat-retention") == {"forgets_quiet_chats": True}


async def test_a_program_switches_it_on(work):
    assert await work.must("GET", "/chat-retention") == {"forgets_quiet_chats": False}
    await work.must("PUT", "/chat-retention", {"forgets_quiet_chats": True})
    assert await work.must("GET", "/chat-retention") == {"forgets_quiet_chats": True}
