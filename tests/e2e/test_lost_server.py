"""A shop sells, backs up, sells on, loses its server, and is restored from a real S3 server."""

import asyncio
import re
import time
from dataclasses import replace

import pyrage
import pytest

from commerce_agent.domain.value_objects.tenants.role import Role
from tests.support.browser import looking
from tests.support.console import PHONE, page_problems, sign_in
from tests.support.servers.s3 import s3_server
from tests.support.servers.stack import LONG_LEASES, Stack, a_product
from tests.support.servers.up import ai_platform
from tests.support.waiting import until

NAMES = ("transfer", "cod", "deposit", "unpaid", "stop", "fan", "lost", "unknown", "new")
CHATS = {name: f"62812500000{number}@c.us" for number, name in enumerate(NAMES, 10)}
ADDRESS = "Jl. Dago No. 5, Coblong, Bandung 40135"
HOUR = 3600
DAY = 86400
_IS_IDLE = """
    SELECT NOT EXISTS (SELECT FROM queue_messages
                       WHERE kind <> 'channel.repair'
                         AND available_at < platform_now() + interval '2 seconds')
"""
_READ_HISTORY = """
    INSERT INTO queue_messages AS q (id, tenant_id, queue, kind, key)
    SELECT gen_random_uuid(), tenant_id, 'crm_tasks', 'channel.repair', id FROM channels
    ON CONFLICT (tenant_id, queue, kind, key) DO UPDATE SET generation = q.generation + 1
"""


class Day:
    """The shop on one server, and what its customers have got since the last look."""

    def __init__(self, shop, waha):
        self.shop = shop
        self.waha = waha
        self.db = shop.stack.database
        self.ahead = 0
        self.seen = {name: len(waha.texts(chat)) for name, chat in CHATS.items()}

    async def news(self):
        await until(lambda: self.db.fetchval(_IS_IDLE))
        texts = {name: self.waha.texts(chat) for name, chat in CHATS.items()}
        new = {name: "\n".join(texts[name][seen:]) for name, seen in self.seen.items()}
        self.seen = {name: len(each) for name, each in texts.items()}
        return {name: text for name, text in new.items() if text}

    async def later(self, seconds):
        self.ahead += seconds
        await self.db.jump(self.ahead)
        return await self.news()

    async def catch_up(self):
        """Let half an hour pass, after which the number has heard everything."""
        await until(lambda: self.db.fetchval("SELECT count(reconnected_at) FROM channels"))
        news = await self.later(HOUR / 2)
        await self.db.execute(_READ_HISTORY)  # the sweeps run in real time
        await until(lambda: self.db.fetchval("SELECT count(heard_until) = 0 FROM channels"))
        return news | await self.news()

    async def write(self, *, in_history=False, **texts):
        for name, text in texts.items():
            at = time.time() + self.ahead
            message = self.shop.hooks.message(text, chat=CHATS[name], at=at)
            if in_history:
                self.waha.remember(CHATS[name], message.json["payload"])
            await self.shop.receives(message)
        await until(lambda: all(len(self.waha.texts(CHATS[n])) > self.seen[n] for n in texts))
        return await self.news()

    async def customer(self, name):
        path = f"/customers?search={CHATS[name].removesuffix('@c.us')}"
        [found] = (await self.shop.call("GET", path))["data"]
        return found

    async def place(self, name, method="bank_transfer"):
        [product] = (await self.shop.call("GET", "/products"))["data"]
        order = {
            "customer_id": (await self.customer(name))["id"],
            "items": [{"product_id": product["id"], "variant_id": product["variants"][0]["id"]}],
            "delivery": {"method": "shipping", "address": ADDRESS},
            "payment_method": method,
        }
        return await self.shop.call("POST", "/orders/place", order)

    async def pay(self, order, amount):
        money = {"amount": amount, "currency": "IDR"}
        receipt = {"method": "bank_transfer", "amount": money, "allow_partial": True}
        await self.shop.call("POST", f"/orders/{order['id']}/record-payment", receipt)

    async def ship(self, order):
        await self.shop.call("POST", f"/orders/{order['id']}/ship", {"tracking": "RESI-1"})

    async def status(self, order):
        return (await self.shop.call("GET", f"/orders/{order['id']}"))["status"]

    async def handed_over(self):
        query = "SELECT address FROM conversations WHERE handover ->> 'reason' = 'restored'"
        addresses = {row["address"] for row in await self.db.fetch(query)}
        return {name for name, chat in CHATS.items() if chat in addresses}

    async def command(self, *arguments, bucket):
        env = {**self.shop.stack.environment, **bucket}
        done = await asyncio.to_thread(ai_platform, *arguments, env=env)
        return done.stdout + done.stderr


@pytest.fixture
def bucket():
    with s3_server() as variables:
        names = {name.replace("MEDIA", "BACKUP"): value for name, value in variables.items()}
        yield names | {"RECOVERY_KEY": str(pyrage.x25519.Identity.generate())}


async def open_shop(stack, waha):
    shop = await stack.a_shop("kopi", waha=waha, products=(a_product("Kopi Susu", 100_000),))
    never_quiet = {"quiet_hours": {"begins": "00:00", "ends": "00:00"}}
    await shop.call("PUT", "/selling", never_quiet | {"shipping": {"flat_fee": 0}})
    account = {"bank": "BCA", "number": "1234567890", "holder": "Sari"}
    methods = {"methods": ["bank_transfer", "cod"], "bank_accounts": [account]}
    await shop.call("PUT", "/payment-methods", methods)

    # A restore holds only a linked number back, and the first sweep may come after the backup.
    await stack.database.execute(_READ_HISTORY)
    await until(lambda: stack.database.fetchval("SELECT bool_or(state = 'working') FROM channels"))
    return Day(shop, waha)


@pytest.mark.browser
@pytest.mark.whole
async def test_no_customer_gets_a_false_message(embedded_postgres, bucket, waha, browser, tmp_path):
    for name in ("old", "new"):
        (tmp_path / name).mkdir()
    async with Stack(tmp_path / "old", settings=LONG_LEASES, postgres=embedded_postgres) as old:
        day = await open_shop(old, waha)
        owner = await old.hire(day.shop.id, name="Sari", role=Role.OWNER)
        await day.write(
            **dict.fromkeys(("transfer", "cod", "deposit", "unpaid"), "halo"),
            **dict.fromkeys(("stop", "fan"), "Langganan promo"),
        )
        transfer, deposit, unpaid = [await day.place(n) for n in ("transfer", "deposit", "unpaid")]
        cod = await day.place("cod", "cod")
        total = transfer["total"]["amount"]
        await day.pay(deposit, 40_000)
        async with looking(browser, f"{old.base_url}/console") as (page, _):
            await sign_in(page, owner)
            cookies = await page.context.cookies()
        await day.news()
        assert "verified" in await day.command("backup", "--to-bucket", bucket=bucket)

        await day.write(stop="STOP", lost="halo", in_history=True)
        await day.write(unknown="halo")
        await day.pay(transfer, total)
        await day.pay(deposit, deposit["total"]["amount"] - 40_000)
        await day.ship(transfer)
        await day.ship(cod)
        lost = [await day.place(name) for name in ("lost", "unknown")]
        await day.news()

    keys = {name: old.environment[name] for name in ("MASTER_KEY", "API_KEY_PEPPER")}
    options = {"settings": LONG_LEASES | keys, "postgres": embedded_postgres, "services": ()}
    async with Stack(tmp_path / "new", **options) as new:
        await new.database.execute("DELETE FROM api_keys")
        day = Day(replace(day.shop, stack=new), waha)
        assert "shops end-review" in await day.command("restore", "--from-bucket", bucket=bucket)
        # no `daily-backups` runs here, for whose check of the bucket the services would wait
        await new.database.execute("UPDATE installation SET check_due_at = NULL")
        for service in ("gateway", "commerce-agent", "messenger"):
            new.start(service)
        await new.ready()
        await until(lambda: new.database.fetchval("SELECT bool_or(opted_out) FROM customers"))

        # every deadline passes, and a broadcast is started
        assert await day.catch_up() == {}
        assert await day.later(40 * DAY) == {}
        draft = {"name": "Promo", "channel_id": day.shop.channel_id, "text": "Diskon gajian!"}
        broadcast = f"/broadcasts/{(await day.shop.call('POST', '/broadcasts', draft))['id']}"
        await day.shop.call("POST", f"{broadcast}/schedule", {})
        assert await day.later(60) == {}
        assert (await day.shop.call("GET", broadcast))["wait_reason"] == "restore_review"
        assert {await day.status(each) for each in (transfer, cod, deposit, unpaid)} == {
            "confirmed"
        }

        # those whose orders are out of date or gone get staff; a new customer gets the AI
        replies = await day.write(
            transfer="sudah saya transfer, kok belum sampai?",
            lost="halo",
            unknown="status pesanan saya?",
            new="ada kopi susu?",
        )
        assert "100.000" in replies.pop("new")
        assert await day.handed_over() == set(replies) == {"transfer", "lost", "unknown"}
        assert not re.search("bayar|pesanan|Rp", "".join(replies.values()), re.IGNORECASE)

        # a new order has a new number, and its timers run
        fresh = await day.place("new")
        assert fresh["number"] not in {each["number"] for each in lost}
        await day.news()
        assert set(await day.later(3 * DAY)) == {"new"}
        assert await day.status(fresh) == "expired"

        await new.database.execute("UPDATE memberships SET language = 'en'")
        async with looking(browser, f"{new.base_url}/console", viewport=PHONE) as (page, troubles):
            await page.context.add_cookies(cookies)
            await page.goto(f"{new.base_url}/console/home")
            assert "/console/login" in page.url
            await sign_in(page, owner)
            await page.goto(f"{new.base_url}/console/home")
            await page.locator("#restore").get_by_role("link").click()
            # two wrote in the missing time, and three were told about their orders
            assert await page.locator("#missed-chats a").count() == 5
            assert await page_problems(page) == []
            await page.locator(f"#o{transfer['number']}").get_by_text("Record payment").click()
            await page.locator("#modal [type=submit]").click()
            await day.ship(transfer)
            await day.ship(cod)
            await day.pay(deposit, deposit["total"]["amount"] - 40_000)
            assert set(await day.news()) == {"transfer", "cod", "deposit"}

            await page.get_by_role("button", name="End the review").click()
            await page.locator("#confirm [value=yes]").click()
            await page.wait_for_url("**/console/home")
            assert await page.locator("#restore").count() == 0
            assert troubles == []

        # only the order that is really unpaid expires, after a reminder and its full time
        assert await day.later(60) == {}
        assert (await day.shop.call("GET", broadcast))["pause_reason"] == "restored"
        await day.shop.call("POST", f"{broadcast}/resume")
        assert set(await day.later(60)) == {"fan"}
        left = (
            "SELECT extract(epoch FROM expires_at - platform_now()) FROM orders WHERE number = $1"
        )
        reminder = await day.later(float(await new.database.fetchval(left, unpaid["number"])) - 120)
        assert list(reminder) == ["unpaid"]
        assert await day.status(unpaid) == "confirmed"
        assert list(await day.later(40 * DAY)) == ["unpaid"]
        assert await day.status(unpaid) == "expired"

        # also now, nobody is told that her order does not exist
        await day.write(fan=f"pesanan {lost[0]['number']} sampai mana?")
        assert "fan" in await day.handed_over()
