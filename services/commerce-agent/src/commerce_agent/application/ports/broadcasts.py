"""Port for choosing a broadcast's recipients and tracking who has been released to the outbox."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from commerce_agent.domain.entities.broadcast import Broadcast
from commerce_agent.domain.services.broadcasts.limits import Allowance, Health, Reach
from commerce_agent.domain.value_objects.audience import Audience
from commerce_agent.domain.value_objects.ids import BroadcastId, CustomerId
from shared.kernel.ids import ChannelId, ConversationId, SendId


@dataclass(frozen=True, slots=True, kw_only=True)
class AudienceCount:
    """How many customers match an audience, and how many of them would receive a broadcast."""

    matching: int
    without_consent: int
    """They have not agreed to marketing, have opted out or are blocked."""
    unreachable: int
    """They have agreed, but this message cannot reach them on this number."""
    recipients: int


@dataclass(frozen=True, slots=True, kw_only=True)
class WaitingRecipient:
    customer_id: CustomerId
    conversation_id: ConversationId | None
    """Their chat on the broadcast's number, if they have one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelLoad:
    """The broadcast messages of one number."""

    in_flight: int
    """Queued or being sent."""
    sent_today: int
    """Including those in flight and those that may have been sent."""
    is_inbox_behind: bool
    """The shop's webhooks are waiting to be processed. One of them may be a question or a STOP."""


class BroadcastRecipients(Protocol):
    """One tenant's recipients. Callers hold the broadcast's lock when they write."""

    async def count(self, channel_id: ChannelId, audience: Audience, reach: Reach) -> AudienceCount:
        """Count the audience as it is now."""
        ...

    async def find_sample(
        self, channel_id: ChannelId, audience: Audience, reach: Reach
    ) -> CustomerId | None:
        """Find one recipient, for a preview."""
        ...

    async def add_audience(self, broadcast: Broadcast, reach: Reach) -> None:
        """Store the customers that `count` calls recipients as the broadcast's recipients."""
        ...

    async def waiting(
        self, broadcast: Broadcast, *, limit: int, only_free: bool = False
    ) -> Sequence[WaitingRecipient]:
        """List recipients who have been neither released nor skipped.

        With ``only_free``, list those whose message would use none of the messaging limit.
        """
        ...

    async def count_use(self, allowance: Allowance) -> Allowance:
        """Return the allowance with what the shop's Cloud API numbers have used of it."""
        ...

    async def release(
        self, broadcast_id: BroadcastId, customer_id: CustomerId, send_id: SendId
    ) -> None:
        """Link a recipient to their message, whose state is their outcome from now on."""
        ...

    async def skip(
        self, broadcast_id: BroadcastId, customer_id: CustomerId, reason: str
    ) -> None: ...

    async def withdraw(self, broadcast_id: BroadcastId) -> None:
        """Cancel the messages that are still queued. Their recipients wait again."""
        ...

    async def skip_waiting(self, broadcast_id: BroadcastId, reason: str) -> None: ...

    async def is_unfinished(self, broadcast_id: BroadcastId) -> bool:
        """Check whether a recipient waits, or has a message without a final outcome."""
        ...

    async def health(self, broadcast: Broadcast) -> Health: ...

    async def load(self, channel_id: ChannelId, *, day_began_at: datetime | None) -> ChannelLoad:
        """Count a number's broadcast messages; those of today only if ``day_began_at`` is given."""
        ...

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None:
        """Move a merged customer's entries, so that one person gets a broadcast at most once."""
        ...
