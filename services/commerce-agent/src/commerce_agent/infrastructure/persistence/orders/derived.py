"""The columns of `orders` that hold results of the entity's rules, so that no query repeats one.

To add one, name it in `derived_values` and in the table. Its migration either fills it, or sets
``derived_version = 0`` on the orders for which the default is wrong, and leaves them to the sweep.
"""

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.orders.progress import stage_of
from commerce_agent.domain.value_objects.orders.stages import Stage
from commerce_agent.infrastructure.persistence.base.identity_map import Row


def derived_values(order: Order) -> Row:
    return {
        "due_now": order.due_now.amount,
        "outstanding": order.outstanding.amount,
        "earlier_dues": order.earlier_dues,
        "is_on_credit": order.is_on_credit,
        "awaits_cash": order.awaits_cash,
        "awaits_remittance": order.awaits_remittance,
        "awaits_deposit": stage_of(order) is Stage.AWAITING_DEPOSIT,
        "holds_stock": order.holds_stock,
    }
