"""The table of expenses."""

from sqlalchemy import (
    BigInteger,
    CheckConstraint,
    Column,
    Index,
    Integer,
    PrimaryKeyConstraint,
    Table,
    Text,
    UniqueConstraint,
    Uuid,
)

from shared.persistence.metadata import (
    belongs_to,
    lookup_index,
    metadata,
    tenant_id,
    timestamp_column,
)

expenses = Table(
    "expenses",
    metadata,
    tenant_id(),
    Column("id", Uuid, nullable=False),
    Column("source", Text, nullable=False),
    Column("source_id", Uuid, nullable=False),
    Column("position", Integer, nullable=False),
    Column("category", Text, nullable=False),
    Column("amount", BigInteger, nullable=False),
    Column("currency", Text, nullable=False),
    Column("method", Text, nullable=False, server_default=""),
    Column("account", Text, nullable=False, server_default=""),
    Column("note", Text, nullable=False, server_default=""),
    Column("order_id", Uuid),
    Column("payment_id", Uuid),
    Column("actor", Text, nullable=False, server_default=""),
    Column("member_id", Uuid),
    timestamp_column("created_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
    belongs_to("tenants"),
    belongs_to("orders", "order_id"),
    UniqueConstraint("source_id", "source", "position", "tenant_id", name="uq_expenses_source"),
    CheckConstraint("amount <> 0", name="amount"),
    Index("ix_expenses_created", "tenant_id", "created_at"),
    lookup_index("ix_expenses_order", "order_id"),
)
"""The append-only record of expenses. A negative amount takes an earlier one back.

``position`` counts the entries of one shipment, payment, order or manual expense, which is
``source_id``, so that each is written once. An entry with ``payment_id`` has that payment's method
and account.
"""
