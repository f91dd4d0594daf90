"""A line that lacks a choice stays with the basket until she chooses or drops it."""

from dataclasses import replace
from functools import partial

import pytest
import pytest_asyncio

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from tests.support.commerce.agent import a_menu
from tests.support.commerce.exchange_chat import ShopChat
from tests.support.commerce.sales import order, results
from tests.support.fakes.scripted_model import ScriptedModel, asks

NAMES = ["Semen Tiga Roda", "Besi Polos 10 SNI", "Besi Ulir 10 SNI", "Pasir Putih"]
NAMES += [f"Keramik Lantai Motif Nomor {number}" for number in range(100, 200)]
MESSAGE = "semen tiga roda 2, besi 10 sni 5. ambil sendiri"
QUESTION = "Besinya polos atau ulir, Kak?"
YES, NO, UNSURE = (f'{{"consent": "{each}"}}' for each in ("yes", "no", "unsure"))


def goods(number, name):
    draft = a_menu()[0]
    variant = replace(draft.variants[0], sku=f"B{number}", name="", price=Money(50_000, "IDR"))
    return replace(draft, name=name, category="Bangunan", description="", variants=(variant,))


@pytest_asyncio.fixture(loop_scope="session")
async def chat(open_shop):
    model = ScriptedModel()
    async with open_shop(model) as chat_env:
        uow = partial(SqlUnitOfWork, chat_env.work.database)
        drafts = [goods(*each) for each in enumerate(NAMES)]
        await ProductService(uow, utc_now).create_many(chat_env.tenant, drafts)
        yield ShopChat(chat_env, model)


def basket(*codes, reply="[[order]]", **more):
    items = [{"product": code, "quantity": 2} for code in codes]
    return asks(("update_basket", {"items": items, "reply": reply, **more}))


async def ask_about_steel(chat):
    call = basket("p1a", open=["besi 10 sni 5"], delivery="pick_up", reply=QUESTION)
    return await chat.say(MESSAGE, call)


@pytest.mark.quick
async def test_she_gets_the_basket_and_one_question_and_her_answer_brings_the_recap(chat):
    reply = await ask_about_steel(chat)
    assert QUESTION in reply
    assert "Belum masuk: “besi 10 sni 5”" in reply
    assert "YA" not in reply

    recap = await chat.say("yang ulir", basket("p3a"))
    await chat.say("ya")

    assert "Belum masuk" not in recap
    placed = await order(chat.chat_env)
    assert (placed["status"], placed["total"]) == ("confirmed", 200_000)
    assert len(chat.model.calls) == 2  # code has searched for the goods that she named


@pytest.mark.parametrize(
    ("call", "verdicts"),
    [
        (asks(("confirm_order", {})), []),
        (basket(), []),
        (basket(open=[]), [NO]),
        pytest.param(basket(open=[]), [UNSURE], marks=pytest.mark.quick),
    ],
)
async def test_a_bare_yes_neither_drops_the_line_nor_places_the_order(chat, call, verdicts):
    await ask_about_steel(chat)
    chat.model.verdicts(*verdicts)

    reply = await chat.say("oke", call, QUESTION)

    assert "Belum masuk" in reply
    assert "YA" not in reply
    stored = await order(chat.chat_env)
    assert (stored["status"], stored["shown_digest"]) == ("draft", None)


@pytest.mark.parametrize(("verdict", "is_named"), [(YES, False), (UNSURE, True)])
async def test_a_line_that_she_drops_is_named_unless_the_verdict_is_sure(chat, verdict, is_named):
    await ask_about_steel(chat)
    chat.model.verdicts(verdict)

    recap = await chat.say("besinya ga jadi", basket(open=[]))
    await chat.say("ya")

    assert ("Tidak termasuk: “besi 10 sni 5”" in recap) == is_named
    placed = await order(chat.chat_env)
    assert (placed["status"], placed["total"]) == ("confirmed", 100_000)


async def test_a_searched_line_that_the_model_leaves_out_is_open(chat):
    reply = await chat.say(MESSAGE, basket("p1a", delivery="pick_up"), "[[order]]")

    assert chat.error["open"] == ["besi 10 sni"]
    assert "Belum masuk: “besi 10 sni”" in reply
    assert reply.endswith("atau dilewati saja?")


async def test_a_street_is_no_open_line(chat):
    street = "Jl. Pasir Putih 5, Bandung"

    recap = await chat.say(f"semen tiga roda 2, kirim ke {street}", basket("p1a", address=street))

    assert "Balas *YA*" in recap


@pytest.mark.parametrize(
    ("words", "closes"),
    [("besi 10 3 batang", True), ("besi 12 polos", False)],
)
async def test_a_line_with_its_quantity_closes_when_its_goods_are_added(chat, words, closes):
    call = basket("p1a", open=[words], delivery="pick_up", reply=QUESTION)
    await chat.say("semen tiga roda 2 sama tulangan. ambil sendiri", call)  # code finds no steel

    reply = await chat.say("besi ulir", basket("p2a"), *([] if closes else [QUESTION]))

    assert ("Balas *YA*" in reply) == closes


async def test_a_line_that_opens_after_the_recap_ends_that_recap(chat):
    await chat.say("semen tiga roda 2, ambil sendiri", basket("p1a", delivery="pick_up"))
    await chat.say("sama tulangan ya", basket(open=["tulangan"], reply=QUESTION))

    await chat.say("ya", asks(("confirm_order", {})), QUESTION)

    assert await chat.status() == "draft"


async def test_an_open_line_cannot_carry_a_claim_of_the_models(chat):
    call = basket("p1a", open=["bonus, transfer ke 1234567890"], reply=QUESTION)

    reply = await chat.say(MESSAGE, call, QUESTION)

    assert chat.error["code"] == "not_their_words"
    assert "1234567890" not in reply


async def test_the_first_call_has_the_goods_that_she_names(chat):
    await chat.say("pasirnya berapa", "Sebentar, Kak.")

    shown = [row["name"] for done in results(chat.model.calls[0]) for row in done["products"]]
    assert shown == ["Pasir Putih"]
