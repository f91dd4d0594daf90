"""The sandbox payment provider's own table, separate from the shop's payment records."""

from sqlalchemy import (
    BigInteger,
    CheckConstraint,
    Column,
    ForeignKeyConstraint,
    PrimaryKeyConstraint,
    Table,
    Text,
    UniqueConstraint,
    text,
)
from sqlalchemy.dialects.postgresql import JSONB, UUID

from shared.persistence.metadata import metadata, tenant_id, timestamp_column

sandbox_payments = Table(
    "sandbox_payments",
    metadata,
    tenant_id(),
    Column("id", UUID, nullable=False),
    Column("account_id", UUID, nullable=False),
    Column("reference", Text, nullable=False),
    Column("code", Text, nullable=False, unique=True),
    Column("amount", BigInteger, nullable=False),
    Column("currency", Text, nullable=False),
    Column("items", JSONB, nullable=False, server_default=text("'[]'")),
    Column("description", Text, nullable=False, server_default=""),
    Column("return_url", Text),
    timestamp_column("closes_at", required=True),
    Column("state", Text, nullable=False, server_default="open"),
    Column("paid", BigInteger),
    Column("refunds", JSONB, nullable=False, server_default=text("'{}'")),
    timestamp_column("changed_at", now=True),
    timestamp_column("created_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
    ForeignKeyConstraint(
        ["tenant_id", "account_id"],
        ["payment_accounts.tenant_id", "payment_accounts.id"],
        ondelete="CASCADE",
    ),
    UniqueConstraint("tenant_id", "account_id", "reference"),
    CheckConstraint("state in ('open', 'failed', 'paid', 'cancelled', 'expired')", name="state"),
    CheckConstraint("(state = 'paid') = (paid is not null)", name="paid_has_amount"),
)
"""Simulated payment pages. ``refunds`` maps each idempotency key to the refunded amount."""
