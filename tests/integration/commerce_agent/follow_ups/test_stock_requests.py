"""Customers who asked are told once when a product is back."""

from decimal import Decimal

import pytest

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.catalogue.units import Pack, Unit
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from shared.kernel.money import Money

STOCK = FollowUpKind.BACK_IN_STOCK


@pytest.mark.quick
async def test_a_request_in_the_chat_is_answered_once_after_the_restock(shop):
    await shop.set_stock("cinnamon roll", 0)
    assert "habis" in await shop.customer("cinnamon roll ada?")
    assert "kami kabari" in await shop.customer("kabari ya kalau sudah ada")
    assert "kami kabari" in await shop.customer("tolong kabarin kalo cinnamon roll ready lagi")
    assert await shop.after(days=2) == []
    assert await shop.outcomes(STOCK) == [("waiting", None)]

    await shop.set_stock("cinnamon roll", 5)
    await shop.wait(seconds=1)
    await shop.set_stock("cinnamon roll", 0)  # a mistake, corrected within the delay
    assert await shop.after(minutes=6) == []
    await shop.set_stock("cinnamon roll", 5)
    await shop.wait(seconds=1)

    [message] = await shop.after(minutes=6)
    assert "sudah tersedia lagi" in message
    assert await shop.after(hours=1) == []
    await shop.customer("2")
    assert await shop.chat_env.db.fetchval("SELECT quantity FROM order_lines") == 2


async def test_a_request_is_skipped_while_it_is_switched_off(shop):
    await shop.set_stock("cinnamon roll", 0)
    await shop.customer("kabari kalau cinnamon roll sudah ada")
    await shop.switch(STOCK, enabled=False)
    assert await shop.outcomes(STOCK) == [("waiting", None)]

    await shop.set_stock("cinnamon roll", 5)
    await shop.wait(seconds=1)
    assert await shop.after(minutes=6) == []
    assert await shop.outcomes(STOCK) == [("skipped", "switched_off")]


async def test_a_request_expires(shop):
    await shop.customer("halo")
    product = await shop.set_stock("cinnamon roll", 0)
    chat = await shop.chat_env.conversation_id()
    await shop.stock_requests.record(shop.tenant, chat, product, None, actor="Ani")

    await shop.wait(days=61)

    assert await shop.outcomes(STOCK) == [("skipped", "expired")]


async def test_merged_customers_who_both_asked_are_told_once(shop):
    await shop.customer("halo")
    await shop.chat_env.hears("halo", chat="6281200000009@c.us")
    await shop.chat_env.drain()
    product = await shop.set_stock("cinnamon roll", 0)
    chats = await shop.chat_env.db.fetch("SELECT id, customer_id FROM conversations")
    for chat in chats:
        await shop.stock_requests.record(shop.tenant, chat["id"], product, None)

    customers = CustomerService(shop.uow, shop.now)
    await customers.merge(shop.tenant, *(chat["customer_id"] for chat in chats))
    await shop.set_stock("cinnamon roll", 5)
    await shop.wait(seconds=1)

    assert len(await shop.after(minutes=6)) == 1


async def test_the_sweep_finds_a_pack_that_less_than_a_step_of_stock_fills(shop):
    products = ProductService(shop.uow, shop.now)
    kilo = VariantDraft(sku="CABAI", name="Kiloan", price=Money(60_000, "IDR"), unit=Unit("kg"))
    pack = Pack("CABAI", Decimal("0.1"))
    bag = VariantDraft(sku="ONS", name="Bungkus", price=Money(7_000, "IDR"), pack=pack)
    chilli = await products.create(shop.tenant, ProductDraft(name="Cabai", variants=[kilo, bag]))
    loose, packed = chilli.variants
    await shop.customer("halo")
    chat = await shop.chat_env.conversation_id()
    await shop.stock_requests.record(shop.tenant, chat, chilli.id, packed.id)
    await shop.chat_env.drain()
    sweep = shop.chat_env.container.sweeper.enqueue_due_follow_ups
    assert await sweep() == 0

    await products.set_stock(shop.tenant, chilli.id, loose.id, Decimal("0.3"))

    assert await sweep() == 1
