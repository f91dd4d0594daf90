"""Which conversations somebody sees: the one place that says so. Repositories and queries put this
condition into their statements, so that what is not seen does not exist for them."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from sqlalchemy import TextClause, bindparam, text
from sqlalchemy.dialects.postgresql import UUID as PG_UUID
from sqlalchemy.types import Text

from commerce_agent.domain.value_objects.role import Viewer, Visibility

# What is asked of other tables is the same for every conversation, so it is asked once.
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
    """A condition on the table ``conversations``, with its values."""

    condition: str = "true"
    values: Mapping[str, Any] = field(default_factory=dict)

    @classmethod
    def by(cls, viewer: Viewer | None) -> "VisibilityFilter":
        """``None`` sees everything."""
        if viewer is None or viewer.sees is Visibility.ALL:
            return EVERYTHING
        mine = {"viewer": viewer.id, "viewer_tenant": viewer.tenant_id}
        if viewer.sees is Visibility.OWN:
            return cls(f"({_OWN})", mine)
        return cls(f"({_TEAM})", mine | {"viewer_team": viewer.team})

    def beside(self, table: str, conversation: str | None = None) -> str:
        """The same for rows that belong to a conversation, or to none; ``conversation`` is where
        they say to which."""
        if not self.values:
            return "true"
        named = conversation or f"{table}.conversation_id"
        return f"""({named} IS NULL OR EXISTS (
            SELECT FROM conversations WHERE conversations.tenant_id = {table}.tenant_id
            AND conversations.id = {named} AND {self.condition}))"""

    def text(self, statement: str) -> TextClause:
        """A statement or condition that holds conditions of this one, with their values."""
        return text(statement).bindparams(
            *(bindparam(name, value, type_=_TYPES[name]) for name, value in self.values.items())
        )


EVERYTHING: Final = VisibilityFilter()
