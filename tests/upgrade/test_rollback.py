"""The services of the last releases, unpacked from git, run on today's schema and data."""

import asyncio
import re
import subprocess
import sys
from contextlib import asynccontextmanager
from datetime import datetime, timedelta
from importlib.resources import files
from uuid import uuid4

import httpx2
import pytest

from ai_platform.backup.installation import temporary_server
from ai_platform.embedded.data_dir import DataDir
from ai_platform.embedded.prepare import prepare_database
from bench.scenarios.release import environment_of, unpack
from shared.persistence.roles import OWNER, RUNTIME
from shared.version import VERSION
from tests.support.fakes.fake_llm import CallTools, Hang
from tests.support.servers.stack import PASSWORD
from tests.support.servers.up import COMMAND, Up, ai_platform
from tests.support.waiting import until
from tests.upgrade.books import SHOP_ZONE, as_recorded, read_day, read_order
from tests.upgrade.make_fixture import ORDER
from tests.upgrade.make_fixture_0_2 import ADDRESS, rupiah
from tests.upgrade.make_fixture_0_6 import GROCERY, GROCERY_CHATS, read_chat, sale_of_oil
from tests.upgrade.make_fixture_0_7 import STALL
from tests.upgrade.release import (
    RELEASE_0_3,
    RELEASE_0_4,
    RELEASE_0_5,
    RELEASE_0_6,
    RELEASE_0_7,
    RELEASE_0_8,
    Running,
    say_or_propose_nothing,
)

PAGES = ("", "orders", "inbox", "customers", "products", "payments/cash-book", "reports")
PAGES += ("settings/audit-log", "settings/team", "settings/shipping")
MISREAD = """
from commerce_agent.domain.services.delivery import places, regions
for each in regions._regions().values():
    if [found.region for found in places.find_places(each.label)] != [each]:
        print(each.code)
"""


@pytest.fixture
def old_code(release, tmp_path):
    """The environment in which Python imports the release."""
    try:
        source = unpack(release.commit, tmp_path / "source")
    except SystemExit as missing:
        pytest.skip(str(missing))
    return {"PYTHONPATH": environment_of(source)["PYTHONPATH"]}


class Trading:
    """The services of one version on the shared database, and some of its shops."""

    def __init__(self, up, http, servers, owner_url):
        self.http = http
        self.servers = servers
        self.coffee = Running(up, http, servers.release, "kopi-senja")
        self.tea = Running(up, http, servers.release, "teh-sore")
        self.dresses = Running(up, http, servers.release, "dress-laras")
        self.grocery, stall = (
            Running(up, http, servers.release, slug) if slug in servers.release.shops else None
            for slug in (GROCERY, STALL)
        )
        self.with_orders = list(filter(None, (self.coffee, self.dresses, self.grocery, stall)))
        for shop in (self.tea, *self.with_orders):
            shop.owner_url = owner_url

    async def document(self):
        """Read the OpenAPI document. On today's FastAPI, a release's code wants a key for it."""
        key = {"Authorization": f"Bearer {self.coffee.facts['key']}"}
        return (await self.http.get("/openapi.json", headers=key)).json()

    async def says(self, chat, text):
        await self.coffee.hears(self.servers.waha, chat, text)

    async def confirm(self, shop, chat):
        """Let a customer say yes to her recap, which places her order."""
        await shop.hears(self.servers.waha, chat, "ya")
        assert [order["status"] for order in await shop.orders_of(chat)] == ["confirmed"]

    async def leave_a_turn(self, chat):
        """Begin a turn that makes a recap, and then waits for the tea shop's model."""
        await self.tea.settled()
        basket = {"items": [{"product": "p1", "quantity": 2}], "delivery": "pick_up"}
        search = CallTools(("search_products", {"query": "kopi susu"}))
        self.servers.llm.script(search, CallTools(("update_basket", basket)), Hang())
        await self.tea.receives(self.tea.hooks.message("kopi susu 2, ambil", chat=chat))
        await until(lambda: not self.servers.llm.pending, seconds=60)

    async def leave_proposals(self):
        """Have a paid sale read in one of the grocery's chats, and return that chat's id."""
        shop = self.grocery
        chat = GROCERY_CHATS["reply"]
        texts = ("minyak 1 ya bu", "> ada, ambil saja", "> 18rb sudah saya terima")
        chat_id = await shop.value(f"SELECT id FROM conversations WHERE address = '{chat}'")
        last = len(await shop.get(f"/conversations/{chat_id}/messages"))
        order = sale_of_oil(1, messages=[last + 1, last + 2])
        payment = {"messages": [last + 3], "order": "new1", "method": "cash", "amount": 18_000}
        payment["confirmed"] = True
        await shop.settled()
        place = (shop.owner_url, shop.receives, shop.hooks, self.servers.llm, chat)
        await read_chat(*place, *texts, orders=[order], payments=[payment])
        return chat_id

    async def accept_proposals(self, chat_id):
        """Accept a chat's order and then its payment, and return the order's id."""
        found = await self.grocery.get(f"/proposals?conversation_id={chat_id}")
        ids = {each["kind"]: each["id"] for each in found}
        for kind in ("order", "payment"):
            await self.grocery.call("POST", f"/proposals/{ids[kind]}/accept", {})
        return ids["order"]

    async def sell_in_chat(self, chat):
        await self.says(chat, ORDER)
        await self.confirm(self.coffee, chat)

    async def post(self, path, **body):
        return (await self.dresses.call("POST", path, body)).json()

    async def place(self, method="bank_transfer"):
        customer = await self.post("/customers", name="Rina")
        [product] = [e for e in await self.dresses.get("/products") if e["name"] == "Dress Laras"]
        item = {"product_id": product["id"], "variant_id": product["variants"][0]["id"]}
        parcel = {"method": "shipping", "address": ADDRESS, "recipient_phone": "081234567890"}
        order = {"customer_id": customer["id"], "items": [item | {"quantity": 1}]}
        order |= {"delivery": parcel, "payment_method": method}
        return (await self.post("/orders/place", **order))["id"]

    async def pay(self, order):
        due = (await self.dresses.read(f"/orders/{order}"))["amount_due"]
        await self.post(f"/orders/{order}/record-payment", method="bank_transfer", amount=due)
        return order

    async def deliver_by_cod(self):
        order = await self.place("cod")
        await self.post(f"/orders/{order}/ship")
        await self.post(f"/orders/{order}/deliver")
        return order

    async def book(self, order):
        [outcome] = (await self.post("/shipments", order_ids=[order], service="jne:reg"))["data"]
        assert outcome["error"] is None
        [booked] = await until(
            lambda: self.dresses.get(f"/shipments?status=booked&order_id={order}")
        )
        return booked

    async def orders(self):
        return {
            each["id"]: await read_order(shop.read, each["id"])
            for shop in self.with_orders
            for each in await shop.get("/orders")
            if each["number"]
        }

    async def read_all_lists(self, shop):
        """Call each GET route that takes only the shop. Some need a query, and answer 422."""
        paths = (await self.document())["paths"]
        urls = [path.replace("{tenant_id}", shop.slug) for path in paths if "get" in paths[path]]
        urls = [url for url in urls if re.fullmatch(r"/v1/[^{]+(?<!events)(?<!stream)", url)]
        key = {"Authorization": f"Bearer {shop.facts['key']}"}
        assert len(urls) > 50
        assert [e for e in urls if (await self.http.get(e, headers=key)).is_server_error] == []

    async def open_console(self, shop):
        """Open the main pages, and the page of each order and chat."""
        login = {"email": f"owner@{shop.slug}.example", "password": PASSWORD}
        assert (await self.http.post("/console/login", data=login)).status_code == 303
        shown = dict.fromkeys(PAGES, "")
        shown |= {f"orders/{e['id']}": e["number"] or "" for e in await shop.get("/orders")}
        shown |= {f"inbox/{e['id']}": "" for e in await shop.get("/conversations")}
        for path, text in shown.items():
            page = await self.http.get(f"/console/{path}", follow_redirects=True)
            assert (page.status_code, "login" in page.url.path) == (200, False), path
            assert text in page.text
        self.http.cookies.clear()


@asynccontextmanager
async def trading(data_dir, servers, postgres, version, code):
    """Run ``ai-platform up``. Without the owner's URL it does not migrate, as in a rollback."""
    database = {"DATABASE_URL": postgres.url(RUNTIME, "ai_platform")}
    env = servers.environment | database | code
    up = Up(data_dir, "--no-demo", env=env, command=COMMAND if code else None)
    try:
        await asyncio.to_thread(up.ready)
        async with httpx2.AsyncClient(base_url=up.base_url, timeout=30, trust_env=False) as http:
            assert (await http.get("/ready")).status_code == 200
            services = Trading(up, http, servers, postgres.url(OWNER, "ai_platform"))
            assert (await services.document())["info"]["version"] == version
            await services.coffee.settled()
            yield services
    finally:
        await asyncio.to_thread(up.__exit__)


@pytest.mark.parametrize(
    "release",
    [
        RELEASE_0_8,
        pytest.param(RELEASE_0_7, marks=pytest.mark.whole),
        pytest.param(RELEASE_0_6, marks=pytest.mark.whole),
        pytest.param(RELEASE_0_5, marks=pytest.mark.whole),
        pytest.param(RELEASE_0_4, marks=pytest.mark.whole),
        pytest.param(RELEASE_0_3, marks=pytest.mark.whole),
    ],
    ids=lambda r: r.name,
)
async def test_a_release_trades_on_todays_schema_and_today_goes_on(
    release, old_code, old_data_dir, folder, servers
):
    data_dir = folder / "services"
    release.write_files(data_dir)
    servers.llm.rule = say_or_propose_nothing
    servers.midtrans.pay(release.unpaid)
    async with temporary_server(DataDir(old_data_dir)) as postgres:
        await prepare_database(postgres)
        url = postgres.url(OWNER, "ai_platform")
        owner = {"DATABASE_URL": url, "DATABASE_MIGRATION_URL": url}

        async with trading(data_dir, servers, postgres, VERSION, {}) as new:
            login = {"email": "owner@dress-laras.example", "password": PASSWORD}
            await new.post("/members", name="Laras", role="owner", **login)
            goods = {"id": str(uuid4()), "items": [{"sku": "KS-1", "quantity": 10}]}
            await new.coffee.call("POST", "/stock/receipts", goods)
            await new.coffee.call("PUT", "/selling", {"shipping": {"flat_fee": 0}})
            await until(lambda: new.coffee.get("/orders?status=paid"))  # at Midtrans
            await new.sell_in_chat("6281255500001@c.us")
            await new.says("6281255500002@c.us", ORDER)
            await new.post(f"/orders/{await new.place()}/cancel")
            unpaid = await new.place()
            paid = await new.pay(await new.place())
            await new.post(f"/orders/{unpaid}/corrections", name="Bu Rina")
            await new.post("/expenses", amount=rupiah(5_000), category="rent", method="cash")
            booking = await new.book(paid)
            if new.grocery:
                proposing_chat = await new.leave_proposals()
            if release is not RELEASE_0_3:
                await new.leave_a_turn("6281255500004@c.us")
            await new.dresses.couriers_followed()
            delivered = await new.deliver_by_cod()
            written = await new.orders()
        check = ai_platform("rollback-check", release.schema, env=owner)
        assert check.returncode == 0, check.stdout + check.stderr

        async with trading(data_dir, servers, postgres, release.version, old_code) as old:
            read = await old.orders()
            assert (read.keys(), read) == (written.keys(), as_recorded(written, read))
            for shop in old.with_orders:
                await old.read_all_lists(shop)
                await old.open_console(shop)
            if release is not RELEASE_0_3:
                await old.confirm(old.coffee, "6281255500002@c.us")
                await until(lambda: servers.waha.texts("6281255500004@c.us"), seconds=90)
                await old.confirm(old.tea, "6281255500004@c.us")
            else:  # 0.3.0 shows a newer release's recap again
                await old.says("6281255500002@c.us", "ya")
            await old.says("6281255500005@c.us", ORDER)
            await old.sell_in_chat("6281255500003@c.us")
            if old.grocery:
                recorded = await old.accept_proposals(proposing_chat)
                assert (await read_order(old.grocery.read, recorded))["amount_paid"] == 18_000
            await old.pay(unpaid)
            await old.pay(delivered)
            delivered_since = await old.deliver_by_cod()
            await old.post(f"/shipments/{booking['id']}/cancel")
            await old.book(await old.pay(await old.place()))
            await old.coffee.settled()
            written = await old.orders()
            today = datetime.now(SHOP_ZONE).date()
            sales = (await read_day(old.dresses.read, today))["sales"]

        async with trading(data_dir, servers, postgres, VERSION, {}) as new:
            assert as_recorded(await new.orders(), written) == written
            assert as_recorded((await read_day(new.dresses.read, today))["sales"], sales) == sales
            await new.dresses.couriers_followed()
            held = "SELECT sum(amount) FROM account_entries WHERE order_id = '{}'"
            assert await new.dresses.value(held.format(delivered)) == 0
            due = written[delivered_since]["amount_due"]
            assert await new.dresses.value(held.format(delivered_since)) == due
            await new.confirm(new.coffee, "6281255500005@c.us")
            booked = await new.dresses.get("/shipments?status=booked")
            days = f"?from={today - timedelta(days=1)}&to={datetime.now(SHOP_ZONE).date()}"
            totals = (await new.dresses.read(f"/reports/cash-book{days}"))["totals"]["by_category"]
            spent = {each["key"]: each["expenses"]["amount"] for each in totals}
            assert len(booked) == 2  # one waited in the installation
            assert spent == {"rent": 5_000, "shipping": sum(e["price"]["amount"] for e in booked)}
            stale = "SELECT count(*) = 0 FROM orders WHERE derived_version <> version"
            await new.coffee.until_true(stale)
            assert await new.coffee.value("SELECT count(*) FROM dead_letters") == 0
        audit = ai_platform("audit", env=owner)
        assert audit.returncode == 0, audit.stdout + audit.stderr


@pytest.mark.parametrize("release", [RELEASE_0_3], ids=lambda r: r.name)
def test_the_regions_that_a_release_misreads_are_listed(old_code):
    command = [sys.executable, "-P", "-c", MISREAD]
    found = subprocess.run(command, env=old_code, capture_output=True, text=True, check=True)

    listed = files("ai_platform.rollback").joinpath("misread_regions.txt").read_text()
    assert sorted(found.stdout.split()) == listed.split()
