"""Linking a phone with a pairing code."""

import pytest
from playwright.async_api import expect

from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.fakes.fake_waha import FakeWaha, Status
from tests.support.gateway.console import owner as owner
from tests.support.gateway.served import served

pytestmark = pytest.mark.browser


async def test_one_tap_replaces_an_expired_code(gateway_db, owner, tmp_path):
    async with (
        FakeWaha(engine="GOWS") as waha,
        open_browser() as browser,
        served(gateway_db, media_dir=tmp_path, allow_hosts=(waha.host,)) as url,
    ):
        session = waha.sessions["default"]
        session.status = "SCAN_QR_CODE"
        session.linked = False
        context = await browser.new_context(locale="en", service_workers="block", viewport=PHONE)
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        added = await context.request.post(
            f"{url}/console/settings/numbers/own-server",
            form={"base_url": waha.url, "api_key": waha.api_key},
            headers=owner,
        )
        page = await context.new_page()
        await page.goto(url + added.headers["hx-redirect"])
        use_code = page.get_by_role("link", name="Only have this phone? Use a code")
        await expect(use_code).to_be_in_viewport()
        await use_code.click()
        number = page.get_by_label("The shop's WhatsApp number")
        await expect(number).to_be_in_viewport()
        await number.fill("0812 3456 7890")
        await page.get_by_role("button", name="Get a pairing code").click()
        code = page.locator("#code code")
        await expect(code).to_have_text("ABCD-ABCD")
        await expect(code).to_be_in_viewport()

        await gateway_db.execute("UPDATE channels SET state = 'scan_qr_code' WHERE kind = 'waha'")
        session.status = "FAILED"
        await expect(page.get_by_text("The code has expired")).to_be_visible()
        await expect(code).to_be_hidden()
        assert not await page_problems(page)

        waha.fault("/auth/request-code", Status(201, {"code": "WXYZ-WXYZ"}))
        await page.get_by_role("button", name="Get a new code").click()
        await expect(code).to_have_text("WXYZ-WXYZ")
        await expect(code).to_be_visible()


async def test_a_mode_shows_only_what_matters_to_it(gateway_db, shop, owner, tmp_path):
    await gateway_db.execute("UPDATE channels SET active = false WHERE id = $1", shop.channel_id)
    async with open_browser() as browser, served(gateway_db, media_dir=tmp_path) as url:
        context = await browser.new_context(locale="en", service_workers="block")
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()
        await page.goto(f"{url}/console/settings/numbers/{shop.channel_id}")
        demo = page.get_by_label("Let the demo model answer")
        hours = page.get_by_text("Set your opening hours")
        await expect(demo).to_be_hidden()
        await expect(hours).to_be_hidden()

        await page.get_by_label("while the shop is closed").check()
        await expect(hours).to_be_visible()
        await demo.check()
        assert not await page_problems(page)
        await page.get_by_role("button", name="Save this choice").click()

        await expect(page.get_by_text("Until you save a choice")).to_be_hidden()
        await expect(demo).to_be_checked()
        await page.get_by_label("the AI keeps the books").check()
        await expect(demo).to_be_visible()
