"""Tables for tickets, boards and templates."""

from typing import Any

from sqlalchemy import (
    Boolean,
    CheckConstraint,
    Column,
    Index,
    Integer,
    Numeric,
    Text,
    UniqueConstraint,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, INTERVAL, JSONB, UUID

from shared.persistence.metadata import (
    belongs_to,
    entity_table,
    tenant_table,
    timestamp_column,
)


def _clock(name: str) -> tuple[Any, ...]:
    """Build the columns of an `SlaClock`. A clock with a target is either running or paused."""
    return (
        Column(f"{name}_target", INTERVAL),
        timestamp_column(f"{name}_due_at"),
        Column(f"{name}_left", INTERVAL),
        timestamp_column(f"{name}_warned_at"),
        timestamp_column(f"{name}_breached_at"),
        CheckConstraint(
            f"num_nonnulls({name}_due_at, {name}_left) = num_nonnulls({name}_target)", name=name
        ),
    )


ticket_boards = entity_table(
    "ticket_boards",
    Column("name", Text, nullable=False),
    Column("columns", JSONB, nullable=False),
    Column("is_default", Boolean, nullable=False, server_default=text("false")),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    UniqueConstraint("tenant_id", "name"),
    Index(
        "uq_ticket_boards_default", "tenant_id", unique=True, postgresql_where=text("is_default")
    ),
)

tickets = entity_table(
    "tickets",
    Column("number", Integer, nullable=False),
    Column("subject", Text, nullable=False),
    Column("description", Text, nullable=False, server_default=""),
    Column("status", Text, nullable=False, server_default="open"),
    Column("priority", Text, nullable=False, server_default="none"),
    Column("opened_by", Text, nullable=False),
    Column("source_key", Text),
    Column("issue", Text),
    Column("system_text", JSONB(none_as_null=True)),
    Column("conversation_id", UUID),
    Column("customer_id", UUID),
    Column("order_id", UUID),
    Column("payment_id", UUID),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    timestamp_column("updated_at", now=True),
    Column("board_id", UUID, nullable=False),
    Column("rank", Numeric, nullable=False),
    Column("assignee", UUID),
    Column("watchers", ARRAY(UUID), nullable=False, server_default="{}"),
    Column("checklist", JSONB, nullable=False, server_default="[]"),
    *_clock("first_reply"),
    *_clock("resolution"),
    timestamp_column("replied_at"),
    timestamp_column("resolved_at"),
    timestamp_column("closed_at"),
    timestamp_column("next_at"),
    belongs_to("tenants"),
    belongs_to("conversations", "conversation_id"),
    belongs_to("customers", "customer_id"),
    belongs_to("orders", "order_id"),
    belongs_to("payments", "payment_id"),
    belongs_to("ticket_boards", "board_id"),
    belongs_to("memberships", "assignee"),
    UniqueConstraint("tenant_id", "number"),
    UniqueConstraint("tenant_id", "source_key"),
    UniqueConstraint("tenant_id", "board_id", "rank"),
    CheckConstraint("number > 0", name="number"),
    CheckConstraint(
        "status in ('open', 'in_progress', 'pending', 'resolved', 'closed')", name="status"
    ),
    CheckConstraint("priority in ('none', 'low', 'medium', 'high', 'urgent')", name="priority"),
    CheckConstraint("status <> 'resolved' or resolved_at is not null", name="resolved"),
    CheckConstraint("(status = 'closed') = (closed_at is not null)", name="closed"),
    Index("ix_tickets_status_recent", "tenant_id", "status", text("id DESC")),
    Index("ix_tickets_conversation", "tenant_id", "conversation_id"),
    Index("ix_tickets_customer", "tenant_id", "customer_id"),
    Index("ix_tickets_order", "tenant_id", "order_id"),
    Index("ix_tickets_next", "next_at", postgresql_where=text("next_at is not null")),
)
"""Tickets. The trigger ``tickets_follow_the_graph`` enforces the `TicketStatus` transitions.

``rank`` orders a board; it is fractional, so a move updates only one row.
"""

ticket_numbers = tenant_table(
    "ticket_numbers",
    Column("last", Integer, nullable=False),
    belongs_to("tenants"),
)
"""The last ticket number per shop. This row is locked to assign numbers and ranks."""

ticket_events = entity_table(
    "ticket_events",
    Column("ticket_id", UUID, nullable=False),
    Column("name", Text, nullable=False),
    Column("actor", Text, nullable=False),
    Column("body", JSONB, nullable=False),
    timestamp_column("occurred_at", required=True),
    belongs_to("tickets", "ticket_id"),
    Index("ix_ticket_events_ticket", "tenant_id", "ticket_id", "id"),
)
"""A ticket's event history, retained as long as the ticket exists."""

ticket_comments = entity_table(
    "ticket_comments",
    Column("ticket_id", UUID, nullable=False),
    Column("author", Text, nullable=False),
    Column("body", Text, nullable=False),
    Column("public", Boolean, nullable=False),
    timestamp_column("created_at", now=True),
    belongs_to("tickets", "ticket_id"),
    Index("ix_ticket_comments_ticket", "tenant_id", "ticket_id", "id"),
)

ticket_templates = entity_table(
    "ticket_templates",
    Column("name", Text, nullable=False),
    Column("subject", Text, nullable=False),
    Column("description", Text, nullable=False, server_default=""),
    Column("priority", Text, nullable=False, server_default="none"),
    Column("board_id", UUID),
    Column("checklist", JSONB, nullable=False, server_default="[]"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    belongs_to("ticket_boards", "board_id"),
    UniqueConstraint("tenant_id", "name"),
    CheckConstraint("priority in ('none', 'low', 'medium', 'high', 'urgent')", name="priority"),
)
