"""Ports for storing and probing the health of a shop's models."""

from dataclasses import dataclass
from datetime import date, datetime
from typing import Protocol

from commerce_agent.domain.entities.model_health import ModelDescription, ModelHealth
from commerce_agent.domain.value_objects.ids import TicketId
from shared.health.problems import ModelFault, ModelRole
from shared.kernel.ids import ConversationId, TenantId


class ModelHealthStore(Protocol):
    async def get(self, role: ModelRole) -> ModelHealth:
        """Lock and return the role's row. A new one is due for a check."""
        ...

    async def save(self, health: ModelHealth) -> None: ...

    async def is_over_budget(self) -> bool: ...

    async def waiting_chats(self, only: ConversationId | None = None) -> list[ConversationId]:
        """Return the chats that a model's fault left to staff and no member took, oldest first."""
        ...

    async def delayed_chats(self) -> list[ConversationId]:
        """Return the AI's chats whose turn waits to try the model again."""
        ...

    async def reopen_messages(self, conversation_id: ConversationId, *, since: datetime) -> None:
        """Make the messages that the hand-over at ``since`` settled wait for a reply again."""
        ...

    async def unsolved_tickets(self) -> list[TicketId]:
        """Return the platform's unsolved tickets about a model's fault."""
        ...


@dataclass(frozen=True, slots=True)
class ProbeResult:
    """With neither ``answers`` nor a ``fault``, the provider is busy or unreachable."""

    answers: bool = False
    fault: ModelFault | None = None


class ShopModels(Protocol):
    """A shop's model configurations, by name."""

    async def describe(self, tenant_id: TenantId, name: str) -> ModelDescription: ...

    async def ask_retirement(self, tenant_id: TenantId, name: str) -> date | None:
        """Ask the provider for the model's last day. Raises a `DomainError` without an answer."""
        ...

    async def probe(self, tenant_id: TenantId, name: str) -> ProbeResult:
        """Send the model one short prompt."""
        ...

    async def has_working_fallback(self, tenant_id: TenantId, name: str) -> bool:
        """Probe the model's fallbacks until one answers."""
        ...
