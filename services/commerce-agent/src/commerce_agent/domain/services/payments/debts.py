"""The allocation of a payment to a customer's debts."""

from collections.abc import Iterable, Sequence

from commerce_agent.domain.entities.order import Order
from shared.kernel.money import Money


def oldest_first(owed: Iterable[Order]) -> list[Order]:
    """Sort the orders that the customer's own money can pay."""
    return by_age(order for order in owed if order.is_payable and not _awaits_courier(order))


def by_age(orders: Iterable[Order]) -> list[Order]:
    """Sort orders, the oldest first. An opening balance is older than any sale."""
    return sorted(
        orders,
        key=lambda order: (
            order.kind.rules.counts_as_sale,
            order.confirmed_at or order.created_at,
            order.id,
        ),
    )


def outstanding_of(debts: Sequence[Order]) -> Money:
    """Add up one or more debts."""
    return Money(sum(order.outstanding.amount for order in debts), debts[0].currency)


def reached_by(amount: int, debts: Sequence[Order]) -> list[Order]:
    """Return the debts that get some of an amount, if each is paid in full before the next."""
    reached = []
    for order in debts:
        reached.append(order)
        amount -= order.outstanding.amount
        if amount <= 0:
            break
    return reached


def _awaits_courier(order: Order) -> bool:
    """Check whether money on this order would count as its courier's."""
    return order.is_sent_cod and order.uncollected < order.outstanding.amount
