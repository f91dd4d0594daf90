"""Measures how long each route's first request delays the gateway's other requests.

A first request may import a library, compile templates or build the OpenAPI document.
"""

import asyncio
import re
import time
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Final

import httpx2
from fastapi.routing import APIRoute

from bench.report import Row, figure, row
from bench.runner import Options
from bench.scenarios.console import PAGES, Browser, open_shop
from gateway.main import create_api
from shared.kernel.ids import new_id

ORDERS: Final = 2000
_OPENAPI: Final = "/openapi.json"
_PROBE_PAUSE_SECONDS: Final = 0.005
_PARAMETER: Final = re.compile(r"\{(\w+)[^}]*\}")
_LIST_TOOLS: Final = {"jsonrpc": "2.0", "id": 1, "method": "tools/list"}


class Stalls:
    name = "stalls"
    title = "The longest wait for /health during each route's first request"

    async def run(self, options: Options) -> list[Row]:
        routes = [
            route.path
            for route in create_api().routes
            if isinstance(route, APIRoute) and "GET" in (route.methods or ())
        ]
        rounds = []
        for number in range(1 if options.quick else options.rounds):
            async with open_shop(options.folder / str(number), ORDERS, options) as browser:
                rounds.append(await _measure(browser, routes))

        worst = {path: max(waits[path] for waits in rounds) for path in rounds[0]}
        slowest = sorted(worst, key=worst.__getitem__, reverse=True)[:5]
        options.notes[self.name] = f"Of {len(worst)} requests, these stalled longest: " + ", ".join(
            f"{path} {figure(worst[path])} s" for path in slowest
        )
        longest = [max(waits.values()) for waits in rounds]
        return [
            row("stalls.longest", longest, unit="s", note=slowest[0]),
            row("stalls.openapi", [waits[_OPENAPI] for waits in rounds], unit="s"),
        ]


async def _measure(browser: Browser, routes: list[str]) -> dict[str, float]:
    """Return the longest wait for `/health` during each request, in seconds."""
    origin = browser.client.base_url.join("/")
    headers = {"authorization": f"Bearer {browser.api_key}"}
    async with (
        httpx2.AsyncClient(base_url=origin, headers=headers, trust_env=False, timeout=300) as api,
        httpx2.AsyncClient(base_url=origin, trust_env=False, timeout=300) as probe,
    ):
        requests: dict[str, Callable[[], Awaitable[object]]] = {
            f"/console/{page}": partial(browser.get, page) for page in PAGES.values()
        }
        for path in (*routes, _OPENAPI):
            client = browser.client if path.startswith("/console") else api
            url = origin.join(_with_ids(path, browser))
            requests.setdefault(path, partial(_get_headers, client, url))
        accepted = {"accept": "application/json, text/event-stream"}
        requests["/mcp"] = partial(api.post, "/mcp", json=_LIST_TOOLS, headers=accepted)

        return {path: await _longest_wait(probe, send) for path, send in requests.items()}


def _with_ids(path: str, browser: Browser) -> str:
    """Fill a route's parameters with the shop's ids. One without a sample gets an unknown id."""
    known = {**browser.sample, "tenant": "bench", "slug": "bench"}
    known["conversation"] = known["chat"]
    return _PARAMETER.sub(
        lambda match: str(known.get(match[1].removesuffix("_id")) or new_id()), path
    )


async def _get_headers(client: httpx2.AsyncClient, url: httpx2.URL) -> None:
    async with client.stream("GET", url):  # the body of an event stream would not end
        pass


async def _longest_wait(probe: httpx2.AsyncClient, send: Callable[[], Awaitable[object]]) -> float:
    request = asyncio.ensure_future(send())
    longest = 0.0
    while not request.done():
        began = time.perf_counter()
        (await probe.get("/health")).raise_for_status()
        longest = max(longest, time.perf_counter() - began)
        await asyncio.sleep(_PROBE_PAUSE_SECONDS)  # or the probe itself would load the gateway
    await request
    return longest
