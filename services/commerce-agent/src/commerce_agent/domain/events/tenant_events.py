"""Domain events of tenants, their channels and their members."""

from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.events import DomainEvent
from shared.kernel.ids import ChannelId


class TenantCreated(DomainEvent):
    name = "tenant.created"

    slug: str


class TenantUpdated(DomainEvent):
    name = "tenant.updated"

    fields: tuple[str, ...]


class TenantSuspended(DomainEvent):
    name = "tenant.suspended"


class TenantResumed(DomainEvent):
    name = "tenant.resumed"


class ChannelAdded(DomainEvent):
    name = "channel.added"

    channel_id: ChannelId
    kind: str


class ChannelUpdated(DomainEvent):
    name = "channel.updated"

    channel_id: ChannelId
    fields: tuple[str, ...]


class ChannelSecretRotated(DomainEvent):
    name = "channel.secret_rotated"

    channel_id: ChannelId


class ChannelStateChanged(DomainEvent):
    name = "channel.state_changed"

    channel_id: ChannelId
    state: str


class AiPaused(DomainEvent):
    """The AI stopped answering in all of the shop's conversations."""

    name = "tenant.ai_paused"

    actor: str


class AiResumed(DomainEvent):
    name = "tenant.ai_resumed"

    actor: str


class MemberEvent(DomainEvent):
    user_id: UserId


class MemberAdded(MemberEvent):
    name = "member.added"

    role: str


class MemberChanged(MemberEvent):
    """A member was updated; ``fields`` names the changes."""

    name = "member.changed"

    fields: tuple[str, ...]
