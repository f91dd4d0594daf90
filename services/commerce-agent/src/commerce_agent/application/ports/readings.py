"""Ports of a reading, in which the agent reads a chat and makes proposals."""

from collections.abc import Collection, Mapping, Sequence, Set
from dataclasses import dataclass, field
from datetime import datetime
from enum import IntEnum
from typing import Protocol
from uuid import UUID

from commerce_agent.application.ports.turns.shop_agent import CustomerMessageStep, Turn
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.content import ProposalContent
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.entities.supplier_debt import SupplierDebt
from commerce_agent.domain.services.proposals.transcript import (
    LineFile,
    TranscriptLine,
    UnreadReason,
)
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, ProposalId, TicketId
from commerce_agent.domain.value_objects.replies import TurnFacts
from shared.kernel.errors import Conflict
from shared.kernel.ids import ConversationId


class ReadingFailed(Conflict):
    code = "reading_failed"
    message = "The AI model gave no usable result for this chat."


class PurchaseSign(IntEnum):
    """How far the stored facts show that a customer has gone."""

    NONE = 0
    LOOKED = 1
    """A product was shown or named, or the shop knows her address."""
    BUYING = 2
    """There is a basket, a pin, or a number that may be a quantity or part of an address."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Ending:
    """The last messages of a chat that the AI answered, which follow the customer's last order."""

    lines: Sequence[TranscriptLine]
    sign: PurchaseSign


@dataclass(frozen=True, slots=True, kw_only=True)
class ChatToRead:
    """The input of a reading."""

    turn: Turn
    """The facts that the agent has when it answers. This turn is never stored."""
    unanswered: Sequence[CustomerMessageStep]
    transcript: Sequence[TranscriptLine]
    proposals: Sequence[Proposal]
    """The proposals that are open, or that staff have dealt with."""
    orders: Sequence[Order] = ()
    """The customer's latest recorded orders, and the older ones that are unpaid."""
    receipts: Sequence[Payment] = ()
    """The money that was booked for these orders in the days of the transcript."""
    supplier_debt: SupplierDebt | None = None
    """The shop's debt to the contact."""
    unseen_ids: Set[UUID] = frozenset()
    """The proposals that code has made for this reading. The model may drop them."""
    basket: Order | None = None
    """The basket whose recap awaits a yes."""
    may_reply: bool = False
    must_reply: bool = False
    drafts_reply: bool = True
    """False if staff would not see a draft in time. Its check costs a model call."""
    is_requested: bool = False
    """True if staff or a program have asked for this reading."""
    allows_demo_model: bool = False
    """True for a simulated chat whose contact has the mode ``assist``."""
    ending: Ending | None = None
    """Set if the reading only looks for an order that the AI has failed to place."""

    def proposal(self, content: ProposalContent, quoted_ids: Sequence[UUID]) -> Proposal:
        """Make a proposal for this chat."""
        return Proposal.create(
            tenant_id=self.turn.tenant_id,
            conversation_id=self.turn.conversation_id,
            content=content,
            quoted_ids=tuple(quoted_ids),
            at=self.turn.now,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Reading:
    """The result of a reading. An open proposal that it does not name still holds."""

    proposals: Sequence[Proposal] = ()
    withdrawn: Mapping[UUID, ProposalId | None] = field(default_factory=dict)
    """The proposals that no longer hold, each with the one that takes its place."""
    delivered: Mapping[OrderId, TranscriptLine] = field(default_factory=dict)
    """The recorded orders whose goods the customer has, each with the message that shows it."""
    unread_images: Mapping[UUID, UnreadReason] = field(default_factory=dict)
    """The messages whose stored picture the model did not get."""
    cancelled: Sequence[Order] = ()
    """The recorded orders that the chat has called off. Only staff cancel them."""
    needs_no_reply: bool = False
    is_personal: bool = False
    is_incomplete: bool = False
    """True if an order or payment that may be real was refused, so that staff must look."""
    is_doubted: bool = False
    """True if it found no order in an ending, but no model that passed its test says so."""


class ChatReader(Protocol):
    """Reads a chat with the shop's model. It changes nothing but the shop's usage."""

    async def read(self, chat: ChatToRead) -> Reading | None:
        """Return ``None`` if the shop has only the demo model, and the chat does not allow it.

        Raises:
            AgentUnavailable: no model can answer now, or the budget is spent.
            ReadingFailed: the model refuses, or never comes to a result.
        """
        ...


class ReadingFacts(Protocol):
    """The stored facts that decide whether and when a chat is read."""

    async def have_both_written(self, conversation_id: ConversationId) -> bool:
        """Check for a message or a reaction of the contact, and one of staff or the AI.

        Greetings and notifications do not count, and a broadcast list only once it is answered.
        """
        ...

    async def tool_facts(self, conversation_id: ConversationId, since: datetime) -> TurnFacts:
        """Return what tools have shown in the turns that started since then."""
        ...

    async def has_product_named(self, words: Collection[str]) -> bool:
        """Check whether the name of an active product has one of these words, which are letters."""
        ...

    async def last_order_id(self, customer_id: CustomerId) -> OrderId | None:
        """Return the order that the customer placed last, also if it awaits approval."""
        ...

    async def has_order_or_open_card(self, customer_id: CustomerId) -> bool:
        """Check whether a customer has ever ordered, or has an open card in any chat."""
        ...

    async def has_proposal_program(self) -> bool:
        """Check for a live API key that can read proposals, or a webhook for a proposal event."""
        ...

    async def queued_readings(self) -> Mapping[ConversationId, bool]:
        """Return the chats whose reading is queued or running, with its ``must_reply``."""
        ...

    async def failure_tickets(self) -> Sequence[TicketId]:
        """List the unsolved tickets that report a failed reading."""
        ...

    async def failed_chats(self) -> Mapping[ConversationId, int]:
        """Return the chats whose last reading failed, with their ``failed_readings``."""
        ...


class FileReadingStore(Protocol):
    """The files that a chat's last reading met, each with the reason if it stayed unread."""

    async def replace(
        self, conversation_id: ConversationId, files: Mapping[UUID, LineFile]
    ) -> None:
        """Store the files by message. One that was seen or checked before stays so."""
        ...

    async def find_chat_missing(self, message_id: UUID) -> ConversationId | None:
        """Return the message's chat if it was read without the message's file."""
        ...

    async def mark_checked(self, conversation_id: ConversationId, *, until: datetime) -> None:
        """Note that staff have looked at the files that were unread by then."""
        ...


class TranscriptStore(Protocol):
    async def read(
        self, conversation_id: ConversationId, *, since: datetime, limit: int
    ) -> Sequence[TranscriptLine]:
        """Return a chat's latest messages, oldest first."""
        ...
