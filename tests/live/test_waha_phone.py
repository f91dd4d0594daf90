"""WAHA with GOWS: the assumptions about a linked phone. They only read, except for the presence.

docs/development/live-checks.md lists what to do on the phones first. A check whose message is
missing is reported as untried. Every assertion has a fixed text, so that no chat reaches the
report.
"""

from datetime import UTC, datetime, timedelta

import pytest

from shared.channels.addresses import AddressKind, kind, normalise, of_phone
from shared.channels.events import IgnoredEvent
from shared.channels.json_fields import dig
from shared.kernel.clock import utc_now
from shared.waha.contents import media_path
from shared.waha.identity import OwnAddresses, native_of
from shared.waha.parsing import parse_message
from shared.waha.recent_chats import read_recent_chats
from tests.support.live.waha import client as client
from tests.support.live.waha import http as http

pytestmark = pytest.mark.parametrize("account", ["waha"], indirect=True)
RECENT = timedelta(hours=1)


@pytest.fixture(autouse=True)
async def state(client):
    found = await client.status()
    if found.engine != "GOWS" or not found.working:
        pytest.skip("it needs a linked session on the engine GOWS")
    return found


@pytest.fixture
async def chat(client, account):
    """The last hour of the chat with the recipient."""
    return await client.history(account.chat, utc_now() - RECENT)


@pytest.fixture
async def all_chats(client):
    return await client.history("all", utc_now() - RECENT)


def latest(messages, step):
    if not messages:
        pytest.skip(f"{step}. If you did within the hour, WAHA does not list it")
    return messages[-1]


def chat_kind(message):
    return kind(normalise(dig(message, "_data", "Info", "Chat")) or "")


async def download(client, chat, message, *place):
    again = await client.message(
        chat, native_of(message["id"]), from_me=message["fromMe"], download_media=True
    )
    path = media_path(dig(again, *place, "media", "url"))
    assert path, "WAHA names no file"
    return await client.media(path)


async def test_the_session_names_its_hidden_address(state):
    assert state.lid, "me.lid is missing"


async def test_the_chat_list_has_names(client, account):
    names = {each.phone: each.name for each in await read_recent_chats(client)}
    assert account.to in names, "the recipient's chat is not listed under its number"
    assert names[account.to], "the recipient's chat has no name"


async def test_contacts_are_read_to_their_end(client):
    assert await client.contact_names(), "there are no contacts"


async def test_an_old_chat_is_listed_only_with_a_message(client):
    oldest = latest(list(await client.chat_titles()), "write to the linked number")
    assert await client.history(oldest, datetime.fromtimestamp(0, UTC)), "it has no message"


async def test_a_number_and_its_hidden_address_lead_to_one_chat(client, account, chat):
    lid = await client.lid_of_phone(account.chat)
    assert lid, "the recipient's hidden address is unknown"
    assert await client.phone_of_lid(lid) == account.chat, "it does not lead back to the number"
    assert lid in await client.phones_by_lid(), "the list of hidden addresses lacks it"
    message = latest(chat, "write to the linked number")
    hidden = await client.history(lid, utc_now() - RECENT)
    assert message["id"] in [each["id"] for each in hidden], "the two histories differ"


async def test_the_own_chat_is_recognised(client, state):
    number = of_phone(state.phone)
    note = latest(await client.history(number, utc_now() - RECENT), "write a note to yourself")
    me = OwnAddresses.read({"me": {"id": number, "lid": state.lid}})

    event = parse_message(note, session=client.session, me=me)
    assert isinstance(event, IgnoredEvent), "the note is read as a message to a customer"
    phones = [each.phone for each in await read_recent_chats(client)]
    assert state.phone not in phones, "it is among the recent chats"


@pytest.mark.parametrize("content_type", ["voice", "image"])
async def test_a_file_from_the_phone_is_fetched(client, account, chat, content_type):
    raw_kind = {"voice": "audioMessage", "image": "imageMessage"}[content_type]
    own = [each for each in chat if each["fromMe"] and each.get("source") == "app"]
    files = [each for each in own if dig(each, "_data", "Message", raw_kind)]
    message = latest(files, "send one from the linked phone")

    event = parse_message(message, session=client.session)
    assert event.content_type == content_type, "it is read as another kind"
    assert await download(client, account.chat, message), "the file is empty"


async def test_a_reply_to_a_status_has_its_author_caption_and_picture(client, account, state, chat):
    replies = [each for each in chat if dig(each, "replyTo", "hasMedia") and not each["fromMe"]]
    reply = latest(replies, "answer the linked phone's Status picture")

    quoted = parse_message(reply, session=client.session).content["quoted"]
    author = normalise(reply["replyTo"].get("participant"))
    assert quoted.get("status"), "the quote is not marked as a Status"
    assert quoted.get("text"), "the caption is missing"
    assert author in {of_phone(state.phone), state.lid} - {None}, "the author is not the shop"
    assert await download(client, account.chat, reply, "replyTo"), "the picture is empty"


async def test_a_broadcast_list_names_its_recipients(client, account, state, all_chats):
    if dig(state.config, "ignore", "broadcast"):
        pytest.skip("the session ignores broadcast lists; give its number an AI mode")
    sent = [
        each for each in all_chats if each["fromMe"] and chat_kind(each) is AddressKind.BROADCAST
    ]
    message = latest(sent, "send a text through a broadcast list")

    recipients = dig(message, "_data", "Info", "BroadcastRecipients") or []
    named = {normalise(each.get(key)) for each in recipients for key in ("PN", "LID")} - {None}
    assert named & {account.chat, await client.lid_of_phone(account.chat)}, (
        "the recipient is not named"
    )


async def test_ignored_groups_and_statuses_are_not_stored(state, all_chats):
    if not all(dig(state.config, "ignore", flag) for flag in ("groups", "status")):
        pytest.skip("the session does not ignore them; link it through the console")
    kinds = set(map(chat_kind, all_chats))
    assert not kinds & {AddressKind.GROUP, AddressKind.STATUS}, "WAHA has stored one"


async def test_the_history_leaves_out_a_live_location(chat):
    replies = [each for each in chat if dig(each, "replyTo", "_data", "liveLocationMessage")]
    reply = latest(replies, "share a live location and reply to it")
    listed = [native_of(each["id"]) for each in chat]
    assert native_of(reply["replyTo"]["id"]) not in listed, "it is listed, so a cart may be too"


async def test_the_session_goes_online_and_offline(client, http):
    async def presence():
        return (await http.get(f"/api/sessions/{client.session}")).json().get("presence")

    try:
        await client.set_presence(is_online=True)
        assert await presence() == "online", "the session does not report that it is online"
    finally:
        await client.set_presence(is_online=False)
    assert await presence() == "offline", "the session stays online, and the phone silent"
