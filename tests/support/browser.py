"""Debian's Chromium, driven by Playwright, and what went wrong on a page."""

import os
import shutil
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import pytest
from axe_playwright_python.async_playwright import Axe
from playwright.async_api import Browser, FilePayload, Page, async_playwright

CHROMIUM = shutil.which("chromium-headless-shell") or shutil.which("chromium")
"""The same engine; the whole browser also draws its own toolbar for each window."""
TIMEOUT_MS = 30_000
"""Milliseconds for what the whole platform has to do first."""
_ARGUMENTS = (
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
)


@asynccontextmanager
async def open_browser() -> AsyncIterator[Browser]:
    """One browser; skips where none is installed."""
    if CHROMIUM is None:
        pytest.skip("chromium is not installed")
    sandbox = ["--no-sandbox"] if os.geteuid() == 0 else []
    async with async_playwright() as playwright:
        opened = await playwright.chromium.launch(
            executable_path=CHROMIUM, args=[*_ARGUMENTS, *sandbox]
        )
        yield opened
        await opened.close()


@asynccontextmanager
async def looking(
    browser: Browser, url: str, **context: Any
) -> AsyncIterator[tuple[Page, list[str]]]:
    """A page and everything that went wrong on it. `locale` defaults to English."""
    troubles: list[str] = []
    context.setdefault("locale", "en-GB")
    surroundings = await browser.new_context(timezone_id="Asia/Jakarta", **context)
    page = await surroundings.new_page()
    # "info" is Chromium's own remarks, such as on an autofocus that a test's typing came before
    page.on(
        "console",
        lambda said: troubles.append(f"{said.type}: {said.text}") if said.type != "info" else None,
    )
    page.on("pageerror", lambda error: troubles.append(str(error)))
    page.on(
        "response",
        lambda answer: (
            troubles.append(f"{answer.status} {answer.url}") if answer.status >= 400 else None
        ),
    )
    try:
        await page.goto(url, wait_until="load")
        yield page, troubles
    finally:
        await surroundings.close()


def a_file(name: str, data: bytes) -> FilePayload:
    """A file as somebody picks it, of no type that the browser would know."""
    return {"name": name, "mimeType": "application/octet-stream", "buffer": data}


async def accessibility_violations(page: Page) -> list[str]:
    """What axe-core rates serious or critical on the page as it is now."""
    results = await Axe().run(page)
    return [
        f"{violation['id']}: {node['target']} {node['failureSummary']}"
        for violation in results.response["violations"]
        if violation["impact"] in ("serious", "critical")
        for node in violation["nodes"]
    ]
