"""Where an order's goods are, whether or not the order is paid."""

from enum import StrEnum


class FulfilmentStatus(StrEnum):
    """An order's fulfilment. Once the order is paid, its `OrderStatus` follows it."""

    UNFULFILLED = "unfulfilled"
    PROCESSING = "processing"
    SHIPPED = "shipped"
    """On its way, or ready for pick-up."""
    DELIVERED = "delivered"
    RETURNED = "returned"
    """Refused or never collected, and back in stock."""

    def can_transition_to(self, target: "FulfilmentStatus") -> bool:
        return target in _NEXT.get(self, ())

    @property
    def is_dispatched(self) -> bool:
        """True once the goods have left the stock, also if they came back."""
        return self not in (FulfilmentStatus.UNFULFILLED, FulfilmentStatus.PROCESSING)


_NEXT = {
    FulfilmentStatus.UNFULFILLED: (FulfilmentStatus.PROCESSING, FulfilmentStatus.SHIPPED),
    FulfilmentStatus.PROCESSING: (FulfilmentStatus.SHIPPED,),
    FulfilmentStatus.SHIPPED: (FulfilmentStatus.DELIVERED, FulfilmentStatus.RETURNED),
    # Otherwise a hand-over that was recorded by mistake could never be undone.
    FulfilmentStatus.DELIVERED: (FulfilmentStatus.RETURNED,),
}
