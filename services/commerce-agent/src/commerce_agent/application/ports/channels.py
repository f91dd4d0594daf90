"""Ports for a channel's WhatsApp server, Meta's API, and the recovery of missed messages.

Those that reach a server are never called inside a transaction.
"""

from collections.abc import Mapping, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Any, Protocol

from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.channels.template import WhatsAppTemplate
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.ids import OrderId
from shared.channels.capabilities import ChannelKind
from shared.channels.events import MessageEvent
from shared.kernel.errors import Invalid, NotFound
from shared.kernel.ids import ChannelId, ConversationId, TenantId


class NoHistory(Invalid):
    code = "gap_repair_unavailable"
    message = "This channel's engine keeps no history, so missed messages cannot be recovered."


@dataclass(frozen=True, slots=True, kw_only=True)
class SessionState:
    """A session's status, as the server reports it."""

    status: str
    phone: str | None = None
    needs_configuration: bool = False
    """True if its events, its retries or another setting are not as the platform needs them."""
    serves_others: bool = False
    """True if it also sends its events to another program or shop."""
    lid: str | None = None
    """The number's own hidden address."""


class ChannelServer(Protocol):
    """One channel's session. Every method may raise ``Unavailable``."""

    @property
    def is_platform_server(self) -> bool:
        """True if this is WAHA_SERVER_URL."""
        ...

    async def state(self) -> SessionState: ...

    async def is_too_old(self) -> bool: ...

    async def restart(self) -> None:
        """Restart the session, with the configuration that it needs. It stays logged in."""
        ...

    async def configure(self) -> None:
        """Give the session the configuration that it needs. If it is running, it restarts."""
        ...

    async def start(self) -> None: ...

    async def stop(self) -> None:
        """Disconnect the session, also for the server's next start. It stays logged in."""
        ...

    async def unlink(self) -> None:
        """Unlink the phone, and delete the session."""
        ...

    async def set_presence(self, *, is_online: bool) -> None:
        """Go online or offline. The phone gets no notifications while the session is online."""
        ...

    async def address_of_lid(self, lid: str) -> str | None:
        """Resolve a hidden address to a phone address, or ``None`` if WhatsApp withholds it."""
        ...

    async def other_address(self, address: str) -> str | None:
        """Return the hidden address of a phone address, or the reverse, if the server knows it."""
        ...

    async def messages_between(
        self, chat: str, since: datetime, until: datetime
    ) -> Sequence[MessageEvent]:
        """List a chat's readable messages of that time, oldest first. Raises `NoHistory`."""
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


class AdImages(Protocol):
    async def fetch(self, channel: Channel, url: str) -> bytes:
        """Download the image of an ad that came on this channel. Raises `FileGone`."""
        ...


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


@dataclass(frozen=True, slots=True, kw_only=True)
class NumberCheck:
    """The result of testing a number's settings at Meta."""

    phone: str | None = None
    verified_name: str | None = None
    problem: str | None = None
    """A stable code, or ``None`` if the number can send and receive."""
    detail: str | None = None
    """Meta's explanation of the problem."""
    is_limited: bool = False
    """Meta lets the number send, but not without restrictions."""
    messaging_limit: int | None = None


class CloudNumbers(Protocol):
    """Every method raises ``Unavailable`` if Meta cannot be reached."""

    async def connect(self, tenant: Tenant, channel: Channel) -> NumberCheck:
        """Test the token, both ids and the app secret, and subscribe the app to the account."""
        ...

    async def read_health(self, tenant: Tenant, channel: Channel) -> NumberCheck:
        """Ask only whether the number can send, and for its limit. `connect` includes this."""
        ...

    async def register(self, tenant: Tenant, channel: Channel, pin: str) -> None:
        """Register the number for the Cloud API. Raises `MetaRefused`."""
        ...


class TemplateCatalog(Protocol):
    """Every method raises `MetaRefused` or `MetaUnavailable` if the call fails."""

    async def list(self, tenant: Tenant, channel: Channel) -> Sequence[WhatsAppTemplate]:
        """Fetch all of the number's templates, as new entities that are not stored."""
        ...

    async def submit(
        self, tenant: Tenant, channel: Channel, draft: WhatsAppTemplate
    ) -> WhatsAppTemplate:
        """Submit a template for review. Returns it with Meta's id, status and category."""
        ...

    async def delete(self, tenant: Tenant, channel: Channel, template: WhatsAppTemplate) -> None:
        """Delete one language of a template."""
        ...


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

    async def is_processed(self, channel_id: ChannelId, *, until: datetime) -> bool:
        """Check that what came until then, or from the history, is stored with its files."""
        ...

    async def unknown_ids(self, channel_id: ChannelId, native_ids: Sequence[str]) -> set[str]:
        """Return the WhatsApp ids that match no stored message and no send."""
        ...

    async def erased_at(self, addresses: Sequence[str]) -> datetime | None:
        """Return when a customer with one of these addresses was last erased."""
        ...

    async def chats_without_earlier(self, channel_id: ChannelId) -> list[ConversationId]:
        """List the chats that have messages, but whose earlier ones were never requested."""
        ...

    async def hidden_addresses(self, channel_id: ChannelId, *, limit: int) -> list[str]:
        """List the ``@lid`` addresses of this channel's customers with no known phone address."""
        ...


class RestoreGap(Protocol):
    async def covers(
        self, tenant_id: TenantId, order_id: OrderId, occasion: NotificationKind
    ) -> bool:
        """Check whether the event may have happened in the gap and is only being caught up with.

        If so, the old installation has probably told the customer already.
        """
        ...
