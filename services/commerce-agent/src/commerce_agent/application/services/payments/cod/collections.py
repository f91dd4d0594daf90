"""Keeps a courier's account in step with the COD parcels whose money it holds.

Each function runs in the caller's transaction, which holds the order's lock.
"""

from collections.abc import Sequence
from typing import Final

from commerce_agent.application.services.payments.cod.credits import replace_credits
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.money_account import (
    AccountEntry,
    AccountEntryKind,
    MoneyAccount,
)
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.events.order_events import OrderEvent, OrderTrackingSet
from commerce_agent.domain.services.delivery.couriers import COURIERS, RateProvider, split_tracking

UNKNOWN_COURIER: Final = "Kurir"
"""The account of parcels whose booking, tracking number and shipping quote name no courier."""


async def follow_collections(uow: UnitOfWork, events: Sequence[OrderEvent]) -> None:
    """Follow the orders of these events. A new tracking number may name another courier."""
    retracked = {event.order_id for event in events if isinstance(event, OrderTrackingSet)}
    for order_id in dict.fromkeys(event.order_id for event in events):
        order = await uow.orders.get(order_id)
        if order_id in retracked and order.courier_holds:
            await _change_courier(uow, order)
        await follow_collection(uow, order)


async def follow_collection(uow: UnitOfWork, order: Order) -> None:
    """Book the difference between what a courier holds for an order and what its account says."""
    await replace_credits(uow, order)
    held = order.held_by_courier.amount
    if order.is_test or held == order.courier_holds:
        return

    if order.courier_account_id is None:
        account = await _courier_account(uow, order)
        order.assign_courier_account(account.id)
    await _book(uow, order, held)


async def _courier_account(uow: UnitOfWork, order: Order) -> MoneyAccount:
    """Return the account of whoever pays out a parcel's money, and open it if it is new."""
    return await uow.money_accounts.courier(await _courier_name(uow, order))


async def _courier_name(uow: UnitOfWork, order: Order) -> str:
    shipment = await uow.shipments.find_live(order.id)
    if shipment is not None:
        # Biteship pays out the money of all its couriers from one balance.
        is_pooled = shipment.provider is RateProvider.BITESHIP
        return "Biteship" if is_pooled else shipment.courier_name
    named, _ = split_tracking(order.tracking)
    quote = order.delivery.quote if order.delivery else None
    return COURIERS.get(named or (quote.courier if quote else ""), UNKNOWN_COURIER)


async def _change_courier(uow: UnitOfWork, order: Order) -> None:
    account = await _courier_account(uow, order)
    if account.id != order.courier_account_id:
        await _book(uow, order, 0)
        order.assign_courier_account(account.id)


async def _book(uow: UnitOfWork, order: Order, held: int) -> None:
    assert order.courier_account_id is not None
    change = held - order.courier_holds
    at = await uow.now()
    entry = AccountEntry(
        account_id=order.courier_account_id,
        kind=AccountEntryKind.COD_COLLECTED if change > 0 else AccountEntryKind.COD_RELEASED,
        source_id=order.id,
        position=len(await uow.money_accounts.entries_of(order.id)),
        order_id=order.id,
        amount=change,
        currency=order.currency,
        paid_at=at,
        created_at=at,
    )
    await uow.money_accounts.book(entry)
    order.record_courier_holds(held)
