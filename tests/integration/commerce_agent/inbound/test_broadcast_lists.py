"""A message through a broadcast list is context in the private chat in which the phone shows it."""

import time

import pytest

from ai_platform.audit.audit import audit_database
from tests.support.commerce.own_number.broadcast_lists import from_list, to_list
from tests.support.commerce.own_number.private_contacts import make_private, tables_with
from tests.support.fakes.waha_webhooks import CUSTOMER, file

OFFER = "Open PO nastar 85rb"
OTHER = "6281300000002@c.us"
OTHER_LID = "20000000000002@lid"
BOTH = {CUSTOMER: "", OTHER: OTHER_LID}


async def store(env, *webhooks):
    for webhook in webhooks:
        await env.deliver(webhook)
        assert await env.do(await env.claim("inbox.waha")) == "done"


@pytest.mark.quick
async def test_hers_changes_nothing_in_a_chat_that_waits(own_number):
    await own_number.hears("ada nastar?")
    before = await own_number.conversation()

    await store(own_number, *(to_list(OFFER, BOTH, native_id="AC01") for _ in range(2)))

    assert await own_number.conversation() == before
    assert await own_number.count("messages", f"body = '{OFFER}'") == 1
    assert await own_number.count("customers") == 1
    assert await own_number.count("messages", "direction = 'in' AND answered_how IS NULL") == 1


async def test_a_recipient_who_answers_gets_it_with_its_picture(own_number):
    await store(own_number, to_list(OFFER, BOTH, native_id="AC01", media=file()))
    assert await own_number.count("queue_messages") == 0

    await store(
        own_number, own_number.hooks.message("mau 2", chat=OTHER_LID, replyTo={"id": "AC01"})
    )

    rows = await own_number.db.fetch("SELECT body FROM messages ORDER BY received_at")
    assert [row["body"] for row in rows] == [OFFER, "mau 2"]
    assert await own_number.count("messages", f"content #>> '{{quoted,text}}' = '{OFFER}'") == 1
    assert await own_number.count("queue_messages", "kind = 'message.file'") == 1


async def test_her_deletion_reaches_stored_and_held_copies(own_number):
    await own_number.hears("halo")
    deletion = {"after": to_list("", BOTH).json["payload"], "revokedMessageId": "AC01"}
    await store(
        own_number,
        to_list(OFFER, BOTH, native_id="AC01"),
        own_number.hooks.event("message.revoked", deletion),
        own_number.hooks.message("apa itu?", chat=OTHER),
    )
    assert await own_number.count("messages", "revoked_at IS NOT NULL") == 2


async def test_it_is_held_for_a_week(own_number):
    await store(own_number, to_list(OFFER, BOTH))
    assert await tables_with(own_number.db, OFFER) == ["early_events"]
    await own_number.db.execute("UPDATE early_events SET created_at = now() - interval '8 days'")
    await own_number.deliver(own_number.hooks.session_status())
    await own_number.drain()
    assert await tables_with(own_number.db, OFFER) == []


@pytest.mark.quick
async def test_nothing_is_kept_for_a_private_contact(own_number):
    await make_private(own_number)
    await store(own_number, to_list(OFFER, BOTH), from_list(OFFER))
    await make_private(own_number, OTHER)
    assert await tables_with(own_number.db, OFFER) == []


@pytest.mark.quick
async def test_an_incoming_one_is_left_to_her(own_number):
    await own_number.db.execute("UPDATE channels SET ai_mode = $1", "answer")
    await store(
        own_number,
        from_list("telur 5 kg", native_id="AC03", media=file()),
        own_number.hooks.edited("AC03", "telur 6 kg"),
    )

    assert await own_number.count("messages", "body = 'telur 6 kg'") == 1
    assert await own_number.db.fetch("SELECT kind FROM queue_messages") == []
    chat = await own_number.conversation()
    assert (chat["unread"], chat["waiting_since"]) == (1, None)
    async with own_number.db.admin() as connection:
        assert await audit_database(connection, settled=True) == []

    await store(own_number, own_number.hooks.own("siap, 6 kg 168rb", at=time.time() + 30))
    assert (await own_number.conversation())["reading_due_at"] is not None


@pytest.mark.parametrize(("mode", "is_ignored"), [("assist", False), (None, True)])
async def test_a_linked_session_gets_lists_once_it_has_a_mode(own_number, gows, mode, is_ignored):
    session = gows.sessions["default"]
    session.config = {"ignore": {"groups": True, "broadcast": True}}
    await own_number.db.execute("UPDATE channels SET ai_mode = $1", mode)

    await own_number.enqueue("session.check", str(own_number.channel))
    await own_number.drain()

    assert session.config["ignore"] == {"groups": True, "broadcast": is_ignored}


async def test_an_answer_that_overtakes_it_is_read(own_number):
    await own_number.db.execute("UPDATE channels SET ai_mode = 'assist'")
    offer = to_list(OFFER, BOTH)
    await own_number.hears("mau 2")
    assert (await own_number.conversation())["reading_due_at"] is None

    await store(own_number, offer)
    assert (await own_number.conversation())["reading_due_at"] is not None
