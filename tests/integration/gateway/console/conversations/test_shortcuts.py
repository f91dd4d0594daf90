"""Where the shortcuts of quick replies are expanded."""

from datetime import datetime, timedelta
from urllib.parse import quote

import pytest_asyncio

from tests.support.gateway.app import running, settings_for
from tests.support.gateway.console import field_errors
from tests.support.gateway.orders import orders_api as orders_api

INBOX = "/console/inbox"
TYPED = "Transfer ke /rek, ya"
EXPANDED = "Transfer ke BCA 123, ya"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def http(gateway_db, tmp_path_factory):
    """A gateway that can store files."""
    async with running(settings_for(gateway_db, media_dir=tmp_path_factory.mktemp("media"))) as app:
        yield app


@pytest_asyncio.fixture(loop_scope="session")
async def chat(http, owner, orders_api):
    """The id of a chat that the owner started with a shortcut."""
    for shortcut, content in {
        "/rek": "BCA 123",
        "/halo": "Halo {{customer.name}}! Ketik /rek",
        "/ke": "{{customer.address}}",
        "/panjang": "a" * 4000,
    }.items():
        await orders_api.must("POST", "/quick-replies", {"shortcut": shortcut, "content": content})
    form = {"phone": "0812-0000-1002", "name": "Budi", "text": TYPED}
    started = await http.post(f"{INBOX}/new", data=form, headers=owner)
    return started.headers["hx-redirect"].rpartition("/")[2]


async def sent(gateway_db, chat):
    query = "SELECT body FROM sends WHERE conversation_id = $1 ORDER BY id"
    return [row["body"] for row in await gateway_db.fetch(query, chat)]


async def test_the_console_expands_each_known_shortcut_once(
    http, owner, chat, orders_api, gateway_db
):
    text = "/halo\nKe /REK dan/atau /lain: https://toko.id/rek (/rek)"
    await http.post(f"{INBOX}/{chat}/messages", data={"text": text}, headers=owner)

    assert await sent(gateway_db, chat) == [
        EXPANDED,
        "Halo Budi! Ketik /rek\nKe BCA 123 dan/atau /lain: https://toko.id/rek (BCA 123)",
    ]
    replies = (await orders_api.must("GET", "/quick-replies"))["data"]
    used = {reply["shortcut"]: reply["used"] for reply in replies if reply["used"]}
    assert used == {"/halo": 1, "/rek": 2}


async def test_a_caption_and_a_scheduled_message_are_expanded_too(http, owner, chat, gateway_db):
    headers = owner | {"x-file-name": "nota.pdf", "x-caption": quote(f"Nota. {TYPED}")}
    await http.post(f"{INBOX}/{chat}/files", content=b"%PDF-1.4\n", headers=headers)
    form = {"text": TYPED, "send_at": f"{datetime.now().astimezone() + timedelta(days=2):%FT%R}"}
    await http.post(f"{INBOX}/{chat}/schedule", data=form, headers=owner)

    assert await sent(gateway_db, chat) == [EXPANDED, f"Nota. {EXPANDED}"]
    assert [row["text"] for row in await gateway_db.fetch("SELECT text FROM follow_ups")] == [
        EXPANDED
    ]


async def test_a_missing_value_or_too_much_text_sends_nothing(http, owner, chat, gateway_db):
    url = f"{INBOX}/{chat}/messages"
    incomplete = await http.post(url, data={"text": "/rek, kirim ke /ke"}, headers=owner)
    too_long = await http.post(url, data={"text": "/panjang " * 3}, headers=owner)

    assert "needs “Customer's address”" in field_errors(incomplete)["text"]
    assert "too long" in too_long.text
    assert await sent(gateway_db, chat) == [EXPANDED]


async def test_rest_expands_as_the_console_does(chat, orders_api, gateway_db):
    for text in (TYPED, " /rek\natau /rek"):
        await orders_api.must("POST", f"/conversations/{chat}/messages", {"text": text})

    assert await sent(gateway_db, chat) == [EXPANDED, EXPANDED, "BCA 123\natau BCA 123"]
