"""Helpdesk tables: labels, quick replies, notes, participants and drafts."""

from sqlalchemy import (
    Boolean,
    CheckConstraint,
    Column,
    Float,
    Index,
    Integer,
    PrimaryKeyConstraint,
    Table,
    Text,
    UniqueConstraint,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, UUID

from shared.persistence.metadata import belongs_to, metadata, tenant_id, timestamp_column

labels = Table(
    "labels",
    metadata,
    tenant_id(),
    Column("id", UUID, nullable=False),
    Column("name", Text, nullable=False),
    Column("color", Text, nullable=False),
    Column("description", Text, nullable=False, server_default=""),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
    belongs_to("tenants"),
    UniqueConstraint("tenant_id", "name"),
    CheckConstraint("color ~ '^#[0-9a-f]{6}$'", name="color"),
)

conversation_labels = Table(
    "conversation_labels",
    metadata,
    tenant_id(),
    Column("id", UUID, nullable=False),
    Column("conversation_id", UUID, nullable=False),
    Column("label_id", UUID, nullable=False),
    Column("applied_by", Text, nullable=False),
    Column("actor", Text, nullable=False),
    Column("reason", Text, nullable=False, server_default=""),
    Column("confidence", Float),
    Column("batch_id", UUID, nullable=False),
    timestamp_column("applied_at", now=True),
    Column("removed_by", Text),
    timestamp_column("removed_at"),
    PrimaryKeyConstraint("tenant_id", "id"),
    belongs_to("conversations", "conversation_id"),
    belongs_to("labels", "label_id"),
    CheckConstraint("applied_by in ('ai', 'person', 'rule')", name="applied_by"),
    CheckConstraint(
        "confidence is null or (applied_by = 'ai' and confidence between 0 and 1)",
        name="confidence",
    ),
    CheckConstraint("(removed_by is null) = (removed_at is null)", name="removed"),
    Index(
        "uq_conversation_labels_standing",
        "tenant_id",
        "conversation_id",
        "label_id",
        unique=True,
        postgresql_where=text("removed_at is null"),
    ),
    Index(
        "ix_conversation_labels_label",
        "tenant_id",
        "label_id",
        "conversation_id",
        postgresql_where=text("removed_at is null"),
    ),
    Index("ix_conversation_labels_batch", "tenant_id", "batch_id"),
)
"""One row per application of a label. Removed labels keep their row as an audit trail."""

quick_replies = Table(
    "quick_replies",
    metadata,
    tenant_id(),
    Column("id", UUID, nullable=False),
    Column("shortcut", Text, nullable=False),
    Column("content", Text, nullable=False),
    Column("category", Text, nullable=False, server_default=""),
    Column("team", Text, nullable=False, server_default=""),
    Column("image", Text, nullable=False, server_default=""),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    Column("used", Integer, nullable=False, server_default="0"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
    belongs_to("tenants"),
    UniqueConstraint("tenant_id", "shortcut"),
    CheckConstraint("shortcut ~ '^/[a-z0-9][a-z0-9_-]{0,31}$'", name="shortcut"),
)

notes = Table(
    "notes",
    metadata,
    tenant_id(),
    Column("id", UUID, nullable=False),
    Column("conversation_id", UUID, nullable=False),
    Column("author", Text, nullable=False),
    Column("body", Text, nullable=False),
    Column("mentions", ARRAY(UUID), nullable=False, server_default="{}"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
    belongs_to("conversations", "conversation_id"),
    Index("ix_notes_conversation", "tenant_id", "conversation_id", "id"),
)
"""Internal staff notes, never shown to the customer."""

participants = Table(
    "participants",
    metadata,
    tenant_id(),
    Column("conversation_id", UUID, nullable=False),
    Column("member_id", UUID, nullable=False),
    Column("added_by", Text, nullable=False),
    timestamp_column("created_at", now=True),
    Column("has_unread_mention", Boolean, nullable=False, server_default=text("false")),
    PrimaryKeyConstraint("tenant_id", "conversation_id", "member_id"),
    belongs_to("conversations", "conversation_id"),
    belongs_to("memberships", "member_id"),
    Index("ix_participants_member", "tenant_id", "member_id"),
)
"""Members who follow a conversation without being its assignee. They can always see it."""

drafts = Table(
    "drafts",
    metadata,
    tenant_id(),
    Column("conversation_id", UUID, nullable=False),
    Column("member_id", UUID, nullable=False),
    Column("body", Text, nullable=False),
    timestamp_column("updated_at", now=True),
    PrimaryKeyConstraint("tenant_id", "conversation_id", "member_id"),
    belongs_to("conversations", "conversation_id"),
    belongs_to("memberships", "member_id"),
)
"""A member's unsent reply, visible only to that member."""
