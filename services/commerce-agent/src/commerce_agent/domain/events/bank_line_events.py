"""Domain events of bank lines. They hold no text, which may name the payer."""

from uuid import UUID

from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from shared.kernel.events import DomainEvent


class BankLineMatched(DomainEvent):
    """A credit paid an order without a person."""

    name = "bank_line.matched"

    line_id: UUID
    order_id: OrderId
    payment_id: PaymentId


class BankLineUnmatched(DomainEvent):
    """A credit of the last days paid no order, and the books have no entry for it."""

    name = "bank_line.unmatched"

    line_id: UUID
