"""The basket tool takes totals and the customer's own units, and repeating it does no harm."""

from functools import partial

import pytest
import pytest_asyncio

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.grocery import add_goods
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.sales import results
from tests.support.fakes.scripted_model import asks

PICK_UP = {"delivery": "pick_up"}
ADDRESS = {"address": "Jl. Braga 10, Bandung"}
OK = "Baik, Kak."


def item(product, quantity, unit="", **more):
    return {"product": product, "quantity": quantity, "unit": unit, **more}


def basket(*items, **fields):
    return ("update_basket", {"items": list(items), "reply": "[[order]]", **fields})


@pytest_asyncio.fixture(loop_scope="session")
async def shop(chat):
    await add_goods(chat.chat_env)
    return chat


async def orders(chat):
    rows = await chat.chat_env.db.fetch(
        "SELECT status, subtotal FROM orders WHERE status = 'draft' OR NOT is_correction"
        " ORDER BY created_at"
    )
    return [tuple(row) for row in rows]


@pytest.mark.quick
async def test_one_call_makes_the_recap_and_repeating_it_changes_nothing(shop):
    call = basket(item("Telur", 250, "gram"), item("Indomie Ecer", 2), **PICK_UP)

    recap = await shop.say("telur 250 gram, indomie 2, diambil", asks(call, call))
    again = await shop.say("jadi berapa?", asks(call))

    for reply in (recap, again):
        assert "Telur × 0,25 kg – Rp7.000" in reply
    await shop.say("ya")
    assert await orders(shop) == [("confirmed", 13_600)]


@pytest.mark.parametrize(
    ("words", "wanted", "subtotal"),
    [
        ("telur 500 grams", item("Telur", "500 grams"), 14_000),
        pytest.param("daging 250 gram", item("Daging", 250, "kg"), None, marks=pytest.mark.quick),
        ("indomie 2 dus", item("Indomie Ecer", 2, "dus"), None),
    ],
)
async def test_code_converts_her_unit_and_refuses_a_number_that_misreads_it(
    shop, words, wanted, subtotal
):
    await shop.say(words, asks(basket(wanted)), *([] if subtotal else [OK]))

    assert await orders(shop) == ([("draft", subtotal)] if subtotal else [])
    assert subtotal or shop.error["code"] == "wrong_unit"


async def test_a_replacement_does_not_add_to_a_total(shop):
    items = [item("Telur", 3, replace_with="Bawang")]
    await shop.say("telur 1, bawang 2", asks(basket(item("Telur", 1), item("Bawang", 2))))

    await shop.say("telurnya ganti bawang", asks(basket(*items), basket(*items)))

    assert await orders(shop) == [("draft", 3 * 44_000)]


async def test_a_total_may_be_the_sum_of_the_basket_and_her_words(shop):
    await shop.say("telur sekilo", asks(basket(item("Telur", 1))))

    reply = await shop.say("tambah 5 ons", asks(basket(item("Telur", 1.5))))

    assert "1,5 kg" in reply


async def test_items_with_different_options_replace_the_lines_of_their_product(shop):
    await shop.say("seblak 2", asks(basket(item("Seblak", 2), item("Telur", 1))))
    call = basket(item("Seblak", 2), item("Seblak", 1, options=["Ceker"]))

    await shop.say("tambah satu pakai ceker", asks(call, call))

    assert await orders(shop) == [("draft", 2 * 15_000 + 19_000 + 28_000)]


async def test_a_refused_call_opens_no_basket(shop):
    cases = [
        (basket(item("Seblak", 1), item("Seblak", 1)), "repeated_item"),
        (basket(item("Seblak", 1), item("Indomie Ecer", 91)), "out_of_stock"),
        (basket(item("Seblak", 1), item("Martabak", 1)), "option_required"),
        (basket(item("Seblak", 0)), "wrong_state"),
        (basket(**PICK_UP), "wrong_state"),
    ]
    for call, code in cases:
        await shop.say("pesan ya", asks(call), OK)

        assert (shop.error["code"], await orders(shop)) == (code, []), call


async def test_a_refused_address_leaves_the_goods_in_view(shop):
    call = basket(item("Seblak", 2), address="https://promo.example")

    reply = await shop.say("seblak 2", asks(call), OK)

    assert "error" in results(shop.model.calls[-1])[-1]
    assert "Seblak × 2" in reply
    assert "*YA*" in await shop.say("diambil", asks(basket(**PICK_UP)))


async def place(chat, **fields):
    await chat.say("seblak 2, diambil", asks(basket(item("Seblak", 2), **PICK_UP, **fields)))
    await chat.say("ya")


@pytest.mark.quick
async def test_more_goods_join_the_unpaid_order(shop):
    await place(shop)

    await shop.say("nambah telur 1", asks(basket(item("Telur", 1), **PICK_UP)))
    await shop.say("ya")

    assert await orders(shop) == [("confirmed", 58_000)]


async def test_a_call_that_repeats_a_paid_order_warns_her(shop):
    await place(shop)
    await shop.chat_env.db.execute("UPDATE orders SET status = 'paid'")

    recap = await shop.say("makasih bu", asks(basket(item("Seblak", 2), **PICK_UP)))

    assert "Ini pesanan tambahan" in recap


async def test_a_second_order_that_was_taken_for_a_change_can_be_set_apart(shop):
    await place(shop)
    await shop.say("pesanan baru: seblak 5", asks(basket(item("Seblak", 5), **PICK_UP)))
    call = basket(item("Seblak", 5), new_order=True, **PICK_UP)

    recap = await shop.say("bukan, terpisah", asks(call), asks(("cancel_order", {}), call))
    await shop.say("ya")

    assert "Perubahan untuk" not in recap
    confirmed = [subtotal for status, subtotal in await orders(shop) if status == "confirmed"]
    assert confirmed == [30_000, 75_000]


async def test_a_refused_addition_leaves_the_order_and_its_link(shop):
    await place(shop)

    cases = [
        (basket(item("Seblak", 2), **PICK_UP), "already_ordered"),
        (basket(item("Telur", 1), **ADDRESS), "which_order"),
        (basket(item("Indomie Ecer", 91)), "out_of_stock"),
        (basket(item("Telur", 1), repeat="last"), "already_ordered"),
    ]
    for call, code in cases:
        await shop.say("buat Ibu, Jl. Braga 10, Bandung", asks(call), OK)

        assert (shop.error["code"], await orders(shop)) == (code, [("confirmed", 30_000)]), call
        assert await shop.chat_env.count("payments", "status = 'open'") == 1, call


@pytest.mark.parametrize(("hours", "count"), [(0, 1), (24, 2)])
async def test_an_earlier_days_cash_order_may_have_left(shop, hours, count):
    env = shop.chat_env
    await offer_every_method(partial(SqlUnitOfWork, env.work.database), env.tenant)
    await place(shop, payment="cash")
    await env.db.execute(f"UPDATE orders SET confirmed_at = confirmed_at - interval '{hours} h'")

    await shop.say("telur 1, diambil", asks(basket(item("Telur", 1), **PICK_UP)))
    await shop.say("ya")

    assert [status for status, _ in await orders(shop)] == ["confirmed"] * count


async def test_an_earlier_order_is_repeated_with_its_new_delivery_in_one_call(shop):
    await place(shop)
    call = basket(repeat="last", **ADDRESS)

    recap = await shop.say("sama lagi, ke Jl. Braga 10, Bandung", asks(call, call))

    assert "Seblak × 2" in recap
    assert "*YA*" in recap
