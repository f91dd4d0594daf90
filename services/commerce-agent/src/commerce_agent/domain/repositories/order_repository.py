"""Repository interface for orders."""

from collections.abc import Sequence
from datetime import datetime
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, VariantId
from shared.kernel.ids import ChannelId


class OrderRepository(Protocol):
    """The orders of the unit of work's tenant.

    Loading an order locks its row until the transaction ends. Lock order: conversation, order,
    variants by SKU, voucher, payment, ticket. A change locks its draft before the order that it
    replaces. A shipment or a return changes only under its order's lock.
    """

    async def get(self, order_id: OrderId) -> Order:
        """Raises `OrderNotFound`."""
        ...

    async def find(self, order_id: OrderId) -> Order | None: ...

    async def find_draft(self, customer_id: CustomerId) -> Order | None:
        """Return the customer's draft order. Concurrent calls serialize, so only one exists."""
        ...

    async def find_with_waiting_deal(self, customer_id: CustomerId) -> Order | None:
        """Return a basket or an order of the customer whose deal waits for staff."""
        ...

    async def count_holds(self, customer_id: CustomerId) -> int:
        """Count the customer's unpaid orders that reserve stock."""
        ...

    async def is_replaced(self, order: Order) -> bool:
        """Check whether a change of the order was placed. The caller holds the order's lock."""
        ...

    async def has_waiting_correction(self, customer_id: CustomerId) -> bool:
        """Check, without a lock, whether the basket is a correction that waits for staff."""
        ...

    async def change_awaits_approval_since(self, order: Order) -> datetime | None:
        """Return since when a change of the order waits for staff, if it does. Locks nothing."""
        ...

    async def channels_with_staff_message(
        self, order: Order, *, since: datetime
    ) -> list[ChannelId]:
        """List the channels on which a person has since written to the customer. Locks nothing."""
        ...

    async def heard_until(self, order: Order) -> datetime | None:
        """Return the earliest ``heard_until`` of the active numbers that the order has a chat on.

        Its chats are the customer's latest one, and those with a message since it was begun.
        """
        ...

    async def unpaid_on_channel(self, channel_id: ChannelId) -> list[OrderId]:
        """List the confirmed orders with a deadline or due date and such a chat, in lock order."""
        ...

    async def feed_failing_since(self, order: Order) -> datetime | None:
        """Return since when the bank feed fails, for a transfer order that has a chat."""
        ...

    async def unpaid_chat_transfers(self) -> list[OrderId]:
        """List the confirmed transfer orders that have a chat, in lock order."""
        ...

    async def is_ordered_again(self, order: Order) -> bool:
        """Check for an order placed since this one expired, or a newer one of the same product."""
        ...

    async def transfer_totals(
        self, amounts: range, *, for_order: Order, since: datetime | None = None
    ) -> set[int]:
        """Return those of the amounts that other unpaid transfer and QRIS orders may be paid with.

        These are an order's next payment, all that is outstanding, and the rest after its deposit.
        The order that ``for_order`` replaces does not count. With ``since``, totals that may still
        be transferred do: those of recently expired orders, and of other customers' recent baskets
        and cancelled orders. Callers are serialized until they commit, so two cannot take the same
        free amount.
        """
        ...

    async def taken_amounts(
        self, ranges: Sequence[range], *, for_order: Order, since: datetime, paid_since: datetime
    ) -> dict[int, datetime | None]:
        """Return the `transfer_totals` of all ranges, and their amounts that were paid recently.

        An amount that is only paid has the time of its last recorded payment. One that an order
        may still be paid with has ``None``.
        """
        ...

    async def awaiting_proof(self, customer_id: CustomerId, *, since: datetime) -> list[Order]:
        """Return the customer's orders that accept a proof.

        Those that were replaced, or that expired before ``since``, are left out.
        """
        ...

    async def next_number(self, month: str) -> int:
        """Allocate the next order number of a month (``yymm``), from 1. The commit consumes it."""
        ...

    async def lock_numbers(self) -> None:
        """Take the lock of `next_number` early, for a caller that moves stock before it."""
        ...

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None:
        """Move all orders from ``source`` to ``target``, for a customer merge.

        The two must have at most one draft between them, and no unwritten changes.
        """
        ...

    async def save_version(self, order_id: OrderId) -> UUID:
        """Keep a copy of an order as it is stored, and return the copy's id."""
        ...

    async def drop_versions(self, order_id: OrderId) -> None:
        """Delete an order's copies, so that no undo returns to one."""
        ...

    async def ids_with_sibling(self, variant_id: VariantId, since: datetime) -> Sequence[OrderId]:
        """Return the orders, changed since then, that have only other variants of its product."""
        ...

    async def delivery_times(self, order_id: OrderId) -> Sequence[datetime]:
        """Return each time that it was shipped or delivered, oldest first, undone ones included."""
        ...

    async def find_version(self, version_id: UUID) -> Order | None:
        """Read such a copy, unless its customer has been erased."""
        ...

    def add(self, order: Order) -> None:
        """Add a new order."""
        ...
