"""What has happened in a shop, in an order that never changes afterwards."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Protocol
from uuid import UUID

from commerce_agent.domain.value_objects.role import Viewer
from shared.kernel.ids import ConversationId, TenantId


@dataclass(frozen=True, slots=True)
class StreamCursor:
    """Between two events: nothing is ever put before it once it was passed."""

    tx: int
    id: UUID

    def __str__(self) -> str:
        return f"{self.tx}-{self.id}"

    @classmethod
    def read(cls, written: str) -> "StreamCursor":
        """Raises ValueError."""
        tx, _, event_id = written.partition("-")
        if not (tx.isascii() and tx.isdecimal() and len(tx) < 20):
            raise ValueError("no place in the stream")
        return cls(int(tx), UUID(event_id))


@dataclass(frozen=True, slots=True, kw_only=True)
class StreamEvent:
    """One event; ``place`` is the one behind it."""

    place: StreamCursor
    name: str
    body: Mapping[str, Any]
    occurred_at: datetime
    hidden: bool = False
    """It is about a conversation that the viewer does not see."""


class EventStream(Protocol):
    async def end(self, tenant_id: TenantId) -> StreamCursor:
        """Where what happens from now on will stand."""
        ...

    async def after(
        self, tenant_id: TenantId, place: StreamCursor, viewer: Viewer | None = None
    ) -> Sequence[StreamEvent]:
        """The next events, up to some hundred, in order."""
        ...

    async def is_seen(
        self, tenant_id: TenantId, conversation_id: ConversationId, viewer: Viewer | None
    ) -> bool:
        """Whether the viewer sees this conversation."""
        ...
