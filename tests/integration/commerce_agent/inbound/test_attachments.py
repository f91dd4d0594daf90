"""Files that customers send: fetched from the configured server, kept with the shop's own."""

import json
from functools import partial

import pytest

from commerce_agent.application.ports.channels.files import FileReference
from commerce_agent.application.services.inbound.attachments import AttachmentDownloader
from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.media.folder import MediaFolder
from shared.waha.errors import WahaUnavailable
from tests.integration.commerce_agent.conversations.conftest import House
from tests.support.fake_waha import Status
from tests.support.waha_webhooks import CUSTOMER, file, new_native_id

JPEG = b"\xff\xd8\xff\xe0 a photo"
AT = "/api/files/default/photo.jpg"


async def test_a_picture_is_fetched_once_and_kept_by_what_it_is(house: House) -> None:
    house.waha.files[AT] = (JPEG, "text/html")
    await house.desk.deliver(house.desk.hooks.message("ini", media=file(filename="bukti.png")))
    await house.desk.drain()
    kept = await house.kept()
    assert (kept["type"], kept["mimetype"], kept["size"]) == ("image", "image/jpeg", len(JPEG))
    assert kept["filename"] == "bukti.png"
    assert kept["path"].startswith(f"{house.desk.tenant}/chats/")
    assert (house.folder / kept["path"]).read_bytes() == JPEG
    [message] = await house.desk.db.fetch("SELECT id FROM messages")
    asked = len(house.waha.calls)
    await house.desk.enqueue("message.file", str(message["id"]))
    await house.desk.drain()
    assert len(house.waha.calls) == asked
    changes = "SELECT count(*) FROM domain_events WHERE body->>'change' = 'file'"
    assert await house.desk.db.fetchval(changes) == 1


async def test_what_waha_forgot_is_asked_of_whatsapp_again(house: House) -> None:
    native_id = new_native_id()
    webhook = house.desk.hooks.message("ini", native_id=native_id, media=file())
    again = webhook.json["payload"] | {"media": file(name="again.jpg")}
    house.waha.history[CUSTOMER].append(again)
    house.waha.files["/api/files/default/again.jpg"] = (JPEG, "image/jpeg")
    await house.desk.deliver(webhook)
    await house.desk.drain()
    assert (await house.kept())["size"] == len(JPEG)


async def test_what_nobody_has_and_what_is_no_file_is_said(house: House) -> None:
    await house.desk.deliver(house.desk.hooks.message("ini", media=file()))
    await house.desk.drain()
    assert await house.kept() == {"problem": "file_gone"}
    await house.desk.db.execute("DELETE FROM messages")
    house.waha.files[AT] = (b"MZ\x90\0 a program", "image/jpeg")
    await house.desk.deliver(house.desk.hooks.message("itu", media=file()))
    await house.desk.drain()
    assert await house.kept() == {"problem": "bad_file"}
    assert list(house.folder.iterdir()) == []


async def test_a_server_that_is_away_is_asked_again(house: House) -> None:
    house.waha.files[AT] = (JPEG, "image/jpeg")
    house.waha.fault(AT, Status(503))
    await house.desk.deliver(house.desk.hooks.message("ini", media=file()))
    assert await house.desk.do(await house.desk.claim("inbox.waha")) == "done"
    claim = await house.desk.claim("message.file")
    with pytest.raises(WahaUnavailable):
        await house.desk.do(claim)
    assert await house.kept() is None
    assert await house.desk.do(claim) == "done"
    assert (await house.kept())["type"] == "image"


async def test_a_picture_that_comes_late_is_waited_for_where_the_model_sees(house: House) -> None:
    desk = house.desk
    house.waha.files[AT] = (JPEG, "image/jpeg")
    await desk.db.execute("UPDATE llm_configs SET sees_images = true WHERE name = 'offline'")
    await desk.deliver(desk.hooks.message("ini", media=file()))
    assert await desk.do(await desk.claim("inbox.waha")) == "done"
    assert await desk.do(await desk.claim("conversation.turn")) == "postponed"
    assert await desk.do(await desk.claim("message.file")) == "done"
    await desk.db.execute("UPDATE queue_messages SET available_at = platform_now()")
    assert await desk.do(await desk.claim("conversation.turn")) == "done"
    read = await desk.db.fetchval("SELECT body FROM turn_steps WHERE kind = 'read'")
    assert json.loads(str(read))["picture"] == (await house.kept())["path"]


async def test_a_file_whose_message_went_meanwhile_goes_too(house: House) -> None:
    desk = house.desk
    await desk.deliver(desk.hooks.message("ini", media=file()))
    assert await desk.do(await desk.claim("inbox.waha")) == "done"

    class Slow:
        """Brings the file when its message has gone."""

        async def fetch(self, tenant: Tenant, channel: Channel, wanted: FileReference) -> bytes:
            await desk.db.execute("DELETE FROM messages")
            return JPEG

    intake = AttachmentDownloader(
        uow=partial(SqlUnitOfWork, desk.work.database),
        files=Slow(),
        store=MediaFolder(house.folder),
        announcements=CacheChangeNotifier(desk.cache),
    )
    await intake.handle(await desk.claim("message.file"))
    assert len(house.files()) == 1
    removal = await desk.claim("file.remove")
    for outcome in ("done", "lost"):  # a worker may die between the file and its row
        assert await desk.do(removal) == outcome
        assert house.files() == []
