"""SQL for the recipients of broadcasts: the audience, their storage and their outcomes."""

from collections.abc import Sequence
from dataclasses import asdict, replace
from datetime import datetime
from typing import Any, Final

from sqlalchemy import CursorResult, TextClause, text

from commerce_agent.application.ports.broadcasts import AudienceCount, ChannelLoad, WaitingRecipient
from commerce_agent.domain.entities.broadcast import Broadcast
from commerce_agent.domain.services.broadcasts.limits import (
    FAILURE_SAMPLE,
    Allowance,
    Health,
    Reach,
)
from commerce_agent.domain.value_objects.audience import Audience
from commerce_agent.domain.value_objects.ids import WALK_IN, BroadcastId, CustomerId
from commerce_agent.domain.value_objects.order_status import PAID_STATUSES
from commerce_agent.infrastructure.persistence.broadcasts.allowance import (
    IS_FREE,
    LIMITED_KINDS,
    USE,
)
from commerce_agent.infrastructure.persistence.conversations.outbound_messages import send_task
from commerce_agent.infrastructure.persistence.conversations.trial import (
    SIMULATORS,
    TEST_CHANNELS,
    is_real_customer,
    not_test_customer,
)
from commerce_agent.infrastructure.persistence.orders.sale_kinds import counts_as_sale_sql
from shared.channels.capabilities import kinds_with
from shared.channels.errors import SendHeld
from shared.kernel.ids import ChannelId, SendId
from shared.persistence.current_number import FROM_CURRENT_NUMBER
from shared.persistence.metadata import sql_list
from shared.persistence.unit_of_work import Transaction

_IS_NOT_PRIVATE: Final = "k.ai_mode IS DISTINCT FROM 'private'"
HAS_CONSENT: Final = (
    "(k.marketing_consent_at IS NOT NULL AND NOT k.opted_out AND NOT k.blocked"
    f" AND {_IS_NOT_PRIVATE})"
)
IS_PAID: Final = (
    f"o.status IN ({sql_list(PAID_STATUSES)}) AND NOT o.is_test AND {counts_as_sale_sql('o')}"
)

_CHATS: Final = "conversations c WHERE c.tenant_id = :tenant AND c.customer_id = k.id"


def _wrote(*, within: str | None = None, on_channel: bool = False) -> str:
    """Build the condition that the customer has written, perhaps within an SQL interval."""
    # a message is received after it was sent, and only received_at is indexed
    recently = (
        f"AND m.received_at > (SELECT platform_now() - {within})"
        f" AND m.sent_at > (SELECT platform_now() - {within})"
    )
    return f"""EXISTS (
        SELECT FROM {_CHATS} {"AND c.channel_id = :channel" if on_channel else ""} AND EXISTS (
            SELECT FROM messages m WHERE m.tenant_id = :tenant AND m.conversation_id = c.id
              {f"AND {FROM_CURRENT_NUMBER}" if on_channel else ""}
              AND m.direction = 'in' AND m.kind = 'message' {recently if within else ""}))
    """  # noqa: S608 - constants


_FILTERS: Final = {
    "label_ids": f"""EXISTS (
        SELECT FROM {_CHATS} AND EXISTS (
            SELECT FROM conversation_labels l
            WHERE l.tenant_id = :tenant AND l.conversation_id = c.id AND l.removed_at IS NULL
              AND l.label_id = ANY(CAST(:label_ids AS uuid[]))))
    """,  # noqa: S608 - constants
    "product_ids": f"""EXISTS (
        SELECT FROM orders o JOIN order_lines l ON l.tenant_id = :tenant AND l.order_id = o.id
        WHERE o.tenant_id = :tenant AND o.customer_id = k.id AND {IS_PAID}
          AND l.product_id = ANY(CAST(:product_ids AS uuid[])))
    """,
    "min_orders": "k.total_orders >= :min_orders",
    "max_orders": "k.total_orders <= :max_orders",
    "min_spent": "k.total_spent >= :min_spent",
    "wrote_within_days": _wrote(within="make_interval(days => :wrote_within_days)"),
    "silent_for_days": "NOT " + _wrote(within="make_interval(days => :silent_for_days)"),
}
_CUSTOMERS: Final = (
    f"k.tenant_id = :tenant AND k.id <> '{WALK_IN}' AND {_IS_NOT_PRIVATE}"
    f" AND (:channel IN ({TEST_CHANNELS})) <> ({not_test_customer('k', 'id')})"
    f" AND NOT (:channel IN ({SIMULATORS}) AND {is_real_customer('k')})"
)
_HAS_ADDRESS: Final = (
    f"(k.phone IS NOT NULL OR EXISTS (SELECT FROM {_CHATS} AND c.channel_id = :channel))"
)
# A simulated customer's number is made up, and may belong to a stranger.
_IS_REAL: Final = f"""NOT EXISTS (
    SELECT FROM {_CHATS} AND (k.is_from_test_chat OR c.channel_id NOT IN ({TEST_CHANNELS}))
    HAVING bool_and(c.channel_id IN (
        SELECT id FROM channels WHERE tenant_id = :tenant AND kind = ANY(:simulated))))
"""  # noqa: S608 - constants


def audience_sql(
    channel_id: ChannelId, audience: Audience, reach: Reach
) -> tuple[str, str, dict[str, Any]]:
    """Build the conditions for matching and for being reachable, and their parameters."""
    values = {name: value for name, value in asdict(audience).items() if value not in (None, ())}
    matches = " AND ".join([_CUSTOMERS, *(_FILTERS[name] for name in values)])
    values["channel"] = channel_id
    if not reach.needs_prior_message:
        values["simulated"] = kinds_with(lambda capabilities: capabilities.simulated)
        return matches, f"({_HAS_ADDRESS} AND {_IS_REAL})", values
    if reach.within is None:
        return matches, _wrote(on_channel=True), values
    values["window"] = reach.within
    return matches, _wrote(within="CAST(:window AS interval)", on_channel=True), values


WITH_SEND: Final = """
    LEFT JOIN LATERAL (SELECT * FROM sends WHERE tenant_id = r.tenant_id AND id = r.send_id
                       OFFSET 0) s ON true
"""
"""A lookup by key, however wrong the statistics of a new broadcast's rows are."""

# The messenger ends an unresolved send as 'failed'. A later echo or receipt proves that it went.
STATUS: Final = f"""
    CASE WHEN r.skip_reason IS NOT NULL OR s.state = 'cancelled' THEN 'skipped'
         WHEN r.send_id IS NULL THEN 'waiting'
         WHEN s.state IN ('pending', 'sending') THEN 'sending'
         WHEN s.state = 'sent' AND s.error_code = '{SendHeld.code}' THEN 'sending'
         WHEN s.state = 'sent' THEN CASE WHEN s.ack < 0 THEN 'failed' ELSE 'sent' END
         WHEN s.state = 'unknown' OR s.error_code IN ('unknown_outcome', 'restored')
              OR (s.error_code = 'attempts_spent' AND s.claim_no > 0)
              THEN CASE WHEN s.echoed_id IS NOT NULL OR s.ack > 0 THEN 'sent' ELSE 'unknown' END
         ELSE 'failed' END
"""
REASON: Final = f"""
    CASE WHEN {STATUS} IN ('failed', 'skipped')
         THEN coalesce(r.skip_reason, s.error_code, 'not_delivered') END
"""
OPTED_OUT: Final = "k.marketing_withdrawn_at >= date_trunc('second', r.released_at)"
"""WhatsApp dates a STOP in whole seconds."""


_COUNT: Final = """
    SELECT count(*) AS matching, count(*) FILTER (WHERE {consent}) AS agreed,
           count(*) FILTER (WHERE {consent} AND {reachable}) AS recipients
    FROM customers k WHERE {matches}
"""
_RECIPIENTS: Final = "SELECT k.id FROM customers k WHERE {matches} AND {consent} AND {reachable}"
_ADD: Final = f"""
    INSERT INTO broadcast_recipients (tenant_id, broadcast_id, customer_id)
    SELECT :tenant, :broadcast, id FROM ({_RECIPIENTS} FOR KEY SHARE OF k) AS chosen
"""  # noqa: S608 - constants
# The lock keeps a merge from moving a recipient while their message is queued.
_WAITING: Final = """
    SELECT r.customer_id,
           (SELECT id FROM conversations c WHERE c.tenant_id = :tenant
            AND c.channel_id = :channel AND c.customer_id = r.customer_id) AS conversation_id
    FROM broadcast_recipients r
    WHERE r.tenant_id = :tenant AND r.broadcast_id = :broadcast
      AND r.send_id IS NULL AND r.skip_reason IS NULL AND {condition}
    ORDER BY r.customer_id LIMIT :limit FOR UPDATE OF r
"""
_RELEASE: Final = text(
    """
    UPDATE broadcast_recipients SET send_id = :send, released_at = platform_now()
    WHERE tenant_id = :tenant AND broadcast_id = :broadcast AND customer_id = :customer
    """
)
_SKIP: Final = text(
    """
    UPDATE broadcast_recipients SET skip_reason = :reason
    WHERE tenant_id = :tenant AND broadcast_id = :broadcast AND customer_id = :customer
    """
)
_SKIP_WAITING: Final = text(
    """
    UPDATE broadcast_recipients SET skip_reason = :reason
    WHERE tenant_id = :tenant AND broadcast_id = :broadcast
      AND send_id IS NULL AND skip_reason IS NULL
    """
)
_OPEN_SENDS: Final = """
    s.tenant_id = :tenant AND s.kind = 'broadcast' AND s.state IN ('pending', 'sending', 'unknown')
"""
_OF_BROADCAST: Final = """
    :broadcast = (SELECT broadcast_id FROM broadcast_recipients r
                  WHERE r.tenant_id = :tenant AND r.send_id = s.id)
"""
# The messenger claims a send under its row lock, so a pending one has certainly not gone out.
_WITHDRAW: Final = text(
    f"""
    WITH withdrawn AS (
        UPDATE sends s SET state = 'cancelled', error_code = 'broadcast_stopped',
                           ended_at = platform_now()
        WHERE {_OPEN_SENDS} AND s.state = 'pending' AND {_OF_BROADCAST}
        RETURNING id, conversation_id, seq
    ), waiting_again AS (
        UPDATE broadcast_recipients SET send_id = NULL, released_at = NULL
        WHERE tenant_id = :tenant AND send_id = ANY (ARRAY(SELECT id FROM withdrawn))
    )
    SELECT * FROM withdrawn
    """  # noqa: S608 - constants
)
# One statement, because a claim can turn an open send back into a waiting recipient.
_IS_UNFINISHED: Final = text(
    f"""
    SELECT EXISTS (SELECT FROM sends s WHERE {_OPEN_SENDS} AND {_OF_BROADCAST})
        OR EXISTS (SELECT FROM broadcast_recipients
                   WHERE tenant_id = :tenant AND broadcast_id = :broadcast
                     AND send_id IS NULL AND skip_reason IS NULL)
    """  # noqa: S608 - constants
)

_RELEASED: Final = """
    broadcast_recipients r
    WHERE r.tenant_id = :tenant AND r.broadcast_id = :broadcast AND r.released_at >= :since
"""
# Opt-outs arrive long after their messages, so they are counted over the whole run.
_HEALTH: Final = text(
    f"""
    WITH latest AS (
        SELECT {STATUS} AS status
        FROM (SELECT * FROM {_RELEASED} ORDER BY r.released_at DESC LIMIT :sample) r {WITH_SEND}
    )
    SELECT (SELECT count(*) FROM latest WHERE status IN ('sent', 'failed', 'unknown')) AS ended,
           (SELECT count(*) FROM latest WHERE status IN ('failed', 'unknown')) AS failed,
           (SELECT count(*) FROM {_RELEASED}) AS released,
           (SELECT count(*) FROM customers k
            WHERE k.tenant_id = :tenant AND k.marketing_withdrawn_at >= :second
              AND EXISTS (SELECT FROM {_RELEASED} AND r.customer_id = k.id AND {OPTED_OUT} OFFSET 0)
           ) AS opted_out
    """  # noqa: S608 - constants
)
# An old webhook is being retried, and must not hold a broadcast up for good.
_LOAD: Final = text(
    f"""
    SELECT (SELECT count(*) FROM sends s
            WHERE {_OPEN_SENDS} AND s.state <> 'unknown' AND s.channel_id = :channel) AS in_flight,
           (SELECT count(*) FROM sends
            WHERE tenant_id = :tenant AND channel_id = :channel AND kind = 'broadcast'
              AND created_at >= :day AND state <> 'cancelled') AS sent_today,
           EXISTS (SELECT FROM inbox_events WHERE tenant_id = :tenant AND state = 'received'
                   AND received_at < (SELECT platform_now() - interval '100 milliseconds')
                   AND received_at > (SELECT platform_now() - interval '30 seconds')
           ) AS is_inbox_behind
    """  # noqa: S608 - constants
)
# Where both are recipients, the entry that has a message remains.
_FOLLOW_CUSTOMER: Final = (
    text(
        """
        DELETE FROM broadcast_recipients t USING broadcast_recipients s
        WHERE t.tenant_id = :tenant AND t.customer_id = :target AND t.send_id IS NULL
          AND s.tenant_id = :tenant AND s.customer_id = :source AND s.send_id IS NOT NULL
          AND s.broadcast_id = t.broadcast_id
        """
    ),
    text(
        """
        UPDATE broadcast_recipients SET customer_id = :target
        WHERE tenant_id = :tenant AND customer_id = :source AND broadcast_id NOT IN (
            SELECT broadcast_id FROM broadcast_recipients
            WHERE tenant_id = :tenant AND customer_id = :target)
        """
    ),
)


class SqlBroadcastRecipients:
    """SQL implementation of `BroadcastRecipients`."""

    def __init__(self, tx: Transaction) -> None:
        self._tx = tx

    async def count(self, channel_id: ChannelId, audience: Audience, reach: Reach) -> AudienceCount:
        row = (await self._select(_COUNT, channel_id, audience, reach)).one()
        return AudienceCount(
            matching=row.matching,
            without_consent=row.matching - row.agreed,
            unreachable=row.agreed - row.recipients,
            recipients=row.recipients,
        )

    async def find_sample(
        self, channel_id: ChannelId, audience: Audience, reach: Reach
    ) -> CustomerId | None:
        query = f"{_RECIPIENTS} ORDER BY k.id LIMIT 1"
        return (await self._select(query, channel_id, audience, reach)).scalar()

    async def add_audience(self, broadcast: Broadcast, reach: Reach) -> None:
        draft = broadcast.draft
        await self._select(_ADD, draft.channel_id, draft.audience, reach, broadcast=broadcast.id)

    async def waiting(
        self, broadcast: Broadcast, *, limit: int, only_free: bool = False
    ) -> Sequence[WaitingRecipient]:
        query = text(_WAITING.format(condition=IS_FREE if only_free else "true"))
        values = {"broadcast": broadcast.id, "channel": broadcast.draft.channel_id, "limit": limit}
        rows = await self._run(query, kinds=LIMITED_KINDS, **values)
        return [WaitingRecipient(**row) for row in rows.mappings()]

    async def count_use(self, allowance: Allowance) -> Allowance:
        row = (await self._run(USE, kinds=LIMITED_KINDS, share=allowance.for_broadcasts)).one()
        return replace(allowance, used=row.used, frees_at=row.frees_at)

    async def release(
        self, broadcast_id: BroadcastId, customer_id: CustomerId, send_id: SendId
    ) -> None:
        await self._run(_RELEASE, broadcast=broadcast_id, customer=customer_id, send=send_id)

    async def skip(self, broadcast_id: BroadcastId, customer_id: CustomerId, reason: str) -> None:
        await self._run(_SKIP, broadcast=broadcast_id, customer=customer_id, reason=reason)

    async def withdraw(self, broadcast_id: BroadcastId) -> None:
        for send in await self._run(_WITHDRAW, broadcast=broadcast_id):
            # a task that waits for a retry would hold up the chat's next message
            await self._tx.enqueue(send_task(send.id, send.conversation_id, send.seq))

    async def skip_waiting(self, broadcast_id: BroadcastId, reason: str) -> None:
        await self._run(_SKIP_WAITING, broadcast=broadcast_id, reason=reason)

    async def is_unfinished(self, broadcast_id: BroadcastId) -> bool:
        return bool((await self._run(_IS_UNFINISHED, broadcast=broadcast_id)).scalar())

    async def health(self, broadcast: Broadcast) -> Health:
        since = broadcast.running_since or broadcast.created_at
        values = {"since": since, "second": since.replace(microsecond=0), "sample": FAILURE_SAMPLE}
        found = await self._run(_HEALTH, broadcast=broadcast.id, **values)
        return Health(**found.mappings().one())

    async def load(self, channel_id: ChannelId, *, day_began_at: datetime | None) -> ChannelLoad:
        found = await self._run(_LOAD, channel=channel_id, day=day_began_at)
        return ChannelLoad(**found.mappings().one())

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None:
        for statement in _FOLLOW_CUSTOMER:
            await self._run(statement, source=source, target=target)

    async def _select(
        self, query: str, channel_id: ChannelId, audience: Audience, reach: Reach, **more: Any
    ) -> CursorResult[Any]:
        matches, reachable, values = audience_sql(channel_id, audience, reach)
        statement = query.format(matches=matches, consent=HAS_CONSENT, reachable=reachable)
        return await self._run(text(statement), **values, **more)

    async def _run(self, statement: TextClause, **values: Any) -> CursorResult[Any]:
        return await self._tx.connection.execute(
            statement, {"tenant": self._tx.tenant_id, **values}
        )
