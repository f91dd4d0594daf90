"""A recorded sale whose goods leave without packing, so that staff say so afterwards."""

from dataclasses import field
from datetime import date, datetime, timedelta, tzinfo
from uuid import UUID

from commerce_agent.domain.entities.orders.fulfilment import Fulfilment
from commerce_agent.domain.value_objects.order_status import IN_PROGRESS_STATUSES, FulfilmentStatus
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind


class UnconfirmedDelivery(Fulfilment):
    """The part of `Order` that holds what is known of a delivery before staff confirm it."""

    hand_over_proposed_at: datetime | None = None
    """The time of a message which shows that the customer has the goods of a recorded sale."""
    hand_over_message_id: UUID | None = None
    """That message. It stays when staff decline, so that it is not proposed again."""
    hand_over_declined_at: datetime | None = None
    """When staff last said that they still have the goods."""
    left_by: datetime | None = field(default=None, init=False)
    """While staff record that the goods have left: by when they had. It is not stored."""

    @property
    def is_packed(self) -> bool:
        """True if its kind is packed, or staff have begun to pack it or booked a courier."""
        is_begun = self.fulfilment_status is not FulfilmentStatus.UNFULFILLED
        return self.kind.rules.is_packed or is_begun

    @property
    def awaits_delivery(self) -> bool:
        """True for a recorded sale that is not known to be with its customer, and can get there."""
        is_ending = self.called_off is not None and not self.status.is_paid
        is_open = self.status in IN_PROGRESS_STATUSES and not is_ending
        is_delivered = self.fulfilment_status is FulfilmentStatus.DELIVERED
        return self.kind is SaleKind.RECORDED and is_open and not is_delivered

    @property
    def may_have_left(self) -> bool:
        """True for a recorded sale that is not marked as sent. Staff often mark it afterwards."""
        return self.kind is SaleKind.RECORDED and not self.fulfilment_status.is_dispatched

    @property
    def is_delivery_proposed(self) -> bool:
        return self.hand_over_proposed_at is not None

    @property
    def is_delivery_declined(self) -> bool:
        """True if the last that is known of the goods is that staff still have them."""
        return self.hand_over_declined_at is not None and not self.is_delivery_proposed

    @property
    def sale_time(self) -> datetime:
        """The time that gives a recorded sale its day: as scheduled, when ready, or as agreed."""
        return self._planned_for or self.confirmed_at or self.created_at

    @property
    def is_due_on_delivery(self) -> bool:
        """True if the rest is due only because the goods are, and not on a day that was agreed."""
        return self.due_at not in (None, self.agreed_due_at) and self.due_at == self._planned_for

    @property
    def _planned_for(self) -> datetime | None:
        scheduled_for = self.delivery.scheduled_for if self.delivery else None
        return scheduled_for or (self.ready.starts_at if self.ready else None)

    @property
    def delivery_gives_credit(self) -> bool:
        """True if the goods are unpaid and in the shop, and staff have given no credit."""
        is_unpaid = not self.status.is_paid and self.outstanding.amount > 0
        return is_unpaid and self.is_in_shop and not self.collect_later

    def is_late(self, now: datetime) -> bool:
        """Check whether it is overdue to be packed or sent."""
        return self.is_packed and self.due_date is not None and self.due_date.is_overdue(now)

    def work_day(self, now: datetime, zone: tzinfo) -> date:
        """Return the day on which it is shown. A sale that is not packed stays on its own."""
        if not self.is_packed:
            return self.sale_time.astimezone(zone).date()
        return self.due_date.work_day(now, zone) if self.due_date else now.astimezone(zone).date()

    def note_goods_left(self, *, by: datetime) -> None:
        self.left_by = by

    def note_no_courier(self) -> None:
        """Note that the goods left without a courier, so that the customer pays the shop."""
        if self.payment_method is not None:
            self.payment_method = self.payment_method.without_courier

    def give_credit_on_delivery(self, *, at: datetime, term: timedelta | None, actor: str) -> None:
        """Let what is unpaid become a debt, due on the day that was agreed or after ``term``."""
        self._move_to(self.status)  # the order falls due in this step, before its goods leave
        if self.is_due_on_delivery:
            self.due_at = None
        self.allow_collect_later(at=at, term=term, actor=actor)
        if self.due_at is not None and self.due_at <= at:
            self.rest_asked_at = at  # or else the delivery would send a reminder

    def propose_delivery(self, message_id: UUID, *, at: datetime) -> None:
        """Note a message that shows the delivery. One that staff have overruled is ignored."""
        declined_at = self.hand_over_declined_at
        is_older = declined_at is not None and at <= declined_at
        is_overruled = is_older or message_id == self.hand_over_message_id
        if self.awaits_delivery and not (self.is_delivery_proposed or is_overruled):
            self.hand_over_proposed_at = at
            self.hand_over_message_id = message_id

    def decline_delivery(self, *, at: datetime) -> None:
        """Note that staff still have the goods."""
        self.hand_over_proposed_at = None
        self.hand_over_declined_at = at
