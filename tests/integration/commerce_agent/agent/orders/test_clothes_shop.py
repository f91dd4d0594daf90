"""Sales of the demo's clothes that need a model to read the customer's wish."""

from functools import partial

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.clothes_shop import UNIFORM, add_clothes
from tests.support.commerce.consent import QUOTE
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.sales import order
from tests.support.fakes.scripted_model import asks, says


async def test_uniforms_in_mixed_sizes_reach_the_minimum_and_need_no_stock(chat):
    env = chat.chat_env
    await add_clothes(partial(SqlUnitOfWork, env.work.database), env.tenant, UNIFORM)
    sizes = [{"product": "p1a", "quantity": 4}, {"product": "p1b", "quantity": 2}]

    recap = await chat.say(
        "seragam buat kami berenam, yang dua badannya lebih besar. Ambil di toko",
        asks(("search_products", {"query": UNIFORM})),
        asks(("update_basket", {"items": sizes})),
        asks(QUOTE),
        says("Siap:\n[[order]]"),
    )
    assert "Rp900.000" in recap
    assert "Rp450.000" in recap

    await chat.say("ya")
    assert (await order(env))["status"] == "confirmed"
