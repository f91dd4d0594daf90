"""Her own chat, ignored events and one-time codes are in no table."""

import pytest

from tests.support.commerce.own_number.private_contacts import SECRET, tables_with
from tests.support.fakes.waha_webhooks import CUSTOMER, SHOP, Webhooks, signed

HOOKS = Webhooks(engine="GOWS")
OWN_LID = "55500011122@lid"
CODE = "48291377"
OTP = f"Kode OTP Anda:\n{CODE}. JANGAN BERIKAN kode ini."


async def receive(env, *webhooks):
    await env.deliver(*webhooks)
    await env.drain()


@pytest.mark.quick
@pytest.mark.parametrize("chat", [SHOP, OWN_LID])
async def test_her_own_chat_is_stored_by_no_route(own_number, gows, chat):
    await own_number.db.execute("UPDATE channels SET ai_mode = NULL")
    gows.lids[OWN_LID] = SHOP
    note = HOOKS.payload(SECRET, chat=chat, from_me=True)
    gows.remember(chat, note)
    gows.remember(CUSTOMER, HOOKS.payload("terlewat"))

    await receive(
        own_number,
        HOOKS.event("message.any", note),
        HOOKS.event("message.any", note, me=None),
        HOOKS.edited("NOTE", SECRET, chat=chat, from_me=True),
        HOOKS.reaction("NOTE", SECRET, chat=chat, from_me=True),
        HOOKS.event("message.revoked", {"before": note}),
        HOOKS.session_status(),
    )

    assert await tables_with(own_number.db, SECRET) == []
    assert await own_number.count("messages") == await own_number.count("customers") == 1


async def test_the_history_skips_the_hidden_address_that_the_session_names(own_number, gows):
    gows.sessions["default"].me_lid = OWN_LID
    gows.remember(OWN_LID, HOOKS.payload(SECRET, chat=OWN_LID, from_me=True))
    await receive(own_number, HOOKS.session_status())
    assert await tables_with(own_number.db, SECRET) == []


async def test_gows_shows_her_hidden_address_as_the_sender(own_number):
    note = HOOKS.payload(SECRET, chat=OWN_LID, from_me=True)
    note["_data"]["Info"]["Sender"] = OWN_LID
    await receive(own_number, HOOKS.event("message.any", note))
    assert await tables_with(own_number.db, SECRET) == []


@pytest.mark.quick
async def test_an_ignored_event_keeps_no_body(chat_env):
    kinds = ("group", "status", "broadcast")
    await receive(chat_env, *(HOOKS.elsewhere(kind, SECRET) for kind in kinds))
    assert await chat_env.count("inbox_events", "state = 'ignored'") == 3
    assert await tables_with(chat_env.db, SECRET) == []


@pytest.mark.quick
@pytest.mark.parametrize("table", ["channels", "customers"])
async def test_a_code_is_stored_by_no_route(own_number, gows, table):
    [first] = await own_number.hears("halo")
    await own_number.db.execute("UPDATE channels SET ai_mode = NULL")
    await own_number.db.execute(f"UPDATE {table} SET ai_mode = 'assist'")
    gows.remember(CUSTOMER, HOOKS.payload(OTP))

    await receive(
        own_number,
        HOOKS.message(OTP),
        HOOKS.own(OTP),
        HOOKS.message("ini apa?", replyTo={"id": "OLD", "body": OTP}),
        HOOKS.edited(first.native_id, OTP),
        HOOKS.edited("NOT-YET", OTP),
        HOOKS.event("message.ack", HOOKS.payload(OTP, from_me=True)),
        Webhooks(session="unknown").message(OTP),
        HOOKS.session_status(),
    )

    assert await tables_with(own_number.db, CODE) == []
    assert await own_number.count("messages", "body LIKE '%••••••. JANGAN%'") == 4


async def test_a_failed_event_keeps_its_words_but_not_its_code(own_number):
    await own_number.deliver(HOOKS.message(OTP))
    claim = await own_number.claim("inbox.waha")
    handler = own_number.container.messages
    async with handler.uow(own_number.tenant) as uow:
        await handler.give_up(uow, claim, "error")
        await uow.commit()

    await receive(own_number, signed(HOOKS.message(OTP).body[:-9]))
    assert await own_number.count("inbox_events", "state = 'parked' AND body LIKE '%OTP%'") == 2
    assert await tables_with(own_number.db, CODE) == []


async def test_a_number_without_a_mode_keeps_the_code(chat_env):
    await chat_env.hears(OTP)
    assert {"messages", "inbox_events"} <= set(await tables_with(chat_env.db, CODE))


@pytest.mark.parametrize(
    ("mode", "chats"), [pytest.param("answer", 0, marks=pytest.mark.quick), (None, 1)]
)
async def test_a_message_that_whatsapp_withholds_is_no_work(own_number, mode, chats):
    await own_number.db.execute("UPDATE channels SET ai_mode = $1", mode)
    withheld = {"Message": {"placeholderMessage": {"type": 0}}}
    await receive(own_number, HOOKS.message(None, _data=withheld))
    assert await own_number.count("conversations") == chats
