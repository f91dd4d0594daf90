"""Port for the reads that precede storing a webhook, combined to save round trips."""

from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from commerce_agent.application.ports.inbound.inbox import ReceivedEvent
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from shared.kernel.ids import ChannelId, InboxId


@dataclass(frozen=True, slots=True, kw_only=True)
class IncomingChat:
    """What is stored about an arriving message and its sender."""

    now: datetime
    is_alert_phone: bool
    is_known_id: bool
    """Whether a customer's message with this id is stored."""
    has_early_events: bool
    """Whether an edit, deletion or reaction arrived before the message."""
    customers: tuple[Customer, ...]
    """The owners of the sender's addresses, oldest first."""
    conversation: Conversation | None
    """The sender's locked conversation, if there is exactly one owner and it has one."""


class Intake(Protocol):
    """Loads entities into the unit of work, whose repositories then return and save them."""

    async def find_event(self, inbox_id: InboxId) -> ReceivedEvent | None:
        """Find an inbox event, and load the channel that it was addressed to."""
        ...

    async def lock_chat(
        self, channel_id: ChannelId, addresses: tuple[str, ...], native_id: str
    ) -> IncomingChat:
        """Lock a message's id, its sender's addresses and their conversation, and read them."""
        ...
