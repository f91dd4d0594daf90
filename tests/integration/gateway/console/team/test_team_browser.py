"""The scripts of the settings pages and the service worker, in Chromium on a phone's screen."""

import pytest
from playwright.async_api import expect

from shared.kernel.json_codec import encode_json
from tests.support.browser import open_browser
from tests.support.console import PHONE, page_problems
from tests.support.gateway.console import console_member
from tests.support.gateway.served import served
from tests.support.gateway.team import push_keys

pytestmark = pytest.mark.browser

# Subscribing would contact the browser vendor's push service, so the page gets a stand-in.
PUSH_MANAGER = """(subscription) => {
    let current = null;
    Notification.requestPermission = async () => "granted";
    Object.defineProperty(Notification, "permission", { value: "granted" });
    PushManager.prototype.getSubscription = async () => current;
    PushManager.prototype.subscribe = async () =>
        (current = { endpoint: subscription.endpoint, toJSON: () => subscription });
}"""


async def test_an_owner_invites_rewords_and_turns_on_alerts(gateway_db, shop):
    _, owner = await console_member(gateway_db, shop)
    subscription = {"endpoint": "https://push.example/1", "keys": push_keys()}
    async with open_browser() as browser:
        async with served(gateway_db) as url:
            context = await browser.new_context(viewport=PHONE, locale="en")
            cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
            await context.add_cookies([cookie])
            await context.add_init_script(f"({PUSH_MANAGER})({encode_json(subscription).decode()})")
            page = await context.new_page()
            errors = []
            page.on("pageerror", lambda error: errors.append(str(error)))
            page.on("console", lambda message: errors.append(message.text))

            async def press(name, within="body"):
                await page.locator(within).get_by_role("button", name=name, exact=True).click()

            async def shows(selector, text):
                await expect(page.locator(selector)).to_contain_text(text)

            await page.goto(f"{url}/console/settings/team")
            await press("Invite")
            await page.locator("[name=name]").fill("Eka")
            await page.locator("[name=email]").fill("eka@example.com")
            await press("Create invitation")
            await shows("#members", "Invited")
            await shows("#modal", f"{url}/console/join/")
            assert await page_problems(page) == []
            await press("Done")
            await press("Eka")
            await press("Save", "#modal")
            await expect(page.locator("#modal")).to_be_hidden()

            await page.goto(f"{url}/console/settings/notifications")
            await press("When the payment arrives")
            await page.locator("[name=text]").fill("Lunas, ")
            await press("Customer's name")
            await shows("#preview", "Lunas, Sari")
            await press("Save", "#modal")
            await shows("#notifications", "Lunas, Sari")

            await page.goto(f"{url}/console/settings/alerts")
            await press("Turn on alerts")
            await shows("#devices", "Chrome")
            await expect(page.locator("[data-state=on]")).to_be_visible()
            assert errors == []

            [worker] = context.service_workers
            shown = await worker.evaluate(
                """async (data) => {
                    const shown = [];
                    registration.showNotification = (title, { data }) => shown.push(title, data);
                    ExtendableEvent.prototype.waitUntil = () => {};
                    dispatchEvent(new PushEvent("push", { data }));
                    return shown;
                }""",
                '{"title": "Budi", "body": "", "url": "/console/inbox", "tag": "1", "lang": "id"}',
            )
            assert shown == ["Budi", "/console/inbox"]
            await page.goto("about:blank")

        await page.goto(f"{url}/console/orders")
        await shows("h1", "No connection")
