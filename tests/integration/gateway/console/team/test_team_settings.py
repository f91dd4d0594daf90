"""The settings pages for the team, alerts, texts, labels, keys, webhooks and checks."""

import re

import pytest

from tests.support.gateway.console import (
    HOSTILE,
    console_member,
    copied,
    field_errors,
    opened_dialogs,
)

URL = "/console/settings"
PAGES = ("team", "notifications", "labels", "quick-replies", "api-keys", "webhooks", "tools")


async def test_a_page_opens_for_an_owner_and_not_for_an_agent(http, owner, agent):
    for name in PAGES:
        await opened_dialogs(http, f"{URL}/{name}", owner)
        assert (await http.get(f"{URL}/{name}", headers=agent)).status_code == 403, name


@pytest.mark.quick
async def test_an_invited_person_joins_and_is_later_shut_out(http, gateway_db, owner, shop):
    form = {"name": HOSTILE, "email": f"eka@{shop.slug}.example", "sees": "own"}
    link = copied(await http.post(f"{URL}/team", data=form, headers=owner))
    assert "email" in field_errors(await http.post(f"{URL}/team", data=form, headers=owner))
    assert "Diundang" in await opened_dialogs(http, f"{URL}/team", owner)
    assert HOSTILE not in (await http.get(link)).text
    password = {"password": "kata sandi baru", "repeated_password": "kata sandi baru"}
    assert (await http.post(link, data=password | {"password": "x"})).status_code == 422

    joined = await http.post(link, data=password)
    session = {"cookie": f"session={joined.cookies['session']}"}
    http.cookies.clear()

    assert (await http.get(f"{URL}/alerts", headers=session)).status_code == 200
    assert (await http.get(link)).status_code == 404
    member = await gateway_db.fetchval("SELECT id FROM users WHERE email = $1", form["email"])
    await http.post(f"{URL}/team/{member}/deactivate", headers=owner)
    assert (await http.get(f"{URL}/alerts", headers=session)).status_code == 303
    assert "/reactivate" in await opened_dialogs(http, f"{URL}/team", owner)


async def test_rights_breaks_and_alert_choices_are_saved(http, gateway_db, shop, owner):
    member, agent = await console_member(gateway_db, shop, "agent")
    await http.post(f"{URL}/team/rights", data={"export": "true"}, headers=owner)
    await http.post("/console/account/availability", data={"on_break": "true"}, headers=agent)
    await http.post(f"{URL}/alerts", data={"kinds": ["order_paid"]}, headers=agent)

    value = gateway_db.fetchval
    assert await value("SELECT agent_rights FROM tenants WHERE id = $1", shop.id) == ["export"]
    assert not await value("SELECT available FROM memberships WHERE id = $1", member)
    page = (await http.get(f"{URL}/alerts", headers=agent)).text
    assert re.findall(r'name="kinds" value="(\w+)" checked', page) == ["order_paid"]
    assert 'value="true" checked' in (await http.get("/console/account", headers=agent)).text
    refused = await http.post(f"{URL}/alerts", data={"phone": "abc"}, headers=owner)
    assert "phone" in field_errors(refused)


async def test_forgot_password_without_smtp_says_whom_to_ask(http):
    assert "/console/forgot-password" in (await http.get("/console/login")).text
    assert "Ask the shop" in (await http.get("/console/forgot-password")).text


async def test_a_notification_is_previewed_saved_and_reset(http, owner):
    url = f"{URL}/notifications/order.paid/id"
    form = {"is_sent": "true"}
    bad = {"text": "{{ nope }}"}
    good = {"text": "Lunas, {{name}} " + HOSTILE}

    assert "nope" in (await http.post(f"{url}/preview", data=bad, headers=owner)).text
    assert "nope" in field_errors(await http.post(url, data=form | bad, headers=owner))["text"]
    assert "Lunas, Sari" in (await http.post(f"{url}/preview", data=good, headers=owner)).text
    await http.post(url, data=form | good, headers=owner)
    assert "Lunas, Sari" in await opened_dialogs(http, f"{URL}/notifications", owner)
    await http.post(f"{url}/reset", headers=owner)
    assert "Lunas" not in (await http.get(f"{URL}/notifications", headers=owner)).text


@pytest.mark.parametrize(
    ("name", "form", "unique"),
    [
        ("labels", {"name": HOSTILE, "color": "#123456", "description": "lama"}, "name"),
        ("quick-replies", {"shortcut": "Rek", "content": HOSTILE, "category": "lama"}, "shortcut"),
    ],
)
async def test_labels_and_quick_replies_are_made_and_changed(http, owner, name, form, unique):
    url = f"{URL}/{name}"
    assert (await http.post(url, data=form, headers=owner)).status_code == 204
    assert unique in field_errors(await http.post(url, data=form, headers=owner))
    item = re.search(rf"{url}/[0-9a-f-]{{36}}", await opened_dialogs(http, url, owner))[0]

    cleared = {field: "" if value == "lama" else value for field, value in form.items()}
    assert (await http.post(item, data=cleared, headers=owner)).status_code == 204

    page = (await http.get(url, headers=owner)).text
    assert "Not in use" in page
    assert "lama" not in page


@pytest.mark.quick
async def test_a_key_is_shown_once_and_revoked(http, shop, owner):
    url = f"{URL}/api-keys"
    orders = f"/v1/crm/tenants/{shop.slug}/orders"
    form = {"name": HOSTILE, "access": "custom", "days": ""}
    assert "scopes" in field_errors(await http.post(url, data=form, headers=owner))
    key = copied(await http.post(url, data=form | {"access": "read"}, headers=owner))
    bearer = {"authorization": f"Bearer {key}"}
    assert (await http.get(orders, headers=bearer)).status_code == 200

    page = await opened_dialogs(http, url, owner)
    await http.post(re.search(r'hx-post="([^"]+/revoke)"', page)[1], headers=owner)

    assert key not in page
    assert (await http.get(orders, headers=bearer)).status_code == 401


@pytest.mark.quick
async def test_a_webhook_is_made_tested_retried_and_deleted(http, gateway_db, shop, owner):
    url = f"{URL}/webhooks"
    form = {"url": "https://example.com/x", "description": HOSTILE, "choice": "custom"}
    assert "events" in field_errors(await http.post(url, data=form, headers=owner))
    secret = copied(await http.post(url, data=form | {"events": "order.paid"}, headers=owner))
    item = re.search(rf"{url}/[0-9a-f-]{{36}}", await opened_dialogs(http, url, owner))[0]
    assert copied(await http.post(f"{item}/secret", headers=owner)) != secret
    await http.post(f"{item}/ping", headers=owner)
    await gateway_db.execute(
        "UPDATE webhook_deliveries SET state = 'failed', next_at = NULL, finished_at = now()"
        " WHERE tenant_id = $1",
        shop.id,
    )

    page = await opened_dialogs(http, item, owner)
    await http.post(re.search(r'hx-post="([^"]+/deliveries/[^"]+)"', page)[1], headers=owner)

    assert 'value="order.paid" checked' in page
    assert "Being sent" in (await http.get(item, headers=owner)).text
    await http.post(f"{item}/switch?active=False", headers=owner)
    assert "Switched off" in (await http.get(item, headers=owner)).text
    await http.post(f"{item}/delete", headers=owner)
    assert (await http.get(item, headers=owner)).status_code == 404


async def test_declining_choosing_and_resetting_the_checking_model(http, owner, gateway_db, shop):
    query = "SELECT checking_model, checking_off FROM tenants WHERE id = $1"
    for value, stored in (
        ("", (None, True)),
        ("default-fast", ("default-fast", False)),
        ("*", (None, False)),
    ):
        await http.post("/console/ai", data={"checker": value}, headers=owner)
        assert tuple((await gateway_db.fetch(query, shop.id))[0]) == stored
        page = (await http.get("/console/ai", headers=owner)).text
        assert f'<option value="{value}" selected' in page
        assert "notice warn" not in page.partition('id="advanced"')[2].partition("</form>")[0]

    await gateway_db.execute("UPDATE tenants SET checking_model = 'gone' WHERE id = $1", shop.id)
    page = (await http.get("/console/ai", headers=owner)).text
    assert "notice warn" in page.partition('id="advanced"')[2].partition("</form>")[0]
