"""The messenger's ports: channels and the repository of outgoing messages."""

from collections.abc import Collection
from datetime import datetime, timedelta
from typing import Protocol

from messenger.domain import ClaimResult, OutgoingMessage, SendState
from shared.kernel.ids import ChannelId, SendId, TenantId
from shared.kernel.tasks import Claim


class Channel(Protocol):
    """A WhatsApp number or the simulator.

    Every method may raise these errors of `shared.channels.errors`: ``NotSent`` (no effect,
    retryable), ``SendRefused`` (no effect, permanent) or ``SendUnknown`` (unknown outcome). What a
    channel supports is declared in `shared.channels.capabilities`.
    """

    state: str
    """The value of ``channels.state`` when the channel was loaded."""

    async def ready(self) -> None:
        """Check that the number is connected. Raises `SessionNotReady`."""
        ...

    async def mark_read(self, send: OutgoingMessage) -> None:
        """Send read receipts for the customer's messages."""
        ...

    async def typing(self, send: OutgoingMessage, *, on: bool) -> None: ...

    async def reserve_id(self, send: OutgoingMessage) -> str | None:
        """Reserve the message's native (WhatsApp) id before sending, if the channel can."""
        ...

    async def send(self, send: OutgoingMessage, reserved_id: str | None) -> str | None:
        """Send the message and return its native id, or ``None`` if the channel gave none."""
        ...

    async def leave_chat(self, send: OutgoingMessage) -> None:
        """Restore the unread mark and go offline after a send. It raises nothing."""
        ...

    async def send_alert(self, chat: str, text: str) -> None:
        """Send a text that belongs to no conversation."""
        ...

    async def find(
        self, send: OutgoingMessage, since: datetime, taken: Collection[str]
    ) -> str | None:
        """Search the chat history for the message and return its native id, or ``None``.

        ``taken`` holds the ids of other messages, which must not match even if the text is equal.

        Raises:
            Unavailable: the server cannot be reached.
        """
        ...


class Channels(Protocol):
    """Opens channels and caches them for a few seconds."""

    async def open(self, tenant_id: TenantId, channel_id: ChannelId) -> Channel:
        """Return the channel. Raises `ChannelClosed` if it is deactivated."""
        ...

    def forget(self, channel_id: ChannelId) -> None:
        """Remove the channel from the cache."""
        ...


class SendRepository(Protocol):
    """The repository of outgoing messages. Each method is one tenant transaction.

    Methods that take a queue claim and end a message also delete its queue task and record an
    event. They return ``False``, and change nothing, if the message's state has since changed.
    """

    async def load(self, tenant_id: TenantId, send_id: SendId) -> OutgoingMessage | None: ...

    async def fail_too_old(self, send: OutgoingMessage) -> None:
        """Fail the messages of this one's chat that have waited too long. Their tasks stay."""
        ...

    async def request_check(self, send: OutgoingMessage) -> bool:
        """Have an order's notice checked if it may be outdated, and return whether it may be."""
        ...

    async def take_slot(self, send: OutgoingMessage, gap: timedelta) -> timedelta:
        """Reserve a slot in the channel's rate limit and return the time until it is due."""
        ...

    async def save_reserved_id(self, send: OutgoingMessage, native_id: str) -> str:
        """Commit the reserved id before it is used. Return the stored id, which may be older."""
        ...

    async def claim(self, claim: Claim, send: OutgoingMessage) -> ClaimResult:
        """Claim the message with the SQL function ``claim_send``, in its own transaction."""
        ...

    async def take_back(self, claim: Claim, send: OutgoingMessage) -> None:
        """Undo a claim whose commit is uncertain and after which nothing was sent.

        Does nothing if the claim was not committed or the queue lease was lost.
        """
        ...

    async def finish(self, claim: Claim) -> None:
        """Delete the queue task of a message that is finished or deleted."""
        ...

    async def end(
        self,
        claim: Claim,
        send: OutgoingMessage,
        number: int,
        state: SendState,
        *,
        native_id: str | None = None,
        error_code: str | None = None,
        error_detail: str | None = None,
    ) -> bool:
        """Mark the message ``sent`` or ``failed``, if claim ``number`` is still current."""
        ...

    async def mark_unknown(self, send: OutgoingMessage, number: int, error_detail: str) -> bool:
        """Record that the outcome of claim ``number`` is unknown."""
        ...

    async def put_back(
        self, send: OutgoingMessage, number: int, error_code: str, *, resend: bool = False
    ) -> bool:
        """Make the message pending again, because it was not sent or (``resend``) is repeated."""
        ...

    async def other_native_ids(self, send: OutgoingMessage) -> set[str]:
        """Return the native ids of the chat's other outgoing messages, including typed ones."""
        ...

    async def report_state(
        self,
        send: OutgoingMessage,
        state: str,
        problem: str | None = None,
        *,
        detail: str | None = None,
        only_templates: bool = False,
    ) -> bool:
        """Store the channel's connection state, and return ``False`` if it is unchanged.

        A channel with a history gets a backfill when it reconnects, and a session whose sends fail
        gets a check.
        """
        ...
