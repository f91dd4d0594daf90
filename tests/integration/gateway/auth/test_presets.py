"""Presets and a member's own rights."""

from functools import partial
from uuid import UUID

import pytest

from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.persistence.database import open_database
from tests.support import rows
from tests.support.gateway.app import a_key, a_member, is_problem
from tests.support.gateway.audit_log import changes, entries, page_text
from tests.support.gateway.console import INDONESIAN, console_member, text_of
from tests.support.gateway.console import owner as owner
from tests.support.gateway.packing import ADDRESS, PackingShop
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.team import PASSWORD


@pytest.fixture
def api(packing_api):
    return packing_api


def new_member(**fields):
    return {"email": "eka@example.com", "name": "Eka", "password": PASSWORD} | fields


@pytest.mark.quick
async def test_a_preset_brings_its_rights_which_then_change_at_once(api, gateway_db, shop):
    order = await (await PackingShop(api.must).open()).placed(method="cash")
    member, session = await a_member(gateway_db, shop)

    async def actions_after(**change):
        await api.must("PATCH", f"/members/{member}", change)
        return set(
            (await api.ask("GET", f"/orders/{order['id']}", None, session)).json()["actions"]
        )

    await api.must("PATCH", "/agent-rights", {"take_cash": True})
    assert {"cancel", "hand_over"} <= (everything := await actions_after(name="Ani"))
    assert await actions_after(preset="packing") == {"prepare", "ship"}
    is_problem(
        await api.ask("POST", f"/orders/{order['id']}/cancel", {}, session), 403, "scope_missing"
    )
    with_cash = await actions_after(rights=["take_cash"])
    assert with_cash & {"cancel", "hand_over"} == {"hand_over"}
    assert await actions_after(preset="packing", team="Gudang") == with_cash
    assert await actions_after(preset="chat") & {"cancel", "hand_over"} == {"cancel"}
    assert await actions_after(preset=None) == everything
    await actions_after(preset="cashier")
    promoted = await api.must("PATCH", f"/members/{member}", {"role": "admin"})
    assert (promoted["preset"], promoted["rights"]) == (None, [])


async def test_rights_that_do_not_fit_are_refused(api):
    cases = [
        {"role": "admin", "preset": "chat"},
        {"rights": ["export"]},
        {"preset": "packing", "rights": ["refund"]},
    ]
    for fields in cases:
        is_problem(await api.ask("POST", "/members", new_member(**fields)), 422, "bad_rights")
        assert await api.must("GET", "/members") == [], fields


async def test_a_key_grants_no_more_than_it_has(api, gateway_db, shop):
    scopes = ("members:write", "tenant:read", "products:read", "stock:write", "orders:read")
    key = await a_key(gateway_db, shop, *scopes, "orders:fulfil")
    made = (await api.ask("POST", "/members", new_member(preset="packing"), key)).json()

    for change in (
        {"preset": "chat"},
        {"preset": None},
        {"rights": ["take_cash"]},
        {"rights": ["manage_orders"]},
    ):
        response = await api.ask("PATCH", f"/members/{made['id']}", change, key)
        is_problem(response, 403, "grant_exceeds_caller")
    [stored] = await api.must("GET", "/members")
    assert (stored["preset"], stored["rights"]) == ("packing", [])


async def test_a_new_packer_loses_her_chats_and_is_given_none(api, http, gateway_db, shop):
    member, _ = await a_member(gateway_db, shop)
    customer = await rows.a_customer(gateway_db, shop.id)
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id, customer)
    await gateway_db.execute("UPDATE memberships SET seen_at = now() WHERE id = $1", member)
    url = f"/conversations/{chat.id}"
    assign = {"assignee": str(member)}
    await api.must("PATCH", url, assign)
    ticket = {"subject": "Rusak", "conversation_id": str(chat.id)} | assign
    assert (await http.post("/v1/crm/tickets", json=ticket, headers=api.key)).is_success

    await api.must("PATCH", f"/members/{member}", {"preset": "packing"})

    is_problem(await api.ask("PATCH", url, assign), 409, "member_not_assignable")
    await api.must("POST", f"{url}/notes", {"text": "@Ani tolong"})
    for table, column in (
        ("conversations", "assignee"),
        ("tickets", "assignee"),
        ("participants", "member_id"),
    ):
        assert not await gateway_db.fetch(f"SELECT 1 FROM {table} WHERE {column} = $1", member)
    async with open_database(gateway_db.settings) as database:
        async with SqlUnitOfWork(database, shop.id) as uow:
            assert await uow.members.next_round_robin() is None
        await api.must("PATCH", f"/members/{member}", {"preset": "chat"})
        async with SqlUnitOfWork(database, shop.id) as uow:
            assert (await uow.members.next_round_robin()).id == member


async def test_a_packer_does_not_read_the_customers_request(api, http, gateway_db, shop, owner):
    order = await (await PackingShop(api.must).open()).paid()
    async with open_database(gateway_db.settings) as database:
        requests = CorrectionRequests(partial(SqlUnitOfWork, database))
        await requests.request_correction(
            shop.id, UUID(order["id"]), CorrectionRequest(words="rahasia")
        )
    _, packer = await console_member(gateway_db, shop, "agent", preset="packing")
    _, session = await a_member(gateway_db, shop, preset="packing")

    for url, allowed, denied in (("/console", owner, packer), (api.base, api.key, session)):
        assert "rahasia" in await text_of(http, f"{url}/orders/{order['id']}", allowed)
        assert "rahasia" not in await text_of(http, f"{url}/orders/{order['id']}", denied)


async def test_an_invited_packer_lands_on_packing_and_gets_single_rights(
    api, http, gateway_db, shop, owner
):
    team = "/console/settings/team"
    form = {"name": "Eka", "role": "packing"}
    email = f"eka@{shop.slug}.example"
    assert (await http.post(team, data=form | {"email": email}, headers=owner)).is_success
    [eka] = [each for each in await api.must("GET", "/members") if each["name"] == "Eka"]
    await api.must("PATCH", f"/members/{eka['id']}", {"password": PASSWORD})
    login = {"email": email, "password": PASSWORD}
    signed_in = await http.post(
        "/console/login", data=login, headers={"cookie": "return_to=%2Fconsole%2Finbox"}
    )
    for response in (signed_in, await http.get("/console")):
        assert response.headers["location"] == "/console/packing"
    http.cookies.clear()

    assert 'name="rights_of" value="packing"' in await text_of(http, f"{team}/{eka['id']}", owner)
    form |= {"rights_of": "packing", "rights": ["take_cash"]}
    for role in ("packing", "chat", "agent"):
        await http.post(f"{team}/{eka['id']}", data=form | {"role": role}, headers=owner)

    found = await entries(http, gateway_db, shop, action="member.updated", subject_id=eka["id"])
    assert [changes(each) for each in found[1:]] == [
        {"rights": (None, ["take_cash"])},
        {"preset": ("packing", "chat"), "rights": (["take_cash"], ["manage_orders"])},
        {"preset": ("chat", None), "rights": (["manage_orders"], None)},
    ]
    assert "Peran Pengemasan → Chat" in await page_text(http, owner | INDONESIAN)


async def test_history_and_audit_log_keep_old_values_until_erasure(
    api, http, gateway_db, shop, owner
):
    order = await (await PackingShop(api.must).open()).paid(amount=50_000)
    _, staff = await a_member(gateway_db, shop, name="Dewi", preset="chat")
    url = f"/orders/{order['id']}"
    moved = "Jl. Mawar 9, Coblong, Bandung 40132"
    correction = {"address": moved, "items": [{"line_id": order["lines"][0]["id"], "quantity": 2}]}
    for step, body in (("corrections", correction), ("cancel", {})):
        (await api.ask("POST", f"{url}/{step}", body, staff)).raise_for_status()

    corrected, cancelled = await entries(http, gateway_db, shop, category="orders")
    assert {each["actor"]["name"] for each in (corrected, cancelled)} == {"Dewi"}
    assert changes(corrected)["address"] == (ADDRESS, moved)
    assert changes(corrected).keys() == {"address", "items", "total"}
    assert cancelled["action"] == "order.cancelled"
    assert (await api.must("GET", f"{url}/timeline"))["data"][-1]["caller_name"] == "Dewi"
    pages = (f"/console{url}", "/console/settings/audit-log")
    for page in pages:
        text = await text_of(http, page, owner)
        assert all(each in text for each in (ADDRESS, "1 × Gamis", "2 × Gamis", "Dewi"))

    refund = f"/v1/crm/orders/{order['id']}/refund"
    (await http.post(refund, json={}, headers=api.key)).raise_for_status()
    await gateway_db.execute("DELETE FROM sends WHERE tenant_id = $1", shop.id)
    (await api.ask("DELETE", f"/customers/{order['customer_id']}")).raise_for_status()
    for page in pages:
        assert "Coblong" not in await text_of(http, page, owner)


async def test_a_replaced_tracking_number_is_kept_until_erasure(api, http, gateway_db, shop, owner):
    order = await (await PackingShop(api.must).open()).paid()
    _, packer = await a_member(gateway_db, shop, name="Dewi", preset="packing")
    url = f"/orders/{order['id']}"
    numbers = ("JNE 0123456789", "JNE 9876543210")
    await api.must("POST", f"{url}/ship", {})
    for each in numbers:
        (await api.ask("PUT", f"{url}/tracking", {"tracking": each}, packer)).raise_for_status()

    [entry] = await entries(http, gateway_db, shop, category="orders")
    assert (entry["actor"]["name"], changes(entry)) == ("Dewi", {"tracking": numbers})
    pages = (f"/console{url}", "/console/settings/audit-log")
    for page in pages:
        assert numbers[0] in await text_of(http, page, owner)

    await api.must("POST", f"{url}/deliver", {})
    await gateway_db.execute("DELETE FROM sends WHERE tenant_id = $1", shop.id)
    (await api.ask("DELETE", f"/customers/{order['customer_id']}")).raise_for_status()
    for page in pages:
        assert numbers[0] not in await text_of(http, page, owner)


async def test_a_cashier_edits_a_customer_but_does_not_block_or_merge(api, gateway_db, shop):
    one, other = [await api.must("POST", "/customers", {"name": name}) for name in ("Ani", "Tia")]
    _, cashier = await a_member(gateway_db, shop, preset="cashier")
    url = f"/customers/{one['id']}"
    key = await a_key(gateway_db, shop, "customers:write")

    (await api.ask("PATCH", url, {"name": "Ibu Ani"}, cashier)).raise_for_status()
    for call in (
        ("PATCH", url, {"blocked": True}),
        ("POST", f"{url}/merge", {"customer_id": other["id"]}),
    ):
        is_problem(await api.ask(*call, cashier), 403, "scope_missing")
        (await api.ask(*call, key)).raise_for_status()
