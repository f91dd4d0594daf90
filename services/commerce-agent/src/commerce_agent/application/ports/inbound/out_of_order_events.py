"""Port for out-of-order events, which arrive before the message that they refer to."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Literal, Protocol, TypeAlias

from shared.kernel.ids import ChannelId

OutOfOrderKind: TypeAlias = Literal["revoked", "edited", "ack", "reaction"]


@dataclass(frozen=True, slots=True, kw_only=True)
class OutOfOrderEvent:
    """An event about a message that has not arrived yet."""

    kind: OutOfOrderKind
    body: Mapping[str, Any]
    chat: str = ""
    """The originating chat, needed because senders choose message ids. Empty if unknown."""


class OutOfOrderEventStore(Protocol):
    """Events of one tenant that wait for their message."""

    async def alone(self, channel_id: ChannelId, native_id: str) -> None:
        """Lock this message id until the transaction ends, so that no concurrent `take` runs."""
        ...

    async def keep(self, channel_id: ChannelId, native_id: str, event: OutOfOrderEvent) -> None:
        """Store an event until its message arrives.

        The last one per kind and chat wins; of acks, the highest.
        """
        ...

    async def take(self, channel_id: ChannelId, native_id: str) -> list[OutOfOrderEvent]:
        """Remove and return a message's waiting events, excluding concurrent `alone` calls."""
        ...

    async def forget(self, channel_id: ChannelId, *, older_than: timedelta) -> None:
        """Delete events whose message never arrived."""
        ...
