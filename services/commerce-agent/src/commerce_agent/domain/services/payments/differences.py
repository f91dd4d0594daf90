"""The question about money that is not what is due: its answers, and the default among them."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.orders.tender import likely_tenders
from commerce_agent.domain.services.payments.courier_payouts import is_likely_fee
from commerce_agent.domain.services.payments.debts import outstanding_of, reached_by
from commerce_agent.domain.services.payments.deposits import deposit_shares
from commerce_agent.domain.services.payments.near_amounts import involves_courier, is_near
from commerce_agent.domain.services.payments.rounding import is_coins, is_rounding
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from shared.kernel.errors import Conflict
from shared.kernel.money import Money


class AnswerNotOffered(Conflict):
    code = "answer_not_offered"
    message = "This answer does not fit what is due now, or the way to pay. Nothing was recorded."


class Answer(StrEnum):
    """What becomes of a difference."""

    PART = "part"
    """The rest stays due."""
    ROUNDING = "rounding"
    """The last order's total changes, so that the bill equals the money."""
    FEE = "fee"
    """A bank or a courier kept the rest."""
    WAIVE = "waive"
    DEBTS = "debts"
    """The surplus pays the customer's other debts."""
    CHANGE = "change"
    """The customer got the surplus back, so it is not booked."""
    KEEP = "keep"
    """The surplus stays the customer's."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MoneyDifference:
    """Money that is more or less than some orders have due."""

    orders: Sequence[Order]
    came: Money
    """The money, with any fee that staff have entered."""
    method: ManualMethod | None
    """``None`` while it is not known how the customer paid."""
    other_debts: Sequence[Order] = ()
    may_lower_bill: bool = True
    """False for a member who may take money, but not give any up."""

    @property
    def due(self) -> Money:
        return outstanding_of(self.orders)

    @property
    def surplus(self) -> int:
        """Negative if too little came."""
        return self.came.amount - self.due.amount

    @property
    def size(self) -> Money:
        return Money(abs(self.surplus), self.came.currency)

    @property
    def answers(self) -> list[Answer]:
        """The answers on offer."""
        if self.surplus > 0:
            offers = {
                Answer.DEBTS: bool(self.other_debts),
                Answer.CHANGE: self.method in (ManualMethod.CASH, None),
                Answer.ROUNDING: self.can_be_rounded,
                Answer.KEEP: True,
            }
        else:
            offers = {
                Answer.PART: True,
                Answer.ROUNDING: self.can_be_rounded,
                Answer.FEE: self._may_be_fee,
                Answer.WAIVE: not self.can_be_rounded,
            }
        offered = [answer for answer, is_offered in offers.items() if is_offered]
        return [answer for answer in offered if self.may_lower_bill or not self.lowers_bill(answer)]

    @property
    def default(self) -> Answer:
        """The likeliest answer. It never gives up or keeps more than coins."""
        answers = self.answers
        if self.method is ManualMethod.CASH and self.came in likely_tenders(self.due):
            return Answer.CHANGE
        if Answer.ROUNDING in answers and is_coins(self.surplus, self.came.currency):
            return Answer.ROUNDING
        return next(each for each in (Answer.PART, Answer.DEBTS, Answer.KEEP) if each in answers)

    @property
    def is_instalment(self) -> bool:
        """True if so much is missing that it stays due without a question."""
        return self.surplus < 0 and self.default is Answer.PART and not self.can_be_rounded

    @property
    def can_be_rounded(self) -> bool:
        last = self.orders[-1]
        if involves_courier(last) or last.outstanding.amount + self.surplus <= 0:
            return False
        return is_rounding(self.surplus, self.due.amount, self.came.currency)

    def lowers_bill(self, answer: Answer) -> bool:
        """Check whether an answer gives up money. Coins that a correction has added are none."""
        was_asked = self.came.amount in self.orders[-1].earlier_dues
        is_as_asked = was_asked and is_coins(self.surplus, self.came.currency)
        keeps_bill = answer is Answer.PART or (answer is Answer.ROUNDING and is_as_asked)
        return self.surplus < 0 and not keeps_bill

    @property
    def _may_be_fee(self) -> bool:
        """Only a courier keeps a fee from cash. One that still holds the money has a payout."""
        if any(order.awaits_payout for order in self.orders):
            return False
        is_cod = any(order.payment_method is PaymentMethod.COD for order in self.orders)
        is_passed_on = is_cod or self.method is not ManualMethod.CASH
        return is_passed_on and is_likely_fee(-self.surplus, self.due.amount)


def find_difference(
    orders: Sequence[Order],
    came: Money,
    method: ManualMethod | None,
    *,
    in_turn: bool = False,
    other_debts: Sequence[Order] = (),
    may_lower_bill: bool = True,
) -> MoneyDifference | None:
    """Return the difference that staff are asked about; ``None`` if the money needs no question.

    A near amount needs none. Nor does a deposit, or an instalment that pays the orders
    ``in_turn``, unless it leaves no more than a rounding due.
    """
    paid = reached_by(came.amount, orders) if in_turn else orders
    if is_near(paid, came.amount, method or ManualMethod.CASH):  # only cash may get change
        return None

    difference = MoneyDifference(
        orders=orders,
        came=came,
        method=method,
        other_debts=other_debts,
        may_lower_bill=may_lower_bill,
    )
    is_expected_part = in_turn or deposit_shares(orders, came.amount) is not None
    if difference.surplus < 0 and is_expected_part and Answer.ROUNDING not in difference.answers:
        return None
    return difference
