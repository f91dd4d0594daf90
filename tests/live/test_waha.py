"""WAHA: a linked session sends three messages to the named recipient, and is not changed."""

import asyncio
from base64 import b64encode
from datetime import timedelta

import pytest

from shared.kernel.clock import utc_now
from shared.waha.client import WahaClient
from shared.waha.errors import WahaUnauthorized
from shared.waha.identity import native_of
from shared.waha.send import WahaSender
from tests.support.images import qr_file
from tests.support.live.waha import client as client
from tests.support.live.waha import http as http

pytestmark = pytest.mark.parametrize("account", ["waha"], indirect=True)
TEXT = "AI Platform: make test-live"


@pytest.fixture
def sender(http, account):
    return WahaSender(http, account.session)


async def test_the_session_is_linked(client):
    state = await client.status()

    assert state.status == "working"
    assert state.phone, "the session has no number"
    assert state.engine, "the session names no engine"


async def test_a_text_is_sent_and_found_in_the_history(client, sender, account):
    since = utc_now() - timedelta(minutes=5)
    await sender.start_typing(account.chat)
    await sender.stop_typing(account.chat)
    reserved = await sender.reserve_id()

    native_id = await sender.send_text(account.chat, TEXT, id=reserved)

    assert native_id, "the answer has no message id"
    assert reserved in (None, native_id)
    for _ in range(10):  # WAHA stores a message shortly after it has answered
        history = await client.history(account.chat, since, own_only=True)
        if is_listed := native_id in [native_of(each.get("id")) for each in history]:
            break
        await asyncio.sleep(1)
    assert is_listed, "the history lacks the message"
    is_found = await client.message(account.chat, native_id, from_me=True) is not None
    assert is_found, "the message is not found by its id"


async def test_a_picture_and_a_location_are_sent(sender, account):
    file = {"mimetype": "image/jpeg", "data": b64encode(qr_file("RGB JPEG")).decode()}

    assert await sender.send_image(account.chat, file, caption=TEXT)
    assert await sender.send_location(account.chat, -6.91, 107.6, title=TEXT)


async def test_an_unknown_session_and_message_are_not_found(http, client, account):
    assert (await WahaClient(http, "no-such-session").status()).status == "missing"
    assert await client.message(account.chat, "3EB0" + "0" * 18) is None


async def test_a_wrong_key_is_told_apart(http, client, account):
    http.headers["x-api-key"] = account.wrong_key
    with pytest.raises(WahaUnauthorized):
        await client.status()
