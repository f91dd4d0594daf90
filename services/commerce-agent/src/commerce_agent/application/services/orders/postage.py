"""Postage that staff paid at a courier's counter, booked in the caller's transaction.

It is an ordinary expense of its order, so it can be undone by itself.
"""

from dataclasses import dataclass

from commerce_agent.application.services.money_accounts.expenses import book_expense
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.pricing import ChargeKind, sum_of
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.errors import Conflict, Detail
from shared.kernel.money import Money


class PostageNotDue(Conflict):
    code = "postage_not_due"
    message = "This order has no postage to record."


@dataclass(frozen=True, slots=True, kw_only=True)
class Postage:
    amount: Money | None = None
    """``None`` takes `offered_postage`, and books nothing where there is none."""
    money_account_id: MoneyAccountId | None = None
    """By default the cash drawer."""
    actor: str


async def offered_postage(uow: UnitOfWork, order: Order) -> Money | None:
    """Return what a parcel probably cost to send, or ``None`` if it can have no postage.

    That is its shipping fee, also if the customer got it free. It is zero for unpaid COD: the
    courier usually withholds it from the payout, where it is booked as a fee.
    """
    if order.is_test or await _obstacle(uow, order):
        return None
    if order.payment_method is PaymentMethod.COD and order.awaits_cash:
        return Money(0, order.currency)
    quote = order.delivery.quote if order.delivery else None
    usual_fee = quote.fee if quote else order.terms.shipping_fee
    return Money(sum_of(order.charges, ChargeKind.SHIPPING) or usual_fee or 0, order.currency)


async def book_postage(uow: UnitOfWork, order: Order, postage: Postage | None) -> None:
    """Book a locked order's postage, if there is any.

    Raises `PostageNotDue`, and as `book_expense` does.
    """
    if postage is None or order.is_test:
        return
    amount = await offered_postage(uow, order) if postage.amount is None else postage.amount
    if amount is None or not amount.amount:
        return
    if obstacle := await _obstacle(uow, order):
        raise PostageNotDue(obstacle)
    await book_expense(
        uow,
        amount,
        category=ExpenseCategory.SHIPPING,
        money_account_id=postage.money_account_id,
        order_id=order.id,
        actor=postage.actor,
    )


async def _obstacle(uow: UnitOfWork, order: Order) -> str | None:
    if order.is_pick_up:
        return Detail("An order that is picked up has no postage.")
    if await uow.shipments.find_live(order.id):
        return Detail("A courier is booked for this order, and its charge is the postage.")
    spent = await uow.expenses.of_order(order.id)
    if sum(expense.amount for expense in spent if expense.category is ExpenseCategory.SHIPPING):
        return Detail("This order already has an expense for shipping.")
    return None
