"""Separates a receipt's COD money from the customer's own, for its reversal."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.value_objects.ids import OrderId


@dataclass(frozen=True, slots=True)
class Remittance:
    """Where the money of a receipt came from, and where it is now."""

    passed_on: Mapping[OrderId, Mapping[OrderId | None, int]]
    """For each parcel, the orders that now hold its money. ``None`` stands for unapplied money."""
    of_customer: Counter[OrderId | None]
    """The rest of the receipt by holder: the money that the customer paid to the shop herself."""


def trace_remittance(payment: Payment, orders: Mapping[OrderId, Order]) -> Remittance:
    """Follow a receipt's money. It has no refunds, and ``orders`` are all that it concerns."""
    held = payment.gross_applied
    remitted = payment.remitted
    others = Counter[OrderId | None]()
    for order_id in sorted(held, key=lambda key: not orders[key].adjustments.exchange_of):
        others[order_id] = held[order_id] - remitted.get(order_id, 0)
    others[None] = payment.balance.unapplied

    passed_on = {}
    for order_id, amount in remitted.items():
        gone = amount - held.get(order_id, 0) if orders[order_id].can_reopen else 0
        parts = {}
        for holder_id in others:
            if (part := min(gone, others[holder_id])) > 0:
                parts[holder_id] = part
                others[holder_id] -= part
                gone -= part
        if parts:
            passed_on[order_id] = parts
    return Remittance(passed_on, +others)
