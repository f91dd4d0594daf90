"""The goods of an order, from preparation to delivery."""

from datetime import datetime

from commerce_agent.domain.entities.orders.errors import (
    IllegalOrderTransition,
    RestUnpaid,
)
from commerce_agent.domain.entities.orders.settlement import Settlement
from commerce_agent.domain.events.order_events import (
    OrderDelivered,
    OrderPrepared,
    OrderReturned,
    OrderShipped,
    OrderTrackingSet,
)
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail


class Fulfilment(Settlement):
    """The part of `Order` that moves its goods, as far as its payment allows."""

    @property
    def is_collected_by_courier(self) -> bool:
        """True for a COD order that has left the shop."""
        return self.payment_method is PaymentMethod.COD and self.fulfilment_status.is_dispatched

    @property
    def is_free_and_in_shop(self) -> bool:
        """True for an order that counts as paid because its total is zero, until it is shipped."""
        return self.status in (OrderStatus.PAID, OrderStatus.PROCESSING) and not self.total.amount

    def prepare(self, *, at: datetime) -> None:
        """Mark the order as processing. Raises `IllegalOrderTransition`."""
        self._fulfil(FulfilmentStatus.PROCESSING)
        self._record(OrderPrepared(**self._event_fields(at), number=self.number or ""))

    def ship(self, *, tracking: str = "", at: datetime) -> None:
        """Mark the order as shipped. Without ``tracking``, it keeps the number that it has.

        Raises `IllegalOrderTransition`, `BadText`.
        """
        cleaned_tracking = optional_line(tracking, field="tracking", longest=limits.TRACKING_NUMBER)
        self._fulfil(FulfilmentStatus.SHIPPED)
        self.tracking = cleaned_tracking or self.tracking
        self._record(
            OrderShipped(**self._event_fields(at), number=self.number or "", tracking=self.tracking)
        )

    def set_tracking(self, tracking: str, *, at: datetime) -> None:
        """Set or clear the tracking number, before or after shipping. Raises `BadText`."""
        cleaned = optional_line(tracking, field="tracking", longest=limits.TRACKING_NUMBER)
        if cleaned != self.tracking:
            self.tracking = cleaned
            self._record(
                OrderTrackingSet(
                    **self._event_fields(at),
                    number=self.number or "",
                    is_shipped=self.fulfilment_status.is_dispatched,
                )
            )

    def deliver(self, *, at: datetime) -> None:
        """Mark the order as delivered. Raises `IllegalOrderTransition`."""
        self._fulfil(FulfilmentStatus.DELIVERED)
        self._record(OrderDelivered(**self._event_fields(at), number=self.number or ""))

    def take_back(self, *, at: datetime) -> None:
        """Record that an unpaid parcel came back. Raises `IllegalOrderTransition`."""
        if not self.runs_unpaid or self.called_off is not None:
            raise IllegalOrderTransition(
                "only an unpaid cash or COD order can be returned", status=self.status.value
            )
        self._fulfil(FulfilmentStatus.RETURNED)
        self._record(OrderReturned(**self._event_fields(at), number=self.number or ""))

    def _needs_payment_for(self, target: FulfilmentStatus) -> bool:
        """Check whether the goods would leave the shop unpaid. Ready for pick-up is not gone."""
        if self.is_paid_at_hand_over or self.collect_later:
            return False
        dispatched = FulfilmentStatus.DELIVERED if self.is_pick_up else FulfilmentStatus.SHIPPED
        return target is dispatched

    def _fulfil(self, target: FulfilmentStatus) -> None:
        """Advance the fulfilment. An unpaid order keeps its status and stops expiring."""
        if not self.runs_unpaid or self.called_off is not None:
            self._require_transition(OrderStatus(target.value))
            self.status = OrderStatus(target.value)
        elif not self.fulfilment_status.can_transition_to(target):
            raise IllegalOrderTransition(
                Detail(
                    "an order that is %(status)s cannot become %(target)s",
                    status=self.fulfilment_status.value,
                    target=target.value,
                ),
                status=self.fulfilment_status.value,
                target=target.value,
            )
        elif self._needs_payment_for(target):
            raise RestUnpaid(due=self.amount_due.amount)
        self.fulfilment_status, self.expires_at = target, None
