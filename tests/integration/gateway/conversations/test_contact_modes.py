"""A contact's own mode, over REST and in the console."""

import asyncio

import pytest

from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.gateway.app import a_key, is_problem
from tests.support.gateway.console import console_member, text_of
from tests.support.locks import until_blocked


@pytest.fixture
async def chat(gateway_db, shop):
    channel = new_id()
    number = {
        "name": "Toko",
        "kind": "simulator",
        "session": "toko",
        "webhook_secret_ciphertext": b"",
    }
    await rows.insert(gateway_db, "channels", number | {"tenant_id": shop.id, "id": channel})
    sister = await rows.a_customer(gateway_db, shop.id, name="Adik Wati")
    return await rows.a_conversation(gateway_db, shop.id, channel, sister)


@pytest.fixture
async def api(http, gateway_db, shop):
    key = await a_key(gateway_db, shop)

    async def request(method, path="", **body):
        url = f"/v1/crm/tenants/{shop.slug}/customers{path}"
        return await http.request(method, url, headers=key, json=body or None)

    return request


async def test_a_mode_is_set_kept_filtered_and_cleared(api, chat, gateway_db):
    path = f"/{chat.customer_id}"
    assert (await api("PATCH", path, ai_mode="quiet")).status_code == 422
    assert (await api("PATCH", path, ai_mode="private")).json()["ai_mode"] == "private"
    assert (await api("PATCH", path, note="adik")).json()["ai_mode"] == "private"
    is_problem(await api("PATCH", path, phone="081234567890"), 409, "private_number_fixed")

    for query, count in (
        ("", 0),
        ("?ai_mode=answer", 0),
        ("?ai_mode=private", 1),
        ("?search=wati", 1),
    ):
        assert len((await api("GET", query)).json()["data"]) == count

    assert (await api("PATCH", path, ai_mode=None)).json()["ai_mode"] is None
    logged = await gateway_db.fetch(
        "SELECT data #>> '{changes,0,new}' FROM audit_log WHERE subject_id = $1 ORDER BY 1",
        chat.customer_id,
    )
    assert [mode for [mode] in logged] == ["private", None]


async def test_an_open_order_prevents_it_and_a_basket_does_not(api, chat, gateway_db, shop):
    path = f"/{chat.customer_id}"
    order = {"tenant_id": shop.id, "customer_id": chat.customer_id, "currency": "IDR"}
    placed = new_id()
    await rows.insert(gateway_db, "orders", order | {"id": placed})
    await gateway_db.execute(
        "UPDATE orders SET status = 'confirmed', number = 'KB-1', expires_at = now() WHERE id = $1",
        placed,
    )
    await rows.insert(gateway_db, "orders", order | {"id": new_id()})

    is_problem(await api("PATCH", path, ai_mode="private", note="x"), 409, "contact_has_open_order")
    assert (await api("GET", path)).json()["note"] is None

    await gateway_db.execute("UPDATE orders SET status = 'cancelled' WHERE id = $1", placed)
    assert (await api("PATCH", path, ai_mode="private")).status_code == 200
    assert (await api("DELETE", path)).status_code == 204
    [remaining] = (await api("GET", "?ai_mode=private")).json()["data"]
    assert (remaining["name"], remaining["addresses"]) == (None, [chat.address])


async def test_a_merge_keeps_the_stricter_mode(api, chat):
    other = (await api("POST", name="Wati")).json()["id"]
    await api("PATCH", f"/{other}", ai_mode="assist")
    await api("PATCH", f"/{chat.customer_id}", ai_mode="answer")
    merged = await api("POST", f"/{chat.customer_id}/merge", customer_id=other)
    assert merged.json()["ai_mode"] == "assist"


@pytest.mark.quick
async def test_the_owner_makes_a_chat_private_and_undoes_it(http, gateway_db, shop, chat):
    _, owner = await console_member(gateway_db, shop)
    _, agent = await console_member(gateway_db, shop, "agent")
    url = f"/console/customers/{chat.customer_id}/ai-mode"
    assert url in await text_of(http, f"/console/inbox/{chat.id}", owner)
    assert "Make private" in await text_of(http, url, owner)

    await http.post(url, data={"ai_mode": "private"}, headers=owner)
    assert 'id="private"' in await text_of(http, f"/console/inbox/{chat.id}", owner)
    assert "Adik Wati" not in await text_of(http, "/console/customers", owner)
    assert "Adik Wati" in await text_of(http, "/console/customers?private=true", owner)
    assert url in await text_of(http, f"/console/customers/{chat.customer_id}", owner)

    assert (await http.post(url, data={"ai_mode": ""}, headers=agent)).status_code == 403
    await http.post(url, data={"ai_mode": ""}, headers=owner)
    assert "Adik Wati" in await text_of(http, "/console/customers", owner)

    erased = await http.post(url, data={"ai_mode": "private", "erase": "true"}, headers=owner)
    assert "Adik Wati" in await text_of(http, erased.headers["hx-redirect"], owner)
    assert (await http.get(f"/console/inbox/{chat.id}/chat", headers=owner)).status_code == 404


async def test_a_new_mode_does_not_deadlock_with_a_turn(api, chat, gateway_db):
    async with gateway_db.admin() as turn, turn.transaction():
        await turn.execute("SELECT FROM conversations WHERE id = $1 FOR UPDATE", chat.id)
        change = asyncio.create_task(api("PATCH", f"/{chat.customer_id}", ai_mode="assist"))
        await until_blocked(gateway_db, change)
        await turn.execute(
            "SELECT FROM customers WHERE id = $1 FOR UPDATE NOWAIT", chat.customer_id
        )

    assert (await change).json()["ai_mode"] == "assist"
