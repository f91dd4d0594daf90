"""The price list that code writes."""

import json
from dataclasses import dataclass
from functools import partial

import pytest_asyncio

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.handles import HandleRegistry
from commerce_agent.application.agent_tools.products.price_list import MAX_LISTED, PriceListTool
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.pricing import Percent
from commerce_agent.infrastructure.persistence.catalogue.search import SqlCatalogueSearch
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from tests.support.commerce.chat import ChatEnv
from tests.support.commerce.clothes_shop import DRESS, SHIRT, UNIFORM, add_clothes

PAGE = "https://toko.example/shop/kopi-braga"


@dataclass
class Shop:
    """The coffee shop, whose menu is too long for one list."""

    env: ChatEnv

    @property
    def uow(self):
        return partial(SqlUnitOfWork, self.env.work.database)

    async def ask(self, category=None, **more):
        conversation = await self.env.conversation()
        context = AgentContext(
            tenant_id=self.env.tenant,
            customer_id=conversation["customer_id"],
            conversation_id=conversation["id"],
            state=ConversationState.GREETING,
            language="id",
            currency="IDR",
            timezone="Asia/Jakarta",
            now=utc_now(),
            shipping=ShippingRule(),
            handles=HandleRegistry(()),
            customer_text="minta pricelist",
            written="minta pricelist",
            agreed=None,
            effect=None,
            change=None,
            **more,
        )
        tool = PriceListTool(SqlCatalogueSearch(self.env.work.database), PriceListService(self.uow))
        outcome = await tool.price_list(context, category=category)
        assert (outcome.handles, context.handles.product_ids) == ((), [])
        return outcome

    async def text(self, category=None, **more):
        [block] = (await self.ask(category, **more)).blocks
        return block.text


@pytest_asyncio.fixture(loop_scope="session")
async def shop(open_shop):
    async with open_shop() as env:
        await env.hears("minta pricelist")
        yield Shop(env)


async def test_a_small_shop_sends_every_product_by_category(shop):
    await shop.env.db.execute("UPDATE products SET active = category IN ('Pastry', 'Bukan Kopi')")

    outcome = await shop.ask()

    [block] = outcome.blocks
    lines = block.text.splitlines()
    assert lines[:4] == ["📋 *Daftar harga*", "", "*Bukan Kopi*", "• Air Mineral – Rp8.000"]
    assert "• Matcha Latte – Regular Rp33.000; Large Rp39.000" in lines
    assert lines.index("• Croissant Almond – Rp28.000 (habis)") > lines.index("*Pastry*")
    assert block.text.count("•") == len({each.name for each in outcome.known.products}) == 20
    assert (block.is_owed, json.loads(outcome.result)["block"]) == (True, "[[prices]]")


async def test_a_long_list_becomes_the_categories_and_the_page(shop):
    outcome = await shop.ask(storefront_url=PAGE)

    ending = f"• Pastry\n• Roti\nDaftar lengkapnya: {PAGE}\nMau daftar harga yang mana?"
    assert outcome.blocks[0].text.endswith(ending)
    assert outcome.known.products == ()
    assert "Daftar lengkapnya" not in await shop.text()


async def test_a_category_gets_its_own_list_and_an_unknown_one_the_choices(shop):
    [bread] = (await shop.ask("roti")).blocks
    assert (bread.mark, bread.text.count("•")) == ("[[prices roti]]", 11)

    unknown = await shop.ask("sepatu")
    assert unknown.blocks == ()
    assert "Pastry" in json.loads(unknown.result)["categories"]


async def test_a_long_list_without_categories_fits_one_message_and_counts_the_rest(shop):
    total = await shop.env.count("products")
    await shop.env.db.execute("UPDATE products SET category = ''")
    assert f"Masih ada {total - MAX_LISTED} produk lain" in await shop.text()

    await shop.env.db.execute("UPDATE products SET name = name || repeat(' enak', 16)")
    text = await shop.text(storefront_url=PAGE)

    assert len(text) <= 3500
    assert f"Masih ada {total - text.count('•')} produk lain" in text
    assert text.endswith(PAGE)


async def test_variants_take_one_line_with_what_is_sold_out(shop):
    await shop.env.db.execute("UPDATE products SET active = false")
    await add_clothes(shop.uow, shop.env.tenant, DRESS, SHIRT, UNIFORM)

    text = await shop.text()

    assert f"• {DRESS} (Navy, Sage, Maroon; S, M, L) – Rp189.000 (habis: Sage / L)" in text
    assert "Rp55.000; XL Rp60.000" in text
    assert "XL Rp160.000 (min. 6)" in text


async def test_a_reseller_gets_her_own_prices_and_everybody_a_sale(shop):
    await shop.env.db.execute(
        "UPDATE variants SET sale_price = 9000, sale_last_day = '2099-12-31' WHERE price = 45000"
    )
    lists = PriceListService(shop.uow)
    made = await lists.create(shop.env.tenant, "Agen", Percent.parse(20))
    await lists.assign(shop.env.tenant, (await shop.env.conversation())["customer_id"], made.id)

    hers = await shop.ask("Roti", has_price_list=True)

    assert "• Baguette – Rp16.000" in hers.blocks[0].text
    assert "• Sourdough – Rp9.000" in hers.blocks[0].text
    assert {each.price for each in hers.known.products if each.name == "Baguette"} == {16_000}
