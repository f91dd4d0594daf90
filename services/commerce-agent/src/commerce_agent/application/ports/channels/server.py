"""Port for querying a channel's WhatsApp server. Never called inside a transaction."""

from collections.abc import Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Protocol

from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant
from shared.kernel.errors import Invalid


class NoHistory(Invalid):
    code = "gap_repair_unavailable"
    message = "This channel's engine keeps no history, so missed messages cannot be recovered."


@dataclass(frozen=True, slots=True, kw_only=True)
class SessionState:
    """A session's status, as the server reports it."""

    status: str
    phone: str | None = None


class ChannelServer(Protocol):
    """One channel's session. Every method may raise ``Unavailable``."""

    async def state(self) -> SessionState: ...

    async def address_of_lid(self, lid: str) -> str | None:
        """Resolve a hidden address to a phone address, or ``None`` if WhatsApp withholds it."""
        ...

    async def chats_since(self, since: datetime) -> Sequence[str]:
        """List the one-to-one chats with activity since then. Raises `NoHistory`."""
        ...

    async def messages_since(self, chat: str, since: datetime) -> Sequence[dict[str, Any]]:
        """List a chat's raw WAHA message payloads, oldest first. Raises `NoHistory`."""
        ...


class ChannelServers(Protocol):
    """Opens the server of a channel."""

    def open(
        self, tenant: Tenant, channel: Channel
    ) -> AbstractAsyncContextManager[ChannelServer | None]:
        """Connect to the channel's server. Yields ``None`` for a simulated channel."""
        ...
