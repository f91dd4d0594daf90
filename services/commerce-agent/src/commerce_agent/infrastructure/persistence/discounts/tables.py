"""Tables for vouchers."""

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    ForeignKeyConstraint,
    Integer,
    PrimaryKeyConstraint,
    Table,
    Text,
    UniqueConstraint,
    Uuid,
)
from sqlalchemy.dialects.postgresql import JSONB

from shared.persistence.metadata import metadata, tenant_id, timestamp_column

vouchers = Table(
    "vouchers",
    metadata,
    tenant_id(),
    Column("id", Uuid, nullable=False),
    Column("code", Text, nullable=False),
    Column("discount", JSONB, nullable=False),
    timestamp_column("starts_at"),
    timestamp_column("ends_at"),
    Column("max_uses", Integer),
    Column("max_uses_per_customer", Integer),
    Column("active", Boolean, nullable=False),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
    ForeignKeyConstraint(["tenant_id"], ["tenants.id"]),
    UniqueConstraint("tenant_id", "code"),
)
"""A shop's vouchers. Their uses are the orders whose ``voucher_id`` names them."""

voucher_misses = Table(
    "voucher_misses",
    metadata,
    tenant_id(),
    Column("customer_id", Uuid, nullable=False),
    Column("checksum", BigInteger, nullable=False),
    timestamp_column("tried_at", required=True),
    PrimaryKeyConstraint("tenant_id", "customer_id", "checksum"),
    ForeignKeyConstraint(
        ["tenant_id", "customer_id"], ["customers.tenant_id", "customers.id"], ondelete="CASCADE"
    ),
)
"""Checksums of the unknown codes that a customer tried lately, to limit guessing."""
