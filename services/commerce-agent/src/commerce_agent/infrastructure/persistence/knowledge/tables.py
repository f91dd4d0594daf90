"""Knowledge tables: entries, passages, the search indexes and unanswered questions."""

from sqlalchemy import (
    Boolean,
    CheckConstraint,
    Column,
    ForeignKeyConstraint,
    Index,
    Integer,
    LargeBinary,
    PrimaryKeyConstraint,
    Table,
    Text,
)
from sqlalchemy.dialects.postgresql import ARRAY, BIT, JSONB, REAL, UUID

from shared.persistence.metadata import (
    belongs_to,
    entity_table,
    metadata,
    tenant_id,
    tenant_table,
    timestamp_column,
)


def _of_entry() -> ForeignKeyConstraint:
    return belongs_to("knowledge_entries", "entry_id", ondelete="CASCADE")


knowledge_entries = entity_table(
    "knowledge_entries",
    Column("kind", Text, nullable=False),
    Column("title", Text, nullable=False),
    Column("text", Text, nullable=False),
    Column("source", Text, nullable=False, server_default=""),
    Column("status", Text, nullable=False, server_default="ready"),
    Column("error", Text),
    Column("warnings", ARRAY(Text), nullable=False, server_default="{}"),
    Column("image", Text),
    Column("is_correction", Boolean, nullable=False, server_default="false"),
    Column("in_every_turn", Boolean, nullable=False, server_default="false"),
    Column("wordings", Text, nullable=False, server_default=""),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("updated_at", now=True),
    belongs_to("tenants"),
    CheckConstraint("kind in ('qa', 'text', 'file', 'page')", name="kind"),
    CheckConstraint("status in ('reading', 'ready', 'failed')", name="status"),
    Index("ix_knowledge_entries_with_image", "tenant_id", postgresql_where="image IS NOT NULL"),
    Index("ix_knowledge_entries_corrections", "tenant_id", postgresql_where="in_every_turn"),
)

knowledge_passages = tenant_table(
    "knowledge_passages",
    Column("entry_id", UUID, primary_key=True),
    Column("position", Integer, primary_key=True),
    Column("length", Integer, nullable=False),
    Column("text", Text, nullable=False),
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

knowledge_uploads = tenant_table(
    "knowledge_uploads",
    Column("entry_id", UUID, primary_key=True),
    Column("content", LargeBinary, nullable=False),
    _of_entry(),
)
"""A file, until a worker has read it."""

knowledge_questions = entity_table(
    "knowledge_questions",
    Column("conversation_id", UUID, nullable=False),
    Column("question", Text, nullable=False),
    Column("topic", Text, nullable=False),
    timestamp_column("asked_at", now=True),
    belongs_to("conversations", "conversation_id", ondelete="CASCADE"),
    Index("ix_knowledge_questions_conversation", "conversation_id"),
)
"""Unanswered questions. Erasing a customer deletes theirs with the conversation."""

reply_corrections = tenant_table(
    "reply_corrections",
    Column("conversation_id", UUID, primary_key=True),
    Column("id", UUID, primary_key=True),
    Column("body", JSONB, nullable=False),
    belongs_to("conversations", "conversation_id", ondelete="CASCADE"),
)

embeddings = Table(
    "embeddings",
    metadata,
    tenant_id(),
    Column("source_id", UUID, nullable=False),
    Column("position", Integer, nullable=False),
    Column("corpus", Text, nullable=False),
    Column("model", Text, nullable=False),
    Column("digest", Text, nullable=False),
    Column("signs", BIT(varying=True), nullable=False),
    Column("vector", ARRAY(REAL), nullable=False),
    PrimaryKeyConstraint(
        "tenant_id", "corpus", "source_id", "position", postgresql_include=["model", "signs"]
    ),
    belongs_to("tenants"),
)
"""Vectors of passages and products. ``digest`` covers the model and the text that were embedded."""
