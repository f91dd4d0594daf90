"""Read interface for a tenant's domain events, in a stable order."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Protocol
from uuid import UUID

from commerce_agent.domain.value_objects.tenants.role import Viewer
from shared.kernel.ids import ConversationId, TenantId


@dataclass(frozen=True, slots=True)
class StreamCursor:
    """A position in the stream. No event is ever inserted before a position that was read."""

    tx: int
    id: UUID

    def __str__(self) -> str:
        return f"{self.tx}-{self.id}"

    @classmethod
    def read(cls, written: str) -> StreamCursor:
        """Parse a cursor's string form. Raises `ValueError`."""
        tx, _, event_id = written.partition("-")
        if not (tx.isascii() and tx.isdecimal() and len(tx) < 20):
            raise ValueError("invalid stream cursor")
        return cls(int(tx), UUID(event_id))


@dataclass(frozen=True, slots=True, kw_only=True)
class StreamEvent:
    """One event; ``place`` is the cursor after it."""

    place: StreamCursor
    name: str
    body: Mapping[str, Any]
    occurred_at: datetime
    hidden: bool = False
    """True if it concerns a conversation that the viewer may not see."""


class EventStream(Protocol):
    async def end(self, tenant_id: TenantId) -> StreamCursor:
        """Return the cursor at the current end of the stream."""
        ...

    async def after(
        self, tenant_id: TenantId, place: StreamCursor, viewer: Viewer | None = None
    ) -> Sequence[StreamEvent]:
        """Return the next batch of events after ``place``, in order."""
        ...

    async def is_visible(
        self, tenant_id: TenantId, conversation_id: ConversationId, viewer: Viewer | None
    ) -> bool:
        """Check whether the viewer may see this conversation."""
        ...
