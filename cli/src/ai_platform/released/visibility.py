"""Staff visibility as SQL text, which the releases put into their statements."""

from typing import Any

from sqlalchemy import TextClause, text

from commerce_agent.application.queries.conversation_queries import ConversationFilter
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.conversations.filters import filter_condition
from commerce_agent.infrastructure.persistence.conversations.queries import list_statement
from commerce_agent.infrastructure.persistence.tables import conversations


def _condition(self: VisibilityFilter) -> str:
    return "true" if self == EVERYTHING else f"({self.allows(conversations)})"


condition = property(_condition)


def beside(self: VisibilityFilter, table: str, conversation: str | None = None) -> str:
    """Return the condition for a table whose rows may belong to a conversation."""
    if not self.values:
        return "true"
    named = conversation or f"{table}.conversation_id"
    return f"""({named} IS NULL OR EXISTS (
        SELECT FROM conversations WHERE conversations.tenant_id = {table}.tenant_id
        AND conversations.id = {named} AND {_condition(self)}))"""


def bound_text(self: VisibilityFilter, statement: str) -> TextClause:
    """Bind the filter's values to SQL that contains its condition."""
    return text(statement).bindparams(**self.values)


def filter_sql(
    which: ConversationFilter, visibility: VisibilityFilter
) -> tuple[str, dict[str, Any]]:
    """Build a condition on ``conversations`` and its parameters."""
    matches, values = filter_condition(which)
    return f"{matches} AND {_condition(visibility)}", values


def page_statement(
    which: ConversationFilter, seen: VisibilityFilter = EVERYTHING
) -> tuple[TextClause, dict[str, Any]]:
    """Build the list query and its parameters."""
    statement, values = list_statement(which, seen)
    return bound_text(seen, str(statement)), values
