"""Debian's Chromium, driven by Playwright, and what went wrong on a page.

Importing this makes every navigation and action wait, before and after, until its page is `ready`.
"""

import asyncio
import functools
import os
import shutil
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass, field
from random import Random
from typing import Any

import pytest
from axe_playwright_python.base import AXE_SCRIPT
from playwright.async_api import (
    Browser,
    Error,
    FileChooser,
    FilePayload,
    Keyboard,
    Locator,
    Page,
    async_playwright,
    expect,
)

from tests.support.waiting import TIMEOUT_SECONDS

CHROMIUM = shutil.which("chromium-headless-shell") or shutil.which("chromium")
"""The same engine; the whole browser also draws its own toolbar for each window."""
_ARGUMENTS = (
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
)
_IS_READY = """(wait) => wait.frames-- <= 0
    && document.readyState === "complete"
    && document.documentElement.dataset.ready !== "false"
"""
_SERIOUS_VIOLATIONS = """async () => {
    // A rule's impact is that of all its findings, so the lesser rules need not run.
    const lesser = axe._audit.rules.filter((rule) => ["minor", "moderate"].includes(rule.impact));
    const rules = Object.fromEntries(lesser.map((rule) => [rule.id, { enabled: false }]));
    const { violations } = await axe.run({ resultTypes: ["violations"], rules });
    return violations
        .filter(({ impact }) => ["serious", "critical"].includes(impact))
        .flatMap(({ id, nodes }) => nodes.map((n) => `${id}: ${n.target} ${n.failureSummary}`));
}"""
_NAVIGATIONS = ("goto", "reload", "go_back", "go_forward")
_ACTIONS = {
    Page: ("click", "fill", "press", "screenshot"),
    Keyboard: ("press", "type", "insert_text"),
    FileChooser: ("set_files",),
    Locator: (
        *("click", "dblclick", "tap", "hover", "drag_to", "focus", "blur"),
        *("fill", "clear", "press", "press_sequentially"),
        *("check", "uncheck", "set_checked", "select_option", "set_input_files"),
    ),
}
_is_waiting = ContextVar("is_waiting", default=True)


async def ready(page: Page, *, frames: int = 0) -> None:
    """Wait until the page has loaded and, if it has `data-ready`, no request is under way.

    Live updates and requests that follow typing after a delay come later: `expect` their result.
    """
    if _is_waiting.get():
        await page.wait_for_function(_IS_READY, arg={"frames": frames})


@contextmanager
def without_waiting() -> Iterator[None]:
    """Act on a page that is not ready, because the test holds back a script or a response."""
    token = _is_waiting.set(False)
    try:
        yield
    finally:
        _is_waiting.reset(token)


async def _wait_until_attached(target: Locator, timeout_ms: float | None) -> None:
    """Add what the page shows to a failure, because it may be an error page or the login."""
    try:
        await target.wait_for(state="attached", timeout=timeout_ms)
    except Error as error:
        with suppress(Error):
            text = await target.page.inner_text("body", timeout=1000)
            error.add_note(f"{target.page.url} shows {text[:400]!r}")
        raise


def _waiting(method, *, is_action):
    @functools.wraps(method)
    async def act(self, *args, **kwargs):
        page = self if isinstance(self, Page) else self.page
        if isinstance(self, Locator) and _is_waiting.get():
            # It may come with a reload, whose end restores the scroll position under the tap.
            await _wait_until_attached(self, kwargs.get("timeout"))
        if is_action:
            await ready(page)
        result = await method(self, *args, **kwargs)
        # a dialog's answer starts its request in the next frame
        await ready(page, frames=1 if is_action else 0)
        return result

    return act


def _wait_in_every_action() -> None:
    keyboard_of = Page.keyboard.fget

    def keyboard(page):
        keyboard_of(page).page = page  # a keyboard does not know its page
        return keyboard_of(page)

    Page.keyboard = property(keyboard)
    for name in _NAVIGATIONS:
        setattr(Page, name, _waiting(getattr(Page, name), is_action=False))
    for kind, names in _ACTIONS.items():
        for name in names:
            setattr(kind, name, _waiting(getattr(kind, name), is_action=True))


_wait_in_every_action()
expect.set_options(timeout=TIMEOUT_SECONDS * 1000)


class _SharedBrowser:
    """A browser that starts when it is first asked for, and again if it has crashed."""

    def __init__(self, stack: AsyncExitStack) -> None:
        self._stack = stack
        self._browser: Browser | None = None

    async def get(self) -> Browser:
        if self._browser is None or not self._browser.is_connected():
            self._browser = await self._stack.enter_async_context(_launch())
        return self._browser


_shared: list[_SharedBrowser] = []


@asynccontextmanager
async def sharing_one_browser() -> AsyncIterator[None]:
    """Make every `open_browser` use the same Chromium until the block ends."""
    async with AsyncExitStack() as stack:
        _shared.append(_SharedBrowser(stack))
        stack.callback(_shared.pop)
        yield


@asynccontextmanager
async def open_browser() -> AsyncIterator[Browser]:
    """A browser, whose new contexts are closed afterwards; skips where none is installed."""
    async with AsyncExitStack() as stack:
        browser = await (_shared[-1] if _shared else _SharedBrowser(stack)).get()
        earlier = set(browser.contexts)
        try:
            yield browser
        finally:
            for context in set(browser.contexts) - earlier:
                await context.close()


@asynccontextmanager
async def _launch() -> AsyncIterator[Browser]:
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
    context.setdefault("timezone_id", "Asia/Jakarta")
    surroundings = await browser.new_context(**context)
    surroundings.set_default_timeout(TIMEOUT_SECONDS * 1000)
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
        await page.goto(url)
        yield page, troubles
    finally:
        await surroundings.close()


@dataclass
class WeakSignal:
    """A connection that loses responses after the server has acted."""

    drops_all: bool = False
    """Lose the response to every change, and not only to its first attempt."""
    dropped: dict[str, str] = field(default_factory=dict)
    """The address of each change whose response was lost, by its idempotency key."""


async def weak_signal(page: Page, *, latency_ms: int = 100, kbit: int = 2000) -> WeakSignal:
    """Reload the page, throttle its connection, and lose the first response to each change."""
    signal = WeakSignal()
    session = await page.context.new_cdp_session(page)

    async def pass_or_drop(event):
        request = event["request"]
        answer = {"requestId": event["requestId"]}
        key = {name.lower(): each for name, each in request["headers"].items()}.get(
            "idempotency-key"
        )
        with suppress(Error):  # the page may have gone meanwhile
            if key and (signal.drops_all or key not in signal.dropped):
                signal.dropped[key] = request["url"]
                await session.send("Fetch.failRequest", answer | {"errorReason": "ConnectionReset"})
            else:
                await session.send("Fetch.continueRequest", answer)

    session.on("Fetch.requestPaused", pass_or_drop)
    responses = [{"resourceType": kind, "requestStage": "Response"} for kind in ("XHR", "Fetch")]
    await session.send("Fetch.enable", {"patterns": responses})
    speed = dict.fromkeys(("downloadThroughput", "uploadThroughput"), kbit * 125)
    await session.send("Network.enable")
    # Requests that pass the service worker would escape the interception.
    await session.send("Network.setBypassServiceWorker", {"bypass": True})
    await page.reload()
    await session.send(
        "Network.emulateNetworkConditions", {"offline": False, "latency": latency_ms, **speed}
    )
    return signal


async def unsteady_signal(page: Page, random: Random) -> list[str]:
    """Delay requests and responses at random, and lose some responses to what is posted.

    Returns the addresses of the lost ones. The first is always lost, and never two in a row, so no
    form gives up.
    """
    lost: list[str] = []
    just_lost: set[str] = set()
    session = await page.context.new_cdp_session(page)

    async def delay_or_drop(event):
        url = event["request"]["url"]
        answer = {"requestId": event["requestId"]}
        await asyncio.sleep(random.choice((0, 0, 0.05, 0.3)))
        may_be_lost = event["request"]["method"] == "POST" and "responseStatusCode" in event
        with suppress(Error):  # the page may have gone meanwhile
            if may_be_lost and url not in just_lost and (not lost or random.random() < 0.3):
                lost.append(url)
                just_lost.add(url)
                await session.send("Fetch.failRequest", answer | {"errorReason": "ConnectionReset"})
                return
            if may_be_lost:
                just_lost.discard(url)
            await session.send("Fetch.continueRequest", answer)

    session.on("Fetch.requestPaused", delay_or_drop)
    patterns = [
        {"resourceType": kind, "requestStage": stage}
        for kind in ("XHR", "Fetch")
        for stage in ("Request", "Response")
    ]
    await session.send("Fetch.enable", {"patterns": patterns})
    return lost


def a_file(name: str, data: bytes) -> FilePayload:
    """A file as somebody picks it, of no type that the browser would know."""
    return {"name": name, "mimeType": "application/octet-stream", "buffer": data}


async def accessibility_violations(page: Page) -> list[str]:
    """What axe-core rates serious or critical on the page as it is now."""
    await ready(page)
    if not await page.evaluate("'axe' in window"):
        await page.evaluate(AXE_SCRIPT)
    return await page.evaluate(_SERIOUS_VIOLATIONS)
