"""What the console shows to a lone owner, and what brings the rest back."""

import re
from html import unescape
from urllib.parse import urljoin

import pytest_asyncio

from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.gateway.app import a_channel
from tests.support.gateway.console import console_member, text_of

NAV = re.compile(r'<nav class="(?:nav|tabs|views)[^>]*aria-label="(.*?)"(.*?)</nav>', re.DOTALL)
FILTERS = ("Period", "Customer's language")
"""These rows look like tabs, but choose the dates or the language of the same page."""
NOT_COUNTED = re.compile(
    r"^(?!/console/|/docs)|/(new|import|export|cloud|test)\b|\.(csv|pdf)|[0-9a-f-]{36}|from=setup"
)
"""Other sites, forms that add a record, downloads, single records and steps of the checklist."""


@pytest_asyncio.fixture(loop_scope="session")
async def stall(http, gateway_db, shop, owner):
    """The only member of a shop that shares her WAHA number, and takes cash and transfers."""
    await a_channel(gateway_db, shop, channel_id=new_id(), kind="waha")
    await gateway_db.execute("UPDATE channels SET ai_mode = 'assist' WHERE tenant_id = $1", shop.id)
    relative = {"address": "6285700000009@c.us", "ai_mode": "private", "private_since": utc_now()}
    await rows.a_customer(gateway_db, shop.id, **relative)
    account = {"bank": "BCA", "number": "1234567890", "holder": "Bu Sri"}
    methods = {"methods": ["cash", "bank_transfer"], "bank_accounts": [account]}
    saved = await http.put(
        f"/v1/crm/tenants/{shop.id}/payment-methods", json=methods, headers=bearer(owner)
    )
    assert saved.is_success, saved.text
    return owner


def bearer(headers):
    return {"authorization": "Bearer " + headers["cookie"].partition("=")[2]}


def links(html):
    return [unescape(each) for each in re.findall(r'<a [^>]*href="([^"#]+)', html)]


async def pages_and_tabs(http, headers):
    """Follow the menu, the settings list, all tabs and buttons to pages. Return the addresses.

    Addresses that open the same tabs of the same page count once.
    """
    found, addresses = {}, ["/console/home"]
    for url in addresses:
        html = (await http.get(url, headers=headers, follow_redirects=True)).text
        navs = "".join(row for label, row in NAV.findall(html) if unescape(label) not in FILTERS)
        current = re.findall(r'aria-current="page"\s*>(.*?)</a>', navs, re.DOTALL)
        if (
            found.setdefault(
                (url.partition("?")[0], *current, *re.findall(r"<h1>(.*?)</h1>", html)), url
            )
            != url
        ):
            continue
        menus = "".join(re.findall(r'<a class="button[^>]*>', html))
        listed = html.partition("</h1>")[2] if url == "/console/settings" else ""
        for link in links(navs + menus + listed):
            address = urljoin(url, link)
            if address not in addresses and not NOT_COUNTED.search(address):
                addresses.append(address)
    return sorted(found.values())


async def test_a_food_stall_has_at_most_45_pages_and_tabs(http, stall):
    found = await pages_and_tabs(http, stall)
    assert {"/console/packing/items", "/console/settings/tax"} <= set(found)
    assert len(found) <= 45, found


async def a_chat(gateway_db, shop):
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    await rows.an_inbound(gateway_db, chat)
    return chat


async def test_a_colleague_and_a_meta_number_bring_their_parts_back(http, stall, gateway_db, shop):
    chat = f"inbox/{(await a_chat(gateway_db, shop)).id}"
    team = {"view=mine", 'id="assignee"', 'data-writes="note"', "on_break", "/console/tickets"}
    meta = {"settings/whatsapp-templates", "Rates"}

    async def shown():
        html = await text_of(http, "/console/inbox", stall | {"x-region": "inbox-tabs"})
        for page in (chat, f"{chat}/chat", "account", "settings/numbers"):
            html += await text_of(http, f"/console/{page}", stall)
        return {each for each in team | meta if each in html}

    assert await shown() == set()
    await console_member(gateway_db, shop, "agent")
    assert await shown() == team
    await gateway_db.execute(
        "UPDATE channels SET kind = 'whatsapp_cloud', session = $2, business_account_id = '2',"
        " api_key_ciphertext = 'x', verify_token_ciphertext = 'x' WHERE id = $1",
        *(shop.channel_id, str(shop.channel_id.int)[-15:]),
    )
    assert await shown() == team | meta


async def test_the_search_leads_to_what_is_hidden(http, stall):
    unused = links(await text_of(http, "/console/search?unused=true", stall))
    assert {"/console/tickets", "/console/settings/rates", "/console/jobs"} <= set(unused)
    form = "/console/orders/new?with=dropship"
    assert form in links(await text_of(http, "/console/search?q=dropship", stall))
    assert "with_dropship" in await text_of(http, form, stall)
    customer = {"name": "Ayu", "with_dropship": "true"}
    chosen = await http.post("/console/orders/new/customer", data=customer, headers=stall)
    form = chosen.headers["hx-redirect"]
    assert "sender_name" in await text_of(http, form, stall)
    assert "sender_name" not in await text_of(http, form.partition("&with")[0], stall)


async def test_an_automatic_ticket_shows_unless_it_repeats_other_work(
    http, stall, gateway_db, shop
):
    chat = await a_chat(gateway_db, shop)
    ticket = {"subject": "Cek dulu", "conversation_id": str(chat.id)}
    assert (await http.post("/v1/crm/tickets", json=ticket, headers=bearer(stall))).is_success

    await gateway_db.execute("UPDATE channels SET ai_mode = 'answer' WHERE tenant_id = $1", shop.id)

    async def signs(opened_by):
        change = """UPDATE tickets SET opened_by = $2, system_text = '{"code": "x", "values": {}}'
                    WHERE tenant_id = $1"""
        await gateway_db.execute(change, shop.id, opened_by)
        return {
            "/console/tickets" in await text_of(http, "/console/products", stall),
            "Open tickets" in await text_of(http, "/console/home", stall),
            "Cek dulu" in await text_of(http, "/console/tickets", stall),
            "Cek dulu" in await text_of(http, f"/console/inbox/{chat.id}/about", stall),
        }

    assert await signs("payments") == {True}
    assert await signs("returns") == {False}
    assert "Cek dulu" in await text_of(http, "/console/tickets?text=cek", stall)
