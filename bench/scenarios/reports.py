"""A year's reports and the catalogue's pages in the large shop, beside the last release.

Both gateways read the same database, and requests alternate between them.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import replace
from pathlib import Path
from statistics import median
from typing import Final

from bench.platform import Process, answers
from bench.report import Row
from bench.runner import Options
from bench.scenarios.console import ORDERS, PAGES, Browser, console_client, open_shop
from bench.scenarios.release import RELEASE, compared, environment_of, unpack
from tests.support.servers.ports import free_port

REQUESTS_PER_ROUND: Final = 5


class Reports:
    name = "reports"
    title = f"A year's reports with {ORDERS:,} orders, beside release {RELEASE}"
    pages: tuple[str, ...] = ("reports.year", "reports.more.year")

    async def run(self, options: Options) -> list[Row]:
        orders = max(2000, options.count(round(ORDERS * options.scale)))
        async with (
            open_shop(options.folder / "large", orders, options) as ours,
            _release_beside(ours, options.folder) as theirs,
        ):
            return [
                row for name in self.pages for row in await _compare(name, ours, theirs, options)
            ]


class Catalogue(Reports):
    name = "catalogue"
    title = f"The pages and searches that read products, beside release {RELEASE}"
    pages = tuple(
        name
        for name in PAGES
        if name.startswith(("products", "orders.new", "orders.order", "packing"))
    )


@asynccontextmanager
async def _release_beside(ours: Browser, folder: Path) -> AsyncIterator[Browser]:
    """Start the release's gateway on the same shop, with the same owner signed in."""
    source = await asyncio.to_thread(unpack, RELEASE, folder / "release")
    port = free_port()
    environment = {
        **ours.environment,
        "PYTHONPATH": environment_of(source)["PYTHONPATH"],
        "HTTP_PORT": str(port),
        "RUN_DIR": str(folder / "run"),
    }
    async with AsyncExitStack() as entered:
        gateway = Process(["-P", "-m", "gateway.main"], folder / "release.log", environment)
        entered.callback(gateway.stop)
        await answers(gateway, port)
        client = await entered.enter_async_context(console_client(port))
        client.cookies["session"] = ours.client.cookies["session"]
        yield replace(ours, client=client)


async def _compare(name: str, ours: Browser, theirs: Browser, options: Options) -> list[Row]:
    page = PAGES[name]
    for browser in (ours, theirs):  # compiles the templates
        await browser.get(page)
    our_medians = []
    their_medians = []
    for _ in range(options.rounds):
        pairs = [
            (await ours.milliseconds(page), await theirs.milliseconds(page))
            for _ in range(REQUESTS_PER_ROUND)
        ]
        our_medians.append(median(our for our, _ in pairs))
        their_medians.append(median(their for _, their in pairs))
    return compared(name, our_medians, their_medians, "ms")
