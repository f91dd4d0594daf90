"""Write the installation in ``release_0_3`` with the code of that release (commit 7f0af138).

Copy books.py and the make_fixture*.py files into a checkout of that commit. After ``make setup``:

    .venv/bin/python -m tests.upgrade.make_fixture_0_3 <output folder>

It holds what ``release_0_2`` does, and a dress shop with deposits, corrections and returns. That
shop sells on two earlier days, for which the release runs with its clocks set back. Its facts are
the amounts and report figures that the release itself gave.
Later releases build on this file, so it may import only what release 0.3 had.
"""

import asyncio
import sys
import tempfile
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from pathlib import Path
from typing import Any

from ai_platform.embedded.data_dir import DataDir
from shared.persistence.connect import connect
from tests.support.fakes.fake_biteship import KEY, PICK_UP_FROM
from tests.support.servers.stack import PASSWORD
from tests.upgrade.books import SHOP_ZONE, read_day, read_order
from tests.upgrade.make_fixture import Installation, Shop
from tests.upgrade.make_fixture_0_2 import ADDRESS, installation_0_2, rupiah

PRICES = {"M": 189_000, "L": 189_000, "XL": 199_500}
AGENT = "agent@dress-laras.example"

# Python imports it at the start of each of the release's processes.
SITECUSTOMIZE = """
import datetime, pathlib, shared.kernel.clock

class Earlier:
    def now(zone):
        seconds = float(pathlib.Path(__file__).with_name("seconds").read_text())
        return datetime.datetime.now(zone) - datetime.timedelta(seconds=seconds)

shared.kernel.clock.datetime = Earlier
"""


class Clocks:
    """The release's two clocks: ``utc_now`` in its processes and ``platform_now`` in SQL."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._set_back(0)
        (folder / "sitecustomize.py").write_text(SITECUSTOMIZE)

    def _set_back(self, seconds: float) -> None:
        (self.folder / "next").write_text(str(seconds))
        (self.folder / "next").replace(self.folder / "seconds")

    @asynccontextmanager
    async def at_noon(self, day: date, data_dir: Path) -> AsyncIterator[None]:
        noon = datetime.combine(day, time(12), SHOP_ZONE)
        seconds = (datetime.now(SHOP_ZONE) - noon).total_seconds()
        owner = await connect(DataDir(data_dir).running().database_migration_url)
        original = await owner.fetchval("SELECT pg_get_functiondef('platform_now'::regproc)")
        earlier = f"clock_timestamp() - interval '{seconds} seconds'"
        await owner.execute(original.replace("clock_timestamp()", earlier))
        self._set_back(seconds)
        yield
        await asyncio.sleep(3)  # the workers finish the day's tasks
        self._set_back(0)
        await owner.execute(original)
        await owner.close()


class DressShop(Shop):
    """Each order has a name, and a customer of that name."""

    def __init__(self, beside: Shop) -> None:
        super().__init__(beside.up, beside.http, beside.waha, "dress-laras")
        self.orders: dict[str, str] = {}
        self.phones: dict[str, str] = {}

    async def read(self, path: str) -> Any:
        return await self.call("GET", self.base + path)

    async def open(self) -> None:
        await super().open()
        await self.put("/selling", {"quiet_hours": {"begins": "00:00", "ends": "00:00"}})
        await self.put("/tax", {"name": "PPN", "percent": 11})
        account = {"bank": "BCA", "number": "1234567890", "holder": "Laras"}
        methods = {"methods": ["bank_transfer", "cod"], "bank_accounts": [account]}
        methods |= {"unique_amount": True, "cash_rounding": 500, "cod": {"fee": 2500}}
        await self.put("/payment-methods", methods)
        zone = {"name": "Bandung", "area": {"cities": ["Kota Bandung"]}, "fee": 10_000}
        await self.put("/delivery-rules", {"zones": [zone]})
        courier = {"api_key": KEY, "couriers": ["jne"], "origin_postal_code": "40111"}
        await self.put("/courier-account", courier | PICK_UP_FROM)
        await self.post("/vouchers", {"code": "LARAS", "amount_off": rupiah(25_000)})
        stock = {"on_hand": 20, "cost": rupiah(120_000), "weight_grams": 300}
        variants = [
            {"sku": f"DL-{size}", "name": size, "price": rupiah(price)} | stock
            for size, price in PRICES.items()
        ]
        self.product = await self.post("/products", {"name": "Dress Laras", "variants": variants})
        self.sizes = {each["name"]: each["id"] for each in self.product["variants"]}

    def item(self, size: str, quantity: int = 1) -> dict[str, Any]:
        ids = {"product_id": self.product["id"], "variant_id": self.sizes[size]}
        return ids | {"quantity": quantity}

    async def place(self, name: str, *items: Any, **fields: Any) -> None:
        self.phones[name] = f"6281250000{len(self.phones):03}"
        customer = await self.post("/customers", {"name": name, "phone": f"+{self.phones[name]}"})
        order = {"customer_id": customer["id"], "items": items, "payment_method": "bank_transfer"}
        order |= {"delivery": {"method": "shipping", "address": ADDRESS}}
        self.orders[name] = (await self.post("/orders/place", order | fields))["id"]

    async def step(self, name: str, step: str, **body: Any) -> Any:
        return await self.post(f"/orders/{self.orders[name]}/{step}", body)

    async def pay(self, name: str, part: str = "amount_due") -> None:
        amount = (await self.read(f"/orders/{self.orders[name]}"))[part]
        receipt = {"method": "bank_transfer", "amount": amount, "allow_partial": True}
        await self.step(name, "record-payment", **receipt)

    async def approve_return(self, name: str, reason: str, wanted: str | None = None) -> str:
        """Approve the return of one dress in size M, and return the path of that return."""
        item = {"line_id": self.sizes["M"], "quantity": 1, "reason": reason}
        item["wanted_variant_id"] = wanted and self.sizes[wanted]
        made = await self.post("/returns", {"order_id": self.orders[name], "items": [item]})
        await self.post(f"/returns/{made['id']}/approve", {})
        return f"/returns/{made['id']}"


async def first_day(shop: DressShop) -> None:
    """Two deposits, five paid orders of which three are delivered, and a COD parcel."""
    await shop.open()
    await shop.place("deposit_open", shop.item("M", 2), deposit={"percent": 50})
    await shop.place("deposit_completed", shop.item("XL"), deposit={"amount": 75_000})
    for name in ("deposit_open", "deposit_completed"):
        await shop.pay(name, "deposit")
    await shop.place("corrected_up", shop.item("M"), voucher_code="LARAS")
    await shop.place("corrected_down", shop.item("M", 2))
    await shop.place("refunded", shop.item("M", 2), shop.item("XL"), voucher_code="LARAS")
    await shop.place("exchanged", shop.item("M"))
    await shop.place("return_open", shop.item("M", 2), voucher_code="LARAS")
    for name in ("corrected_up", "corrected_down", "refunded", "exchanged", "return_open"):
        await shop.pay(name)
    await shop.place("cod_paid", shop.item("L"), payment_method="cod")
    for name in ("refunded", "exchanged", "return_open", "cod_paid"):
        await shop.step(name, "ship", tracking=f"RESI-{shop.phones[name][-3:]}")
        await shop.step(name, "deliver")


async def second_day(shop: DressShop) -> None:
    """A deposit's rest, two corrections, three returns, COD money, and a COD order to book."""
    await shop.pay("deposit_completed")
    await shop.step("deposit_completed", "ship")
    await shop.step("corrected_up", "corrections", items=[shop.item("XL")])
    await shop.pay("corrected_up")
    fewer = {"line_id": shop.sizes["M"], "quantity": 1}
    await shop.step("corrected_down", "corrections", items=[fewer])

    refund = await shop.approve_return("refunded", "defective")
    await shop.post(f"{refund}/receive", {"written_off": {shop.sizes["M"]: 1}})
    await shop.post(f"{refund}/refund", {"by_hand": True})
    exchange = await shop.approve_return("exchanged", "too_small", wanted="XL")
    await shop.post(f"{exchange}/receive", {})
    shop.orders["replacement"] = (await shop.post(f"{exchange}/replace"))["replacement_id"]
    await shop.pay("replacement")
    await shop.approve_return("return_open", "too_small", wanted="L")

    await shop.step("cod_paid", "hand-over")
    await shop.place("cod_to_book", shop.item("XL"), payment_method="cod")
    await shop.step("cod_to_book", "prepare")


async def restrict_an_agent(shop: DressShop) -> dict[str, str]:
    """Two customers write, and an agent may see only the first one's chat."""
    member = {"email": AGENT, "name": "Ayu", "password": PASSWORD, "role": "agent", "sees": "own"}
    member = await shop.post("/members", member)
    for name in ("deposit_open", "return_open"):
        await shop.hears(f"{shop.phones[name]}@c.us", "halo")
    chats = await shop.rows("/conversations")
    [own] = [each["id"] for each in chats if shop.phones["deposit_open"] in str(each)]
    await shop.call("PATCH", f"{shop.base}/conversations/{own}", {"assignee": member["id"]})
    return {"email": AGENT, "chat": own}


async def record_books(shop: DressShop, days: Iterable[date]) -> dict[str, Any]:
    """Return the amounts and figures that the release gives."""
    orders = {name: await read_order(shop.read, id_) for name, id_ in shop.orders.items()}
    [still_open] = await shop.rows("/returns?status=approved")
    return {
        "order_ids": shop.orders,
        "orders": orders,
        "open_return_credit": still_open["amounts"]["credit"],
        "days": {str(day): await read_day(shop.read, day) for day in days},
    }


async def book_a_courier(shop: DressShop) -> None:
    booking = {"order_ids": [shop.orders["cod_to_book"]], "service": "jne:reg"}
    [outcome] = (await shop.post("/shipments", booking))["data"]
    assert outcome["error"] is None, outcome


@asynccontextmanager
async def installation_0_3(
    output: Path, *past_days: Callable[[DressShop], Awaitable[None]], **settings: str
) -> AsyncIterator[tuple[Installation, DressShop]]:
    """Add the dress shop to `installation_0_2`. It sells on days that end two days ago."""
    first = datetime.now(SHOP_ZONE).date() - timedelta(days=len(past_days) + 1)
    days = {first + timedelta(days=number): sell for number, sell in enumerate(past_days)}
    shops: list[DressShop] = []

    async def earlier(beside: Shop) -> None:
        shops.append(DressShop(beside))
        for day, sell in days.items():
            async with clocks.at_noon(day, beside.up.data_dir):
                await sell(*shops)

    with tempfile.TemporaryDirectory() as folder:
        clocks = Clocks(Path(folder))
        async with installation_0_2(output, earlier=earlier, PYTHONPATH=folder, **settings) as made:
            [shop] = shops
            facts = shop.facts() | {"agent": await restrict_an_agent(shop), "phones": shop.phones}
            made.facts["shops"][shop.slug] = facts | await record_books(shop, days)

            async def leave_all_work() -> None:
                await made.leave_work()
                await book_a_courier(shop)

            yield replace(made, leave_work=leave_all_work), shop


async def main(output: Path) -> None:
    async with installation_0_3(output, first_day, second_day) as (made, _):
        await made.leave_work()


if __name__ == "__main__":
    asyncio.run(main(Path(sys.argv[1])))
