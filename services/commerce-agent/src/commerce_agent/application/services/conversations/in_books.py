"""The result of comparing a proposal with the books."""

from collections.abc import Sequence
from dataclasses import dataclass
from uuid import UUID

from commerce_agent.domain.entities.expense import Expense
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.content import (
    ProposedExpense,
    ProposedRefund,
)
from commerce_agent.domain.entities.supplier_debt import SupplierDebt, SupplierEntry
from commerce_agent.domain.services.bank_lines.candidates import Candidate
from commerce_agent.domain.services.proposals.same_money import (
    SameReceipts,
)
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.order_status import IN_PROGRESS_STATUSES


@dataclass(frozen=True, slots=True, kw_only=True)
class InBooks:
    """The records that match one proposal."""

    is_recorded: bool = False
    recorded_as: UUID | None = None
    similar: Sequence[Order | Payment | Expense] = ()
    """The orders, receipts or expenses that may be the same. Only staff can tell."""
    order: Order | None = None
    """The order of a payment or a refund, once it is recorded."""
    debts: Sequence[Order] = ()
    """The orders that a payment's customer has yet to pay, oldest first."""
    same: Sequence[SameReceipts] = ()
    """Those of a payment's ``similar`` receipts that can be all of it."""
    candidates: Sequence[Candidate] = ()
    """Other customers' unpaid orders and open proposals that a payment may be for."""
    payer_id: CustomerId | None = None
    """The customer whom staff have chosen for a payment. ``order`` and ``debts`` are then hers."""

    supplier_debt: SupplierDebt | None = None
    """The shop's debt to the contact of an expense."""
    unapplied: int = 0
    """The money of a refund's customer that pays no order."""
    order_money: int = 0
    """All that a refund's order holds, with a surplus that came for it."""
    similar_purchases: Sequence[SupplierEntry] = ()
    """The debts that staff have entered by hand, and that may be for a proposed purchase."""

    def refundable(self, refund: ProposedRefund) -> int:
        """Return what a refund without an amount is: a called-off order's money, or a surplus."""
        if refund.cancels:
            return self.order_money or self.unapplied
        return self.unapplied or self.order_money

    def exceeds_debt(self, expense: ProposedExpense) -> bool:
        """Check for money that neither its own purchase nor the shop's debt explains."""
        return -expense.rest > (self.supplier_debt.total.amount if self.supplier_debt else 0)

    def is_cancelled_by(self, refund: ProposedRefund) -> bool:
        """Check that a refund calls off an order which is still under way and in the shop."""
        order = self.order
        is_open = order is not None and order.status in IN_PROGRESS_STATUSES and order.is_in_shop
        return refund.cancels and is_open

    @property
    def similar_ids(self) -> list[UUID]:
        """All records about which staff have to say whether they are the same."""
        return [each.id for each in self.similar] + [each.id for each in self.similar_purchases]

    @property
    def named_dues(self) -> list[Order]:
        """A payment's order, if it can still be paid."""
        return [self.order] if self.order and self.order.is_payable else []

    @property
    def parts(self) -> list[Order | Payment | Expense]:
        """A payment's ``similar`` receipts that are too small to be the same money."""
        whole = {receipt.id for each in self.same for receipt in each.receipts}
        return [each for each in self.similar if each.id not in whole]

    @property
    def own_similar(self) -> list[Order | Payment | Expense]:
        """A payment's ``similar`` receipts, without those of other customers."""
        others = {receipt.id for each in self.same if each.numbers for receipt in each.receipts}
        return [each for each in self.similar if each.id not in others]
