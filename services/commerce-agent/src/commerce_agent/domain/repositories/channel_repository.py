"""Repository interface for channels."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.entities.channels.channel import Channel
from shared.kernel.ids import ChannelId


class ChannelRepository(Protocol):
    """The channels of the unit of work's tenant."""

    async def get(self, channel_id: ChannelId) -> Channel:
        """Raises `ChannelNotFound`."""
        ...

    async def find(self, channel_id: ChannelId) -> Channel | None: ...

    async def all(self) -> Sequence[Channel]:
        """Return all channels, oldest first. A shop has only a few."""
        ...

    def add(self, channel: Channel) -> None:
        """Add a new channel. The commit may raise `ChannelNameTaken`."""
        ...
