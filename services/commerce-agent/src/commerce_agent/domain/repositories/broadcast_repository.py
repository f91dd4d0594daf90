"""Repository interface for broadcasts."""

from typing import Protocol

from commerce_agent.domain.entities.broadcast import Broadcast
from commerce_agent.domain.value_objects.ids import BroadcastId
from shared.kernel.events import DomainEvent


class BroadcastRepository(Protocol):
    """One tenant's broadcasts."""

    async def get(self, broadcast_id: BroadcastId, /) -> Broadcast:
        """Lock and return a broadcast. Raises `BroadcastNotFound`."""
        ...

    async def has_earlier_running(self, broadcast: Broadcast) -> bool:
        """Check whether another broadcast of the same number has been running for longer."""
        ...

    def add(self, broadcast: Broadcast, /) -> None: ...

    async def remove(self, broadcast: Broadcast, /) -> None: ...

    async def flush(self) -> list[DomainEvent]: ...
