"""SQL storage for a shop's staff members."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import (
    Boolean,
    CheckConstraint,
    Column,
    Index,
    Integer,
    RowMapping,
    Text,
    UniqueConstraint,
    bindparam,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY

from commerce_agent.domain.entities.member import (
    ONLINE_WINDOW,
    AlreadyMember,
    Member,
    MemberNotFound,
    NotAssignable,
)
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.role import (
    PRESETS_WITHOUT_CHATS,
    MemberPreset,
    Right,
    Role,
    Visibility,
)
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from shared.persistence.mapping import from_row, to_row
from shared.persistence.metadata import (
    belongs_to,
    entity_table,
    timestamp_column,
)

memberships = entity_table(
    "memberships",
    Column("name", Text, nullable=False),
    Column("email", Text, nullable=False),
    Column("role", Text, nullable=False),
    Column("team", Text, nullable=False, server_default=""),
    Column("sees", Text, nullable=False, server_default="all"),
    Column("preset", Text),
    Column("rights", ARRAY(Text), nullable=False, server_default=text("'{}'")),
    Column("available", Boolean, nullable=False, server_default=text("true")),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    Column("password_hash", Text),
    Column("language", Text),
    timestamp_column("seen_at"),
    timestamp_column("given_at"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    UniqueConstraint("tenant_id", "email"),
    CheckConstraint("role in ('owner', 'admin', 'agent')", name="role"),
    CheckConstraint("sees in ('all', 'team', 'own')", name="sees"),
    CheckConstraint("preset is null or role = 'agent'", name="preset"),
    Index("ix_memberships_id", "id"),
)
"""Staff memberships.

``id`` is the user's id; a user may belong to several shops. ``given_at`` is the time of the
member's last round-robin assignment.
"""


_LOCK_MEMBERS = text(
    "SELECT pg_advisory_xact_lock(hashtextextended('members ' || :tenant, 0))"
).bindparams(bindparam("tenant", type_=Text))
_OWNERS = text(
    "SELECT count(*) FROM memberships WHERE tenant_id = :tenant AND role = 'owner' AND active"
)
_NEXT_ROUND_ROBIN = text(
    """
    UPDATE memberships SET given_at = platform_now()
    WHERE tenant_id = :tenant AND id = (
        SELECT id FROM memberships
        WHERE tenant_id = :tenant AND active AND available AND coalesce(preset, '') <> ALL(:others)
          AND seen_at > platform_now() - CAST(:online AS interval)
          AND (CAST(:team AS text) IS NULL OR team = :team)
        ORDER BY given_at NULLS FIRST, id LIMIT 1
    ) RETURNING *
    """
).bindparams(others=[each.value for each in PRESETS_WITHOUT_CHATS])


def _to_row(member: Member) -> Row:
    return to_row(member, memberships, but=("language", "seen_at", "given_at", "created_at"))


def to_member(row: RowMapping) -> Member:
    return from_row(Member, row, **access_fields(row))


def access_fields(row: RowMapping) -> dict[str, Any]:
    """Convert the columns of a membership that decide its access."""
    return {
        "role": Role(row["role"]),
        "sees": Visibility(row["sees"]),
        "preset": row["preset"] and MemberPreset(row["preset"]),
        "rights": tuple(each for each in Right if each in row["rights"]),
    }


class SqlMemberRepository(OneRowRepository[Member]):
    _mapping = AggregateMapping(
        table=memberships,
        to_row=_to_row,
        from_row=to_member,
        missing=MemberNotFound,
        refusals={
            "pk_memberships": AlreadyMember,
            "uq_memberships_tenant_id_email": AlreadyMember,
        },
    )

    async def get_assignable(self, user_id: UserId) -> Member:
        member = await self.get(user_id)
        if not member.active:
            raise MemberNotFound
        if not member.is_assignable:
            raise NotAssignable
        return member

    async def active(self) -> Sequence[Member]:
        return await self._all(memberships.c.active)

    async def all(self) -> Sequence[Member]:
        return await self._all()

    async def owners(self) -> int:
        await self._connection.execute(_LOCK_MEMBERS, {"tenant": str(self._tenant_id)})
        return int(await self._scalar(_OWNERS) or 0)

    async def next_round_robin(self, team: str | None = None) -> Member | None:
        await self._connection.execute(_LOCK_MEMBERS, {"tenant": str(self._tenant_id)})
        row = (
            (await self._run(_NEXT_ROUND_ROBIN, team=team, online=ONLINE_WINDOW))
            .mappings()
            .one_or_none()
        )
        return None if row is None else self._identity_map.load(to_member(row))
