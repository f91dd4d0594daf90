"""The steps that staff take with customers' money."""

from dataclasses import dataclass
from datetime import datetime
from typing import Self
from uuid import UUID

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.entities.bank_line import BankLine, LineLink
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.money import Money


class PaymentStep(Step):
    payment_id: PaymentId
    order_ids: tuple[OrderId, ...]


class MoneyRecorded(PaymentStep):
    kind = "money_recorded"

    is_for_debts: bool = False
    """True if staff named the customer and no order. Such money outlasts a voided sale."""

    @classmethod
    def of(cls, receipt: Payment, *, is_for_debts: bool = False) -> Self:
        return cls(
            payment_id=receipt.id,
            order_ids=tuple(sorted(receipt.order_ids)),
            amount=Money(receipt.balance.captured, receipt.balance.currency),
            is_for_debts=is_for_debts,
        )


@dataclass(frozen=True)
class LinkedLine:
    """A bank line with its explanation."""

    id: UUID
    links: tuple[LineLink, ...]
    explained_by: str


class MoneyCorrected(PaymentStep):
    """The fields are those of the receipt before its correction."""

    kind = "money_corrected"

    method: ManualMethod
    paid_into: str
    paid_at: datetime
    line: LinkedLine | None = None

    @classmethod
    def of(cls, wrong: Payment, line: BankLine | None) -> Self:
        return cls(
            line=LinkedLine(line.id, line.links, line.explained_by) if line else None,
            payment_id=wrong.id,
            order_ids=tuple(sorted(wrong.order_ids)),
            amount=Money(wrong.balance.captured, wrong.balance.currency),
            method=ManualMethod(wrong.method),
            paid_into=wrong.paid_into,
            paid_at=wrong.paid_at or wrong.created_at,
        )


class MoneyApplied(PaymentStep):
    """Money that the shop held for a customer paid the one order of ``order_ids``."""

    kind = "money_applied"

    uncollected: int | None = None
    """For a sent COD parcel, how much of it the customer owed herself instead of the courier.

    ``None`` for any other order.
    """

    @classmethod
    def of(cls, receipt: Payment, order: Order, amount: int, *, already_applied: int = 0) -> Self:
        """``already_applied`` is other money that the order gets first, and has not counted yet."""
        uncollected = min(amount, max(order.uncollected - already_applied, 0))
        return cls(
            payment_id=receipt.id,
            order_ids=(order.id,),
            amount=Money(amount, receipt.balance.currency),
            uncollected=uncollected if order.is_sent_cod else None,
        )
