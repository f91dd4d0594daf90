"""A tool's result says what else matches, and what it lacks."""

from dataclasses import replace
from functools import partial

import pytest
import pytest_asyncio

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.catalogue.axes import Axis
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from tests.support.commerce.exchange_chat import ShopChat
from tests.support.commerce.grocery import variant
from tests.support.commerce.sales import order, results
from tests.support.fakes.scripted_model import ScriptedModel, asks

BRANDS = ["Gresik", "Padang", "Merdeka", "Garuda", "Rajawali", "Dynamix", "Bosowa", "Conch"]


def goods(name, price, category="Bangunan", **fields):
    only = variant(name.replace(" ", "-"), price, on_hand=50)
    return ProductDraft(name=name, category=category, variants=[only], **fields)


def search(query):
    return asks(("search_products", {"query": query}))


def photos(*codes, **last):
    calls = [("send_product_image", {"product": code}) for code in codes]
    calls[-1][1].update(last)
    return asks(*calls)


def last_result(chat):
    return results(chat.model.calls[-1])[-1]


@pytest_asyncio.fixture(loop_scope="session")
async def chat(open_shop):
    model = ScriptedModel()
    async with open_shop(model) as env:
        paint = [
            variant(f"C-{c}", 45_000, name=c, attributes={"Warna": c}) for c in ("Abu", "Biru")
        ]
        colours = Axis(
            name="Warna", values=("Abu", "Biru"), images={"Abu": f"{env.tenant}/abu.png"}
        )
        drafts = [
            *(goods(f"Semen {brand} 40kg", 51_000 + 1000 * n) for n, brand in enumerate(BRANDS)),
            goods("Semen Tiga Roda Portland 50kg", 68_500),
            goods("Sendok Semen", 17_000, "Alat"),
            *(goods(f"Keramik Motif {n}", 90_000 - 1000 * n) for n in range(10, 45)),
            *(goods(f"Kuas {n}", 9_000, images=[f"{env.tenant}/{n}.png"]) for n in range(1, 6)),
            replace(
                goods("Cat Tembok", 1),
                variants=paint,
                axes=[colours],
                images=[colours.images["Abu"]],
            ),
        ]
        uow = partial(SqlUnitOfWork, env.work.database)
        await ProductService(uow, utc_now).create_many(env.tenant, drafts)
        yield ShopChat(env, model)


@pytest.mark.quick
async def test_a_further_match_can_be_quoted_and_ordered(chat):
    quote = "Semen Tiga Roda Portland 50kg Rp68.500, Kak."

    assert await chat.say("semen apa aja?", search("semen"), quote) == quote

    found = last_result(chat)
    assert found["also_matching"] == [
        "p9a Semen Tiga Roda Portland 50kg: Rp68.500",
        "p10a Sendok Semen: Rp17.000",
    ]
    assert "unlisted" not in found
    add = {
        "items": [{"product": "p9a", "quantity": 2}],
        "delivery": "pick_up",
        "reply": "[[order]]",
    }
    await chat.say("tiga roda 2, ambil sendiri", asks(("update_basket", add)))
    assert (await order(chat.chat_env))["total"] == 137_000


async def test_a_long_result_counts_the_rest_and_the_next_turn_keeps_the_best(chat):
    await chat.say("keramik ada?", search("keramik"), "Ada, Kak.")
    found = last_result(chat)
    await chat.say("hmm", "Silakan, Kak.")

    assert (len(found["products"]), len(found["also_matching"])) == (8, 20)
    assert found["unlisted"].startswith("7 more; search again")
    kept = {card["code"] for card in chat.shop_data["products_shown_earlier"]}
    assert {card["code"] for card in found["products"]} <= kept


async def test_the_cheapest_cement_is_no_trowel(chat):
    await chat.say("semen termurah?", search("semen termurah"), "Ada, Kak.")

    assert last_result(chat)["products"][0]["name"] == "Semen Gresik 40kg"


async def test_a_missing_photo_is_named_and_its_reply_is_not_sent(chat):
    steps = (search("sendok"), photos("p1", reply="Ini fotonya"), "Belum ada fotonya, Kak.")

    assert await chat.say("foto sendok", *steps) == "Belum ada fotonya, Kak."

    assert results(chat.model.calls[-2])[-1]["no_photo"] == "p1"
    assert "no photo" in last_result(chat)["note"]


async def test_the_photo_of_another_colour_is_named(chat):
    steps = (search("cat tembok"), photos("p1b", reply="Ini yang biru"), "Fotonya yang abu, Kak.")

    assert "Ini yang biru" not in await chat.say("foto cat biru", *steps)

    assert last_result(chat)["name"] == "Cat Tembok (Abu)"
    assert "no photo of its own" in last_result(chat)["note"]


async def test_a_photo_that_does_not_fit_in_the_reply_is_not_called_sent(chat):
    await chat.say("foto kuas", search("kuas"), photos("p1", "p2", "p3", "p4", "p5"), "Ini, Kak.")

    sent = [each["sent_with_reply"] for each in results(chat.model.calls[-1])[-5:]]
    assert sent == [True, True, True, True, False]
    assert "no room" in last_result(chat)["note"]


async def test_a_long_order_counts_the_lines_that_are_not_shown(chat):
    items = [{"product": f"p{n}a", "quantity": 1} for n in range(1, 11)]
    add = asks(("update_basket", {"items": items, "delivery": "pick_up", "reply": "[[order]]"}))
    await chat.say("semua semen 1, ambil sendiri", search("semen"), add)
    await chat.say("ya")

    await chat.say("halo", "Halo, Kak.")

    assert chat.shop_data["their_orders"][0]["items"][-1] == "… and 2 more"
    assert "unlisted_orders" not in chat.shop_data


async def test_open_orders_that_do_not_fit_are_not_hidden(chat):
    for number in range(1, 7):
        call = {"items": [{"product": f"p{number}a", "quantity": 1}], "delivery": "pick_up"}
        add = asks(("update_basket", call | {"new_order": number > 1, "reply": "[[order]]"}))
        await chat.say("pesanan baru, semen 1, ambil sendiri", search("semen"), add)
        await chat.say("ya")
        await chat.chat_env.db.execute("UPDATE orders SET holds_stock = false")

    await chat.say("halo", "Halo, Kak.")

    assert len(chat.shop_data["their_orders"]) == 5
    assert "older open ones" in chat.shop_data["unlisted_orders"]
