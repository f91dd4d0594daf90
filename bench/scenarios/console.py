"""Every console page in a shop with 100,000 orders and a million messages, and in a tenth of it.

Each shop has its own PostgreSQL and gateway, so that a scan of a whole table cannot slow the small
shop down. Requests alternate between the two, so that other load on the machine cancels out.
"""

import re
import time
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import timedelta
from pathlib import Path
from statistics import median
from typing import Final

import httpx2

from bench.machine import CpuMeter
from bench.platform import Platform
from bench.report import Row, percentile, ratios, row
from bench.runner import Options
from bench.scenarios.console_history import MESSAGES_PER_ORDER, compute_reports, load_history
from gateway.interface.controllers.crm.reports.report_controller import REPORTS
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support.servers.postgres import TestDatabase

ORDERS: Final = 100_000
REQUESTS_PER_ROUND: Final = 20

_YEAR: Final = "from={year_ago}&to={today}"
_SETTINGS: Final = (
    *("shop", "rates", "shipping", "payment-methods", "numbers", "notifications"),
    *("labels", "quick-replies", "team", "api-keys", "webhooks", "alerts"),
    *("audit-log", "follow-ups", "returns", "tax", "storefront", "tools"),
)
PAGES: Final = {
    "home": "home",
    "inbox": "inbox",
    **{f"inbox.{view}": f"inbox?view={view}" for view in ("needs_person", "mine", "unassigned")},
    "inbox.resolved": "inbox?status=resolved",
    "inbox.snoozed": "inbox?status=snoozed",
    "inbox.chat": "inbox/{chat}",
    "inbox.search.name": "inbox?text={name}",
    "inbox.search.phone": "inbox?text={phone}",
    "inbox.search.number": "inbox?text={number}",
    "inbox.search.common_word": "inbox?text=transfer",
    "inbox.search.no_match": "inbox?text=jerapah",
    "orders": "orders",
    **{f"orders.{tab}": f"orders?tab={tab}" for tab in ("unpaid", "to_send", "sent")},
    "orders.paid": "orders?status=paid",
    "orders.month": "orders?period=month",
    "orders.search.name": "orders?search={name}",
    "orders.search.common_name": "orders?search=budi",
    "orders.search.phone": "orders?search={phone}",
    "orders.search.number": "orders?search={number}",
    "orders.search.number_part": "orders?search=000043",
    "orders.order": "orders/{order}",
    "orders.receipt": "orders/{order}/receipt",
    "orders.packing_slip": "orders/{order}/packing-slip",
    "orders.new": "orders/new?customer={customer}",
    "orders.new.search": "orders/new?customer={customer}&search=kategori",
    "orders.ship": "orders/{to_pack}/ship",
    "packing": "packing",
    "packing.later": "packing?group=later",
    "packing.pick_list": "packing/pick-list?order_ids={to_pack}",
    "returns": "returns",
    "returns.ended": "returns?tab=ended",
    "returns.return": "returns/{returned}",
    "payments": "payments",
    **{f"payments.{tab}": f"payments?tab={tab}" for tab in ("check", "owed", "reconciliation")},
    "cash_book": "payments?tab=received",
    "cash_book.month": "payments?tab=received&from={month_ago}&to={today}",
    "products": "products",
    "products.sold_out": "products?show=sold-out",
    "products.search": "products?q=sku-17",
    "products.search.no_match": "products?q=jerapah",
    "products.product": "products/{product}",
    "products.stock": "products/stock",
    "products.stock.product": "products/stock/{best_seller}",
    "products.import": "products/import",
    "customers": "customers",
    "customers.search.name": "customers?q={name}",
    "customers.search.phone": "customers?q={phone}",
    "customers.customer": "customers/{customer}",
    "tickets": "tickets",
    "tickets.done": "tickets?done=true",
    "tickets.search": "tickets?done=true&text=jerapah",
    "tickets.board": "tickets/boards",
    "tickets.ticket": "tickets/{ticket}",
    "search.name": "search?q={name}",
    "search.number": "search?q={number}",
    "search.no_match": "search?q=JNE000111222",
    "reports": "reports",
    "reports.year": f"reports?{_YEAR}",
    "reports.more": "reports/more",
    "reports.more.year": f"reports/more?{_YEAR}",
    **{f"reports.{name}": f"reports/{name}.csv?{_YEAR}" for name in REPORTS},
    **{name: name for name in ("setup", "ai", "knowledge", "jobs", "account", "settings")},
    **{name.replace("-", "_"): name for name in ("broadcasts", "vouchers", "price-lists")},
    "ai.tests": "ai/tests",
    "knowledge.questions": "knowledge/questions",
    "settings.audit-log.search": "settings/audit-log?search=jerapah",
    "jobs.failed": "jobs/failed",
    **{f"settings.{name}": f"settings/{name}" for name in _SETTINGS},
}
"""Addresses under ``/console/``, by the name of their rows."""

# An early order, so that a search from the newest row backwards does not end soon.
_SAMPLE = """
    SELECT o.id AS order, o.number, k.id AS customer, k.name, '0' || substr(k.phone, 4) AS phone,
           (SELECT id FROM conversations WHERE customer_id = k.id) AS chat,
           (SELECT id FROM products ORDER BY name LIMIT 1) AS product,
           (SELECT product_id FROM variants WHERE sku = 'SKU-0') AS best_seller,
           (SELECT id FROM orders WHERE status = 'paid' LIMIT 1) AS to_pack,
           (SELECT id FROM returns LIMIT 1) AS returned,
           (SELECT id FROM tickets ORDER BY number DESC LIMIT 1) AS ticket
    FROM orders o JOIN customers k ON k.id = o.customer_id WHERE o.number = 'KB-2501-000043'
"""
_LIVE_REGION = re.compile(r'<div id="([\w-]+)"([^>]* data-region[^>]* data-(?:on|poll)[^>]*)>')
_SOURCE = re.compile(r'data-source="/console/([^"]+)"')
_REVISION = re.compile(r'data-revision="([^"]+)"')


@dataclass(frozen=True)
class Browser:
    """A signed-in owner, and the ids and search terms for her shop's addresses."""

    client: httpx2.AsyncClient
    sample: Mapping[str, object]
    pids: tuple[int, ...] = ()
    """The gateway and PostgreSQL."""
    environment: Mapping[str, str] = field(default_factory=dict)
    """The gateway's settings."""
    api_key: str = ""

    async def get(self, page: str, headers: Mapping[str, str] | None = None) -> httpx2.Response:
        response = await self.client.get(page.format(**self.sample), headers=headers)
        return response.raise_for_status()

    async def milliseconds(self, page: str) -> float:
        began = time.perf_counter()
        await self.get(page)
        return (time.perf_counter() - began) * 1000


class Console:
    name = "console"
    title = f"The console with {ORDERS:,} orders and {ORDERS * MESSAGES_PER_ORDER:,} messages"

    async def run(self, options: Options) -> list[Row]:
        orders = max(2000, options.count(round(ORDERS * options.scale)))
        async with (
            open_shop(options.folder / "small", orders // 10, options) as small,
            open_shop(options.folder / "large", orders, options) as large,
        ):
            return await measure(small, large, options)


@asynccontextmanager
async def open_shop(folder: Path, orders: int, options: Options) -> AsyncIterator[Browser]:
    """Start a gateway on a shop with that many orders, and sign its owner in."""
    folder.mkdir()
    async with (
        Platform(folder) as platform,
        console_client(platform.port) as client,
    ):
        client.cookies["session"] = await _create_owner(platform)
        began = time.monotonic()
        await load_history(platform.database, platform.tenant_id, orders)
        loaded = time.monotonic()
        await compute_reports(platform.database, platform.tenant_id)
        options.say(
            f"{orders:,} orders: loaded in {loaded - began:.0f} s,"
            f" reports computed in {time.monotonic() - loaded:.0f} s"
        )
        pids = (platform.processes["gateway"].pid, platform.postgres.pid)
        sample = await _sample(platform.database)
        yield Browser(client, sample, pids, platform.environment, platform.api_key)


def console_client(port: int) -> httpx2.AsyncClient:
    return httpx2.AsyncClient(
        base_url=f"http://127.0.0.1:{port}/console/",
        headers={"accept": "text/html", "accept-language": "id"},
        trust_env=False,
        timeout=120,
    )


async def _create_owner(platform: Platform) -> str:
    """Add the owner and a first ticket, which brings the board. Returns her session's token."""
    login = {"email": "ani@example.com", "password": "correct horse battery"}
    async with httpx2.AsyncClient(
        base_url=f"http://127.0.0.1:{platform.port}/v1/", trust_env=False, timeout=60
    ) as client:
        for path, body in (
            (f"crm/tenants/{platform.tenant_id}/members", login | {"name": "Ani", "role": "owner"}),
            ("crm/tickets", {"subject": "Stok gula"}),
        ):
            headers = {
                "authorization": f"Bearer {platform.api_key}",
                "idempotency-key": str(new_id()),
            }
            (await client.post(path, json=body, headers=headers)).raise_for_status()
        return str((await client.post("sessions", json=login)).raise_for_status().json()["token"])


async def _sample(db: TestDatabase) -> dict[str, object]:
    [sample] = await db.fetch(_SAMPLE)
    today = utc_now().date()
    days_ago = {"today": 0, "month_ago": 29, "year_ago": 364}
    return dict(sample) | {name: today - timedelta(days) for name, days in days_ago.items()}


async def measure(
    small: Browser, large: Browser, options: Options, pages: Mapping[str, str] = PAGES
) -> list[Row]:
    """Return each page's p95, ratio and CPU time, and the size of each live update."""
    rows: list[Row] = []
    for name, page in pages.items():
        rows += await _time_page(name, page, small, large, options)
    sizes: dict[str, int] = {}
    for name, page in pages.items():
        for region, size in (await _update_sizes(large, page)).items():
            key = f"{name.partition('.')[0]}.{region}" if region != "status" else region
            sizes[key] = max(size, sizes.get(key, 0))
    return rows + [
        row(f"console.update.{key}", [size / 1000], unit="kB") for key, size in sizes.items()
    ]


async def _time_page(
    name: str, page: str, small: Browser, large: Browser, options: Options
) -> list[Row]:
    for browser in (small, large):  # compiles the templates
        await browser.get(page)
    meter = CpuMeter(small=small.pids, large=large.pids)
    pairs = [
        (await small.milliseconds(page), await large.milliseconds(page))
        for _ in range(options.rounds * options.count(REQUESTS_PER_ROUND))
    ]
    cpu = {shop: seconds * 1000 / len(pairs) for shop, seconds in meter.read().items()}
    in_small, in_large = zip(*pairs, strict=True)
    note = f"p50 {median(in_large):.0f} ms; in the small shop {median(in_small):.0f} ms"
    p95 = percentile(sorted(in_large), 0.95)
    options.say(f"{name}: p95 {p95:.0f} ms, {note}")
    return [
        row(f"console.{name}.p95", [p95], unit="ms", note=note),
        row(f"console.{name}.ratio", ratios(in_large, in_small)),
        row(f"console.{name}.cpu", [cpu["large"]], unit="ms", note=f"small: {cpu['small']:.0f} ms"),
    ]


async def _update_sizes(browser: Browser, page: str) -> dict[str, int]:
    """Return the bytes on the wire of each region that live events or polling refresh."""
    sizes = {}
    for region, attributes in _LIVE_REGION.findall((await browser.get(page)).text):
        source = match[1] if (match := _SOURCE.search(attributes)) else page
        response = await browser.get(source, {"hx-request": "true", "x-region": region})
        sizes[region] = response.num_bytes_downloaded
    if page == PAGES["inbox.chat"]:
        for region, source in (("rows", "inbox/rows"), ("messages", f"{page}/messages")):
            sizes[region] = await _list_update_size(browser, source)
    return sizes


async def _list_update_size(browser: Browser, source: str) -> int:
    """Return the bytes of an inbox list's update when the browser lacks one of its items."""
    known = _REVISION.findall((await browser.get(source)).text)[1:]
    response = await browser.get(source, {"hx-request": "true", "x-known": " ".join(known)})
    return response.num_bytes_downloaded
