"""The decisions for which an order waits for staff, and the one table of their rules."""

from dataclasses import dataclass
from datetime import timedelta
from enum import Flag, StrEnum, auto
from typing import Final

from commerce_agent.domain.entities.orders.errors import CancellationWaiting, CorrectionWaiting
from commerce_agent.domain.value_objects.orders.deals import DealWaiting
from commerce_agent.domain.value_objects.tenants.role import Right
from shared.kernel.errors import Conflict


class BlockableStep(Flag):
    """A step of an order that a decision can block."""

    RECAP = auto()
    """Showing the recap, without which a basket cannot be placed."""
    BASKET_REMINDER = auto()
    DISPATCH = auto()
    """Shipping and handing over, also from the packing list."""
    CHANGE = auto()
    """Replacing the order, and approving a correction."""
    EXPIRY = auto()
    """The expiry, the payment reminders and the request for the rest. See `wait_for_staff`."""


class Answer(StrEnum):
    APPROVE = "approve"
    DECLINE = "decline"


@dataclass(frozen=True, slots=True)
class DecisionRules:
    blocks: BlockableStep
    refusal: type[Conflict] = Conflict
    """The error of a blocked step. Reminders and the expiry are postponed instead."""
    right: Right = Right.MANAGE_ORDERS
    answers: tuple[Answer, ...] = (Answer.APPROVE, Answer.DECLINE)
    """Empty if staff answer on another record than the order."""
    max_wait: timedelta = timedelta.max
    """How long it blocks the expiry if nobody answers."""


class Decision(StrEnum):
    """A question to staff about an order.

    `Order.decisions` derives the first five from the order's fields. The others are open on another
    record, so `wait_for_staff` finds them with a query.
    """

    CORRECTION = "correction"
    CANCELLATION = "cancellation"
    """The customer asks to cancel. Staff agree by cancelling or refunding the order."""
    APPROVAL = "approval"
    """May this large order be placed without prepayment?"""
    DEAL = "deal"
    PAYMENT_QUESTION = "payment_question"
    """Was it paid? Approving records the money."""
    CHANGE_APPROVAL = "change_approval"
    """The `APPROVAL` of a basket that changes this order."""
    PROPOSAL = "proposal"
    """Is a card about this order to be recorded?"""
    OTHER_PROOF = "other_proof"
    """Does an unread proof on another of the customer's orders pay this one too?"""

    @property
    def rules(self) -> DecisionRules:
        return _RULES[self]


_DAY: Final = timedelta(days=1)
_RULES: Final = {
    Decision.CORRECTION: DecisionRules(BlockableStep.DISPATCH, CorrectionWaiting),
    Decision.CANCELLATION: DecisionRules(
        BlockableStep.DISPATCH | BlockableStep.CHANGE,
        CancellationWaiting,
        answers=(Answer.DECLINE,),
    ),
    Decision.APPROVAL: DecisionRules(BlockableStep.BASKET_REMINDER),
    Decision.DEAL: DecisionRules(
        BlockableStep.RECAP | BlockableStep.BASKET_REMINDER | BlockableStep.EXPIRY,
        DealWaiting,
        Right.DISCOUNT,
        max_wait=_DAY,
    ),
    Decision.PAYMENT_QUESTION: DecisionRules(
        BlockableStep.EXPIRY, right=Right.TAKE_CASH, max_wait=_DAY
    ),
    Decision.CHANGE_APPROVAL: DecisionRules(BlockableStep.EXPIRY, answers=(), max_wait=_DAY),
    Decision.PROPOSAL: DecisionRules(BlockableStep.EXPIRY, answers=(), max_wait=7 * _DAY),
    Decision.OTHER_PROOF: DecisionRules(BlockableStep.EXPIRY, answers=()),
}
