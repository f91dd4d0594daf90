"""The goods of an order, from preparation to delivery."""

from datetime import datetime

from commerce_agent.domain.entities.orders.decisions import BlockableStep
from commerce_agent.domain.entities.orders.errors import (
    IllegalOrderTransition,
    RestUnpaid,
    illegal_transition,
)
from commerce_agent.domain.entities.orders.settlement import Settlement
from commerce_agent.domain.events.order_events import (
    OrderDelivered,
    OrderDeliveredSilently,
    OrderPrepared,
    OrderReturned,
    OrderShipped,
    OrderTrackingSet,
)
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits


class Fulfilment(Settlement):
    """The part of `Order` that moves its goods, as far as its payment allows."""

    @property
    def is_collected_by_courier(self) -> bool:
        """True for a COD order that has left. Unlike `is_sent_cod`, also if collected later."""
        return self.payment_method is PaymentMethod.COD and self.fulfilment_status.is_dispatched

    @property
    def is_free_and_in_shop(self) -> bool:
        """True for an order that counts as paid because its total is zero, until it is shipped."""
        return self.status in (OrderStatus.PAID, OrderStatus.PROCESSING) and not self.total.amount

    @property
    def lacks_deposit(self) -> bool:
        """True if the goods stay in the shop because their deposit has not come."""
        is_unpaid = self.status is OrderStatus.CONFIRMED and self.missing_deposit.amount > 0
        return is_unpaid and self.is_in_shop and not self.collect_later

    @property
    def owes_on_delivery(self) -> bool:
        """True if a deal leaves all that is owed to a delivery to come, so it is not overdue."""
        deal = self.adjustments.deposit_deal
        if deal is None or not deal.rest_on_delivery:
            return False
        is_ahead = self.fulfilment_status is not FulfilmentStatus.DELIVERED
        is_due_apart = self.collect_later or self.lacks_deposit or self.uncollected > 0
        return self.awaits_cash and is_ahead and not is_due_apart

    def require_goods(self) -> None:
        """Raise `IllegalOrderTransition` for an opening balance."""
        if not self.kind.rules.counts_as_sale:
            raise IllegalOrderTransition(
                "An old debt has no items. Correct its amount instead.", status=self.status.value
            )

    def require_paid_for(self, target: FulfilmentStatus) -> None:
        """Raise `RestUnpaid` if an unpaid order's goods must wait for money to take this step."""
        if not self.runs_unpaid or self.collect_later or target is FulfilmentStatus.PROCESSING:
            return
        if not self.is_paid_at_hand_over:
            leaves = FulfilmentStatus.DELIVERED if self.is_pick_up else FulfilmentStatus.SHIPPED
            if target is leaves:
                raise RestUnpaid(due=self.amount_due.amount)
        elif self.lacks_deposit and target is not FulfilmentStatus.RETURNED:
            raise RestUnpaid(
                "The deposit has not come."
                " The owner or an admin can record it, or collect it later.",
                due=self.missing_deposit.amount,
            )

    def prepare(self, *, at: datetime) -> None:
        """Mark the order as processing. Raises `IllegalOrderTransition`."""
        self._fulfil(FulfilmentStatus.PROCESSING)
        self._record(OrderPrepared(**self._numbered_fields(at)))

    def ship(self, *, tracking: str = "", at: datetime, has_left: bool = False) -> None:
        """Mark the order as shipped. Without ``tracking``, it keeps the number that it has.

        Nothing blocks a parcel that ``has_left`` with a booked courier.

        Raises `IllegalOrderTransition`, `CorrectionWaiting`, `BadText`.
        """
        cleaned_tracking = optional_line(
            tracking, field="tracking", max_length=limits.TRACKING_NUMBER
        )
        self._fulfil(FulfilmentStatus.SHIPPED, has_left=has_left)
        self.tracking = cleaned_tracking or self.tracking
        self._record(OrderShipped(**self._numbered_fields(at), tracking=self.tracking))

    def set_tracking(self, tracking: str, *, at: datetime) -> None:
        """Set or clear the tracking number, before or after shipping. Raises `BadText`."""
        cleaned = optional_line(tracking, field="tracking", max_length=limits.TRACKING_NUMBER)
        if cleaned != self.tracking:
            old = self.tracking
            self.tracking = cleaned
            self._record(
                OrderTrackingSet(
                    **self._numbered_fields(at),
                    is_shipped=self.fulfilment_status.is_dispatched,
                    changes=({"field": "tracking", "old": old, "new": cleaned},) if old else (),
                )
            )

    def deliver(self, *, at: datetime, notify: bool = True) -> None:
        """Mark the order as delivered. Raises `IllegalOrderTransition`, `CorrectionWaiting`."""
        self._fulfil(FulfilmentStatus.DELIVERED)
        if self.is_sent_cod:
            self.collected_at = at
        event = OrderDelivered if notify else OrderDeliveredSilently
        self._record(event(**self._numbered_fields(at), at_counter=self.at_counter))

    def take_back(self, *, at: datetime) -> None:
        """Record that an unpaid parcel came back.

        Raises `IllegalOrderTransition`, `AdvanceUnpaid`.
        """
        if not self.runs_unpaid or self.called_off is not None:
            raise IllegalOrderTransition(
                "only an unpaid cash or COD order can be returned", status=self.status.value
            )
        self.require_goods()
        self.require_no_advance()
        self._fulfil(FulfilmentStatus.RETURNED)
        self._record(OrderReturned(**self._numbered_fields(at)))

    def _fulfil(self, target: FulfilmentStatus, *, has_left: bool = False) -> None:
        """Advance the fulfilment. An unpaid order keeps its status and stops expiring."""
        keeps_status = self.runs_unpaid and self.called_off is None
        if not keeps_status:
            self._require_transition(OrderStatus(target.value))
        elif not self.fulfilment_status.can_transition_to(target):
            raise illegal_transition(self.fulfilment_status.value, target.value)
        if self.is_in_shop and not has_left:
            self.require_paid_for(target)
            if target in (FulfilmentStatus.SHIPPED, FulfilmentStatus.DELIVERED):
                self.require_not_blocked(BlockableStep.DISPATCH)
        self._move_to(self.status if keeps_status else OrderStatus(target.value))
        self.fulfilment_status = target
        self.expires_at = None
