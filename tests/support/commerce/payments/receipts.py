"""Steps of the tests that record and apply money."""

import asyncio
from collections.abc import Awaitable

from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.errors import DomainError
from shared.kernel.money import Money
from tests.support.commerce.payments.shop import service

TRANSFER = ManualMethod.BANK_TRANSFER


def idr(amount):
    return Money(amount, "IDR")


async def transfer(shop, order, amount, **options):
    return await service(shop).record(
        shop.tenant_id, order.id, method=TRANSFER, amount=idr(amount), actor="Dewi", **options
    )


async def apply(shop, payment, order, **more):
    return await service(shop).apply(shop.tenant_id, payment.id, order.id, actor="Dewi", **more)


async def fresh(shop, order):
    async with shop.orders.uow(shop.tenant_id) as uow:
        return await uow.orders.get(order.id)


async def unsolved(shop):
    found = await shop.db.fetch("SELECT source_key FROM tickets WHERE status <> 'resolved'")
    return [row["source_key"].rsplit(" ", 1)[-1] for row in found]


async def at_once(*doing: Awaitable[object]) -> list[object]:
    """Everything that was refused is an outcome; anything else is a fault."""
    outcomes = await asyncio.gather(*doing, return_exceptions=True)
    for outcome in outcomes:
        if isinstance(outcome, BaseException) and not isinstance(outcome, DomainError):
            raise outcome
    return outcomes
