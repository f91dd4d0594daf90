"""The SQL expression that limits which conversations a staff member can see.

A SQLAlchemy statement adds `VisibilityFilter.allows` to its conditions. SQL text reads from
``visible_<table>``, which exists only in a statement that `VisibilityFilter.query` built.
"""

import re
from collections.abc import Mapping
from typing import Any, Final
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    FromClause,
    Text,
    TextualSelect,
    Uuid,
    and_,
    bindparam,
    exists,
    false,
    literal_column,
    or_,
    select,
    text,
    true,
)

from commerce_agent.domain.value_objects.tenants.role import (
    PRESETS_WITHOUT_CHATS,
    Viewer,
    Visibility,
)
from commerce_agent.infrastructure.persistence.helpdesk.tables import participants
from commerce_agent.infrastructure.persistence.tables import conversations
from commerce_agent.infrastructure.persistence.tenants.members import memberships
from shared.persistence.metadata import metadata

_NO_TEAM: Final[ColumnElement[str]] = literal_column("''")
_IS_NOT_PERSONAL: Final = conversations.c.personal_since.is_(None)


class VisibilityFilter:
    """A condition on the ``conversations`` table, with the values that are bound in it."""

    __slots__ = ("_condition", "values")

    def __init__(
        self, condition: ColumnElement[bool] | str = "true", values: Mapping[str, Any] | None = None
    ) -> None:
        self.values = values or {}
        if isinstance(condition, str):
            condition = and_(text(f"({condition})").bindparams(**self.values))
        self._condition = condition

    def __eq__(self, other: object) -> bool:
        return (
            isinstance(other, VisibilityFilter)
            and self.values == other.values
            and self._condition.compare(other._condition)
        )

    @property
    def allows_new_chats(self) -> bool:
        """True if a chat is visible whoever it is assigned to."""
        return not self.values

    @classmethod
    def by(cls, viewer: Viewer | None) -> VisibilityFilter:
        """Build the filter for a viewer. Only ``None`` sees the chats that look personal."""
        if viewer is None:
            return EVERYTHING
        if viewer.preset in PRESETS_WITHOUT_CHATS:
            return cls(false(), {"viewer_tenant": viewer.tenant_id})
        if viewer.sees is Visibility.ALL:
            return ALL_BUT_PERSONAL
        values = {"viewer": viewer.id, "viewer_tenant": viewer.tenant_id}
        member = bindparam("viewer", viewer.id, Uuid())
        tenant = bindparam("viewer_tenant", viewer.tenant_id, Uuid())
        # The subqueries are uncorrelated, so each runs once per statement.
        joined = select(participants.c.conversation_id).filter_by(
            tenant_id=tenant, member_id=member
        )
        own = or_(conversations.c.assignee == member, conversations.c.id.in_(joined))
        if viewer.sees is Visibility.OWN:
            return cls(and_(own, _IS_NOT_PERSONAL), values)
        team = bindparam("viewer_team", viewer.team, Text())
        teammates = select(memberships.c.id).filter_by(tenant_id=tenant, team=team)
        unassigned = and_(conversations.c.assignee.is_(None), conversations.c.team == _NO_TEAM)
        of_team = or_(conversations.c.team == team, conversations.c.assignee.in_(teammates))
        condition = or_(own, unassigned, and_(team != _NO_TEAM, of_team))
        return cls(and_(condition, _IS_NOT_PERSONAL), values | {"viewer_team": viewer.team})

    def allows(
        self, table: FromClause, conversation_id: ColumnElement[UUID] | None = None
    ) -> ColumnElement[bool]:
        """Return the condition that a row is a visible conversation, belongs to one, or to none.

        ``conversation_id`` is for a table that has no column of that name.
        """
        if table is conversations:
            return self._condition
        if self is EVERYTHING:
            return true()
        parent = table.c.conversation_id if conversation_id is None else conversation_id
        is_visible = exists().where(
            conversations.c.tenant_id == table.c.tenant_id,
            conversations.c.id == parent,
            self._condition,
        )
        return or_(parent.is_(None), is_visible.correlate(table))

    def query(self, sql: str) -> TextualSelect:
        """Build a statement from SQL text, and define each ``visible_<table>`` that it reads.

        The definitions are CTEs that PostgreSQL inlines. Add any others with ``add_cte``.
        """
        statement = text(sql).columns()
        for name in sorted(set(re.findall(r"\bvisible_(\w+)", sql))):
            table = metadata.tables[name]
            rows = select(text("*")).select_from(table).where(self.allows(table))
            statement = statement.add_cte(
                rows.cte(f"visible_{name}").prefix_with("NOT MATERIALIZED")
            )
        return statement


EVERYTHING: Final = VisibilityFilter()
ALL_BUT_PERSONAL: Final = VisibilityFilter(_IS_NOT_PERSONAL)
