"""The agent keeps and names a line that staff priced, and can only remove it."""

from commerce_agent.application.services.orders.items import OrderItem, add_to
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.money import Money
from tests.support.commerce.agent import OpenShop, ask
from tests.support.commerce.sales import QUOTE, a_sale, order, recap_sent, results
from tests.support.fakes.scripted_model import asks, says

PRICE = "Bungkus kado Rp7.000 ya, Kak."


async def wrapped(chat_env):
    """The customer has two coffees in the basket, and staff add wrapping as ``p2a``."""
    await recap_sent(chat_env)
    basket = await order(chat_env)
    async with SqlUnitOfWork(chat_env.work.database, chat_env.tenant) as uow:
        item = OrderItem(name="Bungkus kado", unit_price=Money(7_000, "IDR"), quantity=1)
        await add_to(uow, await uow.orders.get(basket["id"]), item)
        await uow.commit()


async def test_it_stays_through_other_changes_and_is_not_ordered_again(open_shop: OpenShop) -> None:
    more = ("update_basket", {"items": [{"product": "p1a", "quantity": 3}]})
    again = ("update_basket", {"repeat": "last", "new_order": True})
    model = a_sale(asks(more, QUOTE), says(PRICE), asks(again), says("Siap, Kak."))
    async with open_shop(model) as chat_env:
        await wrapped(chat_env)

        answer = "\n".join(await ask(chat_env, "kopinya jadi 3, bungkusnya berapa?"))
        assert (PRICE in answer, "Rp82.000" in answer) == (True, True)
        await chat_env.all_sent()
        await ask(chat_env, "ya")
        assert (await order(chat_env))["status"] == "confirmed"
        await chat_env.all_sent()

        answer = "\n".join(await ask(chat_env, "pesan lagi yang sama"))
        assert "Bungkus kado tidak ada di katalog" in answer
        assert await chat_env.db.fetchval("SELECT count(custom_id) FROM order_lines") == 1


async def test_the_agent_can_only_remove_it(open_shop: OpenShop) -> None:
    tries = (
        ("update_basket", {"items": [{"product": "p2a", "quantity": 5}]}),
        ("update_basket", {"items": [{"product": "p1a", "quantity": 2, "replace_with": "p2a"}]}),
    )
    remove = ("update_basket", {"items": [{"product": "p2a", "quantity": 0}]})
    model = a_sale(asks(*tries), says("Sebentar ya, Kak."), asks(remove), says("Siap, Kak."))
    async with open_shop(model) as chat_env:
        await wrapped(chat_env)

        await ask(chat_env, "bungkusnya jadi 5")
        assert [each["error"]["code"] for each in results(model.calls[-1])] == ["custom_item"] * 2
        assert (await order(chat_env))["subtotal"] == 57_000

        await ask(chat_env, "tidak usah dibungkus")
        assert (await order(chat_env))["subtotal"] == 50_000
