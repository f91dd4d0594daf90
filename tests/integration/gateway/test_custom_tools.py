"""Managing and trying custom tools, over REST and in the console."""

import re
from html import unescape

import pytest_asyncio

from shared.config.settings import SecuritySettings
from tests.support.fakes.receiver import Receiver, Reply, verified
from tests.support.gateway.app import (
    MASTER_KEY,
    PEPPER,
    a_conversation,
    a_key,
    is_problem,
    running,
    settings_for,
)
from tests.support.gateway.console import (
    HOSTILE,
    INDONESIAN,
    console_member,
    copied,
    field_errors,
    opened_dialogs,
)

TOOL = {"name": "points", "description": "Look up points.", "url": "https://tool.example/points"}
AUTH = {"auth_header": "X-Api-Key", "auth_value": "very-secret"}


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def local_http(gateway_db):
    """A gateway that may call the test's receiver."""
    security = SecuritySettings(
        master_key=MASTER_KEY, api_key_pepper=PEPPER, outbound_allow_hosts=("127.0.0.1",)
    )
    async with running(settings_for(gateway_db).model_copy(update={"security": security})) as http:
        yield http


@pytest_asyncio.fixture(loop_scope="session")
async def receiver():
    async with Receiver() as started:
        yield started


@pytest_asyncio.fixture(loop_scope="session")
async def api(local_http, gateway_db, shop):
    key = await a_key(gateway_db, shop, "webhooks:read", "webhooks:write")

    async def request(method, path="", **body):
        url = f"/v1/crm/tenants/{shop.slug}/tools{path}"
        return await local_http.request(method, url, json=body, headers=key)

    return request


async def test_a_tool_is_added_tried_changed_and_deleted(api, receiver, gateway_db, shop):
    tool = TOOL | {"url": receiver.url}
    created = (await api("POST", **tool | AUTH)).json()
    item = f"/{created['id']}"
    secret = created.pop("secret")
    assert (await api("GET")).json() == [created]
    stored = await gateway_db.fetchval("SELECT t::text FROM tenants t WHERE id = $1", shop.id)
    assert not any(each in f"{stored}{created}" for each in (secret, "very-secret"))

    await api("PUT", item, **tool, auth_header="X-Api-Key", active=False)
    assert (await api("GET", item)).json() == created | {"active": False}
    new_secret = (await api("POST", f"{item}/rotate-secret")).json()["secret"]
    receiver.script(Reply(200, body=b'{"points": 7}'), Reply(503))
    good, bad = [(await api("POST", f"{item}/try")).json() for _ in range(2)]

    assert (good["failure"], good["data"]) == (None, {"points": 7})
    assert (bad["failure"], bad["status"]) == ("bad_status", 503)
    got = receiver.got[0]
    assert verified(got, secret)
    assert verified(got, new_secret)
    assert got.headers["x-api-key"] == "very-secret"
    assert (got.json["test"], got.json["customer"]) == (True, None)
    is_problem(await api("POST", f"{item}/try", arguments={"x": 1}), 422, "bad_tool_arguments")
    assert (await api("DELETE", item)).status_code == 204
    is_problem(await api("GET", item), 404, "tool_not_found")


async def test_a_saved_header_does_not_follow_the_tool_to_another_host(api):
    item = f"/{(await api('POST', **TOOL | AUTH)).json()['id']}"
    moved = TOOL | {"url": "https://other.example", "auth_header": "X-Api-Key"}
    is_problem(await api("PUT", item, **moved), 422, "bad_tool_auth")
    assert (await api("PUT", item, **moved, auth_value="new")).status_code == 200


async def test_an_address_that_is_no_longer_allowed_is_not_called(
    api, http, receiver, gateway_db, shop
):
    tool = (await api("POST", **TOOL | {"url": receiver.url})).json()
    url = f"/v1/crm/tenants/{shop.slug}/tools"
    key = await a_key(gateway_db, shop)

    trial = await http.post(f"{url}/{tool['id']}/try", json={}, headers=key)
    saved = await http.post(url, json=TOOL | {"name": "xx", "url": receiver.url}, headers=key)

    assert trial.json()["failure"] == "address_refused"
    is_problem(saved, 422, "bad_tool_url")
    assert receiver.got == []


async def test_a_bad_tool_is_refused(api):
    cases = [
        ({"name": "Two Words"}, "bad_tool_name"),
        ({"description": " "}, "bad_text"),
        ({"url": "http://tool.example"}, "bad_tool_url"),
        ({"url": "https://a:b@tool.example"}, "bad_tool_url"),
        ({"parameters": {"type": "string"}}, "bad_tool_schema"),
        (AUTH | {"auth_header": "Host"}, "bad_tool_auth"),
        (AUTH | {"auth_value": "a\r\nb: c"}, "bad_tool_auth"),
        ({"auth_value": "x"}, "bad_tool_auth"),
        ({"link_hosts": ["https://tool.example"]}, "bad_link_host"),
    ]
    for change, code in cases:
        is_problem(await api("POST", **TOOL | change), 422, code)
        assert (await api("GET")).json() == [], change


async def test_names_are_unique_and_the_number_is_limited(api):
    for number in range(10):
        assert (await api("POST", **TOOL | {"name": f"t{number}"})).status_code == 201
    is_problem(await api("POST", **TOOL | {"name": "t0"}), 409, "tool_name_taken")
    is_problem(await api("POST", **TOOL), 409, "too_many_tools")


async def test_an_owner_adds_and_tries_a_tool_in_the_console(
    local_http, receiver, gateway_db, shop
):
    http = local_http
    url = "/console/settings/tools"
    _, owner = await console_member(gateway_db, shop)
    form = AUTH | {
        "name": "Cek Poin",
        "description": HOSTILE,
        "url": receiver.url,
        "active": "true",
    }
    for schema, cause in (("{", "baris 1"), ('{"type": "object", "$ref": "#"}', "memakai $ref")):
        data = form | {"parameters": schema}
        refused = await http.post(url, data=data, headers=owner | INDONESIAN)
        assert cause in field_errors(refused)["parameters"]

    secret = copied(await http.post(url, data=form, headers=owner))
    item = re.search(rf"{url}/[0-9a-f-]{{36}}", await opened_dialogs(http, url, owner))[0]
    page = await opened_dialogs(http, item, owner)
    assert "cek_poin" in page
    assert "very-secret" not in page
    saved = await http.post(item, data=form | {"auth_value": ""}, headers=owner)
    assert saved.status_code == 204

    receiver.script(Reply(200, body=b'{"points": 7}'), Reply(500))
    good, bad = [await http.post(f"{item}/try", data={}, headers=owner) for _ in range(2)]
    assert '"points": 7' in unescape(good.text)
    assert "HTTP 500" in bad.text
    assert verified(receiver.got[0], secret)
    assert receiver.got[0].headers["x-api-key"] == "very-secret"
    await http.post(f"{item}/delete", headers=owner)
    assert (await http.get(item, headers=owner)).status_code == 404


async def test_why_this_reply_shows_the_call_and_its_failure(http, gateway_db, shop):
    conversation = await a_conversation(gateway_db, shop)
    bubble = await gateway_db.fetchval(
        "WITH turn AS (INSERT INTO turns (tenant_id, id, conversation_id, state, outcome, reply_id,"
        " ended_at) VALUES ($1, gen_random_uuid(), $3, 'ended', 'replied', gen_random_uuid(),"
        " now()) RETURNING id, reply_id),"
        " step AS (INSERT INTO turn_steps (tenant_id, turn_id, step, kind, name, body, result,"
        " lease_epoch) SELECT $1, id, 0, 'tool', 'custom_book', $4, $5, 1 FROM turn)"
        " INSERT INTO sends (tenant_id, id, channel_id, conversation_id, seq, kind, reply_id, body,"
        " owner_epoch, turn_id) SELECT $1, gen_random_uuid(), $2, $3, 1, 'ai', reply_id, 'Maaf', 1,"
        " id FROM turn RETURNING id::text",
        *(shop.id, shop.channel_id, conversation),
        '{"request": {"name": "custom_book", "args": {"guests": 4}, "problem": null},'
        ' "action": "custom_book", "outcome": "failed", "error": "tool_failed"}',
        '{"error":{"code":"tool_failed","cause":"timeout"}}',
    )
    _, owner = await console_member(gateway_db, shop)

    page = await http.get(f"/console/inbox/{conversation}/messages/{bubble}/why", headers=owner)

    for shown in ("Used the shop's tool book", "The call failed.", '"guests": 4', "timeout"):
        assert shown in unescape(page.text)
