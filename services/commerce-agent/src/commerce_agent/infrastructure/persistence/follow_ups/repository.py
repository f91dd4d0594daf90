"""SQL storage for follow-ups, and the JSON form of a shop's rules for them."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from functools import partial
from typing import Any, Final

from sqlalchemy import func, select, text
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.domain.entities.follow_up import (
    FollowUp,
    FollowUpNotFound,
    SkipReason,
)
from commerce_agent.domain.value_objects.follow_up_rules import (
    DEFAULT_RULES,
    FollowUpRule,
    FollowUpRules,
)
from commerce_agent.domain.value_objects.ids import CustomerId, FollowUpId
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.conversations.trial import (
    REACHES_CUSTOMER,
    REACHES_CUSTOMER_SQL,
)
from commerce_agent.infrastructure.persistence.follow_ups.tables import IS_OPEN, follow_ups
from commerce_agent.infrastructure.persistence.tables import conversations, messages
from shared.kernel.ids import ConversationId
from shared.persistence.mapping import from_row, to_row

_OBSTACLE: Final = text(
    "SELECT CASE WHEN is_private_chat(:tenant, :conversation) THEN 'opted_out'"
    " ELSE follow_up_obstacle(:tenant, :follow_up) END"
)
_MOVE_TO_REAL_CHAT: Final = text(
    f"""
    WITH simulated AS (
        SELECT customer_id FROM conversations
        WHERE tenant_id = :tenant AND NOT ({REACHES_CUSTOMER_SQL}) AND id = (
            SELECT conversation_id FROM follow_ups
            WHERE tenant_id = :tenant AND id = :follow_up AND {IS_OPEN}
              AND order_id IS NOT NULL AND kind <> 'abandoned_basket')
    ), latest AS (
        SELECT id FROM conversations
        WHERE tenant_id = :tenant AND customer_id = (SELECT customer_id FROM simulated)
          AND {REACHES_CUSTOMER_SQL}
        ORDER BY last_message_at DESC NULLS LAST, id LIMIT 1
    )
    UPDATE follow_ups f SET conversation_id = latest.id, version = f.version + 1 FROM latest
    WHERE f.tenant_id = :tenant AND f.id = :follow_up
    """  # noqa: S608 - constants
)
# WhatsApp's timestamps have whole seconds.
_RATING_QUESTION: Final = text(
    """
    SELECT f.id FROM follow_ups f
    JOIN sends s ON s.tenant_id = f.tenant_id AND s.reply_id = f.id
    WHERE f.tenant_id = :tenant AND f.conversation_id = :conversation
      AND f.kind IN ('order_rating', 'chat_rating')
      AND s.state IN ('sending', 'unknown', 'sent')
      AND CAST(:sent_at AS timestamptz)
          BETWEEN date_trunc('second', s.claimed_at) AND s.claimed_at + interval '7 days'
      AND CASE WHEN CAST(:reply_to AS text) IS NOT NULL
          THEN :reply_to IN (s.native_id, s.reserved_id, s.echoed_id)
          ELSE coalesce(f.rated_at > platform_now() - interval '1 hour', true)
           AND NOT EXISTS (SELECT FROM sends l WHERE l.tenant_id = s.tenant_id
                           AND l.conversation_id = s.conversation_id AND l.seq > s.seq
                           AND l.state NOT IN ('failed', 'cancelled')
                           AND (l.kind <> 'notice' OR l.author <> 'platform'))
           AND NOT EXISTS (SELECT FROM messages m WHERE m.tenant_id = s.tenant_id
                           AND m.conversation_id = s.conversation_id AND m.kind = 'message'
                           AND m.received_at > s.created_at
                           AND m.answered_how IS DISTINCT FROM 'nothing_to_answer')
          END
    ORDER BY s.seq DESC LIMIT 1
    """
)


def _to_row(follow_up: FollowUp) -> Row:
    return to_row(follow_up, follow_ups)


class SqlFollowUpRepository(OneRowRepository[FollowUp]):
    """SQL implementation of `FollowUpRepository`."""

    _mapping = AggregateMapping(
        table=follow_ups,
        to_row=_to_row,
        from_row=partial(from_row, FollowUp),
        missing=FollowUpNotFound,
    )

    async def add_once(self, follow_up: FollowUp) -> bool:
        row = _to_row(follow_up) | {"tenant_id": self._tenant_id, "id": follow_up.id}
        result = await self._connection.execute(
            insert(follow_ups).values(row).on_conflict_do_nothing()
        )
        if result.rowcount:
            self._identity_map.load(follow_up)
        return bool(result.rowcount)

    async def open_in(self, conversation_id: ConversationId) -> Sequence[FollowUp]:
        return await self._all(follow_ups.c.conversation_id == conversation_id, text(IS_OPEN))

    async def move_to_real_chat(self, follow_up_id: FollowUpId) -> None:
        await self._run(_MOVE_TO_REAL_CHAT, follow_up=follow_up_id)

    async def find_conversation(self, follow_up_id: FollowUpId) -> ConversationId | None:
        query = select(follow_ups.c.conversation_id).filter_by(
            tenant_id=self._tenant_id, id=follow_up_id
        )
        found: ConversationId | None = await self._connection.scalar(query)
        return found

    async def latest_conversation(self, customer_id: CustomerId) -> ConversationId | None:
        found: ConversationId | None = await self._connection.scalar(
            select(conversations.c.id)
            .filter_by(tenant_id=self._tenant_id, customer_id=customer_id)
            .where(REACHES_CUSTOMER)
            .order_by(conversations.c.last_message_at.desc().nulls_last(), conversations.c.id)
            .limit(1)
        )
        return found

    async def last_customer_message_at(self, conversation_id: ConversationId) -> datetime | None:
        found: datetime | None = await self._connection.scalar(
            select(func.max(messages.c.received_at)).where(
                messages.c.tenant_id == self._tenant_id,
                messages.c.conversation_id == conversation_id,
                messages.c.direction == "in",
                messages.c.kind == "message",
            )
        )
        return found

    async def find_obstacle(self, follow_up: FollowUp) -> SkipReason | None:
        reason = await self._scalar(
            _OBSTACLE, follow_up=follow_up.id, conversation=follow_up.conversation_id
        )
        return SkipReason(reason) if reason else None

    async def find_rating_question(
        self, conversation_id: ConversationId, *, sent_at: datetime, reply_to: str | None
    ) -> FollowUp | None:
        found = await self._scalar(
            _RATING_QUESTION, conversation=conversation_id, sent_at=sent_at, reply_to=reply_to
        )
        return await self.get(found) if found else None


def follow_up_rules_row(rules: FollowUpRules) -> Row:
    """Serialize the rules that differ from the defaults. SQL reads ``enabled``."""
    return {
        kind.value: {
            "enabled": rule.enabled,
            "delay_seconds": rule.delay.total_seconds(),
            "texts": dict(rule.texts),
            "template": rule.template,
        }
        for kind, rule in rules.items()
        if rule != DEFAULT_RULES[kind]
    }


def to_follow_up_rules(stored: Mapping[str, Any]) -> FollowUpRules:
    return {
        kind: _to_rule(stored[kind]) if kind in stored else default
        for kind, default in DEFAULT_RULES.items()
    }


def _to_rule(stored: Mapping[str, Any]) -> FollowUpRule:
    return FollowUpRule(
        enabled=stored["enabled"],
        delay=timedelta(seconds=stored["delay_seconds"]),
        texts=stored["texts"],
        template=stored["template"],
    )
