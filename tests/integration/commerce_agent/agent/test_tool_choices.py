"""The tools follow the shop's settings: the offer, the payment methods and the quantity limit."""

from dataclasses import replace
from functools import partial

from commerce_agent.application.services.label_service import LabelService
from commerce_agent.domain.value_objects.orders.selling import SellingRules
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.agent import ask
from tests.support.commerce.payments.method_sales import a_sale, recap
from tests.support.commerce.sales import SEARCH, order, results
from tests.support.fakes.scripted_model import ScriptedModel, asks, says

ADD_120 = ("update_basket", {"items": [{"product": "p1a", "quantity": 120}]})
PICK_UP = ("update_basket", {"delivery": "pick_up"})


async def set_limit(chat_env, limit):
    await chat_env.db.execute("UPDATE variants SET track_stock = false")
    async with SqlUnitOfWork(chat_env.work.database, chat_env.tenant) as uow:
        tenant = await uow.tenants.get(chat_env.tenant)
        tenant.set_selling_rules(replace(tenant.selling, most_per_line=limit), at=await uow.now())
        await uow.commit()


async def test_label_tools_are_offered_once_the_shop_has_a_label(open_shop):
    model = ScriptedModel(otherwise=says("Baik, Kak."))
    async with open_shop(model) as chat_env:
        await ask(chat_env, "halo")
        labels = LabelService(partial(SqlUnitOfWork, chat_env.work.database))
        await labels.create(chat_env.tenant, name="Reseller", color="#112233")
        await ask(chat_env, "saya reseller")

    assert ["label_conversation" in each for each in model.offered] == [False, True]


async def test_words_that_name_no_method_get_the_choices(open_shop):
    model = a_sale("bayar disana", says("Sebentar ya, Kak."))
    async with open_shop(model) as chat_env:
        await recap(chat_env)

    error = results(model.calls[-1])[-1]["error"]
    assert "does not offer" not in error["message"]
    assert "cod" in error["choices"]


async def test_the_default_limit_stops_no_large_order(open_shop):
    model = ScriptedModel(asks(SEARCH), asks(ADD_120, PICK_UP), says("[[order]]"))
    async with open_shop(model) as chat_env:
        await set_limit(chat_env, SellingRules().most_per_line)
        await ask(chat_env, "120 es kopi susu, ambil sendiri")

        assert (await order(chat_env))["shown_digest"]
        assert await chat_env.db.fetchval("SELECT quantity FROM order_lines") == 120


async def test_the_owners_limit_says_what_to_do(open_shop):
    model = ScriptedModel(asks(SEARCH), asks(ADD_120, PICK_UP), says("Sebentar ya, Kak."))
    async with open_shop(model) as chat_env:
        await set_limit(chat_env, 100)
        await ask(chat_env, "120 es kopi susu, ambil sendiri")

    limit, quote = (each["error"] for each in results(model.calls[-1])[1:])
    assert (limit["most"], quote["code"]) == (100, "wrong_state")
    assert "hand_over_to_human" in limit["note"]
