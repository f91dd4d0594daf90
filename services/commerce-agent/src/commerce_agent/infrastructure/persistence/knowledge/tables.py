"""Knowledge tables: entries, their passages and the inverted index."""

from sqlalchemy import (
    CheckConstraint,
    Column,
    ForeignKeyConstraint,
    Index,
    Integer,
    PrimaryKeyConstraint,
    Table,
    Text,
)
from sqlalchemy.dialects.postgresql import UUID

from shared.persistence.metadata import metadata, tenant_id, timestamp_column


def _of_entry() -> ForeignKeyConstraint:
    return ForeignKeyConstraint(
        ["tenant_id", "entry_id"],
        ["knowledge_entries.tenant_id", "knowledge_entries.id"],
        ondelete="CASCADE",
    )


knowledge_entries = Table(
    "knowledge_entries",
    metadata,
    tenant_id(),
    Column("id", UUID, nullable=False),
    Column("kind", Text, nullable=False),
    Column("title", Text, nullable=False),
    Column("text", Text, nullable=False),
    Column("source", Text, nullable=False, server_default=""),
    Column("status", Text, nullable=False, server_default="ready"),
    Column("error", Text),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("updated_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
    ForeignKeyConstraint(["tenant_id"], ["tenants.id"]),
    CheckConstraint("kind in ('qa', 'text', 'file', 'page')", name="kind"),
    CheckConstraint("status in ('reading', 'ready', 'failed')", name="status"),
)

knowledge_passages = Table(
    "knowledge_passages",
    metadata,
    tenant_id(),
    Column("entry_id", UUID, nullable=False),
    Column("position", Integer, nullable=False),
    Column("length", Integer, nullable=False),
    Column("text", Text, nullable=False),
    PrimaryKeyConstraint("tenant_id", "entry_id", "position"),
    _of_entry(),
)

knowledge_terms = Table(
    "knowledge_terms",
    metadata,
    tenant_id(),
    Column("entry_id", UUID, nullable=False),
    Column("position", Integer, nullable=False),
    Column("count", Integer, nullable=False),
    Column("length", Integer, nullable=False),
    Column("term", Text, nullable=False),
    PrimaryKeyConstraint(
        "tenant_id", "term", "entry_id", "position", postgresql_include=["count", "length"]
    ),
    _of_entry(),
    Index("ix_knowledge_terms_entry", "entry_id"),
)
"""One row per term and passage, with the passage's length.

A ``tsvector`` would not do: under row-level security ``@@`` cannot use its index, and PostgreSQL's
ranking ignores how rare a word is.
"""
