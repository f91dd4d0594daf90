"""The table of WhatsApp templates."""

from sqlalchemy import (
    Column,
    ForeignKeyConstraint,
    Index,
    Integer,
    PrimaryKeyConstraint,
    Table,
    Text,
    text,
)
from sqlalchemy.dialects.postgresql import JSONB, UUID

from shared.persistence.metadata import metadata, tenant_id, timestamp_column

whatsapp_templates = Table(
    "whatsapp_templates",
    metadata,
    tenant_id(),
    Column("id", UUID, nullable=False),
    Column("channel_id", UUID, nullable=False),
    Column("name", Text, nullable=False),
    Column("language", Text, nullable=False),
    Column("category", Text, nullable=False),
    Column("status", Text, nullable=False),
    Column("reason", Text, nullable=False, server_default=""),
    Column("native_id", Text),
    Column("content", JSONB, nullable=False),
    Column("fields", JSONB, nullable=False, server_default=text("'{}'")),
    Column("notification", Text),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
    ForeignKeyConstraint(["tenant_id", "channel_id"], ["channels.tenant_id", "channels.id"]),
    Index(
        "uq_whatsapp_templates_name",
        "tenant_id",
        "channel_id",
        "name",
        "language",
        unique=True,
        postgresql_where=text("status <> 'deleted'"),
    ),
)
