"""The owner confirms her phone's greeting and away texts once."""

from datetime import UTC, datetime, timedelta

import pytest
import pytest_asyncio

from tests.support import rows
from tests.support.gateway.console import field_errors, text_of
from tests.support.gateway.console import owner as owner


@pytest_asyncio.fixture(loop_scope="session")
async def url(gateway_db, shop):
    """The page of a number that greeted two customers, whom the owner then answered alike."""
    channel = shop.channel_id
    await gateway_db.execute(
        "UPDATE channels SET ai_mode = 'assist', phone = '+628111000222', kind = 'waha',"
        " base_url = 'http://waha.invalid' WHERE id = $1",
        channel,
    )
    start = datetime.now(UTC) - timedelta(minutes=5)
    for address in ("6281230000001@c.us", "6281230000002@c.us"):
        chat = await rows.a_conversation(gateway_db, shop.id, channel, address=address)
        await rows.an_inbound(gateway_db, chat, sent_at=start)
        for text, delay in (("Selamat datang!", 2), ("Siap kak", 40)):
            at = start + timedelta(seconds=delay)
            await rows.an_inbound(
                gateway_db, chat, body=text, direction="out", seq=None, sent_at=at
            )
    return f"/console/settings/numbers/{channel}/auto-replies"


@pytest.mark.parametrize(
    "form", [{}, pytest.param({"away_text": "Kami tutup"}, marks=pytest.mark.quick)]
)
async def test_home_asks_until_she_confirms(http, owner, url, form):
    assert url in await text_of(http, "/console/home", owner)
    offered = await text_of(http, url, owner)
    assert "Selamat datang!" in offered
    assert "Siap kak" not in offered

    assert (await http.post(url, data=form, headers=owner)).is_success

    assert url not in await text_of(http, "/console/home", owner)
    saved = await text_of(http, url, owner)
    assert "Selamat datang!" not in saved
    assert ("Kami tutup" in saved) == bool(form)


async def test_a_bad_text_is_refused_at_its_field(http, owner, url):
    response = await http.post(url, data={"away_text": "a\x07"}, headers=owner)

    assert list(field_errors(response)) == ["away_text"]


async def test_to_record_names_a_chat_with_only_a_guessed_reply_until_she_answers(
    http, owner, url, gateway_db, shop
):
    sent_at = datetime.now(UTC)
    chat = await rows.a_conversation(
        gateway_db,
        shop.id,
        shop.channel_id,
        address="6281230000003@c.us",
        is_assisted=True,
        last_message_at=sent_at,
    )
    await rows.an_inbound(gateway_db, chat, body="Bu, milk tea 2 ya", sent_at=sent_at)
    await rows.an_inbound(
        gateway_db, chat, body="Siap, 2 jadi 50rb", direction="out", seq=None, sent_at=sent_at
    )
    await gateway_db.execute(
        "UPDATE messages SET content = jsonb_build_object('automatic', 'repeated')"
        " WHERE conversation_id = $1 AND direction = 'out'",
        chat.id,
    )
    before = await text_of(http, "/console/proposals", owner)
    assert f"/console/inbox/{chat.id}" in before
    assert url in before

    assert (await http.post(url, headers=owner)).is_success

    after = await text_of(http, "/console/proposals", owner)
    assert url not in after
    assert "Chats still to be read: 1" in after
