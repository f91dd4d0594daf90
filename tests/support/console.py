"""Signing in to the console in a browser, and checking its pages."""

import re
from collections.abc import AsyncIterator
from urllib.parse import urljoin

from playwright.async_api import Page

from tests.support.browser import accessibility_violations
from tests.support.servers.stack import PASSWORD

DESKTOP = {"width": 1280, "height": 800}
PHONE = {"width": 390, "height": 844}
_ID = re.compile(r"/[0-9a-f-]{36}")
_LINKS = """[...document.querySelectorAll("a[href^='/console/']:not([download])")]
    .map((link) => link.getAttribute("href"))"""


async def sign_in(page: Page, email: str, password: str = PASSWORD) -> None:
    await page.locator("[name=email]").fill(email)
    await page.locator("[name=password]").fill(password)
    await page.locator("button[type=submit]").click()


async def page_problems(page: Page) -> list[str]:
    """Accessibility violations, and content that is wider than the screen."""
    await page.locator(".has-moved").wait_for(state="detached")  # its buttons are dimmed
    violations = await accessibility_violations(page)
    too_wide = await page.evaluate("document.documentElement.scrollWidth > innerWidth")
    return violations + ["the page scrolls sideways"] * too_wide


async def visit_every_page(page: Page) -> AsyncIterator[str]:
    """Follow the console's links, one for each kind of page; yield each kind while it is open."""
    waiting = {"/console/home": "/console/home", "/console/search": "/console/search?unused=true"}
    seen = set(waiting)
    while waiting:
        kind = next(iter(waiting))
        await page.goto(urljoin(page.url, waiting.pop(kind)))
        yield kind
        for link in await page.evaluate(_LINKS):
            kind = _ID.sub("/id", link.partition("?")[0])
            if kind not in seen:
                seen.add(kind)
                waiting[kind] = link
