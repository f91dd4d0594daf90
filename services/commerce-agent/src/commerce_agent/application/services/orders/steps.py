"""Noting the steps of an order for their undo, in the caller's transaction."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import (
    DealApproved,
    SaleCorrected,
    StandingChanged,
)
from commerce_agent.domain.entities.order import Order
from shared.kernel.money import Money


@asynccontextmanager
async def noting(uow: UnitOfWork, order: Order, kind: type[StandingChanged]) -> AsyncIterator[None]:
    """Note how the block changes where an order's goods are, or its day to pay."""
    before = order.standing
    yield
    if order.standing != before:
        await uow.activity.note(kind(order_id=order.id, before=before, after=order.standing))


async def note_correction(uow: UnitOfWork, order: Order, *, total: Money) -> None:
    """Keep an order as it is stored, before it is corrected to a new ``total``."""
    if uow.activity.is_noting:
        version_id = await uow.orders.save_version(order.id)
        step = SaleCorrected(order_id=order.id, amount=total, version_id=version_id)
        await uow.activity.note(step)


async def note_deal(uow: UnitOfWork, order: Order) -> None:
    """Keep a placed order as it is stored, before its deal is approved."""
    if uow.activity.is_noting:
        version_id = await uow.orders.save_version(order.id)
        await uow.activity.note(DealApproved(order_id=order.id, version_id=version_id))
