"""Who looks at a conversation at the moment, and who writes. Only the cache knows it: when that is
away nobody seems to be there, and nothing else is different."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, Final
from uuid import UUID

import orjson

from commerce_agent.application.ports.change_notifier import shop_topic
from commerce_agent.domain.value_objects.ids import UserId
from shared.cache.port import Cache
from shared.kernel.clock import Clock
from shared.kernel.ids import ConversationId, TenantId

PRESENCE_TTL: Final = timedelta(seconds=30)
"""Who has not said so again for so long is gone."""
PRESENCE: Final = "presence"
DRAFT: Final = "draft"


class PresenceActivity(StrEnum):
    VIEWING = "viewing"
    TYPING = "typing"
    GONE = "gone"


@dataclass(frozen=True, slots=True, kw_only=True)
class PresentMember:
    """A member who is at a conversation, as long as they do not say otherwise ``until`` then."""

    member_id: UserId
    name: str
    doing: PresenceActivity
    until: datetime


@dataclass(frozen=True, slots=True)
class Presence:
    """One key for each conversation. Of two who come in the same instant one may be missing until
    they say so again."""

    cache: Cache
    now: Clock

    async def at(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> Sequence[PresentMember]:
        """Who is there, by name."""
        kept = await self.cache.get(_key(tenant_id, conversation_id))
        now = self.now()
        return [each for each in map(_present, orjson.loads(kept or b"[]")) if each.until > now]

    async def note(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        member_id: UserId,
        name: str,
        doing: PresenceActivity,
    ) -> Sequence[PresentMember]:
        """Say that somebody is there, which holds for half a minute. Returns all who are; streams
        are told when that is news."""
        before = await self.at(tenant_id, conversation_id)
        others = [each for each in before if each.member_id != member_id]
        me = PresentMember(
            member_id=member_id, name=name, doing=doing, until=self.now() + PRESENCE_TTL
        )
        there = sorted(
            others if doing is PresenceActivity.GONE else [*others, me],
            key=lambda each: each.name.lower(),
        )
        people = [asdict(each) for each in there]
        await self.cache.set(_key(tenant_id, conversation_id), _json(people), PRESENCE_TTL)
        if [(p.member_id, p.doing) for p in before] != [(p.member_id, p.doing) for p in there]:
            await self._tell(tenant_id, PRESENCE, conversation_id, people=people)
        return there

    async def draft_kept(
        self, tenant_id: TenantId, conversation_id: ConversationId, member_id: UserId
    ) -> None:
        """Tell the member's other screens."""
        await self._tell(tenant_id, DRAFT, conversation_id, member_id=member_id)

    async def _tell(
        self, tenant_id: TenantId, kind: str, conversation_id: ConversationId, **about: Any
    ) -> None:
        told = {"type": kind, "conversation_id": conversation_id, **about}
        await self.cache.publish(shop_topic(tenant_id), _json(told))


def _json(value: Any) -> bytes:
    return orjson.dumps(value, default=str)  # the driver has a class of ids of its own


def _key(tenant_id: TenantId, conversation_id: ConversationId) -> str:
    return f"presence:{tenant_id}:{conversation_id}"


def _present(kept: dict[str, str]) -> PresentMember:
    return PresentMember(
        member_id=UserId(UUID(kept["member_id"])),
        name=kept["name"],
        doing=PresenceActivity(kept["doing"]),
        until=datetime.fromisoformat(kept["until"]),
    )
