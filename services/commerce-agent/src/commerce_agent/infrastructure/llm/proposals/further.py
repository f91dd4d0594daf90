"""Turns the arguments of a purchase, a refund or a day to pay into a proposal's content."""

from dataclasses import dataclass

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.deals.proposals import to_money
from commerce_agent.application.ports.readings import ChatToRead
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import (
    ProposedExpense,
    ProposedPayday,
    ProposedRefund,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.proposals.evidence import Unfounded
from commerce_agent.domain.services.proposals.further import (
    weigh_expense,
    weigh_payday,
    weigh_refund,
)
from commerce_agent.domain.services.proposals.transcript import Lines
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.llm.proposals.arguments import (
    PaydayArguments,
    PurchaseArguments,
    RefundArguments,
)
from commerce_agent.infrastructure.llm.proposals.orders import local_time


@dataclass(frozen=True, slots=True)
class FurtherReader:
    """Each method raises `Unfounded` for arguments that the model has to correct."""

    chat: ChatToRead
    context: AgentContext

    def expense(self, given: PurchaseArguments, quoted: Lines) -> ProposedExpense:
        expense = ProposedExpense(
            at=quoted[-1].at,
            goods=" ".join(given.goods.split()),
            category=ExpenseCategory(given.category),
            total=to_money(self.context, given.total or None),
            paid=to_money(self.context, given.paid or None),
            method=ManualMethod(given.method) if given.method else None,
            on_credit=given.on_credit,
            pay_by=local_time(self.context, given.pay_by),
        )
        if not (expense.amount or expense.pay_by):
            raise Unfounded("Give its total, or what the shop paid. Without either, leave it out.")
        debt = self.chat.supplier_debt
        owed = [debt.total] if debt else []
        return weigh_expense(expense, quoted, self.chat.transcript, owed=owed)

    def refund(
        self, given: RefundArguments, quoted: Lines, order: Order | Proposal | None
    ) -> ProposedRefund:
        recorded = order if isinstance(order, Order) else None
        refund = ProposedRefund(
            at=quoted[-1].at,
            order_id=OrderId(order.id) if order else None,
            amount=to_money(self.context, given.amount or None),
            method=ManualMethod(given.method) if given.method else None,
            cancels=given.cancels and order is not None,
        )
        paid = recorded.amount_paid if recorded else None
        return weigh_refund(refund, quoted, self.chat.transcript, paid=paid)

    def payday(
        self, given: PaydayArguments, quoted: Lines, order: Order | Proposal | None
    ) -> ProposedPayday:
        if isinstance(order, Proposal):
            raise Unfounded("That order is not recorded. Give it in orders, with pay_by.")
        pay_by = local_time(self.context, given.pay_by)
        if pay_by is None or pay_by < quoted[0].at:
            raise Unfounded("Give a day that is not before its messages.")
        payday = ProposedPayday(
            at=quoted[-1].at, pay_by=pay_by, order_id=order.id if order else None
        )
        return weigh_payday(payday, quoted, self.chat.transcript)
