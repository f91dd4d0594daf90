"""A return's next step, and the actions that a member may take on it."""

from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnStatus
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.stages import Rights


class ReturnAction(StrEnum):
    APPROVE = "approve"
    REFUSE = "refuse"
    RECEIVE = "receive"
    REPLACE = "replace"
    REFUND = "refund"
    CANCEL = "cancel"
    CLOSE = "close"


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnProgress:
    awaited: ReturnAction | None
    """The next step, regardless of rights. ``None`` once the return has ended."""
    actions: tuple[ReturnAction, ...]
    is_completed: bool


def return_progress(found: Return, order: Order, rights: Rights, payout: int) -> ReturnProgress:
    """Derive the actions from the transitions of `ReturnStatus`.

    ``payout`` is the money that completing it now would refund.
    """
    can_become = found.status.can_become
    has_arrived = can_become(ReturnStatus.COMPLETED)
    can_replace = found.is_exchange and order.status is not OrderStatus.REFUNDED
    is_possible = {
        ReturnAction.APPROVE: can_become(ReturnStatus.APPROVED),
        ReturnAction.REFUSE: can_become(ReturnStatus.REFUSED),
        ReturnAction.RECEIVE: can_become(ReturnStatus.RECEIVED),
        ReturnAction.REPLACE: has_arrived and can_replace,
        ReturnAction.REFUND: has_arrived,
        ReturnAction.CANCEL: can_become(ReturnStatus.CANCELLED) and not has_arrived,
        ReturnAction.CLOSE: has_arrived,
    }
    possible = [each for each in ReturnAction if is_possible[each]]
    may_complete = Rights.REFUND in rights or not payout
    allowed = (each for each in possible if each is not ReturnAction.REFUND or may_complete)
    return ReturnProgress(
        awaited=next(iter(possible), None),
        actions=tuple(allowed) if Rights.WRITE in rights else (),
        is_completed=found.status is ReturnStatus.COMPLETED,
    )
