"""Scripted sales: the tool calls of a model, and the orders that they leave."""

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import time
from typing import Any

from langchain_core.messages import BaseMessage, ToolMessage

from commerce_agent.domain.value_objects.customers.contact import QuietHours
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.money import Money
from tests.support.commerce.agent import ask
from tests.support.commerce.chat import ChatEnv
from tests.support.fakes.memory_provider import MemoryProvider
from tests.support.fakes.scripted_model import Answer, ScriptedModel, asks, says

SEARCH = ("search_products", {"query": "es kopi susu gula aren"})

ADD = ("update_basket", {"items": [{"product": "p1a", "quantity": 2}]})

ADD_TWO_MORE = ("update_basket", {"items": [{"product": "p1a", "quantity": 4}]})

ADD_APART = ("update_basket", ADD[1] | {"new_order": True})
"""Beside an unpaid order, which the goods would otherwise join."""

QUOTE = ("update_basket", {"delivery": "shipping", "address": "Jl. Braga 10, Bandung"})


def results(messages: Sequence[BaseMessage]) -> list[dict[str, Any]]:
    """What the model was told by tools."""
    return [json.loads(str(each.content)) for each in messages if isinstance(each, ToolMessage)]


async def order(chat_env: ChatEnv) -> Any:
    [row] = await chat_env.db.fetch("SELECT * FROM orders")
    return row


async def recap_sent(chat_env: ChatEnv) -> str:
    """The customer has chosen and reads the recap; returns its last bubble."""
    bubbles = await ask(chat_env, "mau 2 es kopi susu gula aren, kirim ke Jl. Braga 10, Bandung")
    await chat_env.all_sent()
    return bubbles[-1]


def a_sale(*then: Answer) -> ScriptedModel:
    return ScriptedModel(asks(SEARCH), asks(ADD), asks(QUOTE), says("Siap, Kak!"), *then)


async def ordered(chat_env: ChatEnv) -> None:
    """The customer has ordered for Rp50.000 and has a link; the shop has no quiet hours."""
    async with SqlUnitOfWork(chat_env.work.database, chat_env.tenant) as uow:
        shop = await uow.tenants.get(chat_env.tenant)
        shop.set_selling_rules(
            replace(shop.selling, quiet_hours=QuietHours(time(), time())), at=await uow.now()
        )
        await uow.commit()
    await recap_sent(chat_env)
    await ask(chat_env, "ya")


async def paid_for(chat_env: ChatEnv, provider: MemoryProvider, paid: Money | None = None) -> str:
    """And has paid; returns the reference."""
    await ordered(chat_env)
    [reference] = provider.pages
    provider.pay(reference, paid)
    await checked(chat_env)
    return reference


async def checked(chat_env: ChatEnv) -> Any:
    payment_id = await chat_env.db.fetchval("SELECT id FROM payments")
    await chat_env.enqueue("payment.check", str(payment_id))
    await chat_env.drain()
    return payment_id
