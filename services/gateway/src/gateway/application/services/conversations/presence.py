"""Presence: which staff are viewing or typing in a conversation.

It is stored only in the cache. During a cache outage no one appears present, and nothing else is
affected.
"""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, Final
from uuid import UUID

from commerce_agent.application.ports.conversations.participants import shop_topic
from commerce_agent.domain.value_objects.ids import UserId
from shared.cache.port import Cache
from shared.kernel.clock import Clock
from shared.kernel.ids import ConversationId, TenantId
from shared.kernel.json_codec import decode_json, encode_json

PRESENCE_TTL: Final = timedelta(seconds=30)
"""Presence expires unless it is refreshed within this time."""
PRESENCE: Final = "presence"
DRAFT: Final = "draft"


class PresenceActivity(StrEnum):
    VIEWING = "viewing"
    TYPING = "typing"
    GONE = "gone"


@dataclass(frozen=True, slots=True, kw_only=True)
class PresentMember:
    """A member who is present in a conversation; the entry expires at ``until``."""

    member_id: UserId
    name: str
    doing: PresenceActivity
    until: datetime


@dataclass(frozen=True, slots=True)
class Presence:
    """Presence tracking with one cache key per conversation.

    Of two simultaneous updates one may be lost until its next refresh.
    """

    cache: Cache
    now: Clock

    async def at(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> Sequence[PresentMember]:
        """Return the members who are present, sorted by name."""
        cached = await self.cache.get(_key(tenant_id, conversation_id))
        now = self.now()
        return [
            each for each in map(_parse_member, decode_json(cached or b"[]")) if each.until > now
        ]

    async def note(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        member_id: UserId,
        name: str,
        doing: PresenceActivity,
    ) -> Sequence[PresentMember]:
        """Record a member's activity, publish any change, and return all present members."""
        before = await self.at(tenant_id, conversation_id)
        others = [each for each in before if each.member_id != member_id]
        entry = PresentMember(
            member_id=member_id, name=name, doing=doing, until=self.now() + PRESENCE_TTL
        )
        present = sorted(
            others if doing is PresenceActivity.GONE else [*others, entry],
            key=lambda each: each.name.lower(),
        )
        people = [asdict(each) for each in present]
        await self.cache.set(_key(tenant_id, conversation_id), _json(people), PRESENCE_TTL)
        if [(p.member_id, p.doing) for p in before] != [(p.member_id, p.doing) for p in present]:
            await self._publish(tenant_id, PRESENCE, conversation_id, people=people)
        return present

    async def notify_draft_saved(
        self, tenant_id: TenantId, conversation_id: ConversationId, member_id: UserId
    ) -> None:
        """Notify the member's other screens that their draft was saved."""
        await self._publish(tenant_id, DRAFT, conversation_id, member_id=member_id)

    async def _publish(
        self, tenant_id: TenantId, kind: str, conversation_id: ConversationId, **about: Any
    ) -> None:
        message = {"type": kind, "conversation_id": conversation_id, **about}
        await self.cache.publish(shop_topic(tenant_id), _json(message))


def _json(value: Any) -> bytes:
    return encode_json(value)


def _key(tenant_id: TenantId, conversation_id: ConversationId) -> str:
    return f"presence:{tenant_id}:{conversation_id}"


def _parse_member(cached: dict[str, str]) -> PresentMember:
    return PresentMember(
        member_id=UserId(UUID(cached["member_id"])),
        name=cached["name"],
        doing=PresenceActivity(cached["doing"]),
        until=datetime.fromisoformat(cached["until"]),
    )
