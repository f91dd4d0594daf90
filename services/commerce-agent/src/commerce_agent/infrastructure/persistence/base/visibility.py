"""The SQL condition that limits which conversations a staff member can see.

Repositories and queries add it to their statements, so hidden conversations are not found.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from sqlalchemy import TextClause, bindparam, text
from sqlalchemy.dialects.postgresql import UUID as PG_UUID
from sqlalchemy.types import Text

from commerce_agent.domain.value_objects.role import Viewer, Visibility

# The subqueries are uncorrelated, so each runs once per statement.
_OWN: Final = """
    conversations.assignee = :viewer
    OR conversations.id IN (SELECT p.conversation_id FROM participants p
                            WHERE p.tenant_id = :viewer_tenant AND p.member_id = :viewer)
"""
_TEAM: Final = f"""
    {_OWN}
    OR conversations.assignee IS NULL AND conversations.team = ''
    OR :viewer_team <> '' AND (
        conversations.team = :viewer_team
        OR conversations.assignee IN (SELECT m.id FROM memberships m
                                      WHERE m.tenant_id = :viewer_tenant AND m.team = :viewer_team))
"""  # noqa: S608 - only our own condition is put in
_TYPES: Final[Mapping[str, Any]] = {
    "viewer": PG_UUID,
    "viewer_tenant": PG_UUID,
    "viewer_team": Text,
}


@dataclass(frozen=True, slots=True)
class VisibilityFilter:
    """A SQL condition on the ``conversations`` table, with its parameter values."""

    condition: str = "true"
    values: Mapping[str, Any] = field(default_factory=dict)

    @classmethod
    def by(cls, viewer: Viewer | None) -> "VisibilityFilter":
        """Build the filter for a viewer. ``None`` sees everything."""
        if viewer is None or viewer.sees is Visibility.ALL:
            return EVERYTHING
        values = {"viewer": viewer.id, "viewer_tenant": viewer.tenant_id}
        if viewer.sees is Visibility.OWN:
            return cls(f"({_OWN})", values)
        return cls(f"({_TEAM})", values | {"viewer_team": viewer.team})

    def beside(self, table: str, conversation: str | None = None) -> str:
        """Return the condition for a table whose rows may belong to a conversation.

        Rows without a conversation are visible. ``conversation`` is the SQL expression for a row's
        conversation id, ``conversation_id`` by default.
        """
        if not self.values:
            return "true"
        named = conversation or f"{table}.conversation_id"
        return f"""({named} IS NULL OR EXISTS (
            SELECT FROM conversations WHERE conversations.tenant_id = {table}.tenant_id
            AND conversations.id = {named} AND {self.condition}))"""

    def text(self, statement: str) -> TextClause:
        """Bind this filter's values to SQL that contains its condition."""
        return text(statement).bindparams(
            *(bindparam(name, value, type_=_TYPES[name]) for name, value in self.values.items())
        )


EVERYTHING: Final = VisibilityFilter()
