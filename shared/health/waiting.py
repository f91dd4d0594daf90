"""The shops in which a customer has waited too long for the AI, whatever the cause."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import Row, text
from sqlalchemy.ext.asyncio import AsyncConnection

from shared.health.problems import Problem, ProblemKind, Severity
from shared.kernel.ids import TenantId

_MAX_WAIT: Final = timedelta(minutes=5)
_BACKLOG_AGE: Final = timedelta(minutes=7)
"""A wait that is first seen at this age is left from an outage, and gets time to end."""
_MIN_FAILED_CHATS: Final = 3
"""Fewer in a row may be due to the chats themselves."""
_FAILURE_MEMORY: Final = timedelta(hours=6)
"""How long a failed turn counts. A quiet shop has no later reply that would end the problem."""
_TURNS_SINCE_REPLY: Final = """
    SELECT later.* FROM tenants t, LATERAL (
        SELECT tenant_id, conversation_id, ended_at, outcome, reason, reply_id FROM turns
        WHERE tenant_id = t.id AND journal_removed_at IS NULL AND ended_at > (SELECT coalesce((
            SELECT u.ended_at FROM turns u
            JOIN sends s ON s.reply_id = u.reply_id AND s.state = 'sent'
            WHERE u.tenant_id = t.id AND u.journal_removed_at IS NULL AND u.ended_at > :oldest
              AND u.outcome = 'replied' AND u.reason IS NULL
            ORDER BY u.ended_at DESC LIMIT 1), :oldest))
        OFFSET 0
    ) later
"""
"""The turns since each shop's last real reply. ``OFFSET 0`` keeps it one index range per shop."""
_FAILED_CHATS: Final = f"""
    WITH recent AS MATERIALIZED ({_TURNS_SINCE_REPLY})
    SELECT c.tenant_id, c.id, count(*) OVER (PARTITION BY c.tenant_id) AS chats,
           min(u.ended_at) FILTER (WHERE u.ended_at > coalesce(c.attended_at, '-infinity')) AS since
    FROM recent u
    JOIN conversations c ON c.tenant_id = u.tenant_id AND c.id = u.conversation_id
    JOIN channels n ON n.tenant_id = c.tenant_id AND n.id = c.channel_id AND NOT n.is_test
    WHERE u.outcome = 'replied' AND u.reason IS NOT NULL
       OR u.outcome = 'handed_over' AND u.reason IN ('failed_turns', c.trouble)
       OR (SELECT bool_and(state = 'failed') FROM sends WHERE reply_id = u.reply_id)
    GROUP BY c.tenant_id, c.id
"""  # noqa: S608
"""Those turns' chats that got a fallback reply, a hand-over for a model's error, or nothing."""
_WAITING: Final = text(
    f"""
    WITH waits AS (
        SELECT tenant_id, id, first_unanswered_at AS since FROM conversations
        WHERE owner = 'ai' AND first_unanswered_at <= :before
        UNION ALL
        SELECT c.tenant_id, c.id, s.created_at FROM sends s
        JOIN conversations c ON c.tenant_id = s.tenant_id AND c.id = s.conversation_id
        WHERE s.state IN ('pending', 'sending', 'unknown') AND s.created_at <= :before
          AND s.kind = 'ai' AND c.owner = 'ai'
        UNION ALL
        SELECT tenant_id, id, since FROM ({_FAILED_CHATS}) failed
        WHERE chats >= {_MIN_FAILED_CHATS} AND since <= :before
    )
    SELECT t.id, count(DISTINCT w.id) AS chats, min(w.since) AS since,
           bool_or(n.unable_to_send_since IS NULL) AS is_on_working_number
    FROM waits w
    JOIN conversations c ON c.tenant_id = w.tenant_id AND c.id = w.id
    JOIN channels n ON n.tenant_id = c.tenant_id AND n.id = c.channel_id
    JOIN tenants t ON t.id = c.tenant_id
    WHERE n.active AND NOT n.is_test AND t.status = 'active' AND t.ai_paused_at IS NULL
    GROUP BY t.id
    """  # noqa: S608
)
"""A customer waits until the AI's reply is written, and then until it has left."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CustomersWaiting(Problem):
    """All of one shop's overdue chats."""

    is_on_working_number: bool

    def is_explained_by(self, other: Problem) -> bool:
        if other.kind.is_about_number and self.is_on_working_number:
            return False
        return other.kind is not self.kind and other.kind.severity is Severity.OUTAGE


async def read_waiting_problems(
    connection: AsyncConnection, now: datetime
) -> list[tuple[TenantId, Problem]]:
    times = {"before": now - _MAX_WAIT, "oldest": now - _FAILURE_MEMORY}
    shops = await connection.execute(_WAITING, times)
    return [(shop.id, _problem_of(shop, now)) for shop in shops]


def prefer_named_causes(problems: Sequence[Problem]) -> list[Problem]:
    """Leave out a shop's waiting customers if an outage explains them. They confirm that outage."""
    waiting = next((each for each in problems if isinstance(each, CustomersWaiting)), None)
    if waiting is None or not any(map(waiting.is_explained_by, problems)):
        return list(problems)

    others = [problem for problem in problems if problem is not waiting]
    if not waiting.is_confirmed:
        return others
    return [
        replace(problem, is_confirmed=True) if waiting.is_explained_by(problem) else problem
        for problem in others
    ]


def _problem_of(shop: Row[Any], now: datetime) -> Problem:
    return CustomersWaiting(
        ProblemKind.CUSTOMERS_WAITING,
        detail=f"chats: {shop.chats}, since {shop.since:%Y-%m-%d %H:%M %Z}",
        is_confirmed=now - shop.since < _BACKLOG_AGE,
        is_on_working_number=shop.is_on_working_number,
    )
