"""Staff and programs decide the chats that look personal, and start the readings that wait."""

import re

import pytest
import pytest_asyncio

from commerce_agent.application.services.conversations.assisted_chats import may_reach_model
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.app import a_key
from tests.support.gateway.console import console_member
from tests.support.gateway.console import owner as owner
from tests.support.gateway.orders import OrdersApi


async def set_chat(sale, changes):
    await sale.work.db.execute(f"UPDATE conversations SET {changes} WHERE id = $1", sale.chat.id)


async def is_readable(sale, *, is_asked=False):
    async with sale.work.uow(sale.work.shop.id) as uow:
        return await may_reach_model(
            uow, await uow.conversations.get(sale.chat.id), is_asked=is_asked
        )


@pytest_asyncio.fixture(loop_scope="session")
async def assisted(sale):
    await sale.work.db.execute(
        "UPDATE channels SET ai_mode = 'assist' WHERE tenant_id = $1", sale.work.shop.id
    )
    await set_chat(sale, "is_assisted = true, owner = 'paused', waiting_since = now()")
    return sale


@pytest_asyncio.fixture(loop_scope="session")
async def paused(assisted):
    await set_chat(assisted, "personal_since = now() - interval '1 hour', last_message_at = now()")
    return assisted


async def decide(sale, action, member=None):
    return await sale.tap("personal", action, member, chats=[str(sale.chat.id)])


async def test_an_open_order_stands_for_both_sides(assisted):
    assert not await is_readable(assisted)
    await assisted.by_hand()
    assert await is_readable(assisted)


@pytest.mark.quick
async def test_a_paused_chat_is_listed_and_waits_for_no_reply(paused):
    home = await paused.page("/console/home")
    assert "Chats that look personal" in home
    assert "Chats waiting for a person" not in home
    assert "Has new messages" in await paused.page()
    assert not await is_readable(paused, is_asked=True)

    assert await decide(paused, "read") == "done"
    assert await is_readable(paused, is_asked=True)
    assert "Are these chats personal?" not in await paused.page()


@pytest.mark.quick
async def test_only_an_admin_makes_them_private_which_erases_them(paused, shop):
    _, agent = await console_member(paused.work.db, shop, "agent")
    assert await decide(paused, "private", agent) != "done"

    assert [await decide(paused, "private") for _ in range(2)] == ["done", "done"]
    assert await paused.stored("messages", "id") == []
    assert "private" in await paused.stored("customers", "ai_mode")


@pytest.mark.parametrize(
    "scopes", [["conversations:read"], ["conversations:read", "channels:write"]]
)
async def test_a_key_reads_it_only_if_it_may_decide(paused, shop, scopes):
    key = await a_key(paused.work.db, shop, *scopes)
    chats = f"/v1/crm/tenants/{shop.id}/conversations"

    listed = await paused.http.get(chats, headers=key)
    messages = await paused.http.get(f"{chats}/{paused.chat.id}/messages", headers=key)

    may_decide = "channels:write" in scopes
    assert (str(paused.chat.id) in listed.text, messages.is_success) == (may_decide, may_decide)


async def test_a_key_cannot_reveal_it_by_changing_the_contacts_mode(paused, shop):
    key = await a_key(paused.work.db, shop, "customers:write")
    url = f"/v1/crm/tenants/{shop.id}/customers/{paused.chat.customer_id}"

    answer = await paused.http.patch(url, json={"ai_mode": "answer"}, headers=key)

    assert answer.status_code == 404
    assert None not in await paused.stored("conversations", "personal_since")


async def test_an_agent_sees_it_only_once_it_may_be_read(paused, shop):
    _, agent = await console_member(paused.work.db, shop, "agent")

    async def status():
        return (
            await paused.http.get(f"/console/inbox/{paused.chat.id}", headers=agent)
        ).status_code

    assert await status() == 404
    await decide(paused, "read")
    assert await status() == 200


async def test_an_order_ends_the_pause_and_a_stale_tap_erases_nothing(paused):
    await paused.by_hand()
    assert await decide(paused, "private") == "done"
    await paused.run_tasks()

    assert await paused.stored("conversations", "personal_since") == [None]
    assert await paused.stored("messages", "id")


@pytest.mark.parametrize("has_written", [True, False])
async def test_a_message_that_the_page_lacked_is_not_erased(paused, owner, has_written):
    page = await paused.http.get("/console/proposals", headers=owner)
    shown_until = re.search(r'name="shown_until" value="(.+?)"', page.text)[1]
    if has_written:
        await set_chat(paused, "last_message_at = now()")

    form = {"chats": [str(paused.chat.id)], "shown_until": shown_until}
    assert await paused.tap("personal", "private", **form) == "done"

    assert bool(await paused.stored("messages", "id")) is has_written


@pytest.mark.parametrize("action", ["allow-reading", "make-private"])
async def test_a_program_decides_without_erasing(paused, work, action):
    [chat] = (await work.must("GET", "/personal-chats"))["data"]
    api = OrdersApi(paused.http, work.shop, await a_key(work.db, work.shop))
    await api.ask("POST", f"/personal-chats/{chat['conversation_id']}/{action}", {})

    assert (await work.must("GET", "/personal-chats"))["data"] == []
    assert await paused.stored("messages", "id")


async def test_looking_at_proposals_starts_a_waiting_reading(assisted, work):
    await set_chat(
        assisted, "reading_due_at = now() + '5 hours', last_message_at = now() + '-1 hour'"
    )
    await assisted.page()

    tasks = await assisted.stored("queue_messages", "kind, available_at <= platform_now()")
    assert ("conversation.reading", True) in tasks


async def test_an_open_tab_neither_reads_nor_polls_until_read_now(assisted, owner):
    await assisted.order()
    await set_chat(assisted, "reading_due_at = now() + '5 hours'")
    for path, region in (
        ("proposals", "reading"),
        ("proposals", "rows"),
        ("payments/bank", "bank"),
        (f"inbox/{assisted.chat.id}/upcoming", "upcoming"),
    ):
        page = await assisted.http.get(f"/console/{path}", headers=owner | {"x-region": region})
        assert page.is_success, path
        assert "data-poll" not in page.text
    assert "Read now" in page.text
    assert "conversation.reading" not in await assisted.stored("queue_messages", "kind")

    await assisted.http.post("/console/proposals/read", headers=owner)
    page = await assisted.http.get("/console/proposals", headers=owner | {"x-region": "personal"})
    assert "data-poll" in page.text


async def test_a_later_order_schedules_the_reading_of_a_one_sided_chat(assisted):
    await set_chat(assisted, "inbound_seq = 1, last_message_at = now()")
    await assisted.by_hand()
    await assisted.run_tasks()

    assert await assisted.stored("conversations", "reading_due_at IS NOT NULL") == [True]
