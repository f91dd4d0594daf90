"""Price lists, quantity prices, minimum quantities and the ready day in the chat."""

from functools import partial

import pytest

from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.domain.value_objects.pricing import Percent
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.agent import OpenShop, ask
from tests.support.commerce.sales import QUOTE, SEARCH, a_sale, order, recap_sent, results
from tests.support.fakes.scripted_model import ScriptedModel, asks, says


@pytest.mark.quick
async def test_only_a_reseller_is_quoted_the_reseller_price(open_shop: OpenShop) -> None:
    theirs, regular = (f"Es Kopi Susu Gula Aren harganya Rp{each}.000." for each in (20, 25))
    model = ScriptedModel(
        says("Halo Kak"),
        *(asks(SEARCH), says(theirs)),
        says(theirs),  # from the products that were shown earlier
        *(asks(SEARCH), says(theirs), says(regular)),
    )
    async with open_shop(model) as chat_env:
        await ask(chat_env, "halo")
        lists = PriceListService(partial(SqlUnitOfWork, chat_env.work.database))
        made = await lists.create(chat_env.tenant, "Agen", Percent.parse(20))
        await lists.assign(chat_env.tenant, (await chat_env.conversation())["customer_id"], made.id)

        assert await ask(chat_env, "es kopi susu berapa?") == [theirs]
        variant = results(model.calls[-1])[-1]["products"][0]["variants"][0]
        assert (variant["price"], variant["regular_price"]) == ("Rp20.000", "Rp25.000")
        assert await ask(chat_env, "berapa tadi?") == [theirs]

        other = await ask(chat_env, "es kopi susu berapa?", chat="6281200000999@c.us")
        assert other == [regular]
        assert "reseller" not in str(results(model.calls[-1]))


async def test_a_customer_below_the_minimum_adds_more_and_gets_the_quantity_price(
    open_shop: OpenShop,
) -> None:
    more = ("update_basket", {"items": [{"product": "p1a", "quantity": 6}]})
    model = a_sale(asks(more), asks(QUOTE), says("Siap, Kak!"))
    async with open_shop(model) as chat_env:
        await chat_env.db.execute("UPDATE products SET min_quantity = 6, lead_days = 2")
        await chat_env.db.execute(
            """UPDATE variants SET quantity_prices = '[{"min_quantity": 6, "price": 21000}]'"""
        )
        assert "adalah 6, di keranjang baru ada 2. Mau tambah 4 lagi?" in await recap_sent(chat_env)
        product = results(model.calls[1])[-1]["products"][0]
        assert product["terms"].items() >= {"minimum_order": 6, "ready_in_days": 2}.items()
        assert product["variants"][0]["quantity_prices"] == {"6 or more": "Rp21.000"}

        recap = "\n".join(await ask(chat_env, "tambah 4"))
        assert "Harga grosir Rp21.000 (normal Rp25.000)" in recap
        assert "Siap pada: " in recap
        await chat_env.all_sent()
        assert "Siap pada: " in "\n".join(await ask(chat_env, "ya"))
        placed = await order(chat_env)
        assert (placed["status"], placed["subtotal"]) == ("confirmed", 126_000)


@pytest.mark.quick
async def test_a_sale_is_quoted_until_it_ends(open_shop: OpenShop) -> None:
    offer = "Es Kopi Susu Gula Aren dari Rp25.000 jadi Rp19.000 sampai 31 Desember 2099."
    regular = "Es Kopi Susu Gula Aren harganya Rp25.000."
    model = ScriptedModel(asks(SEARCH), says(offer), says(offer), says(regular))
    async with open_shop(model) as chat_env:
        await chat_env.db.execute(
            "UPDATE variants SET sale_price = 19000, sale_last_day = '2099-12-31'"
        )
        assert await ask(chat_env, "es kopi susu berapa?") == [offer]
        variant = results(model.calls[-1])[-1]["products"][0]["variants"][0]
        assert (variant["price"], variant["price_before_sale"]) == ("Rp19.000", "Rp25.000")
        assert variant["last_day_of_sale"] == "31 Desember 2099"

        await chat_env.db.execute("UPDATE variants SET sale_last_day = '2020-12-31'")
        assert await ask(chat_env, "berapa tadi?") == [regular]
