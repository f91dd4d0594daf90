"""A chat in which a test scripts the model one turn at a time."""

import time
from datetime import timedelta

import pytest_asyncio

from commerce_agent.domain.value_objects.orders.selling import Recap
from tests.support.commerce.agent import OpenShop
from tests.support.commerce.sales import ADD, SEARCH, order, results
from tests.support.fakes.scripted_model import ScriptedModel, asks, says
from tests.support.fakes.waha_webhooks import CUSTOMER

QUOTE = ("update_basket", {"delivery": "pick_up"})


def consent(words):
    return asks(("confirm_order", {"consent": words}))


class Chat:
    """A customer and a scripted model. Every reply is delivered before the next message."""

    address = CUSTOMER
    waited = timedelta()

    def __init__(self, chat_env, model):
        self.chat_env = chat_env
        self.model = model

    async def say(self, text, *answers, quoting=None):
        at = time.time() + self.waited.total_seconds()
        message = self.chat_env.hooks.message(text, chat=self.address, reply_to=quoting, at=at)
        return await self.send([message], *answers)

    async def wait(self, **duration):
        self.waited += timedelta(**duration)
        await self.chat_env.db.jump(self.waited.total_seconds())

    async def send(self, webhooks, *answers):
        self.model.script(*answers)
        before = len(await self.chat_env.bubbles())
        for webhook in webhooks:
            await self.chat_env.deliver(webhook)
        await self.chat_env.drain()
        assert self.model.left == 0
        await self.deliver()
        return "\n".join((await self.chat_env.bubbles())[before:])

    async def deliver(self):
        await self.chat_env.db.execute("UPDATE sends SET native_id = 'OUT' || seq")
        await self.chat_env.all_sent()

    async def recap(self, reply="Siap, Kak:\n[[order]]"):
        """Order two coffees for pick-up; returns the recap's code."""
        steps = (asks(SEARCH), asks(ADD), asks(QUOTE), says(reply))
        await self.say("2 es kopi susu gula aren, ambil di toko", *steps)
        newest = "SELECT shown_digest FROM orders ORDER BY created_at DESC LIMIT 1"
        return Recap(await self.chat_env.db.fetchval(newest)).code

    async def place(self):
        await self.recap()
        await self.say("ya")

    async def status(self):
        return (await order(self.chat_env))["status"]

    @property
    def error(self):
        return results(self.model.calls[-1])[-1]["error"]


@pytest_asyncio.fixture(loop_scope="session")
async def chat(open_shop: OpenShop):
    model = ScriptedModel()
    async with open_shop(model) as chat_env:
        yield Chat(chat_env, model)
