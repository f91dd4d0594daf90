"""The audit log shows who took, erased or redirected customers' data, and holds none of it."""

import json
from urllib.parse import unquote

import pytest

from tests.support import rows
from tests.support.gateway.app import a_key, a_member
from tests.support.gateway.audit_log import changes, entries, page_text, run_cli
from tests.support.gateway.console import INDONESIAN, console_member

PHONE = "6281230000011"


@pytest.fixture
def base(shop):
    return f"/v1/crm/tenants/{shop.slug}"


async def a_customer(database, shop):
    return await rows.a_customer(database, shop.id, address=f"{PHONE}@c.us", name="Melati")


async def test_every_export_is_recorded_without_its_filter(http, gateway_db, shop, base):
    key = await a_key(gateway_db, shop)
    _, owner = await console_member(gateway_db, shop)
    paths = ["/customers/export", "/orders/export?search=Melati", "/products/export"]
    for prefix, report, headers in ((base, "?format=csv", key), ("/console", ".csv", owner)):
        for path in (*paths, f"/reports/sales{report}"):
            assert (await http.get(prefix + path, headers=headers)).status_code == 200
    await http.get(f"{base}/reports/sales", headers=key)
    _, agent = await console_member(gateway_db, shop, "agent")
    await gateway_db.execute("UPDATE tenants SET agent_rights = '{}' WHERE id = $1", shop.id)
    assert (await http.get("/console/customers/export", headers=agent)).status_code == 403

    found = await entries(http, gateway_db, shop, category="data")

    assert [(each["actor"]["via"], each["action"]) for each in found] == [
        (via, f"{kind}.exported")
        for via in ("api", "console")
        for kind in ("customers", "orders", "products", "report")
    ]
    assert "Melati" not in json.dumps(found)
    assert "exported the report “sales”" in await page_text(http, owner)
    assert "mengekspor daftar pelanggan" in await page_text(http, owner | INDONESIAN)


async def test_an_export_by_command_is_the_operators(http, gateway_db, shop, tmp_path):
    command = ("customers", "export", str(tmp_path / "all.csv"), "--tenant", shop.slug)
    code, output = await run_cli(gateway_db, *command)

    assert code == 0, output
    [entry] = await entries(http, gateway_db, shop, action="customers.exported")
    assert (entry["actor"]["name"], entry["actor"]["via"]) == ("dewi", "cli")


async def test_consent_and_erasure_are_recorded_by_id_alone(http, gateway_db, shop, base):
    customer = await a_customer(gateway_db, shop)
    key = await a_key(gateway_db, shop)
    url = f"{base}/customers/{customer}"
    for method in ("PUT", "PUT", "DELETE"):
        await http.request(method, f"{url}/marketing-consent", headers=key)
    for opted_out in (True, False):
        await http.patch(url, json={"opted_out": opted_out, "note": "Melati"}, headers=key)
    # as a worker does for a customer who subscribes in the chat
    await gateway_db.execute(
        "UPDATE customers SET marketing_consent_at = now(), marketing_consent_source = 'chat',"
        " marketing_withdrawn_at = NULL WHERE id = $1",
        customer,
    )
    assert (await http.delete(url, headers=key)).status_code == 204

    found = await entries(http, gateway_db, shop, subject_id=str(customer))

    verbs = ("consent_given", "consent_withdrawn", "opted_out", "opted_in", "erased")
    assert [each["action"] for each in found] == [f"customer.{verb}" for verb in verbs]
    assert {(each["actor"]["kind"], each["category"]) for each in found} == {("api_key", "data")}
    assert not any(each["subject"] or each["changes"] or each["details"] for each in found)
    _, owner = await console_member(gateway_db, shop)
    assert "erased a customer." in await page_text(http, owner)


async def test_a_custom_tool_is_named_with_its_old_and_new_host(http, gateway_db, shop, base):
    key = await a_key(gateway_db, shop)
    tool = {"name": "points", "description": "Points", "url": "https://old.example/rahasia"}
    await http.post(f"{base}/tools", json=tool | {"name": "other"}, headers=key)
    made = (await http.post(f"{base}/tools", json=tool, headers=key)).json()
    url = f"{base}/tools/{made['id']}"
    moved = {"url": "https://new.example/?k=rahasia", "auth_header": "Api-Key"}
    await http.put(url, json=tool | moved | {"auth_value": "rahasia"}, headers=key)
    await http.post(f"{url}/rotate-secret", headers=key)
    await http.delete(url, headers=key)

    found = await entries(http, gateway_db, shop, subject_id=made["id"])

    assert [(each["action"], each["subject"]) for each in found] == [
        (f"custom_tool.{verb}", "points") for verb in ("created", "updated", "updated", "deleted")
    ]
    assert changes(found[1]) == {
        "url": ("https://old.example", "https://new.example"),
        "auth_header": (None, "Api-Key"),
        "auth": "hidden",
    }
    assert changes(found[2]) == {"secret": "hidden"}
    assert "rahasia" not in json.dumps(found)
    assert len(await entries(http, gateway_db, shop, action="custom_tool.created")) == 2
    assert await entries(http, gateway_db, shop, action="shop.updated") == []
    _, owner = await console_member(gateway_db, shop)
    assert "changed the AI tool “points”" in await page_text(http, owner)


async def test_an_alert_number_is_recorded_and_a_customers_is_flagged(http, gateway_db, shop, base):
    customer = str(await a_customer(gateway_db, shop))
    member, admin = await a_member(gateway_db, shop, "admin")
    flagged = []
    for phone in ("081299990000", "0812-3000-0011", f"+{PHONE}", None):
        saved = await http.put(f"{base}/me/alerts", json={"phone": phone}, headers=admin)
        flagged.append(saved.json()["phone_customer_id"])

    found = await entries(http, gateway_db, shop, subject_id=str(member), search="127.")

    assert flagged == [None, customer, customer, None]
    assert [(each["action"], each["details"]) for each in found] == [
        ("alert_phone.created", {}),
        ("alert_phone.updated", {"customer_id": customer}),
        ("alert_phone.deleted", {}),
    ]
    assert PHONE not in json.dumps(found)


async def test_the_console_says_that_an_alert_number_is_a_customers(http, gateway_db, shop):
    await a_customer(gateway_db, shop)
    page = "/console/settings/alerts"
    _, owner = await console_member(gateway_db, shop)

    saved = await http.post(page, data={"phone": f"+{PHONE}"}, headers=owner)

    assert "also a customer" in unquote(saved.headers["x-done"])
    assert "It is the number of a customer" in await page_text(http, owner)
