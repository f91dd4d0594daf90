"""Domain events of broadcasts."""

from commerce_agent.domain.value_objects.ids import BroadcastId
from shared.kernel.events import DomainEvent


class BroadcastMoved(DomainEvent):
    """A broadcast has a new status. ``reason`` says why it was paused."""

    name = "broadcast.moved"

    broadcast_id: BroadcastId
    status: str
    reason: str | None = None
