"""Storing what customers write: once, in order, in the right conversation."""

import asyncio
import time
from datetime import UTC, datetime, timedelta

import pytest

from shared.kernel.tasks import Queue
from shared.waha.errors import WahaUnavailable
from tests.support import rows
from tests.support.commerce.chat import ChatEnv, open_chat_env
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhooks, file, new_native_id, signed
from tests.support.servers.postgres import TestDatabase

OTHER = "6281230000002@c.us"


@pytest.mark.quick
async def test_a_message_is_stored_and_schedules_one_turn(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")

    message = (await chat_env.db.fetch("SELECT * FROM messages"))[0]
    conversation = await chat_env.conversation()
    assert (message["body"], message["direction"], message["seq"]) == ("halo", "in", 1)
    assert message["answered_how"] is None
    assert (conversation["inbound_seq"], conversation["owner"]) == (1, "ai")
    assert conversation["first_unanswered_at"] is not None
    assert await chat_env.count("queue_messages", "kind = 'conversation.turn'") == 1
    assert await chat_env.count("queue_messages", "kind = 'inbox.waha'") == 0
    assert await chat_env.db.fetchval("SELECT state FROM inbox_events") == "stored"
    customer = (await chat_env.db.fetch("SELECT phone FROM customers"))[0]
    assert customer["phone"] == "+6281230000001"


async def test_somebody_we_wrote_to_first_is_called_what_they_say_and_our_name_is_not_theirs(
    chat_env: ChatEnv,
) -> None:
    await chat_env.deliver(chat_env.hooks.own("Pesanan siap kak"))
    await chat_env.do(await chat_env.claim("inbox.waha"))
    assert await chat_env.db.fetchval("SELECT name FROM customers") is None

    await chat_env.deliver(Webhooks(push_name="Siti").message("oke"))
    await chat_env.do(await chat_env.claim("inbox.waha"))
    assert await chat_env.db.fetchval("SELECT name FROM customers") == "Siti"

    await chat_env.db.execute("UPDATE customers SET name = 'Bu Siti', version = version + 1")
    await chat_env.hears("halo lagi")
    assert await chat_env.db.fetchval("SELECT name FROM customers") == "Bu Siti"


async def test_turn_waits_for_a_pause_up_to_the_maximum_delay(
    test_database: TestDatabase,
) -> None:
    async with open_chat_env(
        test_database, message_buffer_initial_delay=2, message_buffer_max_delay=10
    ) as chat_env:
        start = datetime.now(UTC)
        await chat_env.db.freeze(start)
        await chat_env.hears("satu")
        assert await _seconds_until_due(chat_env) == 2
        await chat_env.db.freeze(start + timedelta(seconds=9.5))
        await chat_env.deliver(chat_env.hooks.message("dua"))
        await chat_env.do(await chat_env.claim("inbox.waha"))
        assert await _seconds_until_due(chat_env) == 0.5


async def _seconds_until_due(chat_env: ChatEnv) -> float:
    seconds = await chat_env.db.fetchval(
        "SELECT extract(epoch FROM available_at - platform_now())::float8 FROM queue_messages"
        " WHERE kind = 'conversation.turn'"
    )
    assert isinstance(seconds, float)
    return seconds


@pytest.mark.quick
async def test_one_message_delivered_five_times_under_other_webhook_ids_is_stored_once(
    chat_env: ChatEnv,
) -> None:
    native_id = new_native_id()
    at = time.time()
    deliveries = [
        chat_env.hooks.message("halo", native_id=native_id, at=at, event=event)
        for event in ("message", "message.any", "message.any", "message", "message.any")
    ]
    await chat_env.deliver(*deliveries)
    claims = await chat_env.work.queue.claim(Queue.CRM_TASKS, 10, wait=timedelta(0))
    await asyncio.gather(*(chat_env.do(claim) for claim in claims))

    assert await chat_env.count("messages") == 1
    assert await chat_env.count("message_anomalies") == 0
    assert (await chat_env.conversation())["inbound_seq"] == 1
    states = await chat_env.db.fetch("SELECT state, reason FROM inbox_events ORDER BY state")
    assert sorted((row["state"], row["reason"]) for row in states) == sorted(
        [("ignored", "duplicate")] * 4 + [("stored", None)]
    )


async def test_the_same_id_from_another_sender_is_an_anomaly_and_changes_nothing(
    chat_env: ChatEnv,
) -> None:
    native_id = new_native_id()
    await chat_env.deliver(chat_env.hooks.message("halo", native_id=native_id))
    await chat_env.do(await chat_env.claim("inbox.waha"))
    await chat_env.deliver(chat_env.hooks.message("bayar ke sini", native_id=native_id, chat=OTHER))
    await chat_env.do(await chat_env.claim("inbox.waha"))

    assert await chat_env.count("messages") == 1
    assert await chat_env.db.fetchval("SELECT reason FROM message_anomalies") == "other_sender"
    assert await chat_env.count("conversations") == 1
    assert (await chat_env.conversation())["inbound_seq"] == 1


async def test_the_same_id_with_other_content_is_an_anomaly_and_changes_nothing(
    chat_env: ChatEnv,
) -> None:
    native_id = new_native_id()
    await chat_env.deliver(
        chat_env.hooks.message("halo", native_id=native_id),
        chat_env.hooks.message("bukan halo", native_id=native_id),
    )
    await chat_env.drain()

    assert list(await chat_env.answered()) == ["halo"]
    assert await chat_env.db.fetchval("SELECT reason FROM message_anomalies") == "other_content"
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]


async def test_an_edited_message_that_comes_again_is_a_duplicate(chat_env: ChatEnv) -> None:
    native_id = new_native_id()
    first = chat_env.hooks.message("kopi", native_id=native_id)
    again = chat_env.hooks.message("kopi", native_id=native_id, event="message")
    await chat_env.deliver(first, chat_env.hooks.edited(native_id, "teh"), again)
    await chat_env.drain()

    assert await chat_env.count("message_anomalies") == 0
    assert list(await chat_env.answered()) == ["teh"]


async def test_order_is_whatsapps_time_then_arrival(chat_env: ChatEnv) -> None:
    now = int(time.time())
    await chat_env.deliver(
        chat_env.hooks.message("ketiga", at=now - 5),
        chat_env.hooks.message("kedua", at=now - 6),
        chat_env.hooks.message("pertama", at=now - 60),
        chat_env.hooks.message("keempat", at=now - 5),
    )
    await chat_env.drain()

    assert chat_env.agent.seen[-1] == ["pertama", "kedua", "ketiga", "keempat"]


async def test_groups_status_newsletters_and_broadcasts_are_ignored_with_their_reason(
    chat_env: ChatEnv,
) -> None:
    chats = ("12036302@g.us", "status@broadcast", "12036304@newsletter", "12036303@broadcast")
    await chat_env.deliver(*(chat_env.hooks.message("promo", chat=chat) for chat in chats))
    await chat_env.drain()

    found = await chat_env.db.fetch("SELECT state, reason FROM inbox_events ORDER BY sequence")
    assert [(row["state"], row["reason"]) for row in found] == [
        ("ignored", "group"),
        ("ignored", "status"),
        ("ignored", "newsletter"),
        ("ignored", "broadcast"),
    ]
    assert await chat_env.count("conversations") == 0
    assert await chat_env.count("customers") == 0


async def test_unreadable_events_are_parked_without_blocking_others(chat_env: ChatEnv) -> None:
    await chat_env.deliver(
        signed(b"\x00\xff"), signed(b'{"event": 1}'), chat_env.hooks.message("halo")
    )
    await chat_env.drain()

    found = await chat_env.db.fetch("SELECT state, reason FROM inbox_events ORDER BY sequence")
    assert [(row["state"], row["reason"]) for row in found] == [
        ("parked", "unreadable"),
        ("parked", "unreadable"),
        ("stored", None),
    ]
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]


async def test_an_encryption_stub_is_stored_and_never_answered(chat_env: ChatEnv) -> None:
    await chat_env.deliver(chat_env.hooks.stub())
    await chat_env.drain()

    assert await chat_env.db.fetchval("SELECT answered_how FROM messages") == "nothing_to_answer"
    assert chat_env.agent.turns == []
    assert await chat_env.count("queue_messages") == 0


async def test_a_message_older_than_two_hours_is_recovered_and_never_answered(
    chat_env: ChatEnv,
) -> None:
    await chat_env.deliver(chat_env.hooks.message("kemarin", at=time.time() - 7300))
    await chat_env.drain()

    message = (await chat_env.db.fetch("SELECT recovered, answered_how, seq FROM messages"))[0]
    assert (message["recovered"], message["answered_how"], message["seq"]) == (
        True,
        "recovered",
        None,
    )
    assert chat_env.agent.turns == []
    assert await chat_env.bubbles() == []


async def test_a_picture_a_pin_and_a_contact_card_are_read_as_descriptions(
    chat_env: ChatEnv,
) -> None:
    await chat_env.deliver(
        chat_env.hooks.message("bukti transfer", media=file(filename="a].jpg")),
        chat_env.hooks.location(),
        chat_env.hooks.contact("Ani", "+62 811"),
    )
    await chat_env.drain()

    assert sorted(chat_env.agent.seen[-1]) == [
        "[contact card: Ani +62 811]",
        "[location: Monas Jakarta (-6.2, 106.8)]",
        "[picture: a).jpg] bukti transfer",
    ]


async def test_a_hidden_sender_with_known_alternate_is_one_customer_and_one_message(
    chat_env: ChatEnv,
) -> None:
    native_id = new_native_id()
    lid = "99887766554433@lid"
    twin = chat_env.hooks.message("halo", chat=lid, native_id=native_id, alternate=CUSTOMER)
    await chat_env.deliver(twin, chat_env.hooks.message("halo", native_id=native_id))
    await chat_env.drain()

    assert await chat_env.count("messages") == 1
    assert await chat_env.count("customers") == 1
    assert await chat_env.count("message_anomalies") == 0
    aliases = await chat_env.db.fetch("SELECT address FROM customer_aliases ORDER BY address")
    assert [row["address"] for row in aliases] == [CUSTOMER, lid]
    assert (await chat_env.conversation())["address"] == CUSTOMER
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]
    assert chat_env.server.asked == []


async def test_an_unknown_hidden_sender_is_looked_up_once_outside_the_transaction(
    chat_env: ChatEnv,
) -> None:
    lid = "99887766554433@lid"
    chat_env.server.lids[lid] = CUSTOMER
    await chat_env.hears("halo")
    await chat_env.hears("ini saya juga", chat=lid)
    await chat_env.hears("lagi", chat=lid)

    assert chat_env.server.asked == [lid]
    assert await chat_env.count("customers") == 1
    assert await chat_env.count("conversations") == 1
    assert (await chat_env.conversation())["inbound_seq"] == 3


async def test_a_failing_look_up_loses_no_message_and_is_tried_again_later(
    chat_env: ChatEnv,
) -> None:
    lid = "99887766554433@lid"
    chat_env.server.error = WahaUnavailable()
    await chat_env.deliver(chat_env.hooks.message("halo", chat=lid))
    await chat_env.drain()
    assert await chat_env.bubbles() == ["Jawaban untuk: halo"]
    assert await chat_env.count("queue_messages", "kind = 'channel.repair'") == 1

    chat_env.server.error = None
    chat_env.server.lids[lid] = CUSTOMER
    await chat_env.db.jump(120)
    await chat_env.drain()

    assert (await chat_env.conversation())["address"] == CUSTOMER
    assert await chat_env.count("customer_aliases") == 2


async def test_a_customer_whom_staff_added_by_number_is_known_when_they_write(
    chat_env: ChatEnv,
) -> None:
    customer = rows.new_id()
    await rows.insert(
        chat_env.db,
        "customers",
        {"tenant_id": chat_env.tenant, "id": customer, "phone": "+6281230000001", "name": "Ani"},
    )
    await chat_env.hears("halo")

    assert (await chat_env.conversation())["customer_id"] == customer
    assert await chat_env.count("customers") == 1


async def test_two_tenants_with_the_same_customer_never_mix(chat_env: ChatEnv) -> None:
    other = await rows.a_tenant(chat_env.db)
    other_channel = await rows.a_channel(chat_env.db, other)
    native_id = new_native_id()
    await chat_env.deliver(chat_env.hooks.message("untuk toko satu", native_id=native_id))
    await chat_env.deliver(
        Webhooks().message("untuk toko dua", native_id=native_id),
        tenant=other,
        channel=other_channel,
    )
    await chat_env.drain()

    found = await chat_env.db.fetch(
        "SELECT s.tenant_id, s.channel_id, s.body FROM sends s ORDER BY body DESC"
    )
    assert [(row["tenant_id"], row["channel_id"], row["body"]) for row in found] == [
        (chat_env.tenant, chat_env.channel, "Jawaban untuk: untuk toko satu"),
        (other, other_channel, "Jawaban untuk: untuk toko dua"),
    ]
    assert await chat_env.count("customers") == 2
    assert await chat_env.count("message_anomalies") == 0


async def test_the_channel_is_the_one_of_the_session_among_those_with_the_same_secret(
    chat_env: ChatEnv,
) -> None:
    twin = await rows.a_channel(chat_env.db, chat_env.tenant, session="second")
    await rows.a_channel(chat_env.db, chat_env.tenant, session="third", webhook_secret="another")
    await chat_env.deliver(Webhooks(session="second").message("halo"))
    await chat_env.deliver(Webhooks(session="third").message("halo"))
    await chat_env.drain()

    assert await chat_env.db.fetchval("SELECT channel_id FROM messages") == twin
    found = await chat_env.db.fetch("SELECT state, reason FROM inbox_events ORDER BY sequence")
    assert [(row["state"], row["reason"]) for row in found] == [
        ("stored", None),
        ("parked", "no_channel"),
    ]


async def test_a_status_webhook_has_the_server_asked(chat_env: ChatEnv) -> None:
    status = "PASSKEY_REQUIRED"
    chat_env.server.status = status.lower()
    await chat_env.deliver(chat_env.hooks.session_status("FAILED"))
    await chat_env.do(await chat_env.claim("inbox.waha"))
    assert await chat_env.db.fetchval("SELECT state FROM channels") == "working"

    await chat_env.drain()
    assert await chat_env.db.fetchval("SELECT state FROM channels") == status.lower()


async def test_a_session_that_works_again_asks_for_gap_repair(chat_env: ChatEnv) -> None:
    await chat_env.db.execute("UPDATE channels SET state = 'scan_qr_code'")
    await chat_env.deliver(chat_env.hooks.session_status("WORKING"))
    for kind in ("inbox.waha", "session.check"):
        await chat_env.do(await chat_env.claim(kind))

    assert await chat_env.db.fetchval("SELECT state FROM channels") == "working"
    assert await chat_env.count("queue_messages", "kind = 'channel.repair'") == 1


async def test_two_first_messages_of_one_person_at_once_make_one_conversation(
    chat_env: ChatEnv,
) -> None:
    await chat_env.deliver(*(chat_env.hooks.message(f"pesan {n}") for n in range(8)))
    claims = await chat_env.work.queue.claim(Queue.CRM_TASKS, 8, wait=timedelta(0))
    ends = await asyncio.gather(*(chat_env.do(claim) for claim in claims))

    assert set(ends) == {"done"}
    assert await chat_env.count("customers") == 1
    assert await chat_env.count("conversations") == 1
    seqs = await chat_env.db.fetch("SELECT seq FROM messages ORDER BY seq")
    assert [row["seq"] for row in seqs] == [1, 2, 3, 4, 5, 6, 7, 8]
