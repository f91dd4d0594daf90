"""A chat in which a test scripts the model one turn at a time."""

import pytest_asyncio

from tests.support.commerce.agent import OpenShop
from tests.support.commerce.sales import ADD, SEARCH, order, results
from tests.support.fakes.scripted_model import ScriptedModel, asks, says

QUOTE = ("quote_total", {"delivery": "pick_up"})


def consent(words):
    return asks(("confirm_order", {"consent": words}))


class Chat:
    """A customer and a scripted model. Every reply is delivered before the next message."""

    def __init__(self, chat_env, model):
        self.chat_env, self.model = chat_env, model

    async def say(self, text, *answers, quoting=None):
        self.model.script(*answers)
        before = len(await self.chat_env.bubbles())
        await self.chat_env.deliver(self.chat_env.hooks.message(text, reply_to=quoting))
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
        text = await self.say("2 es kopi susu gula aren, ambil di toko", *steps)
        return text.partition("atau *")[2][:4]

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
