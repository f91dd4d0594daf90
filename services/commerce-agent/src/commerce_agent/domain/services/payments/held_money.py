"""What orders have due after the money that the shop holds for their customer."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.payments.debts import outstanding_of
from commerce_agent.domain.services.payments.deposits import deposit_shares
from commerce_agent.domain.services.payments.near_amounts import settles_in_full
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod

HeldShares = Mapping[OrderId, int]
"""The held money that pays each order, in minor units."""


@dataclass(frozen=True, slots=True)
class HeldMoney:
    """Customers' held money, divided as their balances count it."""

    covered: HeldShares = field(default_factory=dict)
    credit: int = 0
    """What one customer has beyond her debts."""

    def covering(self, orders: Iterable[Order]) -> dict[OrderId, int]:
        return {order.id: self.covered[order.id] for order in orders if order.id in self.covered}

    def shares_beside(
        self,
        came: int,
        method: ManualMethod | None,
        orders: Sequence[Order],
        *,
        is_expected: bool = False,
    ) -> dict[OrderId, int]:
        """Return the held money that pays these orders together with the money that ``came``.

        None is needed beside money that pays the whole bills, unless the net amount
        ``is_expected``: a larger banknote then gets change.
        """
        if not (self.covered or self.credit) or not all(order.is_payable for order in orders):
            return {}
        shares = self.covering(orders)
        due = outstanding_of(orders).amount
        left = due - sum(shares.values())
        if came != left and not is_expected and settles_in_full(orders, came, method):
            return {}
        if left <= 0:  # the money that came must still find something to pay
            return _spread(due - came, shares)
        if deposit_shares(orders, came) is not None or settles_in_full(orders, came, method):
            return shares

        # An order becomes a debt only with its first payment. A courier collects a COD order's.
        awaited = {
            order.id: order.outstanding.amount
            for order in orders
            if order.id not in shares
            and order.awaits_payment
            and order.payment_method is not PaymentMethod.COD
        }
        return shares | _spread(min(self.credit, left - came), awaited)


def after_held(order: Order, shares: HeldShares) -> Order:
    """Return the order as it will be once held money has paid its share. Nothing is stored."""
    return replace(order, paid=order.paid + shares[order.id]) if shares.get(order.id) else order


def left_after_held(orders: Iterable[Order], shares: HeldShares) -> list[Order]:
    """Return the orders `after_held`, without those that it pays in full."""
    paid = (after_held(order, shares) for order in orders)
    return [order for order in paid if order.outstanding.amount or order.id not in shares]


def _spread(amount: int, limits: HeldShares) -> dict[OrderId, int]:
    """Divide an amount among orders in turn."""
    shares = {}
    for order_id, limit in limits.items():
        if (part := min(amount, limit)) > 0:
            shares[order_id] = part
            amount -= part
    return shares
