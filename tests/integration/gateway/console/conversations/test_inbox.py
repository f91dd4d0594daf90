"""The inbox's pages and forms."""

import re
from datetime import datetime, timedelta
from uuid import UUID
from zoneinfo import ZoneInfo

import pytest
import pytest_asyncio

from shared.kernel.json_codec import encode_json
from tests.support import rows
from tests.support.gateway.app import a_key, a_shop
from tests.support.gateway.console import INDONESIAN, console_member, field_errors
from tests.support.gateway.payments import a_link

INBOX = "/console/inbox"


@pytest_asyncio.fixture(loop_scope="session")
async def chat(http, owner):
    """The address of a chat that the owner started."""
    form = {"phone": "0812-0000-1002", "name": "Budi", "text": "Halo Kak"}
    return (await http.post(f"{INBOX}/new", data=form, headers=owner)).headers["hx-redirect"]


@pytest_asyncio.fixture(loop_scope="session")
async def rest(http, shop, gateway_db):
    key = await a_key(gateway_db, shop)

    async def call(method, path, body=None):
        url = f"/v1/crm/tenants/{shop.id}{path}"
        response = await http.request(method, url, json=body, headers=key)
        assert response.is_success, response.text
        return response.json()

    return call


def id_of(chat):
    return chat.rpartition("/")[2]


async def is_listed(http, headers, chat, query=""):
    return chat in (await http.get(f"{INBOX}/rows?{query}", headers=headers)).text


async def test_empty_inbox_links_to_setup_and_the_simulator(http, shop, owner, agent):
    page = (await http.get(INBOX, headers=owner)).text
    for link in ("/console/setup", "/console/settings/numbers", f"/simulator/{shop.slug}"):
        assert f'href="{link}"' in page
    assert "/console/setup" not in (await http.get(f"{INBOX}/rows", headers=agent)).text


async def test_a_bad_number_is_refused_beside_its_field(http, owner):
    refused = await http.post(f"{INBOX}/new", data={"phone": "12", "text": "Halo"}, headers=owner)
    assert field_errors(refused) == {"phone": "Invalid phone number."}


@pytest.mark.quick
async def test_resolved_chats_leave_the_list_but_are_found_and_reopened(http, owner, chat):
    await http.post(f"{chat}/resolve", headers=owner)
    assert not await is_listed(http, owner, chat)
    for query in ("status=resolved", "status=any", "text=0812+0000", "text=budi&status=&label="):
        assert await is_listed(http, owner, chat, query)

    await http.post(f"{chat}/reopen", headers=owner)
    assert await is_listed(http, owner, chat)
    assert "membuka lagi chat ini" in (await http.get(chat, headers=owner | INDONESIAN)).text


async def test_the_list_is_filtered_by_label(http, owner, chat, rest):
    label = (await rest("POST", "/labels", {"name": "Grosir", "color": "#aa0000"}))["id"]
    assert not await is_listed(http, owner, chat, f"label={label}")
    await http.post(f"{chat}/labels/{label}", headers=owner)
    assert await is_listed(http, owner, chat, f"label={label}")


async def test_a_snooze_ends_at_a_time_in_the_shops_zone(http, owner, chat, rest):
    for bad in ("2020-01-01T09:00", "9999-12-31T23:59", ""):
        form = {"choice": "custom", "until": bad}
        assert "until" in field_errors(await http.post(f"{chat}/snooze", data=form, headers=owner))

    day = datetime.now(ZoneInfo("Asia/Jakarta")).date() + timedelta(days=3)
    form = {"choice": "custom", "until": f"{day}T15:30"}
    await http.post(f"{chat}/snooze", data=form, headers=owner)

    stored = await rest("GET", f"/conversations/{id_of(chat)}")
    assert (stored["status"], stored["snoozed_until"]) == ("snoozed", f"{day}T08:30:00Z")
    assert re.search(r"snoozed the chat until .*15:30", (await http.get(chat, headers=owner)).text)


async def test_a_mention_is_marked_in_mine_and_its_text_is_no_draft(
    http, shop, gateway_db, owner, chat
):
    _, eka = await console_member(gateway_db, shop, "agent", name="Eka Putri", sees="own")
    text = "@eka tolong cek ini"
    await http.put(f"{chat}/draft", data={"text": text}, headers=owner)
    await http.post(f"{chat}/messages", data={"as": "note", "text": text}, headers=owner)
    assert f"{text}</textarea>" not in (await http.get(chat, headers=owner)).text

    assert "Mentions you" in (await http.get(f"{INBOX}/rows?view=mine", headers=eka)).text
    await http.post(f"{chat}/seen", headers=eka)
    mine = (await http.get(f"{INBOX}/rows?view=mine", headers=eka)).text
    assert chat in mine
    assert "Mentions you" not in mine


async def test_only_changed_items_are_sent_again(http, owner, chat):
    known = re.findall(r'data-revision="(\w+)"', (await http.get(chat, headers=owner)).text)
    await http.post(f"{chat}/messages", data={"text": "Ada lagi?"}, headers=owner)

    update = await http.get(f"{chat}/messages", headers=owner | {"x-known": " ".join(known)})
    assert "Ada lagi?" in update.text
    assert "Halo Kak" not in update.text


async def test_a_location_links_to_a_map(http, gateway_db, owner, chat):
    place = {"latitude": -6.9, "longitude": 107.6, "name": "<b>Kos", "address": "Jl. Dago 10"}
    await gateway_db.execute(
        "INSERT INTO messages (tenant_id, id, channel_id, conversation_id, direction, native_id,"
        " sender, content_type, content, sent_at) SELECT tenant_id, gen_random_uuid(), channel_id,"
        " id, 'in', 'A', address, 'location', $2, now() FROM conversations WHERE id = $1",
        UUID(id_of(chat)),
        encode_json(place).decode(),
    )
    thread = (await http.get(f"{chat}/messages", headers=owner)).text
    for part in ("query=-6.9%2C107.6", "&lt;b&gt;Kos", "Jl. Dago 10"):
        assert part in thread


@pytest.mark.quick
async def test_a_customer_is_edited_and_blocked(http, agent, chat, rest):
    await http.post(f"{chat}/customer", data={"name": "Budi S", "address": "Dago"}, headers=agent)
    await http.post(f"{chat}/block", headers=agent)
    [customer] = (await rest("GET", "/customers"))["data"]
    assert [customer[name] for name in ("name", "address", "phone", "blocked")] == [
        *("Budi S", "Dago", "+6281200001002", True)
    ]
    assert "Blocked" in (await http.get(f"{chat}/about", headers=agent)).text

    await http.post(f"{chat}/block", data={"blocked": "false"}, headers=agent)
    assert "Blocked" not in (await http.get(f"{chat}/about", headers=agent)).text


async def test_notes_that_a_merge_made_too_long_do_not_stop_an_edit(http, owner, chat, rest):
    [customer] = (await rest("GET", "/customers"))["data"]
    path = f"/customers/{customer['id']}"
    await rest("PATCH", path, {"note": "a" * 1500})
    other = await rest("POST", "/customers", {"name": "Bud", "note": "b" * 1500})
    note = (await rest("POST", f"{path}/merge", {"customer_id": other["id"]}))["note"]
    assert len(note) == 3002
    assert (await rest("PATCH", path, {"address": "Dago"}))["note"] == note
    assert "b" * 1500 in (await http.get(f"/console{path}", headers=owner)).text

    form = {"phone": customer["phone"], "note": note.replace("\n", "\r\n")}
    for name, url in {"Budi S": f"/console{path}/edit", "Budi T": f"{chat}/customer"}.items():
        await http.post(url, data=form | {"name": name}, headers=owner)
        saved = await rest("GET", path)
        assert (saved["name"], saved["note"]) == (name, note)

        longer = await http.post(url, data=form | {"note": note + "c"}, headers=owner)
        assert "note" in field_errors(longer)


async def test_a_quick_reply_says_what_it_lacks(http, owner, chat, rest):
    await rest("POST", "/quick-replies", {"shortcut": "/ke", "content": "{{customer.address}}"})
    refused = await http.post(f"{chat}/messages", data={"text": "/ke"}, headers=owner)
    assert "needs “Customer's address”" in field_errors(refused)["text"]


async def test_everybody_sees_the_pause_and_only_an_owner_changes_it(http, owner, agent):
    assert (await http.post(f"{INBOX}/ai/pause", headers=agent)).status_code == 403
    await http.post(f"{INBOX}/ai/pause", headers=owner)
    assert 'id="ai-paused"' in (await http.get("/console/account", headers=agent)).text

    await http.post(f"{INBOX}/ai/resume", headers=owner)
    assert 'id="ai-paused"' not in (await http.get("/console/status", headers=agent)).text


async def test_a_hidden_chat_has_no_visible_part(http, shop, gateway_db, chat):
    _, eka = await console_member(gateway_db, shop, "agent", name="Eka", sees="own")
    for part in ("", "/chat", "/header", "/messages", "/about", "/customer", "/payment-link"):
        assert (await http.get(chat + part, headers=eka)).status_code == 404
    for action in ("/block", "/reopen", "/seen"):
        assert (await http.post(chat + action, headers=eka)).status_code == 404


async def test_an_order_shows_what_fulfils_it_and_its_payment_link_is_sent(
    http, shop, gateway_db, owner, chat, rest
):
    await a_link(gateway_db, shop)  # gives the shop its sandbox account
    variant = {"sku": "K", "price": {"amount": 18_000, "currency": "IDR"}, "stock": 5}
    product = await rest("POST", "/products", {"name": "Kopi", "variants": [variant]})
    [customer] = (await rest("GET", "/customers"))["data"]
    order_id = (await rest("POST", "/orders", {"customer_id": customer["id"]}))["id"]
    order = f"/orders/{order_id}"
    item = {"product_id": product["id"], "variant_id": product["variants"][0]["id"], "quantity": 2}
    await rest("POST", f"{order}/items", item)
    await rest("PUT", f"{order}/delivery", {"method": "shipping", "address": "Jl. Dago 10"})
    await rest(
        "POST", f"{order}/confirm", {"recap": (await rest("POST", f"{order}/show"))["recap"]}
    )

    panel = (await http.get(f"{chat}/about", headers=owner)).text
    for part in (f"/console{order}", "Waiting for payment", "Jl. Dago 10", "Rp36.000"):
        assert part in panel
    assert order_id in (await http.get(f"{chat}/payment-link", headers=owner)).text

    other = await rest("POST", "/conversations", {"phone": "085711112222", "text": "Halo"})
    form = {"order_id": order_id}
    wrong = f"{INBOX}/{other['conversation_id']}/payment-link"
    assert (await http.post(wrong, data=form, headers=owner)).status_code == 409
    await http.post(f"{chat}/payment-link", data=form, headers=owner)
    sent = (await rest("GET", f"/conversations/{id_of(chat)}/messages"))["data"][0]["text"]
    assert "Rp36.000" in sent
    assert "/pay/" in sent
    assert "Kopi × 2" in sent  # staff made the order, so the customer has seen no recap
    assert "Jl. Dago 10" in sent

    paid = {"method": "cash", "amount": {"amount": 36_000, "currency": "IDR"}}
    await rest("POST", f"{order}/record-payment", paid)
    assert "Paid order to prepare" in (await http.get(f"{INBOX}/rows", headers=owner)).text


async def test_unassigned_holds_only_chats_that_need_a_person(http, owner, shop, gateway_db):
    of_ai = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    waiting = await rows.a_conversation(
        gateway_db, shop.id, shop.channel_id, address="62811@c.us", attention=("not_delivered",)
    )

    page = (await http.get(f"{INBOX}?view=unassigned", headers=owner)).text

    assert (str(waiting.id) in page, str(of_ai.id) in page) == (True, False)
    assert re.search(r"Unassigned</span>\s*<b>(\d+)", page)[1] == "1"


async def test_another_shop_reaches_no_part_of_a_chat(http, gateway_db, chat):
    _, stranger = await console_member(gateway_db, await a_shop(gateway_db))
    for part in ("", "/messages", "/about"):
        assert (await http.get(chat + part, headers=stranger)).status_code == 404


async def test_a_message_gets_one_ticket(http, shop, gateway_db, owner):
    customer = await rows.a_customer(gateway_db, shop.id)
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id, customer)
    text = "gelasnya pecah\ntolong diganti"
    url = f"{INBOX}/{chat.id}/messages/{await rows.an_inbound(gateway_db, chat, body=text)}/ticket"

    for _ in range(2):
        assert (await http.post(url, data={"text": text}, headers=owner)).is_success

    query = "SELECT subject, description FROM tickets WHERE tenant_id = $1"
    assert list(map(tuple, await gateway_db.fetch(query, shop.id))) == [("gelasnya pecah", text)]
