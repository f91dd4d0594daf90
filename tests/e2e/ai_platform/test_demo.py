"""The demo has a sound history, and the steps under "Try it" in the README work on it."""

import json
import re
import shlex
import signal
from collections.abc import Iterator
from pathlib import Path

import httpx2
import pytest
from playwright.async_api import Page, expect

from ai_platform.embedded import credentials
from ai_platform.embedded.data_dir import DataDir
from commerce_agent.domain.value_objects.order_status import OrderStatus
from tests.support.browser import looking, open_browser
from tests.support.servers.up import NO_DELAYS, ROOT, Up, ai_platform

TRY_IT = (ROOT / "README.md").read_text().partition("\n## Try it\n")[2].partition("\n## ")[0]
SELL, JOB, ANSWER = re.findall(r"^\d\. \*\*.+?\*\* (.+(?:\n+ {4}.+)*)", TRY_IT, re.MULTILINE)


def texts_to_write(step: str) -> list[str]:
    return re.findall(r'"(.+?)"', step)


def controls(step: str) -> list[str]:
    return re.findall(r"\*\*(.+?)\*\*", step)


async def write(page: Page, text: str) -> None:
    await page.locator("#text").fill(text)
    await page.locator("#send").click()


@pytest.fixture(scope="module")
def demo(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Up]:
    env = NO_DELAYS | {"AI_PLATFORM_DEMO_HISTORY": "true"}
    with Up(tmp_path_factory.mktemp("readme"), env=env) as up:
        yield up.ready()


def _listed(up, name, **filters):
    demo = credentials.load_demo(DataDir(up.data_dir))
    response = httpx2.get(
        f"{up.base_url}/v1/crm/tenants/{demo.tenant_slug}/{name}",
        params={"limit": 100, **filters},
        headers={"Authorization": f"Bearer {demo.api_key}"},
    )
    return response.raise_for_status().json()["data"]


def _record_sample(up):
    """Check that the proposal is marked in both languages, and record it."""
    [proposal] = _listed(up, "proposals")
    demo = credentials.load_demo(DataDir(up.data_dir))
    with httpx2.Client(base_url=up.base_url, headers={"origin": up.base_url}, timeout=30) as http:
        form = dict(re.findall(r'name="(\w+)" value="(.*?)"', http.get("/console/login").text))
        http.post("/console/login", data=form | {"email": demo.email, "password": demo.password})
        for language, words in {"en": ("A sample:", "0.5 kg"), "id": ("Contoh:", "0,5 kg")}.items():
            page = http.get("/console/proposals", headers={"accept-language": language}).text
            assert [word for word in (*words, "saya sisihkan") if word not in page] == []
        http.post(
            f"/v1/crm/tenants/{demo.tenant_slug}/proposals/{proposal['id']}/accept",
            json={},
            headers={"Authorization": f"Bearer {demo.api_key}"},
        ).raise_for_status()
    return proposal["id"]


def test_the_history_is_sound(demo: Up) -> None:
    """It comes first, because the README's steps add chats and orders."""
    sample_id = _record_sample(demo)
    orders = _listed(demo, "orders")
    waiting = _listed(demo, "conversations", view="needs_person")
    audit = ai_platform("audit", "--data-dir", str(demo.data_dir))

    assert {order["status"] for order in orders} == set(OrderStatus)
    assert sample_id in {order["id"] for order in orders}
    assert all(customer["phone"].startswith("+999") for customer in _listed(demo, "customers"))
    assert 0 < len(waiting) < 5  # only the latest hand-overs are still unanswered
    assert audit.returncode == 0, audit.stdout + audit.stderr


@pytest.mark.whole
def test_a_second_start_adds_no_history(tmp_path: Path) -> None:
    with Up(tmp_path, "--demo-history") as up:
        before = [_listed(up.ready(), "orders"), _listed(up, "customers")]
        up.stop(signal.SIGTERM)

    (tmp_path / "demo.json").unlink()  # makes the next start load the shop again
    with Up(tmp_path, "--demo-history") as up:
        assert [_listed(up.ready(), "orders"), _listed(up, "customers")] == before


@pytest.mark.browser
async def test_the_ai_sells_and_a_chat_that_she_answers_gets_a_card(demo: Up) -> None:
    [text] = texts_to_write(SELL)
    [confirm] = controls(SELL)
    order, reply = texts_to_write(ANSWER)
    new_customer, start_chat, i_answer, owner = controls(ANSWER)
    [total] = re.findall(r"Rp[\d.]*\d", ANSWER)
    async with (
        open_browser() as browser,
        looking(browser, f"{demo.base_url}/simulator") as (page, troubles),
    ):
        await expect(page.locator("#suggestions")).to_contain_text("what do you sell?")
        await write(page, text)
        await expect(page.locator("#messages")).to_contain_text("Flat White")
        await page.get_by_role("button", name=confirm).click()

        await expect(page.locator("#messages").locator("a[href*='/pay/']")).to_be_visible()

        await expect(page.locator("#notice")).to_be_visible()
        await page.get_by_role("button", name=new_customer).click()
        name = await page.locator("#customer-dialog [name=name]").input_value()
        await page.get_by_role("button", name=start_chat).click()
        await expect(page.locator("#people-list [aria-current=true]")).to_contain_text(name)
        await page.get_by_label(i_answer).click()
        await expect(page.get_by_role("button", name=owner, exact=True)).to_be_visible()
        await write(page, order)
        await page.locator(".row.out .tick.stored").wait_for()
        await page.get_by_role("button", name=owner, exact=True).click()
        await write(page, reply)

        await expect(page.locator(".book-card")).to_contain_text(total, timeout=60_000)
        await expect(page.locator(".row.in")).to_have_count(1)
        assert troubles == []


def test_a_job_goes_through_the_pipeline(demo: Up) -> None:
    [command] = re.findall(r"```sh\n(.+)\n", JOB)
    program, *arguments = shlex.split(command)
    assert program == ".venv/bin/ai-platform"
    env = {"AI_PLATFORM_DATA_DIR": str(demo.data_dir)}

    told = ai_platform(*arguments, env=env, timeout=120)

    assert told.returncode == 0, told.stderr
    assert "offline demo model" in told.stdout
    [job] = json.loads(ai_platform("jobs", "list", "--json", env=env).stdout)
    assert (job["pipeline"], job["status"], job["agent_type"]) == ("multi", "COMPLETED", "main")
