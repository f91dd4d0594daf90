"""Advances: the shop's own money, which stands in for what a courier holds.

A refund or an exchange takes money off an order's receipts. Until the remittance there is no such
receipt, so an advance takes its place, and `repay_advance` settles it when the money comes. Each
function runs in the caller's transaction, which holds the locks of all orders concerned.
"""

from collections.abc import Mapping
from datetime import datetime

from commerce_agent.application.services.payments.applications import paying_receipts
from commerce_agent.application.services.payments.escalations import leave_unapplied
from commerce_agent.application.services.payments.receipts import find_account
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money


async def advance_missing(
    uow: UnitOfWork, order: Order, leaving: int, *, actor: str, at: datetime
) -> list[Payment]:
    """Advance what an order's receipts lack of ``leaving``, and return the new payment, if any."""
    if not order.awaits_remittance:
        return []
    receipts = await paying_receipts(uow, order)
    missing = leaving - sum(receipt.gross_applied[order.id] for receipt in receipts)
    return [await advance(uow, order, missing, actor=actor, at=at)] if missing > 0 else []


async def advance(
    uow: UnitOfWork, order: Order, amount: int, *, actor: str, at: datetime
) -> Payment:
    """Put the shop's own money on an order. It leaves by transfer, if the shop has a bank."""
    tenant = await uow.tenants.get(order.tenant_id)
    has_bank = bool(tenant.payment_settings.bank_accounts)
    method = ManualMethod.BANK_TRANSFER if has_bank else ManualMethod.CASH
    payment = Payment.advance(
        tenant_id=order.tenant_id,
        order_id=order.id,
        is_production=not order.is_test,
        reference=f"{order.number}-COD-{len(await uow.payments.of_order(order.id)) + 1}",
        amount=Money(amount, order.currency),
        method=method,
        account=await find_account(uow, method, None, field="paid_from"),
        actor=actor,
        at=at,
    )
    uow.payments.add(payment)
    await uow.flush()  # the database accepts a new payment only while it is empty
    payment.move_advance(order.id, amount, actor=actor)
    order.advance(amount)
    return payment


async def advance_to(
    uow: UnitOfWork,
    order: Order,
    holders: Mapping[OrderId | None, int],
    *,
    actor: str,
    at: datetime,
) -> None:
    """Advance money that has already left an order, for other orders or (``None``) as unapplied."""
    amount = sum(holders.values())
    payment = await advance(uow, order, amount, actor=actor, at=at)
    payment.unapply(order.id, amount, actor=actor, at=at)
    order.withdraw(amount)

    for holder_id, part in holders.items():
        if holder_id is not None:
            payment.apply(holder_id, part, actor=actor, at=at)
            holder = await uow.orders.get(holder_id)
            holder.restore(part)
    await leave_unapplied(uow, order, payment)
