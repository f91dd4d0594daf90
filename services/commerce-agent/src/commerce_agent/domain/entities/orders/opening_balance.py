"""A customer's debt from before the shop kept its books here.

It is stored as an order, so that it is paid, waived and matched with bank lines like any other.
"""

from datetime import datetime

from commerce_agent.domain.entities.orders.errors import IllegalOrderTransition
from commerce_agent.domain.entities.orders.line import OrderLine, custom_line
from commerce_agent.domain.entities.orders.settlement import Settlement
from commerce_agent.domain.events.order_events import OrderCancelled, OrderCorrected
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT
from shared.kernel.errors import Invalid
from shared.kernel.money import Money


class BadOpeningBalance(Invalid):
    code = "bad_opening_balance"
    message = "The amount must be more than zero."


class OpeningBalance(Settlement):
    """The part of `Order` that stands for an old debt. It has one line, and no goods."""

    @property
    def is_money_holder(self) -> bool:
        """True if it only stands in for the order of money that pays none. No debt is zero."""
        return self.is_opening_balance and not self.subtotal.amount

    def become_opening_balance(
        self, amount: Money, *, name: str, number: str, at: datetime
    ) -> None:
        """Turn an empty draft into a debt, without a sale's events. Raises `BadOpeningBalance`."""
        debt = _debt_line(name, amount)
        self._move_to(OrderStatus.CONFIRMED)
        self._open_books(debt, number=number, at=at)
        self.fulfilment_status = FulfilmentStatus.DELIVERED

    def become_money_holder(self, *, name: str, number: str, at: datetime) -> None:
        """Turn an empty draft into a closed opening balance of nothing, without any event.

        Every payment belongs to an order. This one stands in for money that pays none.
        """
        self._move_to(OrderStatus.CANCELLED)
        self._open_books(custom_line(name, Money(0, self.currency), 1), number=number, at=at)

    def _open_books(self, line: OrderLine, *, number: str, at: datetime) -> None:
        self.lines = (line,)
        self.is_opening_balance = True
        self.is_recorded = True
        self.is_silent = not self.kind.rules.notifies
        self.number = number
        self.confirmed_at = at
        self.delivery = PICK_UP

    def correct_opening_balance(self, amount: Money, *, actor: str, at: datetime) -> None:
        """Set what was owed before any payment. Zero cancels the debt.

        Raises `IllegalOrderTransition`, `BadOpeningBalance`.
        """
        if self.status is not OrderStatus.CONFIRMED:
            raise IllegalOrderTransition(
                "This old debt is closed. Reverse its payment, or add another old debt.",
                status=self.status.value,
            )
        if amount.amount < self.settled:
            raise BadOpeningBalance("More than that has been paid. Reverse the payment first.")
        if not amount.amount:
            self._move_to(OrderStatus.CANCELLED)
            self.fulfilment_status = FulfilmentStatus.UNFULFILLED
            self._record(OrderCancelled(**self._event_fields(at), actor=actor, reason=""))
            return

        previous = self.subtotal.amount
        self.lines = (_debt_line(self.lines[0].name, amount),)
        self.corrected_at = at
        self._record(
            OrderCorrected(
                **self._numbered_fields(at),
                amount=amount.amount,
                previous_amount=previous,
                changes=({"field": "total", "old": previous, "new": amount.amount},),
                currency=self.currency,
                changed=("items",),
                actor=actor,
            )
        )


def _debt_line(name: str, amount: Money) -> OrderLine:
    if amount.amount <= 0:
        raise BadOpeningBalance
    if amount.amount > MAX_AMOUNT:
        raise BadOpeningBalance("This amount is too large.")
    return custom_line(name, amount, 1)
