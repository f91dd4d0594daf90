"""Port for downloading attachments from a channel. Never called inside a transaction."""

from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant
from shared.kernel.errors import NotFound


class FileGone(NotFound):
    code = "file_gone"
    message = "The file is no longer on the channel's server, or it is too large."


@dataclass(frozen=True, slots=True, kw_only=True)
class FileReference:
    """Identifies an attachment: its message, and the path that the server reported."""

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
