"""A private contact: nothing is kept, read or sent, under either of their addresses."""

import time
from datetime import timedelta
from functools import partial

import pytest

from ai_platform.audit.audit import audit_database
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.follow_ups.follow_up_service import FollowUpService
from commerce_agent.application.services.notifications.orders import send_notification
from commerce_agent.domain.entities.customer import ContactIsPrivate
from commerce_agent.domain.entities.proposals.content import ProposedReply
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.waha.errors import WahaUnavailable
from tests.support import rows
from tests.support.commerce.own_number.private_contacts import (
    SECRET,
    contact_modes,
    make_private,
    tables_with,
)
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhooks, file

HOOKS = Webhooks(engine="GOWS")
HIDDEN = "123456789012345@lid"
BUYER = "6281230000002@c.us"
PHOTO_AT = "/api/files/default/photo.jpg"
PHOTO = (b"\xff\xd8\xff\xe0 a photo", "image/jpeg")


async def receive(chat_env, *webhooks, **options):
    await chat_env.deliver(*webhooks, **options)
    await chat_env.db.execute("UPDATE queue_messages SET available_at = platform_now()")
    return await chat_env.drain()


async def assert_at_rest(chat_env):
    await chat_env.drain()
    await chat_env.all_sent()
    async with chat_env.db.admin() as connection:
        assert await audit_database(connection, settled=True) == []


@pytest.mark.quick
async def test_nothing_of_a_private_chat_is_kept(waha_env):
    chat_env = waha_env.chat_env
    waha_env.waha.files[PHOTO_AT] = PHOTO
    [earlier] = await chat_env.hears("halo")
    await make_private(chat_env)
    events = await chat_env.count("domain_events")
    download = {"imageMessage": {"mimetype": "image/jpeg", "caption": SECRET}}

    await receive(
        chat_env,
        HOOKS.message(SECRET, media=file()),
        HOOKS.own(SECRET, media=file()),
        HOOKS.message(SECRET, chat=HIDDEN, alternate=CUSTOMER),
        HOOKS.message(SECRET, chat="120363000000000001@g.us"),
        HOOKS.edited(earlier.native_id, SECRET),
        HOOKS.edited("NOT-YET", SECRET),
        HOOKS.reaction(earlier.native_id, SECRET),
        HOOKS.revoked("NOT-YET"),
        HOOKS.ack("NOT-YET"),
        HOOKS.engine_event("events.Message", "NOT-YET", Message=download),
        HOOKS.event("message.any", {"from": CUSTOMER, "body": SECRET}),
        Webhooks(session="unknown").message(SECRET),
    )

    assert await tables_with(chat_env.db, SECRET) == []
    assert await tables_with(chat_env.db, "NOT-YET") == []
    assert (waha_env.files(), waha_env.waha.calls) == ([], [])
    assert await chat_env.count("domain_events") == events
    assert await chat_env.count("turns") == 0
    await assert_at_rest(chat_env)

    await receive(chat_env, HOOKS.message("ada kopi", chat=BUYER))
    assert await chat_env.bubbles() == ["Jawaban untuk: ada kopi"]
    assert "messages" in await tables_with(chat_env.db, "ada kopi")


async def test_a_typed_number_stays_private_under_a_bare_hidden_address(waha_env):
    await make_private(waha_env.chat_env)
    waha_env.waha.lids[HIDDEN] = CUSTOMER
    waha_env.waha.sessions["default"].status = "STARTING"  # which refuses the lookup
    await receive(waha_env.chat_env, HOOKS.message(SECRET, chat=HIDDEN))
    assert await waha_env.chat_env.count("messages") == 0

    waha_env.waha.sessions["default"].status = "WORKING"
    await receive(waha_env.chat_env)
    assert await tables_with(waha_env.chat_env.db, SECRET) == []


async def test_it_holds_on_another_number(chat_env):
    await make_private(chat_env)
    other = await rows.a_channel(chat_env.db, chat_env.tenant, name="Kedua", session="kedua")
    await receive(chat_env, Webhooks(session="kedua").message(SECRET), channel=other)
    assert await chat_env.count("inbox_events", "reason = 'private' AND body = ''") == 1
    assert await chat_env.count("conversations") == 0


async def test_a_parked_event_of_a_customer_stays_readable(chat_env):
    await make_private(chat_env)
    await receive(chat_env, Webhooks(session="unknown").message("ada kopi", chat=BUYER))
    assert await tables_with(chat_env.db, "ada kopi") == ["inbox_events"]


async def test_a_queued_download_is_not_made(waha_env):
    chat_env = waha_env.chat_env
    waha_env.waha.files[PHOTO_AT] = PHOTO
    await chat_env.deliver(HOOKS.message("foto", media=file()))
    await chat_env.do(await chat_env.claim("inbox.waha"))
    await make_private(chat_env)
    await assert_at_rest(chat_env)
    assert (waha_env.files(), await waha_env.kept()) == ([], {"problem": "private"})


@pytest.mark.quick
async def test_a_turn_in_flight_and_a_queued_reply_send_nothing(chat_env):
    await receive(chat_env, HOOKS.message("satu"))
    await chat_env.hears("dua")
    barrier = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim("conversation.turn"))
    await barrier.entered()
    await make_private(chat_env)
    barrier.go_on()
    await turn
    await receive(chat_env)

    assert await chat_env.bubbles() == []
    assert await chat_env.answered() == {"satu": "refused", "dua": "refused"}
    assert (await chat_env.conversation())["status"] == "resolved"
    await assert_at_rest(chat_env)


async def test_a_message_that_the_messenger_puts_back_is_not_claimed_again(chat_env):
    await receive(chat_env, HOOKS.message("halo"))
    send = await chat_env.db.fetchval("SELECT id FROM sends")
    assert await chat_env.claim_send(send) == "claimed"
    await make_private(chat_env)
    await chat_env.db.execute("UPDATE sends SET state = 'pending'")
    assert await chat_env.claim_send(send) == "cancelled"
    await assert_at_rest(chat_env)


@pytest.mark.quick
async def test_staff_are_refused_and_an_automatic_message_is_dropped(chat_env):
    await chat_env.hears("halo")
    await make_private(chat_env)
    chat = await chat_env.conversation_id()
    for send in (chat_env.people.send_as_staff, chat_env.people.send_notification):
        with pytest.raises(ContactIsPrivate):
            await send(chat_env.tenant, chat, SECRET, actor="Rina")
    async with SqlUnitOfWork(chat_env.work.database, chat_env.tenant) as uow:
        await send_notification(uow, await uow.conversations.get(chat), SECRET, [])
        await uow.commit()
    assert await tables_with(chat_env.db, SECRET) == []
    await assert_at_rest(chat_env)


async def test_a_hidden_address_waits_until_it_can_be_looked_up(chat_env):
    await make_private(chat_env)
    chat_env.server.error = WahaUnavailable()
    assert await receive(chat_env, HOOKS.message(SECRET, chat=HIDDEN)) == ["inbox.waha postponed"]

    chat_env.server.error = None
    chat_env.server.lids[HIDDEN] = CUSTOMER
    await receive(chat_env)
    assert await tables_with(chat_env.db, SECRET) == []
    assert await chat_env.count("customer_aliases") == 2


async def test_what_was_stored_under_a_withheld_number_goes_once_it_is_known(chat_env):
    await make_private(chat_env)
    await receive(chat_env, HOOKS.message(SECRET, chat=HIDDEN))
    assert "messages" in await tables_with(chat_env.db, SECRET)

    chat_env.server.lids[HIDDEN] = CUSTOMER
    await receive(chat_env, HOOKS.message(SECRET, chat=HIDDEN))
    assert await tables_with(chat_env.db, SECRET) == []
    assert await chat_env.count("customers") == 1
    await assert_at_rest(chat_env)


async def test_an_older_record_of_the_same_person_becomes_private(chat_env):
    await chat_env.hears("halo")
    chat_env.server.lids[HIDDEN] = CUSTOMER
    await make_private(chat_env, HIDDEN)
    await chat_env.do(await chat_env.claim("channel.repair"))
    await receive(chat_env, HOOKS.message(SECRET))
    assert await chat_env.answered() == {"halo": "refused"}
    await assert_at_rest(chat_env)


async def test_a_contact_stays_private_after_each_erasure(chat_env):
    await receive(chat_env, HOOKS.message(SECRET))
    contact = await make_private(chat_env, erase=True)
    await receive(chat_env, HOOKS.message(SECRET))
    assert await tables_with(chat_env.db, SECRET) == []

    customers = CustomerService(partial(SqlUnitOfWork, chat_env.work.database), utc_now)
    await customers.forget(chat_env.tenant, contact.id)
    await receive(chat_env, HOOKS.message(SECRET))
    assert await tables_with(chat_env.db, SECRET) == []
    assert await tables_with(chat_env.db, "Budi") == []
    await assert_at_rest(chat_env)


async def test_after_an_undo_only_new_messages_are_stored(chat_env):
    contact = await make_private(chat_env)
    missed = HOOKS.message(SECRET, at=time.time())
    await contact_modes(chat_env).set_mode(chat_env.tenant, contact.id, None, actor="Rina")
    await receive(chat_env, missed, headers='{"x-origin": "gap-repair"}')
    await receive(chat_env, HOOKS.message("ada kopi"))
    assert await tables_with(chat_env.db, SECRET) == []
    assert await chat_env.bubbles() == ["Jawaban untuk: ada kopi"]


@pytest.mark.quick
async def test_proposals_and_scheduled_messages_end(chat_env):
    await chat_env.hears("halo")
    tenant = chat_env.tenant
    chat = await chat_env.conversation_id()
    follow_ups = FollowUpService(chat_env.people.uow, chat_env.people.announcements)
    tomorrow = utc_now() + timedelta(days=1)
    await follow_ups.schedule(tenant, chat, "jadi?", send_at=tomorrow, actor="Rina")
    async with chat_env.people.uow(tenant) as uow:
        uow.proposals.add(
            Proposal(
                id=new_id(),
                tenant_id=tenant,
                conversation_id=chat,
                content=ProposedReply(text="halo"),
                quoted_ids=(),
                created_at=utc_now(),
            )
        )
        await uow.commit()
    await chat_env.db.execute("UPDATE conversations SET reading_due_at = $1", tomorrow)

    await make_private(chat_env)

    assert await chat_env.count("proposals", "status = 'withdrawn'") == 1
    assert await chat_env.count("follow_ups", "state = 'cancelled'") == 1
    assert (await chat_env.conversation())["reading_due_at"] is None
