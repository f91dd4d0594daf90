"""The files of a chat, where its channel keeps them: never asked for inside a transaction."""

from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant
from shared.kernel.errors import NotFound


class FileGone(NotFound):
    """The channel's server has this file no more, or it is larger than we take."""

    code = "file_gone"
    message = "The channel's server has this file no more, or it is larger than we take."


@dataclass(frozen=True, slots=True, kw_only=True)
class FileReference:
    """Of which message, and where the server said that it lies."""

    chat: str
    native_id: str
    from_me: bool
    path: str | None


class ChannelFiles(Protocol):
    async def fetch(self, tenant: Tenant, channel: Channel, wanted: FileReference) -> bytes:
        """Its bytes.

        Raises:
            FileGone: asking again is of no use.
            Unavailable: it is.
        """
        ...
