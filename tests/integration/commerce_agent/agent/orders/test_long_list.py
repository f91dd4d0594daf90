"""One search takes a customer's whole list."""

from dataclasses import replace
from functools import partial
from itertools import product

import pytest
import pytest_asyncio

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from tests.support.commerce.agent import a_menu
from tests.support.commerce.clothes_shop import DRESS, add_clothes
from tests.support.commerce.exchange_chat import ShopChat
from tests.support.commerce.sales import order, results
from tests.support.fakes.scripted_model import ScriptedModel, asks

GOODS = "Beras Minyak Tepung Kecap Sabun Sarden Garam Bihun Sambal Mentega"
BRANDS = "Rajawali Melati Bintang Nusantara Cendana"
NAMES = [f"{a} Cap {b} Kemasan Besar" for a, b in product(GOODS.split(), BRANDS.split())]
PRICES = {name: 11_000 + 1000 * number for number, name in enumerate(NAMES)}
MESSAGE = "\n".join(f"{name.lower()} 2" for name in NAMES)


def search(*queries):
    return asks(("search_products", {"queries": list(queries)}))


def add_clear_lines(messages, *then):
    lines = [line for line in results(messages)[-1]["list"] if line["match"] == "one"]
    codes = [line["products"][0]["variants"][0]["code"] for line in lines]
    return asks(("update_basket", {"items": [{"product": c, "quantity": 2} for c in codes]}), *then)


def grocery(name):
    draft = a_menu()[0]
    price = Money(PRICES[name], "IDR")
    variant = replace(draft.variants[0], sku=f"G{price.amount}", name="", price=price)
    return replace(draft, name=name, category="Sembako", description="", variants=(variant,))


@pytest_asyncio.fixture(loop_scope="session")
async def chat(open_shop):
    model = ScriptedModel()
    async with open_shop(model) as chat_env:
        uow = partial(SqlUnitOfWork, chat_env.work.database)
        await ProductService(uow, utc_now).create_many(chat_env.tenant, list(map(grocery, NAMES)))
        await add_clothes(uow, chat_env.tenant, DRESS)
        yield ShopChat(chat_env, model)


@pytest.mark.quick
async def test_fifty_lines_reach_one_recap_and_an_order_in_two_completions(chat):
    quote = ("update_basket", {"delivery": "pick_up", "reply": "Semua ada, Kak."})

    recap = await chat.say(MESSAGE, search(*NAMES), lambda seen: add_clear_lines(seen, quote))
    await chat.say("ya")

    assert all(recap.count(name) == 1 for name in NAMES)
    placed = await order(chat.chat_env)
    assert (placed["status"], placed["total"]) == ("confirmed", 2 * sum(PRICES.values()))
    assert len(chat.model.calls) == 2
    assert len(chat.model.calls[1][-1].text) < 12_000


async def test_each_line_says_how_well_it_matches(chat):
    queries = ("beras melati", "kecap", "obeng", "sabun zwitsal", "dress laras maroon L", " ")

    await chat.say("ada ini?", search(*queries), "Kecapnya yang mana, Kak?")

    lines = results(chat.model.calls[-1])[0]["list"]
    assert [line["match"] for line in lines] == ["one", "several", "none", "only similar", "one"]
    assert [row["name"] for row in lines[-1]["products"][0]["variants"]] == ["Maroon / L"]


async def test_the_next_turn_has_the_whole_list_and_the_choices_of_its_first_line(chat):
    await chat.say(MESSAGE, search("beras", *NAMES[5:]), add_clear_lines, "Berasnya yang mana?")
    [unclear, *_] = results(chat.model.calls[-1])[0]["list"]
    assert len(unclear["products"]) + len(unclear["also_matching"]) == 5
    choice = unclear["products"][0]

    await chat.say(choice["name"], "Diambil atau dikirim, Kak?")

    assert choice["code"] in [card["code"] for card in chat.shop_data["products_shown_earlier"]]
    assert len(chat.shop_data["basket"]["lines"]) == 45
    assert MESSAGE in chat.model.calls[-1][1].text


async def test_a_line_that_the_result_repeats_is_no_fact(chat):
    steps = (search("obeng Rp7.350"), "Harganya Rp7.350.", "Obeng belum ada, Kak.")

    assert await chat.say("ada obeng?", *steps) == "Obeng belum ada, Kak."


async def test_a_recap_without_words_names_the_lines_that_were_not_found(chat):
    quote = ("update_basket", {"delivery": "pick_up", "reply": "[[order]]"})
    lines = search(NAMES[0], "obeng", "xylofon gratis")

    recap = await chat.say("beras, obeng, xilo", lines, lambda seen: add_clear_lines(seen, quote))

    assert recap.startswith("⚠️ 2 barang di daftar tidak kami temukan: “obeng”.\n\n🧾")


async def test_all_lines_that_are_short_of_stock_are_refused_at_once(chat):
    await chat.chat_env.db.execute("UPDATE variants SET on_hand = 1 WHERE price < 13000")

    await chat.say(MESSAGE, search(*NAMES), add_clear_lines, "Maaf, Kak.")

    short = {each["name"]: each["available"] for each in (chat.error, *chat.error["also_short"])}
    assert short == dict.fromkeys(NAMES[:2], 1)
    assert await chat.chat_env.count("orders") == 0
