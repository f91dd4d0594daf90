"""A scripted sale that names a payment method."""

from functools import partial

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.sales import ADD, QUOTE, SEARCH, recap_sent
from tests.support.fakes.scripted_model import ScriptedModel, asks, says


class Photos:
    async def fetch(self, tenant, channel, wanted):
        return b"\xff\xd8\xff\xe0 LUNAS"


def a_sale(payment, *then):
    quote = ("quote_total", QUOTE[1] | {"payment": payment})
    return ScriptedModel(asks(SEARCH), asks(ADD), asks(quote), says("Siap, Kak!"), *then)


async def recap(chat_env):
    await offer_every_method(partial(SqlUnitOfWork, chat_env.work.database), chat_env.tenant)
    return await recap_sent(chat_env)
