"""A shop that delivers by courier."""

from dataclasses import replace
from functools import partial

import pytest_asyncio

from ai_platform.demo.delivery import delivery_rules, seed_delivery_rules
from ai_platform.demo.shop import kopi_braga
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.sales import ADD, SEARCH
from tests.support.fakes.scripted_model import asks

SURABAYA = "Jl. Darmo 5, Wonokromo, Surabaya"


def quote(**arguments):
    return asks(("update_basket", arguments))


@pytest_asyncio.fixture(loop_scope="session")
async def shop(chat):
    uow = partial(SqlUnitOfWork, chat.chat_env.work.database)
    await seed_delivery_rules(
        uow, chat.chat_env.tenant, replace(delivery_rules(kopi_braga()), zones=())
    )
    return chat


async def order_to_surabaya(chat, *answers, **more):
    steps = (asks(SEARCH), asks(ADD), quote(address=SURABAYA, **more))
    return await chat.say(f"2 es kopi, kirim ke {SURABAYA}", *steps, *answers)
