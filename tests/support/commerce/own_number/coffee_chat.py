"""A chat about two coffees for Rp50.000, in a shop with every way to pay."""

from datetime import timedelta
from functools import partial

import pytest_asyncio

from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.exchange_chat import ShopChat
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.sales import ADD, SEARCH
from tests.support.fakes.scripted_model import ScriptedModel, asks, says

OK = says("Baik, Kak.")


class CoffeeChat(ShopChat):
    @property
    def uow(self):
        return partial(SqlUnitOfWork, self.chat_env.work.database)

    async def order(self):
        latest = await self.chat_env.db.fetchval("SELECT id FROM orders ORDER BY id DESC LIMIT 1")
        async with self.uow(self.chat_env.tenant) as uow:
            return await uow.orders.get(latest)

    async def after(self, action):
        """Return what the customer is sent after an action of staff."""
        before = len(await self.chat_env.bubbles())
        await action
        await self.settle()
        return "\n".join((await self.chat_env.bubbles())[before:])

    async def at(self, moment, **later):
        """Return what the customer is sent when the clock reaches a moment."""
        return await self.after(self.chat_env.db.freeze(moment + timedelta(**later)))

    async def recap_for(self, payment):
        quote = asks(("update_basket", {"delivery": "pick_up", "payment": payment}))
        await self.say(
            "2 es kopi susu gula aren, ambil sendiri", asks(SEARCH), asks(ADD), quote, OK
        )

    async def agree(self, payment):
        await self.recap_for(payment)
        return await self.say("ya")


@pytest_asyncio.fixture(loop_scope="session")
async def coffee(open_shop, gateways):
    model = ScriptedModel()
    async with open_shop(model) as chat_env:
        chat = CoffeeChat(chat_env, model)
        chat.checks = PaymentStatusSync(chat.uow, gateways)
        await offer_every_method(chat.uow, chat_env.tenant)
        yield chat
