"""The list of a phone's chats, and the limits of the GOWS store behind it."""

from datetime import timedelta

import pytest

from shared.kernel.clock import utc_now
from shared.waha import recent_chats
from shared.waha.client import WahaClient
from shared.waha.errors import WahaRefused
from shared.waha.recent_chats import RecentChat, read_recent_chats
from tests.support.fakes.fake_waha import Hang, Reset, Status
from tests.support.fakes.waha_webhooks import CUSTOMER, ENGINES, SHOP, Webhooks, file

HIDDEN = "4400001@lid"
HOOKS = Webhooks(engine="GOWS")
on_gows = pytest.mark.parametrize("engine", ["GOWS"])


@pytest.fixture
def client(waha, http):
    waha.remember(CUSTOMER, HOOKS.payload())
    return WahaClient(http, "default")


@pytest.mark.parametrize("engine", ["GOWS", "NOWEB"])
@pytest.mark.parametrize("count", [1, 350, 1000, 1001])
async def test_chats_have_names_with_any_number_of_contacts(waha, client, engine, count):
    others = {f"62811{number:07}@c.us": {"name": "Lain"} for number in range(count - 1)}
    waha.sessions["default"].contacts = others | {CUSTOMER: {"name": "Ibu"}}

    assert await read_recent_chats(client) == [RecentChat((CUSTOMER,), "Ibu")]
    assert len(await client.contact_names()) == count


@pytest.mark.parametrize("path", ["/contacts/all", "/lids"])
@pytest.mark.parametrize("fault", [Status(500), Status(403), Status(400), Reset(), Hang()])
async def test_a_failed_directory_hides_no_chat(waha, client, monkeypatch, path, fault):
    monkeypatch.setattr(recent_chats, "_DIRECTORY_TIMEOUT_SECONDS", 0.1)
    waha.fault(path, fault)
    assert await read_recent_chats(client) == [RecentChat((CUSTOMER,), None)]


@pytest.mark.quick
@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize(("me_lid", "lids"), [(HIDDEN, {}), (None, {HIDDEN: SHOP})])
async def test_her_own_chat_is_left_out_under_both_addresses(waha, client, me_lid, lids):
    waha.sessions["default"].me_lid = me_lid
    waha.lids.update(lids)
    for chat in (SHOP, HIDDEN):
        waha.remember(chat, HOOKS.payload(chat=chat, from_me=True))
    assert await read_recent_chats(client) == [RecentChat((CUSTOMER,), None)]


@pytest.mark.parametrize("engine", ENGINES)
async def test_meta_ai_is_in_no_list_of_chats(waha, client):
    for chat in ("867051314767696@bot", "13135550002@c.us"):
        waha.remember(chat, HOOKS.payload(chat=chat))
    assert await read_recent_chats(client) == [RecentChat((CUSTOMER,), None)]
    assert await client.chats(utc_now() - timedelta(hours=1)) == [CUSTOMER]


@on_gows
async def test_gows_lists_neither_taps_nor_files_nor_ignored_chats(waha, client):
    since = utc_now() - timedelta(hours=1)
    tap = HOOKS.tap(chat=HIDDEN)
    waha.lids[HIDDEN] = CUSTOMER
    waha.sessions["default"].config = {"ignore": {"groups": True}}
    waha.remember(HIDDEN, tap.json["payload"], HOOKS.payload("foto", chat=HIDDEN, media=file()))
    waha.remember("1@g.us", HOOKS.payload("grup", chat="1@g.us"))

    for chat in (CUSTOMER, HIDDEN, "all"):
        history = await client.history(chat, since)
        assert {each["body"]: each["media"] for each in history} == {"Halo": None, "foto": None}
    assert await client.message(CUSTOMER, tap.native_id)


@on_gows
async def test_gows_refuses_an_offset_past_the_end_and_a_stopped_session(waha, client, http):
    assert (await http.get("/api/contacts/all?session=default&offset=1")).status_code == 500
    waha.sessions["default"].status = "STOPPED"
    for call in (client.chat_titles, client.contact_names, client.phones_by_lid):
        with pytest.raises(WahaRefused):
            await call()
