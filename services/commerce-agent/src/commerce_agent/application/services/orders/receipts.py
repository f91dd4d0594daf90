"""Money that a program records. It gets the console's question as data, and can answer it."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Unpack

from commerce_agent.application.services.orders.debts import DebtService
from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.payments.differences import Answer, AnswerNotOffered
from commerce_agent.domain.services.payments.receipt_plan import ReceiptPlan, plan_receipt
from commerce_agent.domain.services.payments.receipt_shares import AmountTooHigh, AmountTooLow
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class NewReceipt:
    orders: Sequence[Order]
    method: ManualMethod
    amount: Money
    in_turn: bool = False
    """It pays the orders one after another, as far as it reaches."""
    may_lower_bill: bool = True
    may_pay_other_debts: bool = True


@dataclass(frozen=True, slots=True)
class ReceiptService:
    payments: ManualPaymentService
    debts: DebtService

    async def record[T](
        self, new: NewReceipt, book: Callable[..., Awaitable[T]], **options: Unpack[ReceiptOptions]
    ) -> T:
        """Plan a receipt, and call ``book`` with its claims and options.

        Raises:
            AmountTooLow, AmountTooHigh: ``data['answers']`` has the answers that would book it.
            AnswerNotOffered: ``data['answers']`` has the ones that are.
        """
        answer = options.get("answer")
        if answer and options.get("as_unapplied"):
            raise AnswerNotOffered(answers=[])
        if options.get("as_unapplied") or not all(order.is_payable for order in new.orders):
            return await book(dict.fromkeys(order.id for order in new.orders), **options)

        plan = await self._plan(new, options.get("fee"), answer)
        if answer is Answer.DEBTS:
            answer = None
            options["allow_partial"] = True
        options |= {"answer": answer, "held": plan.held, "is_for_debts": new.in_turn}
        is_part = answer is Answer.PART or (answer is None and options.get("allow_partial"))
        whole = dict.fromkeys(order.id for order in plan.orders)
        try:
            return await book(plan.claims(Answer.PART) if is_part else whole, **options)
        except (AmountTooLow, AmountTooHigh) as error:
            error.data["answers"] = _answers(plan)
            raise

    async def _plan(self, new: NewReceipt, fee: Money | None, answer: Answer | None) -> ReceiptPlan:
        new.orders[0].require_currency(new.amount, fee)
        came = new.amount + fee if fee else new.amount
        held = await self.payments.held_for(new.orders)
        plan_with = partial(
            plan_receipt,
            new.orders,
            came,
            new.method,
            held,
            in_turn=new.in_turn,
            may_lower_bill=new.may_lower_bill,
        )
        plan = plan_with()
        others = []
        if came.amount > plan.owed.amount and new.may_pay_other_debts:
            # Any transfer would approve a debt's waiting proof.
            others = [debt for debt in await self.debts.beside(new.orders) if not debt.proof_at]
            plan = plan_with(other_debts=others)

        if answer is not None and answer not in _answers(plan):
            raise AnswerNotOffered(answers=_answers(plan))
        if answer is Answer.DEBTS:
            return plan_with(other_debts=others, pays_other_debts=True)
        return plan


def _answers(plan: ReceiptPlan) -> list[str]:
    return [answer.value for answer in plan.difference.answers] if plan.difference else []
