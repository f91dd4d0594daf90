"""`/docs` can be searched, and its examples work on the demo's shop as they are published."""

import asyncio
import json
import re
import shlex

import pytest
from playwright.async_api import expect

from ai_platform.demo.opening import ensure_demo_shop
from ai_platform.embedded.data_dir import DataDir
from gateway.interface.openapi_examples import EXAMPLES, PLACEHOLDER_ID
from tests.support.browser import looking, open_browser
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.gateway.app import KEYS, PEPPER, a_key, running, settings_for
from tests.support.gateway.served import served


@pytest.fixture
async def waha():
    async with FakeWaha() as server:
        yield server


def read_curl(operation):
    """Return the method, URL and body of an operation's command."""
    [sample] = operation["x-codeSamples"]
    words = shlex.split(sample["source"].replace("\\\n", ""))
    body = words[-1] if "--json" in words else ""
    return words[2], words[3].removeprefix("$URL"), body


def ids_from(operation_id, response):
    """Return the ids that a reader takes from a response for later examples."""
    match operation_id:
        case "submit_job":
            return {"job_id": response["job_id"]}
        case "list_products":
            product = response["data"][0]
            return {"product_id": product["id"], "variant_id": product["variants"][0]["id"]}
        case "create_customer":
            return {"customer_id": response["id"]}
        case "place_order":
            return {"order_id": response["id"]}
    return {}


async def send_example(http, operation, ids):
    method, url, body = read_curl(operation)
    if "requestBody" in operation:
        prefilled = operation["requestBody"]["content"]["application/json"]["example"]
        assert prefilled == json.loads(body)

    for parameter in operation.get("parameters", []):
        if parameter["required"] and parameter["example"] == PLACEHOLDER_ID:
            url = url.replace(PLACEHOLDER_ID, ids.get(parameter["name"], PLACEHOLDER_ID))
    for name, value in ids.items():
        body = body.replace(f'"{name}": "{PLACEHOLDER_ID}"', f'"{name}": "{value}"')

    return await http.request(method, url, json=json.loads(body) if body else None)


async def accepted_as_job(db, request):
    """Send a request that waits for a worker, of which none runs here, until it has its job."""
    count = "SELECT count(*) FROM jobs"
    before = await db.fetchval(count)
    sending = asyncio.create_task(request)
    while await db.fetchval(count) == before:
        await asyncio.wait([sending], timeout=0.05)
        assert not sending.done(), sending.result().text
    sending.cancel()
    await asyncio.wait([sending])


async def a_channel_on(http, waha):
    body = {"kind": "waha", "name": "Own server", "base_url": waha.url, "api_key": waha.api_key}
    response = await http.post("/v1/crm/tenants/kopi-braga/channels", json=body)
    assert response.status_code == 201, response.text
    return response.json()["id"]


async def test_every_example_works_on_the_demo_shop(database, test_database, tmp_path, waha):
    demo = await ensure_demo_shop(DataDir(tmp_path), database, KEYS, PEPPER, login=True)
    usual = settings_for(test_database)
    security = usual.security.model_copy(update={"outbound_allow_hosts": (waha.host,)})
    settings = usual.model_copy(update={"security": security})

    async with running(settings) as http:
        http.headers["authorization"] = f"Bearer {demo.api_key}"
        document = (await http.get("/openapi.json")).json()
        operations = {
            operation["operationId"]: operation
            for methods in document["paths"].values()
            for operation in methods.values()
        }

        ids = {}
        refused = []
        for name in EXAMPLES:
            if name == "get_whatsapp_session":
                ids["channel_id"] = await a_channel_on(http, waha)
            if name == "create_chat_completion":
                await accepted_as_job(test_database, send_example(http, operations[name], ids))
                continue
            response = await send_example(http, operations[name], ids)
            if response.is_success:
                ids |= ids_from(name, response.json())
            else:
                refused.append(f"{name}: {response.text}")

    assert not refused, "\n".join(refused)
    assert len(EXAMPLES) >= 20


@pytest.mark.browser
async def test_an_operation_is_found_and_its_prefilled_example_is_accepted(gateway_db, shop):
    key = await a_key(gateway_db, shop)
    async with (
        served(gateway_db) as url,
        open_browser() as browser,
        looking(browser, f"{url}/docs", extra_http_headers=key) as (page, troubles),
    ):
        search = page.get_by_role("searchbox", name="Search operations")
        shown = page.locator(".opblock:not(.webhooks *)")
        await expect(page.locator(".opblock-tag").first).to_be_visible()
        await expect(shown).to_have_count(0)

        await search.fill(" ONE STEP confirm order ")
        await expect(shown).to_have_text([re.compile("Create and confirm an order")])
        await search.fill("<b>(")
        await expect(page.get_by_text("No operation matches.")).to_be_visible()

        await search.fill("submit_job")
        await shown.locator(".opblock-summary-control").click()
        await expect(shown.locator("textarea")).to_have_value(re.compile("greeting"))
        async with page.expect_response(re.compile("/v1/jobs")) as sent:
            await page.get_by_role("button", name="Execute").click()

        response = await sent.value
        assert response.request.post_data_json == EXAMPLES["submit_job"].body
        assert response.ok
        assert troubles == []
