"""A grocery's chat sells by weight, by the carton, without a count and with double toppings."""

from dataclasses import replace
from functools import partial

import pytest
import pytest_asyncio

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from tests.support.commerce.agent import ask
from tests.support.commerce.consent import QUOTE
from tests.support.commerce.exchange_chat import shop_chat as shop_chat
from tests.support.commerce.exchange_chat import staff as staff
from tests.support.commerce.grocery import KILO, add_goods, group, idr, product
from tests.support.commerce.own_number.readings import PhoneChat, proposes
from tests.support.commerce.payments.receipts import fresh, transfer
from tests.support.commerce.sales import order, results
from tests.support.fakes.scripted_model import ScriptedModel, asks, says

OK = says("Baik, Kak.")


def item(name, quantity, *options):
    return {"product": name, "quantity": quantity, "options": list(options)}


def add(*items):
    return ("update_basket", {"items": list(items)})


@pytest_asyncio.fixture(loop_scope="session")
async def chat(shop_chat):
    shop_chat.goods = await add_goods(shop_chat.chat_env)
    return shop_chat


@pytest.mark.quick
async def test_fractions_a_carton_with_pieces_and_a_double_topping_are_ordered(chat):
    wanted = add(
        item("Telur", 1.5),
        item("Bawang", "0.25"),
        item("Indomie Dus", 1),
        item("Indomie Ecer", 10),
        item("Seblak", 1, "Ceker", "pakai ceker"),
    )
    reply = "Telur Rp28.000/kg, 1,5 kg jadi Rp42.000. Seblak dobel ceker Rp23.000."

    recap = await chat.say("telor sekilo setengah, bawang 1/4, …", asks(wanted, QUOTE), says(reply))

    for part in (
        reply,
        "Telur × 1,5 kg – Rp42.000",
        "Bawang × 0,25 kg – Rp11.000",
        "Rp44.000/kg",
        "Indomie Dus × 1 dus – Rp118.000",
        "Ceker ×2 (+Rp8.000)",
    ):
        assert part in recap
    eggs = results(chat.model.calls[-1])[-1]["order"]["lines"][0]
    assert (eggs["quantity"], eggs["price"]) == (1.5, "Rp28.000/kg")

    await chat.say("ya")
    placed = await order(chat.chat_env)
    assert (placed["status"], placed["subtotal"]) == ("confirmed", 227_000)

    await chat.say("tadi pesan apa?", OK)
    assert chat.shop_data["their_orders"][0]["items"][0] == "1,5 kg x Telur (p1a) at Rp28.000/kg"


async def test_the_model_and_the_price_list_show_whole_units(chat):
    queries = ("telur", "beras", "seblak", "martabak", "indomie", "telur di bawah 5000")
    await chat.say("ada apa?", asks(*(("search_products", {"query": q}) for q in queries)), OK)

    *found, cheap = results(chat.model.calls[-1])
    eggs, rice, dish, cake, noodles = (result["products"][0] for result in found)
    assert eggs["variants"] == [
        {"code": "p1a", "price": "Rp28.000/kg", "unit": "kg", "step": 0.05, "stock": 2.5}
    ]
    assert rice["variants"][0]["holds"] == "25 kg"
    assert dish["variants"][0]["stock"] == "tersedia"
    assert cake["options"][0]["exactly"] == 2
    assert noodles["variants"][0]["quantity_prices"] == {"10 dus or more": "Rp113.000/dus"}
    assert "variants_count_together" not in noodles["terms"]
    assert not cheap["products"] or "nearest" in cheap["note"]

    await chat.chat_env.db.execute(
        "UPDATE variants SET sold_out_until = '2100-01-01' WHERE sku = 'SEBLAK'"
    )
    prices = await chat.say("daftar harga", asks(("send_price_list", {})), OK)

    for part in ("Rp120.000/kg (min. 2 kg)", "Rp118.000/dus isi 40 pcs", "(habis hari ini)"):
        assert part in prices
    for part in ("Rp28.000/kg (quantity in steps of 0.05)", "(holds 25 kg)", "(sold out today)"):
        assert part in chat.model.calls[-1][0].text
    shown = {row["name"]: row["variants"][0] for row in chat.shop_data["products_shown_earlier"]}
    assert (shown["Beras"]["holds"], shown["Seblak"]["sold_out_today"]) == ("25 kg", True)


async def test_what_cannot_be_sold_is_refused_with_what_can(chat):
    for items, expected in (
        ([item("Telur", 0.33)], {"code": "quantity_not_in_steps", "possible": [0.3, 0.35]}),
        ([item("Indomie Dus", 0.5)], {"possible": [1, 2], "unit": "dus"}),
        ([item("Telur", 3)], {"code": "out_of_stock", "available": 2.5, "unit": "kg"}),
        ([item("Indomie Dus", 2), item("Indomie Ecer", 11)], {"available": 10, "unit": "pcs"}),
        ([item("Seblak", 1, "Nyemek", "Nyemek")], {"code": "too_many_options"}),
        ([item("Martabak", 1, "Keju")], {"code": "option_required"}),
    ):
        await chat.say(f"mau {items[0]['product']}", asks(add(*items)), OK)
        assert {key: chat.error.get(key) for key in expected} == expected
    assert await chat.chat_env.count("order_lines") == 0

    answer = await chat.say("daging 1,5", asks(add(item("Daging", 1.5)), QUOTE), OK)
    assert "adalah 2 kg, di keranjang baru ada 1,5 kg. Mau tambah 0,5 kg lagi?" in answer


async def test_changes_of_a_basket_count_whole_units(chat):
    def change(**values):
        return asks(("update_basket", {"items": [values]}))

    await chat.say("bawang setengah", asks(add(item("Bawang", 0.5)), QUOTE), OK)
    recap = await chat.say("ganti telur", change(product="Bawang", replace_with="Telur"), OK)
    assert "Telur × 0,5 kg – Rp14.000" in recap

    await chat.chat_env.db.execute("UPDATE variants SET on_hand = 5 WHERE sku = 'TELUR'")
    await chat.say("ya", OK)
    assert (chat.error["name"], chat.error["available"]) == ("Telur", 0.25)

    recap = await chat.say("seperempat saja", change(product="Telur", quantity=0.25), OK)
    assert "Telur × 0,25 kg – Rp7.000" in recap


async def test_an_estimate_prices_the_named_weight(chat):
    env = chat.chat_env
    async with SqlUnitOfWork(env.work.database, env.tenant) as uow:
        shop = await uow.tenants.get(env.tenant)
        shipping = replace(shop.selling.shipping, flat_fee=9_000, free_from=42_000)
        shop.set_selling_rules(replace(shop.selling, shipping=shipping), at=await uow.now())
        await uow.commit()
    estimate = ("quote_shipping", {"place": "Bandung", "product": "Telur", "quantity": 1.45})

    await chat.say("ongkir ke Bandung?", asks(estimate), OK)

    assert results(chat.model.calls[-1])[-1]["rates"] == [{"fee": "Rp9.000"}]


async def test_requests_about_a_paid_order_count_whole_units(chat, staff):
    def request(tool, **values):
        return asks((tool, {"items": [{"product": "p1a", **values}]}))

    eggs = chat.goods[0]
    staff.ids["TELUR"] = (eggs.id, eggs.variants[0].id)
    await staff.shipped({"TELUR": 30})
    await chat.settle()

    await chat.say("pecah 2 kg", request("request_return", quantity=2, reason="defective"), OK)
    assert (chat.error["left"], chat.error["unit"]) == (1.5, "kg")
    broken = request("request_return", quantity=0.25, reason="defective")
    assert "0,25 kg × Telur" in await chat.say("eh, seperempat", broken, OK)

    paid = await staff.placed({"TELUR": 10})
    await transfer(staff.shop, paid, paid.total.amount)
    await chat.settle()
    search = asks(("search_products", {"query": "bawang"}))
    await chat.say("ganti bawang", search, request("change_order", replace_with="p2a"), OK)
    answer = await chat.say("jadi 3/4", request("change_order", quantity=0.75), OK)

    assert "0,5 kg × Telur → 0,75 kg × Bawang" in answer
    assert (await fresh(staff.shop, paid)).waiting_request.items[0].quantity == 3


@pytest.mark.parametrize(
    ("said", "price", "step_price"),
    [("39rb", 26_000, 1_300), ("40rb", 26_667, None)],
)
async def test_a_proposed_price_is_said_per_kilo_or_for_the_line(
    open_shop, said, price, step_price
):
    model = ScriptedModel()
    async with open_shop(model) as env:
        await add_goods(env)
        await env.db.execute("UPDATE channels SET ai_mode = 'assist'")
        phone = PhoneChat(env, model)
        await phone.says("telur sekilo setengah, seblak dobel ceker", f"> ok, telurnya {said}")
        dish = item("Seblak", 1, "Ceker", "Ceker")
        tries = [{"price": price}] if step_price else [{"price": price}, {}]
        orders = ({"messages": [1, 2], "items": [item("Telur", 1.5) | t, dish]} for t in tries)

        await phone.read(*(proposes(orders=[sale]) for sale in orders))

        [proposal] = await phone.proposals()
    eggs, seblak = proposal.content.lines
    assert (eggs.quantity, eggs.unit, seblak.options[0].count) == (30, KILO, 2)
    assert eggs.agreed_price == (step_price and idr(step_price))
    assert proposal.content.has_unclear_amount is (step_price is None)


async def test_a_weight_from_her_scale_is_proposed_to_the_gram(open_shop):
    model = ScriptedModel()
    async with open_shop(model) as env:
        await add_goods(env)
        await env.db.execute("UPDATE channels SET ai_mode = 'assist'")
        phone = PhoneChat(env, model)
        await phone.says("telur seplastik ya bu", "> telurnya 1,238 kg, jadi 34.500 ya", "oke bu")
        sale = {"messages": [1, 2, 3], "items": [item("Telur", 1.238)]}

        await phone.read(proposes(orders=[sale | {"total": 34_500, "goods_total": 34_500}]))

        [proposal] = await phone.proposals()
    [eggs] = proposal.content.lines
    assert KILO.format(eggs.quantity, "id") == "1,238 kg"
    assert proposal.content.deal.goods_total == idr(34_500)


async def test_the_model_and_the_customer_read_which_options_are_per_kilo(chat):
    groups = [
        group("Bersihkan", "Fillet", price=4_000),
        group("Bumbu", "Kuning", price=3_000, multiple=True, by_count=True),
    ]
    fish = product(
        "Ikan",
        VariantDraft(sku="IKAN", price=idr(36_001), unit=Unit("kg", 1, 20), on_hand=9),
        option_groups=groups,
    )
    env = chat.chat_env
    await ProductService(partial(SqlUnitOfWork, env.work.database), utc_now).create(
        env.tenant, fish
    )

    await chat.say("ada ikan?", asks(("search_products", {"query": "ikan"})), OK)
    [found] = results(chat.model.calls[-1])[-1]["products"]
    assert [options["choices"] for options in found["options"]] == [
        ["Fillet (+Rp4.000/kg)"], ["Kuning (+Rp3.000)"]
    ]  # fmt: skip

    wanted = add(item("Ikan", 1.5, "Fillet", "Kuning", "Kuning"))
    recap = await chat.say("1,5 kg fillet, bumbu kuningnya 2", asks(wanted, QUOTE), OK)

    assert "Ikan × 1,5 kg – Rp66.002" in recap
    assert "Kuning ×2 (+Rp4.000/kg, +Rp6.000)" in recap
    await chat.say("ya")
    assert (await order(env))["subtotal"] == 66_002


async def test_the_offline_model_sells_whole_quantities(open_shop):
    async with open_shop() as env:
        await add_goods(env)
        for text, expected in (
            ("harga telur berapa?", "Rp28.000/kg"),
            ("seblak masih ada?", "tersedia"),
            ("pesan 2 telur", "Telur × 2 kg"),
            ("tambah 3 kg bawang", "Bawang × 3 kg"),
            ("tambah 1 dus indomie", "Indomie Dus × 1 dus"),
            ("tambah 2 seblak", "Seblak × 2"),
            ("ambil di toko", "Rp336.000"),
            ("ya", ""),
        ):
            assert expected in "\n".join(await ask(env, text))
            await env.all_sent()

        assert (await order(env))["status"] == "confirmed"
