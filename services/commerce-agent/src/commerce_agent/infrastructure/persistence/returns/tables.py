"""The table of returns."""

from sqlalchemy import (
    Boolean,
    CheckConstraint,
    Column,
    Index,
    Integer,
    Text,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, UUID

from commerce_agent.domain.entities.order_return import ReturnStatus
from shared.persistence.metadata import (
    belongs_to,
    entity_table,
    sql_list,
    timestamp_column,
)

WAITS_FOR_STAFF = f"status in ({sql_list(each for each in ReturnStatus if each.waits_for_staff)})"

returns = entity_table(
    "returns",
    Column("order_id", UUID, nullable=False),
    Column("ticket_id", UUID, nullable=False),
    Column("status", Text, nullable=False, server_default="requested"),
    Column("lines", JSONB, nullable=False),
    Column("photo_ids", ARRAY(UUID), nullable=False, server_default=text("'{}'")),
    Column("is_late", Boolean, nullable=False, server_default="false"),
    Column("answer", Text, nullable=False, server_default=""),
    Column("amounts", JSONB(none_as_null=True)),
    Column("terms", JSONB(none_as_null=True)),
    Column("replacement_id", UUID),
    Column("close_reason", Text, nullable=False, server_default=""),
    Column("requested_by", Text, nullable=False),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("received_at"),
    timestamp_column("ended_at"),
    timestamp_column("created_at", now=True),
    belongs_to("orders", "order_id"),
    belongs_to("orders", "replacement_id"),
    belongs_to("tickets", "ticket_id"),
    CheckConstraint(f"status in ({sql_list(ReturnStatus)})", name="status"),
    Index("ix_returns_order", "tenant_id", "order_id"),
    Index("ix_returns_waiting", "tenant_id", postgresql_where=text(WAITS_FOR_STAFF)),
    Index("ix_returns_created", "tenant_id", "created_at", "id"),
)
"""Returns. ``lines`` holds the fields of each `ReturnLine`, and ``photo_ids`` are messages."""
