"""A scripted sale that names a payment method."""

from functools import partial

from commerce_agent.domain.entities.payments.proof import ProofReading
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.sales import ADD, QUOTE, SEARCH, recap_sent
from tests.support.fakes.scripted_model import ScriptedModel, asks, says


class Photos:
    async def fetch(self, tenant, channel, wanted):
        return b"\xff\xd8\xff\xe0 LUNAS"


def a_sale(payment, *then):
    quote = ("update_basket", QUOTE[1] | {"payment": payment})
    return ScriptedModel(asks(SEARCH), asks(ADD), asks(quote), says("Siap, Kak!"), *then)


async def recap(chat_env):
    await offer_every_method(partial(SqlUnitOfWork, chat_env.work.database), chat_env.tenant)
    return await recap_sent(chat_env)


async def send_photo(chat_env, caption):
    before = len(await chat_env.bubbles())
    await chat_env.gets_photo(caption)
    await chat_env.do(await chat_env.claim("conversation.turn"))
    return "\n".join((await chat_env.bubbles())[before:])


class Reader:
    """Stands for a model that sees, and gives the same reading of every image."""

    def __init__(self, **reading):
        self.reading = ProofReading(**reading)

    async def read(self, tenant, sender, image):
        return self.reading
