"""Port for the state of history backfill: the watermark, and which messages are stored."""

from collections.abc import Sequence
from datetime import datetime
from enum import StrEnum
from typing import Protocol

from shared.kernel.ids import ChannelId


class GapRepair(StrEnum):
    """The availability of history backfill on a channel."""

    UNKNOWN = "unknown"
    OK = "ok"
    UNAVAILABLE = "unavailable"
    """The engine keeps no history."""


class ChannelHistory(Protocol):
    """The backfill state of one tenant's channels."""

    async def watermark(self, channel_id: ChannelId) -> datetime | None:
        """Return the time up to which no message is missing, or ``None`` before the first run."""
        ...

    async def move_watermark(self, channel_id: ChannelId, to: datetime) -> None:
        """Advance the watermark. It never moves back."""
        ...

    async def set_gap_repair(self, channel_id: ChannelId, state: GapRepair) -> None: ...

    async def unknown_ids(self, channel_id: ChannelId, native_ids: Sequence[str]) -> set[str]:
        """Return the WhatsApp ids that match no stored message and no send."""
        ...

    async def hidden_addresses(self, channel_id: ChannelId, *, limit: int) -> list[str]:
        """List the ``@lid`` addresses of this channel's customers with no known phone address."""
        ...
