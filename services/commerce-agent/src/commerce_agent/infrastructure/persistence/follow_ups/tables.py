"""The table of follow-ups."""

from sqlalchemy import (
    Boolean,
    CheckConstraint,
    Column,
    Index,
    Integer,
    SmallInteger,
    Text,
    text,
)
from sqlalchemy.dialects.postgresql import UUID

from shared.persistence.metadata import (
    belongs_to,
    entity_table,
    timestamp_column,
)

IS_OPEN = "state in ('waiting', 'scheduled')"

follow_ups = entity_table(
    "follow_ups",
    Column("conversation_id", UUID, nullable=False),
    Column("kind", Text, nullable=False),
    Column("state", Text, nullable=False),
    Column("reason", Text),
    Column("author", Text),
    Column("text", Text, nullable=False, server_default=""),
    Column("template", Text, nullable=False, server_default=""),
    Column("is_unconditional", Boolean, nullable=False, server_default=text("false")),
    Column("order_id", UUID),
    Column("product_id", UUID),
    Column("variant_id", UUID),
    Column("rating", SmallInteger),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    timestamp_column("planned_at", required=True),
    timestamp_column("due_at", required=True),
    timestamp_column("queued_at"),
    timestamp_column("rated_at"),
    belongs_to("conversations", "conversation_id", ondelete="CASCADE"),
    belongs_to("orders", "order_id"),
    belongs_to("products", "product_id", ondelete="CASCADE"),
    belongs_to("variants", "variant_id", ondelete="CASCADE"),
    CheckConstraint(
        "state in ('waiting', 'scheduled', 'queued', 'skipped', 'cancelled')", name="state"
    ),
    CheckConstraint("(state = 'queued') = (queued_at is not null)", name="queued"),
    CheckConstraint("rating between 1 and 5", name="rating"),
    Index("ix_follow_ups_conversation", "conversation_id"),
    Index("ix_follow_ups_recent", "tenant_id", "created_at", "id"),
    Index("ix_follow_ups_due", "due_at", postgresql_where=text(IS_OPEN)),
    Index("ix_follow_ups_waiting", "product_id", postgresql_where=text("state = 'waiting'")),
)
"""Follow-ups. The ``reply_id`` of a queued one's rows in ``sends`` is its id.

The SQL function ``follow_up_obstacle`` says what prevents one. The commerce agent calls it before
queueing, and ``claim_send`` calls it again.
"""
