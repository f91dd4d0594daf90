"""Tables for broadcasts and their recipients."""

from sqlalchemy import (
    Boolean,
    CheckConstraint,
    Column,
    Index,
    Integer,
    Text,
    text,
)
from sqlalchemy.dialects.postgresql import JSONB, UUID

from shared.persistence.metadata import (
    belongs_to,
    entity_table,
    lookup_index,
    tenant_table,
    timestamp_column,
)

broadcasts = entity_table(
    "broadcasts",
    Column("channel_id", UUID, nullable=False),
    Column("name", Text, nullable=False),
    Column("text", Text, nullable=False),
    Column("photo_product_id", UUID),
    Column("poster", Text, nullable=False, server_default=""),
    Column("template_id", UUID),
    Column("template_values", JSONB, nullable=False, server_default=text("'{}'")),
    Column("audience", JSONB, nullable=False, server_default=text("'{}'")),
    Column("per_minute", Integer),
    Column("daily_limit", Integer),
    Column("respects_quiet_hours", Boolean, nullable=False, server_default=text("true")),
    Column("status", Text, nullable=False, server_default="draft"),
    Column("pause_reason", Text),
    Column("wait_reason", Text),
    timestamp_column("waits_until"),
    timestamp_column("starts_at"),
    timestamp_column("started_at"),
    timestamp_column("running_since"),
    timestamp_column("ended_at"),
    timestamp_column("next_at"),
    Column("created_by", Text, nullable=False),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("channels", "channel_id"),
    CheckConstraint(
        "(status in ('scheduled', 'running')) = (next_at is not null)", name="active_is_planned"
    ),
)

broadcast_recipients = tenant_table(
    "broadcast_recipients",
    Column("broadcast_id", UUID, primary_key=True),
    Column("customer_id", UUID, primary_key=True),
    Column("send_id", UUID),
    timestamp_column("released_at"),
    Column("skip_reason", Text),
    belongs_to("broadcasts", "broadcast_id"),
    belongs_to("customers", "customer_id", ondelete="CASCADE"),
    Index(
        "ix_broadcast_recipients_waiting",
        "broadcast_id",
        "customer_id",
        postgresql_where=text("send_id is null and skip_reason is null"),
    ),
    Index(
        "ix_broadcast_recipients_released",
        "broadcast_id",
        "released_at",
        postgresql_where=text("released_at is not null"),
    ),
    Index("ix_broadcast_recipients_customer", "customer_id"),
    lookup_index("ix_broadcast_recipients_send", "send_id"),
    CheckConstraint("(send_id is null) = (released_at is null)", name="released"),
    CheckConstraint("send_id is null or skip_reason is null", name="one_outcome"),
)
"""A recipient waits, was skipped, or has a send. The send's state is the only record of outcome."""
