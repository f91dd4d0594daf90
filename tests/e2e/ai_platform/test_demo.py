"""The steps under "Try it" in the README work as they are written, on the demo."""

import json
import re
import shlex
from collections.abc import Iterator

import pytest
from playwright.async_api import Page, expect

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
