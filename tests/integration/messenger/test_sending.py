"""One bubble after the other: order, pace, manners, ids, answers of all engines."""

import itertools
from base64 import b64encode
from datetime import timedelta

import pytest

from commerce_agent.application.services.inbound.attachments import store_attachment
from shared.kernel.ids import new_id
from shared.media.folder import MediaFolder
from tests.support import rows
from tests.support.fakes.fake_waha import Delay
from tests.support.fakes.waha_webhooks import CUSTOMER, ENGINES
from tests.support.images import qr_file
from tests.support.messenger import SenderEnv

OTHER = "6281230000002@c.us"


@pytest.mark.quick
async def test_a_bubble_is_sent_the_way_a_person_would(sender_env: SenderEnv) -> None:
    message = await rows.an_inbound(sender_env.db, sender_env.conversation, native_id="3EBASK")
    send = await rows.a_send(
        sender_env.db, sender_env.conversation, body="x" * 60, answers=[message]
    )

    await sender_env.work()

    assert sender_env.waha.paths() == [
        "sendSeen", "startTyping", "stopTyping", "new-message-id", "sendText",
    ]  # fmt: skip
    assert sender_env.waha.calls[0].json == {
        "session": "default",
        "chatId": CUSTOMER,
        "messageIds": [f"false_{CUSTOMER}_3EBASK"],
    }
    assert sender_env.waha.texts(CUSTOMER) == ["x" * 60]
    (typed,) = sender_env.slept
    assert 60 * 0.03 * 0.8 <= typed <= 60 * 0.03 * 1.2
    row = await sender_env.send(send)
    assert (row["state"], row["claim_no"]) == ("sent", 1)
    assert row["native_id"] == row["reserved_id"] == sender_env.waha.sent[CUSTOMER][0].native_id
    assert row["ended_at"] is not None
    assert await sender_env.queued() == []
    assert await sender_env.events() == ["send.sent"]


async def test_typing_never_takes_longer_than_set(sender_env: SenderEnv) -> None:
    await rows.a_send(sender_env.db, sender_env.conversation, body="x" * 4000)

    await sender_env.work()

    assert sender_env.slept == [5.0]


@pytest.mark.parametrize("engine", ENGINES)
async def test_every_engine_tells_the_id_of_what_was_sent(
    sender_env: SenderEnv, engine: str
) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation)

    await sender_env.work()

    row = await sender_env.send(send)
    assert row["state"] == "sent"
    assert row["native_id"] == sender_env.waha.sent[CUSTOMER][0].native_id
    assert (row["reserved_id"] is None) == (engine == "WEBJS")


async def test_a_quote_of_the_shops_own_message_names_it_as_such(sender_env: SenderEnv) -> None:
    db = sender_env.db
    chat = sender_env.conversation
    await rows.a_send(db, chat, kind="staff", queued=False, state="sent", native_id="3EBSENT")
    await rows.an_inbound(db, chat, native_id="3EBTYPED", direction="out", seq=None)
    for quoted in ("3EBSENT", "3EBTYPED"):
        await rows.a_send(db, chat, kind="staff", reply_to=quoted)

    for jump in (0, 10):
        await db.jump(jump)
        await sender_env.work()

    quotes = [each.json["reply_to"] for each in sender_env.waha.sent[CUSTOMER]]
    assert quotes == [f"true_{CUSTOMER}_3EBSENT", f"true_{CUSTOMER}_3EBTYPED"]


@pytest.mark.quick
async def test_a_quote_a_picture_and_a_place_are_sent_as_such(sender_env: SenderEnv) -> None:
    await rows.a_send(sender_env.db, sender_env.conversation, body="ini", reply_to="3EBASK")
    picture = {"type": "image", "url": "https://cdn.test/kopi.jpg", "mimetype": "image/jpeg"}
    await rows.a_send(sender_env.db, sender_env.conversation, body="Kopi", media=picture)
    place = {"type": "location", "latitude": -6.2, "longitude": 106.8, "title": "Toko"}
    await rows.a_send(sender_env.db, sender_env.conversation, body="", media=place)

    product = {"type": "image", "path": "demo/es kopi.png"}
    await rows.a_send(sender_env.db, sender_env.conversation, body="", media=product)

    for jump in (0, 10, 20, 30):
        await sender_env.db.jump(jump)
        await sender_env.work()

    quote, image, location, ours = sender_env.waha.sent[CUSTOMER]
    gateway = "http://127.0.0.1:8000"
    assert ours.json["file"] == {
        "url": f"{gateway}/media/demo/es%20kopi.png",
        "mimetype": "image/png",
    }
    assert quote.json["reply_to"] == f"false_{CUSTOMER}_3EBASK"
    assert image.kind == "sendImage"
    assert image.json["file"] == {"url": "https://cdn.test/kopi.jpg", "mimetype": "image/jpeg"}
    assert image.json["caption"] == "Kopi"
    assert location.kind == "sendLocation"
    assert (location.json["latitude"], location.json["longitude"]) == (-6.2, 106.8)
    assert location.json["title"] == "Toko"


OPUS = b"OggS\0\x02" + bytes(20) + b"\x01\x13OpusHead\x01\x01"


@pytest.mark.parametrize(
    ("name", "data", "called", "told"),
    [
        ("suara.ogg", OPUS, "sendVoice", {"mimetype": "audio/ogg; codecs=opus", "convert": False}),
        ("lagu.mp3", b"ID3\4\0", "sendVoice", {"mimetype": "audio/mpeg", "convert": True}),
        ("toko.mp4", b"\0\0\0 ftypisom", "sendVideo", {"mimetype": "video/mp4", "convert": False}),
        ("menu.pdf", b"%PDF-1.4", "sendFile", {"mimetype": "application/pdf"}),
        pytest.param(
            "menu.jpg", qr_file("RGB JPEG"), "sendImage", {"mimetype": "image/jpeg"}, id="image"
        ),
    ],
)
async def test_files_of_staff_go_with_their_bytes_as_what_they_are(
    sender_env: SenderEnv, name: str, data: bytes, called: str, told: dict[str, object]
) -> None:
    folder = MediaFolder(sender_env.settings.http.media_dir)
    file = await store_attachment(
        folder, sender_env.conversation.tenant_id, new_id(), data, name=name
    )
    said = "" if file["type"] == "voice" else "Ini kak"
    send = await rows.a_send(
        sender_env.db, sender_env.conversation, body=said, kind="staff", media=file
    )

    await sender_env.work()

    (sent,) = sender_env.waha.sent[CUSTOMER]
    assert sent.kind == called
    assert sent.json == {
        "session": "default",
        "chatId": CUSTOMER,
        "file": {
            "mimetype": told["mimetype"],
            "filename": name,
            "data": b64encode(data).decode(),
        },
        **({"caption": said} if said else {}),
        **({"convert": told["convert"]} if "convert" in told else {}),
    }
    assert (await sender_env.send(send))["state"] == "sent"


async def test_a_file_that_is_gone_fails_and_is_not_sent_as_something_else(
    sender_env: SenderEnv,
) -> None:
    file = {"type": "document", "path": f"{sender_env.conversation.tenant_id}/chats/gone.pdf"}
    send = await rows.a_send(
        sender_env.db, sender_env.conversation, body="Ini kak", kind="staff", media=file
    )

    await sender_env.work()

    assert (await sender_env.send(send))["error_code"] == "media_not_supported"
    assert sender_env.waha.sent[CUSTOMER] == []


async def test_a_reply_whose_picture_is_gone_is_sent_as_text_and_staff_are_told(
    sender_env: SenderEnv,
) -> None:
    image = {"type": "image", "path": f"{sender_env.conversation.tenant_id}/chats/gone.png"}
    send = await rows.a_send(sender_env.db, sender_env.conversation, body="Pindai ini", media=image)

    await sender_env.work()

    assert sender_env.waha.texts(CUSTOMER) == ["Pindai ini"]
    row = await sender_env.send(send)
    assert (row["state"], row["error_code"]) == ("sent", "media_not_supported")
    assert await sender_env.db.fetchval("SELECT attention FROM conversations") == ["not_delivered"]


async def test_an_attachment_nobody_knows_fails_and_frees_the_line(sender_env: SenderEnv) -> None:
    odd = await rows.a_send(sender_env.db, sender_env.conversation, media={"type": "hologram"})
    after = await rows.a_send(sender_env.db, sender_env.conversation, body="lanjut")

    await sender_env.work()
    await sender_env.db.jump(10)
    await sender_env.work()

    assert await sender_env.states(odd, after) == ["failed", "sent"]
    assert (await sender_env.send(odd))["error_code"] == "media_not_supported"


async def test_three_bubbles_keep_their_order(sender_env: SenderEnv) -> None:
    reply = new_id()
    message = await rows.an_inbound(sender_env.db, sender_env.conversation)
    sends = [
        await rows.a_send(
            sender_env.db, sender_env.conversation, body=body, reply_id=reply, answers=[message]
        )
        for body in ("satu", "dua", "tiga")
    ]
    sender_env.waha.fault("/api/sendText", Delay(0.05))

    for jump in (0, 10, 20, 30):
        await sender_env.db.jump(jump)
        await sender_env.work()

    assert sender_env.waha.texts(CUSTOMER) == ["satu", "dua", "tiga"]
    assert await sender_env.states(*sends) == ["sent"] * 3


async def test_send_behind_a_pending_one_waits(sender_env: SenderEnv) -> None:
    """Even where its row was claimed out of order, ``claim_send`` keeps the head of the line."""
    first = await rows.a_send(sender_env.db, sender_env.conversation, body="satu", queued=False)
    second = await rows.a_send(sender_env.db, sender_env.conversation, body="dua")

    await sender_env.work()

    assert await sender_env.states(first, second) == ["pending", "pending"]
    assert sender_env.waha.texts() == []
    (waiting,) = await sender_env.queued()
    assert timedelta(0) < waiting["due_in"] <= timedelta(seconds=1)
    assert waiting["attempts"] == 0


async def test_sends_of_one_number_are_paced(sender_env: SenderEnv) -> None:
    """Five customers at once: each has a place a second or more behind the one before."""
    conversations = [sender_env.conversation] + [
        await rows.a_conversation(
            sender_env.db,
            sender_env.conversation.tenant_id,
            sender_env.conversation.channel_id,
            address=f"62812300010{number:02}@c.us",
        )
        for number in range(4)
    ]
    for conversation in conversations:
        await rows.a_send(sender_env.db, conversation)

    claims = await sender_env.work()

    assert len(sender_env.waha.texts()) == 1
    places = sorted(row["due_in"].total_seconds() for row in await sender_env.queued())
    assert len(places) == 4
    gaps = [later - earlier for earlier, later in itertools.pairwise(places)]
    assert all(0.9 <= gap <= 1.6 for gap in gaps)
    assert claims == 5  # nobody asks twice before its place has come

    await sender_env.db.jump(10)
    await sender_env.work()

    assert len(sender_env.waha.texts()) == 5
    assert await sender_env.queued() == []


async def test_another_number_is_not_slowed(sender_env: SenderEnv) -> None:
    tenant = sender_env.conversation.tenant_id
    channel = await rows.a_channel(
        sender_env.db, tenant, base_url=sender_env.waha.url, session="second"
    )
    customer = sender_env.conversation.customer_id
    other = await rows.a_conversation(sender_env.db, tenant, channel, customer, address=OTHER)
    await sender_env.db.execute(
        "UPDATE channels SET next_send_at = platform_now() + interval '1 hour' WHERE id = $1",
        sender_env.conversation.channel_id,
    )
    await rows.a_send(sender_env.db, sender_env.conversation)
    await rows.a_send(sender_env.db, other, body="dari nomor kedua")

    await sender_env.work()

    assert sender_env.waha.texts() == ["dari nomor kedua"]
    assert sender_env.waha.sent[OTHER][0].session == "second"


async def test_stale_slots_do_not_release_a_burst(sender_env: SenderEnv) -> None:
    """After an hour without a messenger not everything that waited leaves at once."""
    for number in range(3):
        conversation = await rows.a_conversation(
            sender_env.db,
            sender_env.conversation.tenant_id,
            sender_env.conversation.channel_id,
            address=f"62812300020{number:02}@c.us",
        )
        await rows.a_send(
            sender_env.db,
            conversation,
            slot_at=await sender_env.db.fetchval("SELECT platform_now() - interval '5 minutes'"),
        )

    await sender_env.work()

    assert len(sender_env.waha.texts()) == 1


async def test_two_tenants_with_the_same_customer_use_their_own_numbers(
    sender_env: SenderEnv,
) -> None:
    tenant = await rows.a_tenant(sender_env.db)
    channel = await rows.a_channel(
        sender_env.db, tenant, base_url=sender_env.waha.url, session="theirs"
    )
    theirs = await rows.a_conversation(sender_env.db, tenant, channel)
    await rows.a_send(sender_env.db, sender_env.conversation, body="kami")
    await rows.a_send(sender_env.db, theirs, body="mereka")

    await sender_env.work()

    by_session = {sent.session: sent.text for sent in sender_env.waha.sent[CUSTOMER]}
    assert by_session == {"default": "kami", "theirs": "mereka"}


async def test_send_publishes_a_change_notification(sender_env: SenderEnv) -> None:
    await rows.a_send(sender_env.db, sender_env.conversation)
    topic = f"conversation:{sender_env.conversation.tenant_id}:{sender_env.conversation.id}"

    async with sender_env.cache.subscribe(topic) as messages:
        await sender_env.work()
        assert await anext(messages) == b'{"type":"changed"}'
