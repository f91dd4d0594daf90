"""The `PauseCause` of a stored chat. No other SQL tests ``owner_reason``."""

from collections.abc import Iterable

from sqlalchemy import ColumnElement

from commerce_agent.domain.value_objects.pause_cause import PauseCause
from commerce_agent.infrastructure.persistence.tables import conversations


def has_pause_cause(cause: PauseCause) -> ColumnElement[bool]:
    return conversations.c.owner_reason.startswith(cause.sentence())


def has_pause_cause_sql(chat: str, cause: PauseCause) -> str:
    """Write `has_pause_cause` as text, for the table alias ``chat``. It is never null."""
    sentence = cause.sentence().replace("'", "''")
    return f"coalesce(starts_with({chat}.owner_reason, '{sentence}'), false)"


def is_handed_over_for(reasons: Iterable[str]) -> ColumnElement[bool]:
    sentences = [PauseCause.HANDED_OVER.sentence(reason) for reason in reasons]
    return conversations.c.owner_reason.in_(sentences)
