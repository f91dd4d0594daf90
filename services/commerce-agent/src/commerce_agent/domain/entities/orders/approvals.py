"""The wait of a basket for the approval of staff, after its customer's yes."""

from dataclasses import replace
from datetime import datetime

from commerce_agent.domain.entities.orders.basket import Basket
from commerce_agent.domain.entities.orders.errors import NoApprovalWaiting
from commerce_agent.domain.events.order_events import OrderApprovalDecided, OrderApprovalRequested
from commerce_agent.domain.value_objects.orders.selling import Recap


class Approval(Basket):
    """The part of `Order` that keeps a yes until staff decide. It reserves no stock."""

    needs_prepayment: bool = False
    """Staff have declined to take this basket without prepayment."""

    @property
    def exceeds_credit(self) -> bool:
        """True if it has grown since staff allowed a later payment."""
        credit = self.adjustments.credit
        return credit is not None and self.subtotal.amount > credit.max_subtotal

    def request_approval(
        self, agreed: Recap, *, at: datetime, note: str, scheduled_for: datetime | None
    ) -> None:
        """Keep a yes from the chat, and close the recap's question. Raises as `confirm` does."""
        self.take_yes(agreed, at=at, in_chat=True, note=note, scheduled_for=scheduled_for)
        self.await_approval(at=at)

    def await_approval(self, *, at: datetime) -> None:
        """Wait for staff with terms that the customer has agreed to, or has asked for herself."""
        self.shown = self.recap
        self.asked_in = None
        self.approval_requested_at = at
        self._record(OrderApprovalRequested(**self._event_fields(at)))

    def require_waiting_approval(self) -> None:
        """Raises `NoApprovalWaiting`."""
        if not self.awaits_approval:
            raise NoApprovalWaiting

    def approve(self, *, actor: str, at: datetime) -> None:
        """Let the recap be confirmed as the customer agreed to it, however old it is."""
        self.require_waiting_approval()
        self.approval_requested_at = None
        self.shown_at = at
        if credit := self.adjustments.credit:
            credit = replace(credit, max_subtotal=self.subtotal.amount)
            self.adjustments = replace(self.adjustments, credit=credit)
        self._record(OrderApprovalDecided(**self._event_fields(at), is_approved=True, actor=actor))

    def decline(self, *, actor: str, at: datetime) -> None:
        """Keep the basket only for a payment in advance."""
        self.require_waiting_approval()
        self.needs_prepayment = True
        self.adjustments = replace(self.adjustments, credit=None)
        self._clear_recap()
        self._record(OrderApprovalDecided(**self._event_fields(at), is_approved=False, actor=actor))
