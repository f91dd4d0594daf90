"""The table of shop memberships."""

from sqlalchemy import (
    Boolean,
    CheckConstraint,
    Column,
    ForeignKeyConstraint,
    Index,
    Integer,
    PrimaryKeyConstraint,
    Table,
    Text,
    UniqueConstraint,
    text,
)
from sqlalchemy.dialects.postgresql import UUID

from shared.persistence.metadata import metadata, tenant_id, timestamp_column

memberships = Table(
    "memberships",
    metadata,
    tenant_id(),
    Column("id", UUID, nullable=False),
    Column("name", Text, nullable=False),
    Column("email", Text, nullable=False),
    Column("role", Text, nullable=False),
    Column("team", Text, nullable=False, server_default=""),
    Column("sees", Text, nullable=False, server_default="all"),
    Column("available", Boolean, nullable=False, server_default=text("true")),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    Column("password_hash", Text),
    Column("language", Text),
    timestamp_column("seen_at"),
    timestamp_column("given_at"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
    ForeignKeyConstraint(["tenant_id"], ["tenants.id"]),
    UniqueConstraint("tenant_id", "email"),
    CheckConstraint("role in ('owner', 'admin', 'agent')", name="role"),
    CheckConstraint("sees in ('all', 'team', 'own')", name="sees"),
    Index("ix_memberships_id", "id"),
)
"""Staff memberships.

``id`` is the user's id; a user may belong to several shops. ``given_at`` is the time of the
member's last round-robin assignment.
"""
