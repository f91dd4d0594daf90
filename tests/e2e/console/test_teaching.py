"""On a phone, an owner corrects her AI and finds out that another model would be worse."""

import asyncio

import pytest
import pytest_asyncio
from playwright.async_api import expect
from selectolax.lexbor import LexborHTMLParser

from commerce_agent.domain.value_objects.tenants.role import Role
from tests.support.browser import looking
from tests.support.commerce.ai_tests import (
    PRODUCTS,
    UNHELPFUL,
    is_judging,
    last_message,
    only_tests,
    seller,
    worse_seller,
)
from tests.support.console import PHONE, page_problems, sign_in
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Say
from tests.support.fakes.fake_llm_services import OpenAiReasoning
from tests.support.gateway.console import signed_in, text_of
from tests.support.money.owner.phone import label_of
from tests.support.servers.stack import LONG_LEASES, PASSWORD, Stack
from tests.support.waiting import until

QUESTION = "parkirnya di mana?"
REWORDED = "mobil bisa parkir ga kak?"
RIGHT = "Parkir ada di belakang kedai."
OTHER = "6285700000009@c.us"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def shared_stack(tmp_path_factory, embedded_postgres):
    """A stack with the LLM worker, which runs the console's model test."""
    services = ("gateway", "commerce-agent", "messenger", "llm-worker")
    options = {"services": services, "settings": LONG_LEASES, "postgres": embedded_postgres}
    async with Stack(tmp_path_factory.mktemp("stack"), **options) as started:
        yield started


def good(request):
    """Knows about parking only what the shop's knowledge says."""
    if is_judging(request) or "parkir" not in (last_message(request) or ""):
        return seller(request)
    if not request.tool_results:
        return CallTools(("search_knowledge", {"query": last_message(request)}))
    return RIGHT if RIGHT in request.tool_results[0] else UNHELPFUL


@pytest.mark.browser
@pytest.mark.whole
async def test_she_corrects_a_reply_and_sees_what_a_worse_model_breaks(stack, browser, llm, waha):
    llm.rule = good
    shop = await stack.a_shop("ajar", llm=llm, waha=waha, products=PRODUCTS)
    email = await stack.hire(shop.id, name="Sari", role=Role.OWNER)
    for starter in (await shop.call("GET", "/ai/tests"))["data"][3:]:
        await shop.call("DELETE", f"/ai/tests/{starter['id']}")
    await shop.receives(shop.hooks.message(QUESTION))
    await until(lambda: waha.sent)
    [chat] = await shop.conversations()
    url = f"{stack.base_url}/console/inbox/{chat['id']}"
    phone = {"viewport": PHONE, "has_touch": True}
    judged = asyncio.Event()

    def worse(request):
        is_parking = "parkir" in (last_message(request) or "")
        return Say(UNHELPFUL, after=judged) if is_parking else worse_seller(request)

    async with looking(browser, url, **phone) as (page, troubles), FakeLlm(worse) as other:
        await sign_in(page, email)
        await page.get_by_role("button", name="Wrong").tap()
        await page.get_by_label("What should it have said or done?").fill(RIGHT)
        await page.locator("#modal").get_by_role("button", name="Save").tap()
        await expect(page.get_by_text("Saved as knowledge.")).to_be_visible()

        await shop.receives(shop.hooks.message(REWORDED, chat=OTHER))
        await until(lambda: waha.sent.get(OTHER))
        assert waha.sent[OTHER][0].text == RIGHT

        await page.goto(f"{stack.base_url}/console/ai")
        await page.get_by_text("Change provider or key").tap()
        await page.get_by_label("Server address").fill(other.openai_url)
        await page.get_by_label("API key").fill("sk-other")
        await page.get_by_label("Model name").fill("gpt-5.4-mini")
        await page.get_by_role("button", name="Test and use").first.tap()
        await expect(page.get_by_text("Not saved yet: gpt-5.4-mini")).to_be_visible()
        await page.get_by_role("button", name="Run the tests").tap()
        await expect(page.get_by_role("progressbar")).to_be_visible()
        judged.set()

        await expect(page.get_by_text("2 of 4 passed, 2 worse than before")).to_be_visible()
        before, now = await page.locator(".ai-test[open] .pair").first.locator("> div").all()
        await expect(before).to_contain_text(RIGHT)
        await expect(now).to_contain_text(UNHELPFUL)
        assert await page_problems(page) == []
        assert (await shop.call("GET", ""))["llm_config_name"] == f"fake-{llm.port}"

        await page.get_by_role("button", name="Discard").tap()
        await expect(page.get_by_text("Not saved yet")).to_be_hidden()
        await page.goto(url)
        await page.get_by_role("button", name="Chat menu").tap()
        await page.get_by_role("button", name="Add to the AI's tests").tap()
        await expect(page.get_by_label("The right reply")).to_contain_text(UNHELPFUL)
        await page.goto(f"{stack.base_url}/console/ai")
        await page.get_by_text("How it talks, and when it calls you").tap()
        await page.get_by_label("Persona").fill("Kamu Sari.")
        await page.get_by_role("button", name="Test before saving").tap()
        await page.get_by_role("button", name="Save").tap()
        await expect(page.get_by_text("Not saved yet")).to_be_hidden()
        assert (await shop.call("GET", "/ai/behaviour"))["persona"] == "Kamu Sari."
    assert troubles == []


async def test_one_tap_runs_her_tests_on_a_small_model_and_then_she_switches(stack, llm):
    llm.service = OpenAiReasoning()
    llm.rule = seller
    shop = await stack.a_shop("hemat", llm=llm, products=PRODUCTS)
    email = await stack.hire(shop.id, name="Sari", role=Role.OWNER)
    own = {"provider": "openai", "model": "gpt-5.4-mini", "base_url": llm.openai_url}
    await stack.call("PUT", "/v1/llm-configs/own", own | {"api_key": "sk-hers"}, key=shop.key)
    await stack.database.execute(
        "UPDATE tenants SET llm_config_name = 'own' WHERE id = $1", shop.id
    )
    await only_tests(shop, {"messages": ["Kopi Susu harganya berapa?"], "expectation": "Rp25.000"})

    owner = await signed_in(stack.http, email, PASSWORD)

    tried = await stack.http.post(
        "/console/ai/model/try", data={"model": "gpt-6-luna"}, headers=owner
    )

    async def passed():
        page = await text_of(stack.http, tried.headers["hx-redirect"], owner)
        return "1 of 1 passed" in page and LexborHTMLParser(page)

    page = await until(passed)
    assert [label_of(row) for row in page.css("#comparison tbody tr")] == [
        "gpt-5.4-mini In use 1/1 Rp48.000",
        "gpt-6-luna 1/1 Rp6.100",
    ]
    assert (await shop.call("GET", ""))["llm_config_name"] == "own"

    await stack.http.post(page.css_first("[hx-post$='/save']").attrs["hx-post"], headers=owner)

    name = (await shop.call("GET", ""))["llm_config_name"]
    saved = await stack.call("GET", f"/v1/llm-configs/{name}", key=shop.key)
    assert (saved["model"], saved["reasoning_effort"]) == ("gpt-6-luna", "low")
    assert {request.key for request in llm.requests} == {"sk-hers"}
    assert llm.refusals == []
