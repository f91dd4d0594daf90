"""The table of payment proofs."""

from sqlalchemy import (
    CheckConstraint,
    Column,
    ForeignKeyConstraint,
    Index,
    PrimaryKeyConstraint,
    Table,
    Text,
    text,
)
from sqlalchemy.dialects.postgresql import UUID

from shared.persistence.metadata import metadata, tenant_id, timestamp_column

payment_proofs = Table(
    "payment_proofs",
    metadata,
    tenant_id(),
    Column("id", UUID, nullable=False),
    Column("order_id", UUID, nullable=False),
    Column("path", Text, nullable=False),
    Column("mimetype", Text, nullable=False),
    Column("digest", Text, nullable=False),
    Column("status", Text, nullable=False, server_default="waiting"),
    Column("decided_by", Text, nullable=False, server_default=""),
    timestamp_column("decided_at"),
    Column("reason", Text, nullable=False, server_default=""),
    timestamp_column("created_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
    ForeignKeyConstraint(["tenant_id", "order_id"], ["orders.tenant_id", "orders.id"]),
    CheckConstraint("status in ('waiting', 'approved', 'rejected', 'closed')", name="status"),
    Index("ix_payment_proofs_order", "tenant_id", "order_id"),
    Index("ix_payment_proofs_digest", "tenant_id", "digest"),
    Index(
        "ix_payment_proofs_waiting", "tenant_id", "id", postgresql_where=text("status = 'waiting'")
    ),
)
"""Proofs of transfers and QRIS payments. ``id`` and ``path`` are those of the chat message."""
