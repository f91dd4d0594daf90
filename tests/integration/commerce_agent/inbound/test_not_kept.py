"""Her chats with herself and Meta AI, ignored events and one-time codes are in no table."""

import pytest

from tests.support import rows
from tests.support.commerce.own_number.private_contacts import SECRET, tables_with
from tests.support.fakes.waha_webhooks import CUSTOMER, SHOP, Webhooks, as_waha_names, signed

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


@pytest.mark.parametrize(
    ("engine_name", "chat"),
    [
        pytest.param("GOWS", "867051314767696@bot", marks=pytest.mark.quick),
        ("GOWS", "13135550002@c.us"),
        ("NOWEB", "1061492271844689@bot"),
    ],
)
async def test_her_chat_with_a_bot_is_stored_by_no_route(own_number, gows, engine_name, chat):
    await own_number.db.execute("UPDATE channels SET ai_mode = NULL")
    hooks = Webhooks(engine=engine_name)
    gows.remember(as_waha_names(chat), hooks.payload(SECRET, chat=chat))

    await receive(
        own_number,
        hooks.own(SECRET, chat=chat),
        hooks.message(SECRET, chat=chat),
        hooks.edited("REPLY", SECRET, chat=chat),
        hooks.reaction("REPLY", SECRET, chat=chat, from_me=True),
        hooks.session_status(),
    )

    assert await tables_with(own_number.db, SECRET) == []
    assert await own_number.count("customers") == 0


async def test_what_a_bot_says_in_a_customers_chat_is_not_her_message(own_number):
    reply = HOOKS.payload(SECRET)
    reply["_data"]["Info"]["Sender"] = "867051314767696@bot"
    await receive(own_number, HOOKS.event("message.any", reply))
    assert await tables_with(own_number.db, SECRET) == []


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
@pytest.mark.parametrize("mode", ["assist", None])
async def test_a_code_is_stored_by_no_route(own_number, gows, mode):
    [first] = await own_number.hears("halo")
    await own_number.db.execute("UPDATE channels SET ai_mode = $1", mode)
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


@pytest.mark.quick
async def test_a_message_that_whatsapp_withholds_is_no_work(chat_env):
    withheld = {"Message": {"placeholderMessage": {"type": 0}}}
    await receive(chat_env, HOOKS.message(None, _data=withheld))
    assert await chat_env.count("conversations") == 0


async def test_a_simulator_cannot_write_as_a_real_customer(own_number):
    await own_number.hears("halo")
    real = await rows.a_channel(own_number.db, own_number.tenant, session="real")
    chat = await own_number.conversation()
    await rows.a_conversation(own_number.db, own_number.tenant, real, chat["customer_id"])
    await own_number.db.execute(
        "UPDATE channels SET kind = 'simulator', base_url = NULL WHERE id <> $1", real
    )

    await receive(own_number, HOOKS.message(SECRET), HOOKS.own(SECRET))

    assert await tables_with(own_number.db, SECRET) == []
