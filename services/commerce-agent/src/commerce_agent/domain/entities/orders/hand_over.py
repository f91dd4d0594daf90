"""A recorded sale whose goods leave without packing, so that staff say so afterwards."""

from datetime import datetime
from uuid import UUID

from commerce_agent.domain.entities.orders.fulfilment import Fulfilment
from commerce_agent.domain.value_objects.order_status import IN_PROGRESS_STATUSES, FulfilmentStatus
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind


class HandOver(Fulfilment):
    """The part of `Order` that holds what is known of a hand-over before staff confirm it."""

    @property
    def is_packed(self) -> bool:
        """True if its kind is packed, or staff have begun to pack it or booked a courier."""
        is_begun = self.fulfilment_status is not FulfilmentStatus.UNFULFILLED
        return self.kind.rules.is_packed or is_begun

    @property
    def awaits_hand_over(self) -> bool:
        """True for a recorded sale that is not known to be with its customer, and can get there."""
        is_ending = self.called_off is not None and not self.status.is_paid
        is_open = self.status in IN_PROGRESS_STATUSES and not is_ending
        is_delivered = self.fulfilment_status is FulfilmentStatus.DELIVERED
        return self.kind is SaleKind.RECORDED and is_open and not is_delivered

    @property
    def is_hand_over_proposed(self) -> bool:
        return self.hand_over_proposed_at is not None

    @property
    def hand_over_gives_credit(self) -> bool:
        """True if the goods are unpaid and in the shop, and nobody has let them leave so."""
        is_unpaid = not self.status.is_paid and self.outstanding.amount > 0
        return is_unpaid and self.is_in_shop and not self.collect_later

    def propose_hand_over(self, message_id: UUID, *, at: datetime) -> None:
        """Note a message that shows the hand-over. One that staff have overruled is ignored."""
        declined_at = self.hand_over_declined_at
        is_older = declined_at is not None and at <= declined_at
        is_overruled = is_older or message_id == self.hand_over_message_id
        if self.awaits_hand_over and not (self.is_hand_over_proposed or is_overruled):
            self.hand_over_proposed_at = at
            self.hand_over_message_id = message_id

    def decline_hand_over(self, *, at: datetime) -> None:
        """Note that staff still have the goods."""
        self.hand_over_proposed_at = None
        self.hand_over_declined_at = at
