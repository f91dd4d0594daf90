"""Domain events of broadcasts."""

from dataclasses import dataclass
from typing import ClassVar

from commerce_agent.domain.value_objects.ids import BroadcastId
from shared.kernel.events import DomainEvent


@dataclass(frozen=True, kw_only=True, slots=True)
class BroadcastMoved(DomainEvent):
    """A broadcast has a new status. ``reason`` says why it was paused."""

    name: ClassVar[str] = "broadcast.moved"

    broadcast_id: BroadcastId
    status: str
    reason: str | None = None
