"""Helpdesk tables: labels, quick replies, notes, participants and drafts."""

from sqlalchemy import (
    Boolean,
    CheckConstraint,
    Column,
    Float,
    Index,
    Integer,
    Text,
    UniqueConstraint,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, UUID

from shared.persistence.metadata import (
    belongs_to,
    entity_table,
    tenant_table,
    timestamp_column,
)

labels = entity_table(
    "labels",
    Column("name", Text, nullable=False),
    Column("color", Text, nullable=False),
    Column("description", Text, nullable=False, server_default=""),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    UniqueConstraint("tenant_id", "name"),
    CheckConstraint("color ~ '^#[0-9a-f]{6}$'", name="color"),
)

conversation_labels = entity_table(
    "conversation_labels",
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

quick_replies = entity_table(
    "quick_replies",
    Column("shortcut", Text, nullable=False),
    Column("content", Text, nullable=False),
    Column("category", Text, nullable=False, server_default=""),
    Column("team", Text, nullable=False, server_default=""),
    Column("image", Text, nullable=False, server_default=""),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    Column("used", Integer, nullable=False, server_default="0"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    UniqueConstraint("tenant_id", "shortcut"),
    CheckConstraint("shortcut ~ '^/[a-z0-9][a-z0-9_-]{0,31}$'", name="shortcut"),
)

notes = entity_table(
    "notes",
    Column("conversation_id", UUID, nullable=False),
    Column("author", Text, nullable=False),
    Column("body", Text, nullable=False),
    Column("mentions", ARRAY(UUID), nullable=False, server_default="{}"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("conversations", "conversation_id"),
    Index("ix_notes_conversation", "tenant_id", "conversation_id", "id"),
)
"""Internal staff notes, never shown to the customer."""

participants = tenant_table(
    "participants",
    Column("conversation_id", UUID, primary_key=True),
    Column("member_id", UUID, primary_key=True),
    Column("added_by", Text, nullable=False),
    timestamp_column("created_at", now=True),
    Column("has_unread_mention", Boolean, nullable=False, server_default=text("false")),
    belongs_to("conversations", "conversation_id"),
    belongs_to("memberships", "member_id"),
    Index("ix_participants_member", "tenant_id", "member_id"),
)
"""Members who follow a conversation without being its assignee. They can always see it."""

drafts = tenant_table(
    "drafts",
    Column("conversation_id", UUID, primary_key=True),
    Column("member_id", UUID, primary_key=True),
    Column("body", Text, nullable=False),
    timestamp_column("updated_at", now=True),
    belongs_to("conversations", "conversation_id"),
    belongs_to("memberships", "member_id"),
)
"""A member's unsent reply, visible only to that member."""
