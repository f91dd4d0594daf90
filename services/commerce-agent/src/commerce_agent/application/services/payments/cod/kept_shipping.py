"""Counts a booking's charge once if the courier keeps it from a remittance recorded on orders.

The booking made the charge an expense of the prepaid account, and the receipt makes the whole fee
one. An entry with the order as its source therefore takes the first back.
"""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.expense import Expense, ExpenseSource
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.ids import new_id


async def offset_kept_shipping(uow: UnitOfWork, parcels: Sequence[OrderId], fee: int) -> None:
    """Take back the charges of the parcels' bookings that a remittance's fee includes."""
    charges = await _charges(uow, parcels)
    left = fee
    for order_id, charge in charges.items():
        kept = min(charge.amount, left)
        left -= kept
        await _add_entry(uow, order_id, charge, -kept)


async def restore_kept_shipping(uow: UnitOfWork, order: Order) -> None:
    """Charge an order's booking again once the fee that included it has been reversed."""
    if not order.is_collected_by_courier or order.written_off_as(WriteOffKind.COLLECTION_FEE):
        return
    entries = await uow.expenses.of_source(ExpenseSource.COURIER_CHARGE, order.id)
    if entries:
        await _add_entry(uow, order.id, entries[0], -sum(entry.amount for entry in entries))


async def _charges(uow: UnitOfWork, parcels: Sequence[OrderId]) -> dict[OrderId, Expense]:
    """Return what each parcel's booking still costs, as one entry."""
    charges = {}
    for order_id, shipment in (await uow.shipments.latest_of(parcels)).items():
        booked = await uow.expenses.of_source(ExpenseSource.COURIER_CHARGE, shipment.id)
        offsets = await uow.expenses.of_source(ExpenseSource.COURIER_CHARGE, order_id)
        amount = sum(entry.amount for entry in (*booked, *offsets))
        if amount > 0 and shipment.status.is_live:
            charges[order_id] = replace(booked[0], amount=amount)
    return charges


async def _add_entry(uow: UnitOfWork, order_id: OrderId, like: Expense, amount: int) -> None:
    if not amount:
        return
    earlier = await uow.expenses.of_source(ExpenseSource.COURIER_CHARGE, order_id)
    entry = replace(
        like,
        id=new_id(),
        source_id=order_id,
        position=len(earlier),
        amount=amount,
        created_at=await uow.now(),
    )
    await uow.expenses.add(entry)
