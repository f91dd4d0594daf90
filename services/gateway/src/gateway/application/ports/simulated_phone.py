"""Storage interface for the simulator's phones, chats and reply states."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Protocol
from uuid import UUID

from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import ChannelId, ConversationId, TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class SimulatedShop:
    """A tenant with a simulated number."""

    tenant_id: TenantId
    slug: str
    name: str
    channel_id: ChannelId
    session: str
    language: str
    model: str
    """The name of the model that answers."""
    offline: bool
    """True for the offline demo model, which the pages point out."""
    is_test: bool = False
    """True if the orders placed here are test orders."""
    catalogue_path: str = ""
    """The path of the public catalogue, while it is published."""
    timezone: str = "UTC"


@dataclass(frozen=True, slots=True, kw_only=True)
class SimulatedCustomer:
    address: str
    name: str
    last_text: str | None = None
    last_at: datetime | None = None
    unseen: int = 0
    """Number of unread messages from the shop."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PhoneMessage:
    """A message on the phone. ``stored`` and ``seen`` drive the ticks on the customer's own."""

    native_id: str
    from_customer: bool
    text: str
    content: Mapping[str, Any] = field(default_factory=dict)
    """``type`` and its fields. Image bytes are loaded separately."""
    stored: bool = False
    seen: bool = False
    needs_no_reply: bool = False
    created_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Chat:
    messages: Sequence[PhoneMessage]
    owner: str | None
    """``ai``, ``person`` or ``paused``; ``None`` if the shop has no conversation yet."""
    conversation_id: ConversationId | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ReplyPart:
    """One outbound message. ``state``: pending, sending, unknown, sent, failed or cancelled."""

    id: UUID
    text: str
    state: str
    kind: str

    @property
    def is_terminal(self) -> bool:
        return self.state in ("sent", "failed", "cancelled")


@dataclass(frozen=True, slots=True, kw_only=True)
class ReplyState:
    """The state of the shop's reply to one customer message."""

    state: str
    """``waiting``, or the outcome: ``answered handed_over refused revoked recovered
    nothing_to_answer``.
    """
    bubbles: Sequence[ReplyPart] = ()

    @property
    def complete(self) -> bool:
        """True once the message has an outcome and no reply part is still being sent."""
        return self.state != "waiting" and all(part.is_terminal for part in self.bubbles)


@dataclass(frozen=True, slots=True, kw_only=True)
class SentFile:
    """An attachment: the customer's has ``data``, the shop's a media store ``path``."""

    mimetype: str = ""
    filename: str | None = None
    path: str | None = None
    data: bytes | None = field(default=None, repr=False)


class SimulatedPhones(Protocol):
    """The simulator's storage. Only `shops` and `find_shop` read across tenants."""

    async def shops(self) -> Sequence[SimulatedShop]:
        """Return all tenants with an active simulated number, oldest first."""
        ...

    async def find_shop(self, tenant: str) -> SimulatedShop | None:
        """Find a shop by tenant id or slug."""
        ...

    async def customers(self, shop: SimulatedShop) -> Sequence[SimulatedCustomer]:
        """Return the shop's simulated customers, most recently active first."""
        ...

    async def add_customer(self, shop: SimulatedShop, address: str, name: str) -> None:
        """Add a simulated customer, or rename an existing one."""
        ...

    async def name_of(self, shop: SimulatedShop, address: str) -> str | None: ...

    async def is_real_customer(self, shop: SimulatedShop, address: str) -> bool:
        """Check whether the address is a real customer's, whom no simulator may use."""
        ...

    async def find_customer_id(self, shop: SimulatedShop, address: str) -> CustomerId | None:
        """Return the shop's customer behind a phone that has written."""
        ...

    async def chat(
        self, shop: SimulatedShop, address: str, *, after: str | None, limit: int
    ) -> Chat:
        """Return the latest messages, oldest first, optionally only those ``after`` a native id."""
        ...

    async def put(
        self,
        shop: SimulatedShop,
        address: str,
        native_id: str,
        text: str,
        content: Mapping[str, Any],
        *,
        from_customer: bool = True,
    ) -> None:
        """Store a message that was typed in the simulator."""
        ...

    async def take_back(self, shop: SimulatedShop, native_id: str) -> None:
        """Delete a message that could not be delivered."""
        ...

    async def mark_read(self, shop: SimulatedShop, address: str) -> Sequence[str]:
        """Mark the shop's messages as read and return the native ids of the newly read ones."""
        ...

    async def file(self, shop: SimulatedShop, native_id: str) -> SentFile | None: ...

    async def answer(self, shop: SimulatedShop, address: str, native_id: str) -> ReplyState | None:
        """Return a message's reply state, or ``None`` if this phone did not send it."""
        ...

    async def stamp(self, shop: SimulatedShop, address: str) -> str:
        """Return a version string that changes whenever the chat's display does."""
        ...
