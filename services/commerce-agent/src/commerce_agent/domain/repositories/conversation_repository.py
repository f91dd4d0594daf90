"""Repository interfaces for conversations, their worker leases and their notes."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.note import Note
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, UserId
from shared.kernel.events import DomainEvent
from shared.kernel.ids import ChannelId, ConversationId


@dataclass(frozen=True, slots=True, kw_only=True)
class Lease:
    """A worker's lease on a conversation. ``epoch`` is a fencing token: older ones cannot write."""

    conversation_id: ConversationId
    worker: UUID
    epoch: int


@dataclass(frozen=True, slots=True)
class LeaseTaken:
    """Another worker holds the lease until ``until``, unless it renews it."""

    until: datetime


@dataclass(frozen=True, slots=True)
class ReplyCommitContext:
    """The conversation and the current time at the start of a reply's commit."""

    conversation: Conversation
    now: datetime
    inbox_is_behind: bool = False
    """True if the tenant has accepted webhook events that are not processed yet."""


class ConversationRepository(Protocol):
    """The conversations of one tenant.

    Every load locks the row (``FOR NO KEY UPDATE``), and this must be a transaction's first lock.
    It serializes message storage, reply commits, takeovers, merges and the messenger's claims.
    """

    async def get(self, conversation_id: ConversationId) -> Conversation:
        """Lock and load. Raises `ConversationNotFound`."""
        ...

    async def find(self, conversation_id: ConversationId) -> Conversation | None:
        """Lock and load, or return ``None``."""
        ...

    async def create(
        self, channel_id: ChannelId, customer_id: CustomerId, *, address: str
    ) -> Conversation | None:
        """Create and lock the customer's conversation, or return ``None`` if there is one."""
        ...

    async def find_by_order(self, order_id: OrderId) -> Conversation | None:
        """Lock and return the latest of the conversations that reach the order's customer."""
        ...

    async def of_customers(self, customer_ids: Sequence[CustomerId]) -> list[Conversation]:
        """Lock and return their conversations. Raises `ConversationNotFound` for a hidden one."""
        ...

    async def merge(self, *, source: Conversation, target: Conversation) -> list[DomainEvent]:
        """Move all of ``source`` into ``target``, delete it and return its pending events."""
        ...

    async def follow_orders(self, customer_id: CustomerId) -> list[ConversationId]:
        """Update the state of the customer's conversations to match their basket and orders.

        Never waits for a lock, so it may be called while an order is locked. Returns the
        conversations that are left to a task: one that another transaction holds and that still
        has to be moved, and one with a proposed order or payment.
        """
        ...

    async def ids_with_pending_reply(self) -> list[ConversationId]:
        """List the conversations in which the AI is about to reply or its reply is still queued."""
        ...

    async def ids_following_mode(self, channel_id: ChannelId) -> list[ConversationId]:
        """Return a number's assisted and recent chats. The others follow at their next message."""
        ...

    async def ids_waiting_for_mode(self) -> list[ConversationId]:
        """Return the conversations that their mode has paused."""
        ...

    async def ids_waiting_for_shop_resume(self) -> list[ConversationId]:
        """List the conversations that the shop's pause took from the AI, longest wait first."""
        ...

    async def ids_of_member(self, member_id: UserId) -> list[ConversationId]:
        """List the conversations that a member is assigned to or participates in."""
        ...

    async def is_simulated(self, customer_id: CustomerId) -> bool:
        """Check that the customer has written, and through the simulator only. Takes no lock."""
        ...

    async def is_test_customer(self, customer_id: CustomerId) -> bool:
        """Check that the customer has written, and through test channels only. Takes no lock."""
        ...

    async def names_real_customer(self, addresses: Sequence[str]) -> bool:
        """Check whether these are a real customer's, whom no simulator may use. Takes no lock."""
        ...

    async def open(
        self, channel_id: ChannelId, customer_id: CustomerId, *, address: str
    ) -> Conversation:
        """Lock and return the customer's conversation on this channel, creating it if needed."""
        ...

    async def take_lease(
        self, conversation_id: ConversationId, *, worker: UUID, for_: timedelta
    ) -> Lease | LeaseTaken | None:
        """Acquire the lease if it is free and load the conversation; ``None`` if not found."""
        ...

    async def renew_leases(
        self, leases: Collection[Lease], *, for_: timedelta
    ) -> Collection[Lease]:
        """Extend the leases and return those still held. Locked rows are skipped, not awaited."""
        ...

    async def release_lease(self, lease: Lease) -> None:
        """Release the lease if it is still held."""
        ...

    async def begin_commit(
        self, lease: Lease, *, owner_epoch: int, inbound_seq: int | None
    ) -> ReplyCommitContext | None:
        """Start a reply's commit with one conditional UPDATE, which also releases the lease.

        An ``inbound_seq`` of ``None`` is left out of the condition. Returns ``None``, with nothing
        changed, if the condition fails.
        """
        ...

    async def flush(self) -> list[DomainEvent]:
        """Write pending changes and return the recorded events."""
        ...


class NoteRepository(Protocol):
    def add(self, note: Note) -> None:
        """Add a new note."""
        ...
