"""The preview of accepting one proposal."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

from commerce_agent.application.services.conversations.in_books import InBooks
from commerce_agent.application.services.orders.shortages import Shortage
from commerce_agent.application.services.proposals.orders import (
    Difference,
    DifferenceKind,
    usual_fee,
)
from commerce_agent.application.services.proposals.targets import NO_TARGET, PaymentTarget
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import (
    ProposedOrder,
    ProposedPayment,
    ProposedRefund,
)
from commerce_agent.domain.entities.proposals.proposal import (
    Proposal,
    ProposalOutdated,
    ProposalRecorded,
)
from commerce_agent.domain.services.payments.debts import outstanding_of
from commerce_agent.domain.services.payments.differences import MoneyDifference
from commerce_agent.domain.services.payments.held_money import (
    HeldMoney,
    HeldShares,
    after_held,
    left_after_held,
)
from commerce_agent.domain.services.payments.rounding import is_rounding
from commerce_agent.domain.services.proposals.old_debts import left_for_old_debt
from commerce_agent.domain.services.proposals.payment_plans import PaymentPlan
from commerce_agent.domain.services.proposals.plan_answers import difference_of
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.errors import DomainError, Invalid
from shared.kernel.money import Money


class OtherTerms(StrEnum):
    """The terms on which staff can record an order, or the rest of a payment."""

    OWN = "own"
    """Those that staff agreed, with the total that their prices give."""
    STATED = "stated"
    """The total that staff named, which may be a slip in their sum."""
    CLAIMED = "claimed"
    """The price or the credit that only the customer claims."""
    CURRENT = "current"
    """The prices of now, which have changed since the sale's message."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposalReview:
    """An open proposal, priced and compared with the books."""

    proposal: Proposal
    customer_id: CustomerId
    currency: str
    is_assisted: bool = False
    """True if the owner answers its chat herself."""
    reading_due_at: datetime | None
    """Set while the chat has messages that may change the proposal."""
    books: InBooks
    accounts: Sequence[str] = ()
    """The names of the shop's bank accounts."""
    target: PaymentTarget = NO_TARGET
    held: HeldMoney = field(default_factory=HeldMoney)
    """That of an order's or a payment's customer."""
    held_shares: HeldShares = field(default_factory=dict)
    """The part of it that ``plan`` has deducted."""
    order: Order | None = None
    """The order that would be placed or paid."""
    total: Money | None = None
    """The order's total, or the money that would be booked."""
    priced_at: datetime | None = None
    """As in `RecordedSale`."""
    plan: PaymentPlan | None = None
    """How a payment is booked."""
    differences: Sequence[Difference] = ()
    warnings: Sequence[Invalid] = ()
    shortages: Sequence[Shortage] = ()
    counted_goods: Sequence[str] = ()
    """The names of those that a stock count has taken off already."""
    problem: DomainError | None = None
    on_terms: Mapping[OtherTerms, ProposalReview] = field(default_factory=dict)

    @property
    def obstacle(self) -> DomainError | None:
        """The reason why it cannot be accepted now."""
        if self.books.is_recorded:
            return ProposalRecorded()
        return (
            ProposalOutdated("The chat has new messages. The AI must read them first.")
            if self.reading_due_at
            else self.problem
        )

    @property
    def payer_id(self) -> CustomerId:
        """The customer whose money a payment is."""
        return self.books.payer_id or self.customer_id

    @property
    def pays_only_its_order(self) -> bool:
        """True for a payment whose plan puts all of it on the order that it names."""
        if self.order is None or self.plan is None or self.books.payer_id:
            return False
        is_all = not (self.plan.old_debt or self.plan.surplus)
        return is_all and [order.id for order in self.plan.orders] == [self.order.id]

    @property
    def offered(self) -> ProposalReview:
        """What is recorded unless staff choose: an order at a total that they have only rounded."""
        stated = self.on_terms.get(OtherTerms.STATED)
        if stated is None or stated.total is None or self.total is None:
            return self
        missing = self.total.amount - stated.total.amount
        return stated if is_rounding(missing, self.total.amount, self.currency) else self

    def dues_after(self, shares: HeldShares) -> tuple[Order | None, list[Order]]:
        """Return a payment's named order and its customer's debts, after this held money."""
        named = self.books.order and after_held(self.books.order, shares)
        debts = left_after_held(self.books.debts, shares)
        return named, [named if named and debt.id == named.id else debt for debt in debts]

    def money_difference(self, proposed: ProposedPayment) -> MoneyDifference | None:
        """Return what staff are asked about a payment's plan."""
        if self.plan is None or self.total is None:
            return None
        named, debts = self.dues_after(self.held_shares)
        return difference_of(self.plan, proposed, self.total, named, debts)

    @property
    def other_debts(self) -> Money | None:
        """What the customer owes on the orders that a payment's plan leaves untouched."""
        paid = {order.id for order in self.plan.orders} if self.plan else set()
        others = [order for order in self.books.debts if order.id not in paid]
        others = left_after_held(others, self.held.covered)
        return outstanding_of(others) if paid and others else None

    @property
    def old_debt(self) -> Money | None:
        """The old debt that a payment may be for: as the chat says, or what no order takes."""
        left = self.total and left_for_old_debt(self.total, self.books.named_dues)
        content = self.proposal.content
        if not (left and left.amount and isinstance(content, ProposedPayment)):
            return None
        return max(left, content.old_debt_total or left, key=lambda debt: debt.amount)

    @property
    def kept_by_refund(self) -> Money | None:
        """The part of a cancelled order's money that its refund does not return."""
        content = self.proposal.content
        if not (isinstance(content, ProposedRefund) and self.books.is_cancelled_by(content)):
            return None
        kept = self.books.order_money - self.total.amount if self.total else 0
        return Money(kept, self.currency) if kept > 0 else None

    @property
    def sets_prices(self) -> bool:
        """True for an order with a price, discount or fee that is not the shop's usual one."""
        content = self.proposal.content
        if not isinstance(content, ProposedOrder) or self.order is None:
            return False
        has_discount = content.deal.lowers_goods and self.order.adjustments.discount is not None
        has_fee = content.deal.shipping_fee is not None and not self.order.is_pick_up
        has_own_fee = has_fee and content.deal.shipping_fee != usual_fee(self.order)
        has_price = any(each.kind is DifferenceKind.PRICE for each in self.differences)
        return has_discount or has_own_fee or has_price
