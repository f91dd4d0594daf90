"""The decisions for which an order waits for staff, and the one table of their rules."""

from dataclasses import dataclass
from enum import Flag, StrEnum, auto
from typing import Final

from commerce_agent.domain.entities.orders.errors import CancellationWaiting, CorrectionWaiting
from commerce_agent.domain.value_objects.orders.deals import DealWaiting
from commerce_agent.domain.value_objects.tenants.role import Right
from shared.kernel.errors import Conflict


class Hold(Flag):
    """A step of an order that a decision can hold back."""

    RECAP = auto()
    """Showing the recap, without which a basket cannot be placed."""
    BASKET_REMINDER = auto()
    DISPATCH = auto()
    """Shipping and handing over, also from the packing list."""
    CHANGE = auto()
    """Replacing the order, and approving a correction."""
    EXPIRY = auto()
    """The expiry and the payment reminders, which are held for only a day."""


class Answer(StrEnum):
    APPROVE = "approve"
    DECLINE = "decline"


@dataclass(frozen=True, slots=True)
class DecisionRules:
    holds: Hold
    refusal: type[Conflict] = Conflict
    """The error of a step that is held. Reminders and the expiry are postponed instead."""
    right: Right = Right.MANAGE_ORDERS
    answers: tuple[Answer, ...] = (Answer.APPROVE, Answer.DECLINE)


class Decision(StrEnum):
    """A question to staff about an order, which `Order.decisions` derives from its fields."""

    CORRECTION = "correction"
    CANCELLATION = "cancellation"
    """The customer asks to cancel. Staff agree by cancelling or refunding the order."""
    APPROVAL = "approval"
    """May this large order be placed without prepayment?"""
    DEAL = "deal"
    PAYMENT_QUESTION = "payment_question"
    """Was it paid? Approving records the money."""

    @property
    def rules(self) -> DecisionRules:
        return _RULES[self]


_RULES: Final = {
    Decision.CORRECTION: DecisionRules(Hold.DISPATCH, CorrectionWaiting),
    Decision.CANCELLATION: DecisionRules(
        Hold.DISPATCH | Hold.CHANGE, CancellationWaiting, answers=(Answer.DECLINE,)
    ),
    Decision.APPROVAL: DecisionRules(Hold.BASKET_REMINDER),
    Decision.DEAL: DecisionRules(
        Hold.RECAP | Hold.BASKET_REMINDER | Hold.EXPIRY, DealWaiting, Right.DISCOUNT
    ),
    Decision.PAYMENT_QUESTION: DecisionRules(Hold.EXPIRY, right=Right.TAKE_CASH),
}
