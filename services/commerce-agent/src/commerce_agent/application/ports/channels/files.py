"""Port for downloading attachments from a channel. Never called inside a transaction."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.entities.channel import Channel, ChannelKind
from commerce_agent.domain.entities.tenant import Tenant
from shared.kernel.errors import NotFound


class FileGone(NotFound):
    code = "file_gone"
    message = "The file is no longer on the channel's server, or it is too large."


@dataclass(frozen=True, slots=True, kw_only=True)
class FileReference:
    """Identifies an attachment: its message, and the path or media id that the server reported."""

    chat: str
    native_id: str
    from_me: bool
    path: str | None


class ChannelFiles(Protocol):
    async def fetch(self, tenant: Tenant, channel: Channel, wanted: FileReference) -> bytes:
        """Download the file.

        Raises:
            FileGone: the failure is permanent.
            Unavailable: the failure is temporary.
        """
        ...


@dataclass(frozen=True, slots=True)
class ChannelFilesByKind:
    """A `ChannelFiles` that delegates to the adapter of the channel's kind."""

    adapters: Mapping[ChannelKind, ChannelFiles]

    async def fetch(self, tenant: Tenant, channel: Channel, wanted: FileReference) -> bytes:
        return await self.adapters[channel.kind].fetch(tenant, channel, wanted)
