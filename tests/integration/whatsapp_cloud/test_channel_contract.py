"""The contract of the messenger's channel port, for WAHA, the Cloud API and the simulator."""

from ast import literal_eval
from base64 import b64decode
from dataclasses import replace
from datetime import timedelta
from io import BytesIO
from types import SimpleNamespace

import pytest
import pytest_asyncio
from PIL import Image

from messenger.infrastructure.channels import ChannelClosed, ChannelDirectory
from messenger.infrastructure.sends import SqlSendRepository
from shared.cache.memory import MemoryCache
from shared.channels.capabilities import ChannelKind
from shared.channels.choices import Choice, Choices
from shared.channels.errors import NotSent, SendRefused, SendUnknown
from shared.kernel.ids import new_id
from shared.media.folder import MediaFolder
from shared.media.kinds import image_type
from shared.persistence.database import open_database
from shared.security.crypto import KeyRing
from shared.security.outbound import safe_transport
from tests.support import rows
from tests.support.fakes.fake_waha import FakeWaha, Reset, Status
from tests.support.images import MODULES, QR_FILES, is_8_bit_rgb, modules_of, qr_file

TEMPLATE = {"type": "template", "name": "ready", "language": "id", "components": []}
WITH_SERVER = pytest.mark.parametrize("line", ["waha", "whatsapp_cloud"], indirect=True)


@pytest_asyncio.fixture(loop_scope="session", params=[kind.value for kind in ChannelKind])
async def line(request, test_database, meta, tmp_path):
    """An open channel of each kind, a message for it, and what its customer received."""
    db = test_database
    kind = request.param
    async with (
        FakeWaha(api_key=rows.WAHA_API_KEY) as waha,
        open_database(db.settings) as database,
        safe_transport((waha.host, meta.host)) as transport,
    ):
        tenant = await rows.a_tenant(db)
        if kind == "whatsapp_cloud":
            channel_id = await rows.a_cloud_channel(db, tenant, base_url=meta.url)
        else:
            channel_id = await rows.a_channel(db, tenant, kind=kind, base_url=waha.url)
        conversation = await rows.a_conversation(db, tenant, channel_id)
        question = await rows.an_inbound(db, conversation, native_id="wamid.Q")
        send_id = await rows.a_send(db, conversation, answers=[question])
        media = MediaFolder(tmp_path)
        directory = ChannelDirectory(
            database=database,
            cache=MemoryCache(),
            keys=KeyRing(rows.MASTER_KEY),
            transport=transport,
            call_timeout=timedelta(seconds=10),
            media_from="https://toko.example",
            media=media,
            monotonic=lambda: 0.0,
        )

        async def received():
            """The id and the request or row of each message."""
            simulated = await db.fetch("SELECT * FROM simulator_messages ORDER BY created_at")
            return (
                [(each.native_id, str(each.json)) for each in waha.sent[conversation.address]]
                + [(each.id, str(each.json)) for each in meta.sent]
                + [(row["native_id"], row["body"] + row["content"]) for row in simulated]
            )

        def fail_next_send(fault):
            waha.fault("/api/sendText", fault)
            meta.fault("/messages", fault)

        yield SimpleNamespace(
            db=db,
            media=media,
            directory=directory,
            channel=await directory.open(tenant, channel_id),
            send=await SqlSendRepository(database).load(tenant, send_id),
            received=received,
            fail_next_send=fail_next_send,
        )


async def deliver(line, **changes):
    send = replace(line.send, **changes)
    return await line.channel.send(send, await line.channel.reserve_id(send))


async def test_only_a_send_reaches_the_customer_and_it_returns_the_messages_id(line):
    await line.channel.ready()
    await line.channel.mark_read(line.send)
    await line.channel.typing(line.send, on=True)
    await line.channel.typing(line.send, on=False)
    reserved = await line.channel.reserve_id(line.send)
    assert await line.received() == []

    native_id = await line.channel.send(line.send, reserved)

    [(received_id, message)] = await line.received()
    assert (received_id, "Halo juga" in message) == (native_id, True)
    sent = replace(line.send, reserved_id=reserved)
    found = await line.channel.find(sent, await line.db.fetchval("SELECT platform_now()"), ())
    assert found == (native_id if sent.capabilities.read_back else None)


async def test_another_shops_file_is_neither_sent_nor_linked(line):
    cases = ["{other}/chats/a.png", "{other}/a.png", "{own}/../{other}/a.png"]
    for path in cases:
        path = path.format(own=line.send.tenant_id, other=new_id())
        await line.media.put(path, qr_file("RGB PNG"))

        for kind in ("image", "document"):
            with pytest.raises(SendRefused, match="does not belong"):
                await deliver(line, media={"type": kind, "path": path})

        assert await line.received() == [], path


@WITH_SERVER
async def test_a_qr_code_of_any_mode_and_depth_arrives_in_rgb_with_every_module(line, meta):
    for name in QR_FILES:
        path = f"{line.send.tenant_id}/{name}.{name.split()[-1].lower()}"
        await line.media.put(path, qr_file(name))

        await deliver(line, media={"type": "image", "path": path})

        if meta.sent:
            data, mimetype = meta.media[meta.sent[-1].json["image"]["id"]]
            assert mimetype == image_type(data), name
            assert (data == qr_file(name)) is (name in ("RGB PNG", "RGB JPEG")), name
        else:
            file = literal_eval((await line.received())[-1][1])["file"]
            data = qr_file(name) if "url" in file else b64decode(file["data"])
        assert is_8_bit_rgb(data), name
        assert modules_of(data) == MODULES, name


@pytest.mark.parametrize("line", ["whatsapp_cloud"], indirect=True)
async def test_a_picture_with_buttons_is_their_header(line, meta):
    image = {"type": "image", "url": "https://toko.example/gamis.jpg"}

    await deliver(line, media=image, choices=Choices((Choice("yes", "Konfirmasi"),)))

    [sent] = (each.json["interactive"] for each in meta.sent)
    assert sent["header"] == {"type": "image", "image": {"link": image["url"]}}
    assert (sent["type"], sent["body"]) == ("button", {"text": line.send.body})


async def test_every_kind_of_content_arrives_as_far_as_the_capabilities_say(line):
    image = BytesIO()
    path = f"{line.send.tenant_id}/chats/menu.webp"
    Image.new("RGB", (4, 4)).save(image, "WEBP")
    await line.media.put(path, image.getvalue())
    choices = Choices((Choice("tombol-a", "A"), Choice("tombol-b", "B")))

    await deliver(line, body="Menu", media={"type": "image", "path": path})
    await deliver(line, media={"type": "location", "latitude": -6.91, "longitude": 107.6})
    await deliver(line, body="Pilih", choices=choices)
    await deliver(line, body="Pesanan siap", media=TEMPLATE)

    picture, location, buttons, template = [message for _, message in await line.received()]
    can = line.send.capabilities
    assert "Menu" in picture
    assert "-6.91" in location
    assert ("Pilih" in buttons, "tombol-b" in buttons) == (True, can.buttons)
    assert ("ready" in template, "Pesanan siap" in template) == (can.templates, not can.templates)


async def test_a_channel_that_is_switched_off_cannot_be_opened(line):
    await line.db.execute("UPDATE channels SET active = false")
    line.directory.forget(line.send.channel_id)
    with pytest.raises(ChannelClosed):
        await line.directory.open(line.send.tenant_id, line.send.channel_id)


@WITH_SERVER
async def test_an_error_says_whether_the_message_may_have_gone_out(line):
    for fault, error in ((Status(429), NotSent), (Status(400), SendRefused)):
        line.fail_next_send(fault)
        with pytest.raises(error):
            await deliver(line)
    with pytest.raises(SendRefused):
        await deliver(line, media={"type": "hologram"})
    assert await line.received() == []

    for fault in (Reset(done=True), Status(502, done=True)):
        line.fail_next_send(fault)
        with pytest.raises(SendUnknown):
            await deliver(line)
    assert len(await line.received()) == 2
