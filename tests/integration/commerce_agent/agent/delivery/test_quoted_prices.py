"""What the agent's tools quote is what the recap charges."""

import itertools
import re
from dataclasses import replace
from functools import partial

import pytest_asyncio

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.application.services.variants import VariantChange, VariantService
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from commerce_agent.domain.value_objects.pricing import Percent
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from tests.support.commerce.agent import ask
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.delivery import SURABAYA, quote
from tests.support.commerce.delivery import shop as shop
from tests.support.commerce.purchases import COLOURS, PRINTS, for_any_purchase
from tests.support.commerce.sales import SEARCH, results
from tests.support.fakes.scripted_model import asks, says

FREE = "tanpa ongkir"
SIX = {"product": "p1a", "quantity": 6}
_numbers = itertools.count(1000)


class Owner:
    """Changes the prices of a shop in which six coffees cost Rp150.000 and ship free."""

    def __init__(self, env):
        self.env = env
        self.uow = partial(SqlUnitOfWork, env.work.database)

    async def change_variants(self, **values):
        rows = await self.env.db.fetch("SELECT sku FROM variants")
        changes = [VariantChange(sku=row["sku"], **values) for row in rows]
        await VariantService(self.uow, utc_now).change_many(self.env.tenant, changes)

    async def ship_free_from(self, amount):
        async with self.uow(self.env.tenant) as uow:
            tenant = await uow.tenants.get(self.env.tenant)
            shipping = replace(tenant.selling.shipping, flat_fee=9_000, free_from=amount)
            tenant.set_selling_rules(replace(tenant.selling, shipping=shipping), at=await uow.now())
            await uow.commit()

    async def quantity_price(self):
        step = QuantityPrice(min_quantity=6, price=Money(21_000, "IDR"))
        await self.change_variants(quantity_prices=[step])

    async def reseller_price(self):
        lists = PriceListService(self.uow)
        resellers = await lists.create(self.env.tenant, "Reseller", Percent.parse(10))
        customer_id = await self.env.db.fetchval("SELECT id FROM customers")
        await lists.assign(self.env.tenant, customer_id, resellers.id)


@pytest_asyncio.fixture(loop_scope="session")
async def owner(shop):
    owner = Owner(shop.chat_env)
    await owner.change_variants(price=Money(25_000, "IDR"))
    await owner.ship_free_from(150_000)
    await shop.say("ada es kopi?", asks(SEARCH), says("Ada, Kak."))
    return owner


async def estimate(shop, **goods):
    rates = asks(("quote_shipping", {"place": "Wonokromo, Surabaya", **goods}))
    return await shop.say("ongkir ke Wonokromo, Surabaya?", rates, says("[[shipping]]"))


async def add_six(shop):
    await shop.say("pesan 6", asks(("update_basket", {"items": [SIX]})), says("[[order]]"))


async def check_out(shop, **more):
    return await shop.say(
        f"kirim ke {SURABAYA}", quote(address=SURABAYA, **more), says("[[order]]")
    )


async def test_an_estimate_for_a_product_goes_by_the_price_that_she_pays(shop, owner):
    await owner.quantity_price()

    estimated = await estimate(shop, **SIX)
    await add_six(shop)
    recap = await check_out(shop, courier="SiCepat")

    assert FREE not in estimated
    assert "SiCepat Reguler [demo] – Rp34.000" in estimated
    assert "Rp34.000" in recap


async def test_a_baskets_rates_go_by_the_prices_of_its_next_recap(shop, owner):
    await add_six(shop)
    await owner.reseller_price()

    assert "SiCepat Reguler [demo] – Rp34.000" in await estimate(shop)
    assert "SiCepat Reguler [demo] – Rp34.000" in await check_out(shop)


class Buyer:
    """A new customer of a new product."""

    def __init__(self, chat):
        number = next(_numbers)
        self.chat = chat
        self.address = f"628123000{number}@c.us"
        self.product = f"Kaos K{number}"

    async def say(self, text, *answers):
        self.chat.model.script(*answers)
        reply = await ask(self.chat.chat_env, text, chat=self.address)
        await self.chat.chat_env.all_sent()
        return "\n".join(reply)

    async def arrive(self, owner, purchase):
        """Create the product and the customer, with her price list if she has one."""
        env = self.chat.chat_env
        products = ProductService(owner.uow, utc_now)
        product = await products.create(env.tenant, purchase.product(self.product))
        await self.say("ada kaos?", says("Ada, Kak."))
        if purchase.percent_off is not None:
            lists = PriceListService(owner.uow)
            percent = Percent.parse(purchase.percent_off)
            singles = purchase.single_prices(product)
            resellers = await lists.create(env.tenant, self.product, percent, singles)
            conversation = await env.conversation(self.address)
            await lists.assign(env.tenant, conversation["customer_id"], resellers.id)

    async def look_up(self):
        """Return the search tool's variants by colour."""
        search = asks(("search_products", {"query": self.product}))
        await self.say(f"{self.product} berapa?", search, says("Mau berapa, Kak?"))
        found = results(self.chat.model.calls[-1])[-1]["products"]
        [product] = [each for each in found if each["name"] == self.product]
        return {variant["name"]: variant for variant in product["variants"]}

    async def ships_free(self, **goods):
        rates = asks(("quote_shipping", {"place": "Bandung", **goods}))
        await self.say("ongkir ke Bandung?", rates, says("[[shipping]]"))
        [rate] = results(self.chat.model.calls[-1])[-1]["rates"]
        return rate["fee"] == "Rp0"


def amount(text):
    return int(re.sub(r"\D", "", text))


def rupiah(number):
    return format_money(Money(number, "IDR"), "id")


def listed_price(variant, units):
    """Read a tool's variant as a model would: the last row that the units reach."""
    rows = variant.get("quantity_prices", {})
    reached = [price for minimum, price in rows.items() if units >= amount(minimum)]
    return amount(reached[-1] if reached else variant["price"])


@for_any_purchase
async def test_every_quote_in_a_chat_equals_the_recap(chat, purchase):
    owner = Owner(chat.chat_env)
    buyer = Buyer(chat)
    await buyer.arrive(owner, purchase)
    variants = await buyer.look_up()
    quoted = {colour: listed_price(variants[colour], purchase.units) for colour in COLOURS}

    first = purchase.lines[0]
    price = rupiah(quoted[first.colour])
    true = f"Untuk {purchase.units} pcs, {buyer.product} {first.colour} harganya {price} per pcs."
    assert await buyer.say(f"kalau {purchase.units} pcs?", says(true)) == true

    items = [
        {
            "product": variants[line.colour]["code"],
            "quantity": line.quantity,
            "options": [line.print] if line.print else [],
        }
        for line in purchase.lines
    ]
    steps = (
        asks(("update_basket", {"items": items})),
        quote(delivery="pick_up"),
        says("[[order]]"),
    )
    recap = await buyer.say("pesan, ambil di toko", *steps)
    totals = [(quoted[e.colour] + PRINTS.get(e.print, 0)) * e.quantity for e in purchase.lines]
    charged = re.findall(r"× (\d+) – (Rp[\d.]+)", recap)
    assert sorted(amount(total) for _, total in charged) == sorted(totals)
    assert rupiah(sum(totals)) in recap

    estimates = [{}]
    cheapest_print = "Kecil" if purchase.needs_print else None
    if len(items) == 1 and first.print == cheapest_print:
        estimates.append({"product": items[0]["product"], "quantity": first.quantity})
    for missing in (0, 1):
        await owner.ship_free_from(sum(totals) + missing)
        for goods in estimates:
            assert await buyer.ships_free(**goods) is (missing == 0)
