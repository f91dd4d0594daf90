"""Home of an owner who answers all chats herself."""

import pytest
import pytest_asyncio

from tests.support import rows
from tests.support.gateway.console import owner as owner
from tests.support.gateway.console import text_of
from tests.support.gateway.work import lines_of

HOME = "/console/home"
NEW = "Chats from new numbers"
WAITING = "Chats waiting for a person"


@pytest_asyncio.fixture(loop_scope="session")
async def assisted(work):
    await work.db.execute(
        "UPDATE channels SET ai_mode = 'assist', kind = 'waha', state = 'working'"
        " WHERE tenant_id = $1",
        work.shop.id,
    )
    return work


async def waiting_chat(work, order=None):
    chat = await work.chat(order)
    await rows.an_inbound(work.db, chat)
    await work.db.execute(
        "UPDATE conversations SET is_assisted = true, owner = 'paused',"
        " waiting_since = now() - interval '2 days' WHERE id = $1",
        chat.id,
    )
    return chat


@pytest.mark.quick
async def test_a_stranger_is_listed_but_not_late(http, assisted, owner):
    await waiting_chat(assisted)

    home = await text_of(http, HOME, owner)
    inbox = await text_of(http, "/console/inbox?view=needs_person", owner)

    assert lines_of(home) == {NEW: 1}
    assert "overdue" not in home
    assert "Budi" in inbox
    for mark in ("data-since", 'class="urgent"', "Needs a person"):
        assert mark not in inbox
    listed = await assisted.must("GET", "/conversations?view=needs_person")
    assert len(listed["data"]) == 1


@pytest.mark.parametrize(("content", "line"), [("{}", WAITING), ('{"automatic": "greeting"}', NEW)])
async def test_her_message_makes_a_customer_but_her_phones_greeting_does_not(
    http, assisted, owner, content, line
):
    chat = await waiting_chat(assisted)
    message_id = await rows.an_inbound(assisted.db, chat)
    own = "UPDATE messages SET direction = 'out', content = $2::text::jsonb WHERE id = $1"
    await assisted.db.execute(own, message_id, content)

    assert lines_of(await text_of(http, HOME, owner)) == {line: 1}


async def test_a_customer_with_an_order_can_be_late(http, assisted, owner):
    await waiting_chat(assisted, await assisted.placed())

    home = await text_of(http, HOME, owner)

    assert lines_of(home) == {WAITING: 1}
    assert "1 overdue" in home


async def test_the_help_desk_returns_once_the_ai_answers_one_contact(http, assisted, owner):
    chat = await assisted.ticket()
    shop = assisted.shop.id
    late = "UPDATE tickets SET first_reply_due_at = now() - interval '1 day' WHERE tenant_id = $1"
    await assisted.db.execute(late, shop)
    await assisted.db.execute(
        "UPDATE tenants SET selling = '{}', delivery = '{}' WHERE id = $1", shop
    )
    help_desk = ("Open tickets", '"/console/tickets"', "overdue", "Solved by the AI")

    home = await text_of(http, HOME, owner)
    assert lines_of(home) == {"Things to check": 1}
    assert [each for each in help_desk if each in home] == []
    today = await text_of(http, HOME, owner | {"x-region": "today"})
    assert "Solved by the AI" not in today
    assert "Transfer dua kali" in await text_of(http, "/console/tickets", owner)
    assert "No delivery fee" not in await text_of(http, "/console/health", owner) + home
    assert "Choose what delivery costs" not in await text_of(http, "/console/setup", owner)

    trial = "UPDATE customers SET ai_mode = 'answer' WHERE id = $1"
    await assisted.db.execute(trial, chat.customer_id)

    home = await text_of(http, HOME, owner)
    assert [each for each in help_desk if each not in home] == []
    assert "No delivery fee" in await text_of(http, "/console/health", owner) + home
    assert "Choose what delivery costs" in await text_of(http, "/console/setup", owner)
