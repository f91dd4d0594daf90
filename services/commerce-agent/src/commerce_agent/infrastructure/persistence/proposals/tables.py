"""The table of proposals."""

from uuid import UUID

from sqlalchemy import Column, Index, Integer, PrimaryKeyConstraint, Table, Text, Uuid, func, text
from sqlalchemy.dialects.postgresql import ARRAY, JSONB

from shared.persistence.metadata import belongs_to, metadata, tenant_id, timestamp_column

IS_OPEN = text("status = 'open'")
IS_WORK = "proposals.status = 'open' AND proposals.kind <> 'reply'"
NO_BOOKABLE_ORDER = {"order_id": str(UUID(int=0))}
"""Part of the content of a payment that asks. After a rollback, 0.6.0 then cannot book it."""
ASKED_ORDER = "asked_order_id"
"""The key under which such a payment has its real order."""

proposals = Table(
    "proposals",
    metadata,
    tenant_id(),
    Column("id", Uuid, nullable=False),
    Column("conversation_id", Uuid, nullable=False),
    Column("kind", Text, nullable=False),
    Column("status", Text, nullable=False),
    Column("content", JSONB, nullable=False),
    Column("quoted_ids", ARRAY(Uuid), nullable=False),
    Column("recorded_as", Uuid),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    timestamp_column("decided_at"),
    PrimaryKeyConstraint("tenant_id", "id"),
    belongs_to("conversations", "conversation_id", ondelete="CASCADE"),
    Index("ix_proposals_conversation", "conversation_id", "created_at"),
    Index("ix_proposals_decided", "tenant_id", "decided_at"),
    Index("ix_proposals_open", "tenant_id", "created_at", postgresql_where=IS_OPEN),
)

_CONTENT = proposals.c.content
ASKS = _CONTENT.contains(NO_BOOKABLE_ORDER) | _CONTENT.contains({"is_called_off": True})
"""As `Proposal.asks`."""
PAID_ORDER = func.coalesce(_CONTENT[ASKED_ORDER].astext, _CONTENT["order_id"].astext)
"""The id of a payment's order, as text."""
