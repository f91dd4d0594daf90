"""Port for the webhook inbox: raw events, each of which is settled once."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Final, Protocol

from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import ChannelId, InboxId

ORIGIN_HEADER: Final = "x-origin"
GAP_REPAIR: Final = "gap-repair"
"""Marks an event that was backfilled from the channel's history instead of delivered."""


class InboxState(StrEnum):
    """The final state of an inbox event."""

    STORED = "stored"
    IGNORED = "ignored"
    PARKED = "parked"


@dataclass(frozen=True, slots=True, kw_only=True)
class ReceivedEvent:
    """A raw event, as it was received."""

    id: InboxId
    sequence: int
    """Orders events that have the same WhatsApp timestamp."""
    endpoint_id: ChannelId
    body: bytes
    headers: Mapping[str, str] = field(default_factory=dict)
    received_at: datetime
    is_settled: bool
    """True if it was already stored, ignored or parked."""
    source: str = "waha"

    @property
    def from_gap_repair(self) -> bool:
        return self.headers.get(ORIGIN_HEADER) == GAP_REPAIR


class Inbox(Protocol):
    """The inbox events of one tenant."""

    async def find(self, inbox_id: InboxId) -> ReceivedEvent | None: ...

    async def settle(self, inbox_id: InboxId, state: InboxState, reason: str | None = None) -> bool:
        """Set an event's final state. Returns ``False`` if it was already settled."""
        ...

    async def settle_with_commit(
        self, inbox_id: InboxId, state: InboxState, reason: str | None
    ) -> None:
        """Set an event's final state when the unit of work commits, unless it has one."""
        ...

    async def unsettled_of(self, customer_id: CustomerId) -> Sequence[tuple[str, bytes]]:
        """List source and body of the unsettled channel events that mention this customer."""
        ...

    async def put(self, endpoint_id: ChannelId, body: bytes) -> bool:
        """Insert a backfilled event with its task. Returns ``False`` if it exists already."""
        ...
