"""On a phone, an owner makes her sister's chat private in two taps."""

import pytest
from playwright.async_api import expect

from commerce_agent.domain.value_objects.tenants.role import Role
from tests.support.browser import looking
from tests.support.console import PHONE, page_problems, sign_in
from tests.support.waiting import until

pytestmark = pytest.mark.browser


async def test_two_taps_make_a_chat_private(stack, browser, waha):
    shop = await stack.a_shop("adik", waha=waha)
    email = await stack.hire(shop.id, name="Sari", role=Role.OWNER)
    await shop.receives(shop.hooks.message("halo kak"))
    await until(lambda: waha.sent)
    [chat] = await shop.conversations()
    url = f"{stack.base_url}/console/inbox/{chat['id']}"

    async with looking(browser, url, viewport=PHONE, has_touch=True) as (page, troubles):
        await sign_in(page, email)
        await page.get_by_role("button", name="Privacy and AI").tap()
        assert await page_problems(page) == []
        await page.get_by_role("button", name="Make private").tap()
        await expect(page.get_by_text("New messages are not stored here.")).to_be_visible()
        await expect(page.locator("#composer")).to_be_hidden()

        await page.get_by_role("button", name="Privacy and AI").tap()
        await page.get_by_role("button", name="Use this choice").tap()
        await expect(page.locator("#composer")).to_be_visible()
    assert troubles == []
