"""The change of an unpaid order that staff enter whole, in the caller's transaction."""

import random

from commerce_agent.application.services.orders import basket_corrections
from commerce_agent.application.services.orders.changes import require_open_to_change
from commerce_agent.application.services.orders.checkout import check_out
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.payments.proof_placement import take_waiting_proofs
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.changes import (
    is_abandoned,
    link_change,
)
from commerce_agent.domain.value_objects.ids import OrderId


async def link_original(uow: UnitOfWork, order: Order, new: NewOrder) -> Order | None:
    """Make the draft a change, and return its order unless that has expired."""
    if new.replaces is None:
        return None
    original = await uow.orders.get(new.replaces)
    if original.customer_id != order.customer_id:
        raise OrderNotFound
    link_change(order, original)
    if new.recorded and is_abandoned(original):  # the sale in the chat still stands
        return None
    await require_open_to_change(uow, original)
    original.require_not_blocked(BlockableStep.CHANGE)
    expect_version(original.version, new.expected_version)
    return original


async def correct_original(
    uow: UnitOfWork,
    original: Order,
    change: Order,
    new: NewOrder,
    basket_id: OrderId | None,
    *,
    actor: str,
    notify: bool,
    rng: random.Random,
) -> None:
    """Correct an order to its priced change, which is never stored."""
    await basket_corrections.correct(
        uow, change, original, notify=notify, actor=actor, corrects_stock=new.corrects_stock
    )
    at = await uow.now()
    if basket_id is not None:
        await take_waiting_proofs(uow, original, basket_id=basket_id, at=at)
    await check_out(uow, original, new, basket_id, actor=actor, at=at, rng=rng, notify=notify)
