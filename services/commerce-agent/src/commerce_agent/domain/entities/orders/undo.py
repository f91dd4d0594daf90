"""The ways in which an undo takes an order back. They are outside the `OrderStatus` transitions."""

from dataclasses import fields, replace
from datetime import datetime, timedelta
from typing import Final, Self

from commerce_agent.domain.entities.orders.settlement import Settlement
from commerce_agent.domain.entities.orders.write_off import WriteOffKind
from commerce_agent.domain.events.order_events import OrderCancelled, OrderRestored
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.orders.deals import DealStatus
from commerce_agent.domain.value_objects.orders.standing import Standing
from shared.kernel.exact import Exact
from shared.kernel.money import Price

_COPIED: Final = tuple(field.name for field in fields(Standing) if field.name != "has_tracking")


class Undo(Settlement):
    """The part of `Order` that goes back. The caller lets the stock follow.

    ``reserve_for`` is the new time to pay of an order that can expire again.
    """

    undo_count: int = 0
    """How often an undo has changed it. The database lets each take it to any status."""
    is_voided: bool = False
    """True for a cancelled order that was entered by mistake."""

    @property
    def standing(self) -> Standing:
        copied = {name: getattr(self, name) for name in _COPIED}
        return Standing(has_tracking=bool(self.tracking), **copied)

    def go_back(
        self, before: Standing, after: Standing, *, reserve_for: timedelta, actor: str, at: datetime
    ) -> None:
        """Take back what one step has changed, and keep what other steps have changed since."""
        self._begin_undo(self.status)
        for name in _COPIED:
            if getattr(self, name) == getattr(after, name):
                setattr(self, name, getattr(before, name))
        if after.has_tracking and not before.has_tracking:
            self.tracking = ""
        if not self.fulfilment_status.is_dispatched:  # the next courier collects all that is due
            self.uncollected = 0

        if self.status.is_paid:
            self.status = self._paid_status
        else:
            self._wait_again(reserve_for, at)
        self._record_restored(actor, at)

    def take_back_deal(
        self, earlier: Self, *, reserve_for: timedelta, actor: str, at: datetime
    ) -> None:
        """Return to the terms of payment from before a deal's approval, with the deal waiting."""
        self.deal = earlier.deal
        self.adjustments = earlier.adjustments
        self.deposit = earlier.deposit
        self.corrected_at = at  # a change that has copied the deal's terms becomes void
        self.go_back(earlier.standing, self.standing, reserve_for=reserve_for, actor=actor, at=at)

    def take_back_kept_deal(self, earlier: Self) -> None:
        """Drop the approved deal that came with a customer's change, which is being undone."""
        if self.deal and self.deal.status is DealStatus.APPROVED and not earlier.waiting_deal:
            self.deal = earlier.deal

    def owe_again(
        self, *, waived: int = 0, reserve_for: timedelta, actor: str, at: datetime
    ) -> None:
        """Wait for payment again, after money was taken off or without this much of a waiver."""
        self._begin_undo(OrderStatus.CONFIRMED)
        self._take_back(WriteOffKind.WAIVED, waived, at, actor)
        self.close_payment_question(at=at)
        self._wait_again(reserve_for, at)
        self._record_restored(actor, at)

    def restore_uncollected(self, amount: int) -> None:
        """Let the customer owe this much of a sent COD parcel again, instead of its courier."""
        if self.is_sent_cod:
            self.uncollected += amount

    def replace_listed_price(self, variant_id: VariantId, wrong: Exact, right: Exact) -> None:
        """Correct the copied price at which a correction or an exchange would add a variant."""
        price = {variant_id: Price.of(right, self.total.currency)}
        sheets = tuple(
            sheet.with_regular(price)
            if sheet.regular.get(variant_id) == Price.of(wrong, self.total.currency)
            else sheet
            for sheet in self.terms.sheets
        )
        self.terms = replace(self.terms, sheets=sheets)

    def reinstate(
        self,
        before: Standing,
        *,
        refund_count: int,
        reserve_for: timedelta,
        actor: str,
        at: datetime,
    ) -> None:
        """Undo a cancellation. The order is unpaid until the caller gives it its money back."""
        self._begin_undo(OrderStatus.CONFIRMED)
        self.called_off = None
        self.refunds = replace(self.refunds, done=self.refunds.done[:refund_count])
        for name in _COPIED:
            setattr(self, name, getattr(before, name))
        self._wait_again(reserve_for, at)
        self._record_restored(actor, at)

    def void(self, *, actor: str, at: datetime) -> None:
        """Cancel a sale that never happened, wherever its goods are. It has no money left."""
        was_cancelled = self.status is OrderStatus.CANCELLED
        self._begin_undo(OrderStatus.CANCELLED)
        self._take_back(WriteOffKind.WAIVED, self.written_off_as(WriteOffKind.WAIVED), at, actor)
        self.is_voided = True
        self.fulfilment_status = FulfilmentStatus.UNFULFILLED
        self.collected_at = None
        self.replaces = None  # the original has no replacement any more
        if not was_cancelled:
            self._record(OrderCancelled(**self._event_fields(at), actor=actor, reason=""))

    def _begin_undo(self, status: OrderStatus) -> None:
        self._move_to(status)
        self.undo_count += 1

    def _wait_again(self, reserve_for: timedelta, at: datetime) -> None:
        """Wait as after a reversed payment, but keep a recorded sale's agreed day."""
        agreed_day = self.due_at
        self._await_payment(reserve_for=reserve_for, at=at)
        if not self.kind.rules.expires:
            self.due_at = self.due_at or agreed_day

    def _record_restored(self, actor: str, at: datetime) -> None:
        self._record(OrderRestored(**self._numbered_fields(at), actor=actor))
