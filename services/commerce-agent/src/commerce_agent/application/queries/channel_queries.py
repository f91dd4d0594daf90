"""Read models of channels for the console and the REST API. They hold no secrets."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.channels.capabilities import Capabilities, capabilities_of
from shared.kernel.ids import ChannelId, TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelRow:
    id: ChannelId
    kind: str
    name: str
    session: str
    base_url: str | None
    has_api_key: bool
    state: str
    phone: str | None
    active: bool
    rotating_secret: bool
    """True while the previous secret is still accepted."""
    gap_repair: str
    history_watermark: datetime | None
    version: int
    created_at: datetime
    is_test: bool = False
    greeting_text: str | None = None
    away_text: str | None = None
    business_account_id: str | None = None
    webhook_verified_at: datetime | None = None
    problem: str | None = None
    problem_detail: str | None = None
    problem_until: datetime | None = None
    unable_to_send_since: datetime | None = None
    heard_until: datetime | None = None
    ai_mode: str | None = None
    allows_demo_model: bool = False
    awaits_private_contacts: bool = False
    mode_offer_dismissed: bool = False
    lockout: str | None = None
    lockout_until: datetime | None = None
    deleted_at: datetime | None = None

    @property
    def capabilities(self) -> Capabilities:
        return capabilities_of(self.kind)

    @property
    def awaits_auto_replies(self) -> bool:
        """True while the owner is to be asked for her greeting and away texts."""
        is_linked = self.active and self.capabilities.pairing and self.phone is not None
        return is_linked and self.ai_mode is not None and self.greeting_text is None

    @property
    def phone_number_id(self) -> str | None:
        return None if self.business_account_id is None else self.session


@dataclass(frozen=True, slots=True, kw_only=True)
class ChannelTraffic:
    """Whether messages have ever passed through a channel, in each direction."""

    has_received: bool
    has_delivered: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnChat:
    """A number's chat with itself, which releases up to 0.6.0 stored."""

    customer_id: CustomerId
    phone: str


class ChannelQueries(Protocol):
    """Read-only queries on a tenant's channels."""

    async def get(self, tenant_id: TenantId, channel_id: ChannelId) -> ChannelRow:
        """Raises `ChannelNotFound`."""
        ...

    async def traffic(self, tenant_id: TenantId, channel_id: ChannelId) -> ChannelTraffic: ...

    async def own_chats(self, tenant_id: TenantId) -> Sequence[OwnChat]: ...

    async def likely_auto_replies(
        self, tenant_id: TenantId, channel_id: ChannelId
    ) -> Sequence[str]:
        """List the texts that the phone sent at once in several chats, the most used first."""
        ...

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        kind: str | None = None,
    ) -> Page[ChannelRow]:
        """List channels, oldest first. Raises `BadCursor`, `BadLimit`."""
        ...
