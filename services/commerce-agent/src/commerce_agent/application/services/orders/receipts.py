"""Planning money that staff or a program record. A program gets the plan's question as data."""

from collections.abc import Awaitable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Protocol, Unpack

from commerce_agent.application.queries.payment_checks import PaymentCheckQueries
from commerce_agent.application.services.orders.debts import DebtService
from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.proof import ProofStatus
from commerce_agent.domain.services.payments.differences import Answer, AnswerNotOffered
from commerce_agent.domain.services.payments.receipt_plan import ReceiptPlan, plan_receipt
from commerce_agent.domain.services.payments.receipt_shares import AmountTooHigh, AmountTooLow
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money


class BookReceipt[T](Protocol):
    """Books a receipt on orders, each with a given sum or else what is due."""

    def __call__(
        self, claims: Mapping[OrderId, Money | None], /, **options: Unpack[ReceiptOptions]
    ) -> Awaitable[T]: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class NewReceipt:
    orders: Sequence[Order]
    method: ManualMethod
    amount: Money
    sums: Mapping[OrderId, Money] = field(default_factory=dict)
    """The parts that the caller has named for orders. With any, nothing is planned."""
    in_turn: bool = False
    """It pays the orders one after another, as far as it reaches."""
    may_lower_bill: bool = True
    may_pay_other_debts: bool = True

    @property
    def claims(self) -> dict[OrderId, Money | None]:
        return {order.id: self.sums.get(order.id) for order in self.orders}


@dataclass(frozen=True, slots=True)
class ReceiptService:
    payments: ManualPaymentService
    debts: DebtService
    checks: PaymentCheckQueries

    async def plan(
        self, new: NewReceipt, *, fee: Money | None, pays_other_debts: bool = False
    ) -> ReceiptPlan:
        """Work out what the money pays, and what is left to ask. Raises `CurrencyMismatch`."""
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
            is_net=new.in_turn or new.method is ManualMethod.CASH,
        )
        plan = plan_with()
        if came.amount <= plan.owed.amount or not new.may_pay_other_debts:
            return plan

        others = await self._other_debts(new.orders)
        return plan_with(other_debts=others, pays_other_debts=pays_other_debts)

    async def record(
        self, new: NewReceipt, *, actor: str, **options: Unpack[ReceiptOptions]
    ) -> list[Payment]:
        """Plan a receipt, and book it for each of its customers. Raises as `record_with` does."""
        tenant_id = new.orders[0].tenant_id
        book = partial(
            self.payments.record_many, tenant_id, method=new.method, amount=new.amount, actor=actor
        )
        return await self.record_with(new, book, **options)

    async def record_with[T](
        self, new: NewReceipt, book: BookReceipt[T], **options: Unpack[ReceiptOptions]
    ) -> T:
        """Plan a receipt that another use case books, such as that of a proof or a bank line.

        Raises:
            AmountTooLow, AmountTooHigh: ``data['answers']`` has the answers that would book it.
            AnswerNotOffered: ``data['answers']`` has the ones that are.
        """
        answer = options.get("answer")
        is_unapplied = options.get("as_unapplied")
        if answer and is_unapplied:
            raise AnswerNotOffered(answers=[])
        if new.sums or is_unapplied or not all(order.is_payable for order in new.orders):
            return await book(new.claims, **options)

        fee = options.get("fee")
        plan = await self.plan(new, fee=fee)
        if answer is not None and answer not in _answers(plan):
            raise AnswerNotOffered(answers=_answers(plan))
        if answer is Answer.DEBTS:
            plan = await self.plan(new, fee=fee, pays_other_debts=True)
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

    async def _other_debts(self, orders: Sequence[Order]) -> list[Order]:
        """Return the debts that a surplus on these orders can pay.

        A debt with a waiting proof of another transfer is left out: any transfer would approve it.
        """
        debts = await self.debts.beside(orders)
        proofs = await self.checks.of_order(orders[0].tenant_id, orders[0].id)
        waiting = [row for row in proofs if row.proof.status is ProofStatus.WAITING]
        same_transfer = {order_id for row in waiting for order_id in row.also_sent_for}
        return [debt for debt in debts if debt.proof_at is None or debt.id in same_transfer]


def _answers(plan: ReceiptPlan) -> list[str]:
    return [answer.value for answer in plan.difference.answers] if plan.difference else []
