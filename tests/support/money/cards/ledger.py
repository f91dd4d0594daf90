"""What really happened between a shop and its customers, kept without the product."""

from collections import Counter
from dataclasses import dataclass, field
from uuid import UUID

CASH = "cash"
TRANSFER = "bank_transfer"


@dataclass(eq=False)
class Sale:
    price: int
    id: UUID | None = None
    """Its card's, and later its order's."""


@dataclass(eq=False)
class Customer:
    name: str
    id: UUID = field(repr=False)
    chat: object = field(repr=False)
    owes: int = 0
    sales: list = field(default_factory=list, repr=False)


@dataclass(eq=False)
class Payment:
    customer: Customer
    amount: int
    method: str
    is_for_no_order: bool = False
    receipt: UUID | None = None
    """The receipt that holds it, once it is in the books."""

    @property
    def kind(self):
        """Payments of one kind are interchangeable: the books are right whichever is which."""
        return self.customer.id, self.amount, self.method


@dataclass(frozen=True)
class Line:
    payment: Payment | None
    """``None`` for the household's money."""
    is_named: bool


class Ledger:
    def __init__(self):
        self.customers = []
        self.payments = []
        self.lines = {}
        """By the reference in each line's text."""
        self.cards = {}
        """The payment of each payment's card, or ``None`` if its claim is false."""

    def unbooked(self):
        return [payment for payment in self.payments if payment.receipt is None]

    def held_by(self, receipt_id):
        return next((each for each in self.payments if each.receipt == receipt_id), None)

    def booked_by_account(self):
        booked = Counter()
        for payment in self.payments:
            if payment.receipt:
                booked["cash" if payment.method == CASH else "bank"] += payment.amount
        return booked

    def is_same(self, payment, receipt_id):
        """Check whether a payment is in the books, as this receipt or as an interchangeable one."""
        other = self.held_by(receipt_id)
        return bool(payment.receipt and other and other.kind == payment.kind)

    def note_receipt(self, receipt_id, kind, *, at_hand):
        """Find the real money of a new receipt: the payment at hand, or an interchangeable one."""
        real = [payment for payment in self.unbooked() if payment.kind == kind]
        assert real, f"counted twice, or for the wrong customer: {kind}"
        payment = at_hand if at_hand in real else real[0]
        payment.receipt = receipt_id

    def note_link(self, reference, receipt_id):
        """Follow a link between interchangeable payments, and refuse one past a payer's name."""
        line = self.lines[reference]
        holder = self.held_by(receipt_id)
        if line.payment and line.payment.kind == holder.kind:
            holder.receipt = line.payment.receipt
            line.payment.receipt = receipt_id
        else:
            assert not line.is_named, f"{reference} vouches for {holder}"
