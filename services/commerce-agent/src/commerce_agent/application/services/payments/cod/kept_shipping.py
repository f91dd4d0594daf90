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
from commerce_agent.domain.entities.payments.courier_payout import FeeUnclear
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.errors import Detail
from shared.kernel.ids import new_id
from shared.kernel.money import Money


def kept_shipping(charged: int, fee: Money, *, is_included: bool | None) -> int:
    """Return the part of a courier's fee that bookings have ``charged``. Raises `FeeUnclear`."""
    if charged and is_included is None:
        message = Detail(
            "The shipping of these parcels, %(shipping)s, is already an expense. Say whether the"
            " fee includes it.",
            shipping=format_money(Money(charged, fee.currency), "en"),
        )
        raise FeeUnclear(message, shipping=charged)
    return min(charged, fee.amount) if is_included else 0


async def offset_kept_shipping(
    uow: UnitOfWork, parcels: Sequence[OrderId], fee: Money, *, is_included: bool | None
) -> None:
    """Take back the bookings' charges that a remittance's fee includes. Raises `FeeUnclear`."""
    charges = await _charges(uow, parcels)
    charged = sum(charge.amount for charge in charges.values())
    left = kept_shipping(charged, fee, is_included=is_included)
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
