"""The tables of proposals, and of the files that readings met."""

from sqlalchemy import (
    Boolean,
    Column,
    Index,
    Integer,
    Text,
    Uuid,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB

from commerce_agent.domain.entities.proposals.content import PaymentBasis
from commerce_agent.domain.entities.proposals.proposal import ProposalStatus
from shared.persistence.metadata import (
    belongs_to,
    lookup_index,
    tenant_table,
    timestamp_column,
)

IS_OPEN = text("status = 'open'")
IS_WORK = "proposals.status = 'open' AND proposals.kind <> 'reply'"
DECISIONS = (ProposalStatus.ACCEPTED, ProposalStatus.EDITED, ProposalStatus.DISMISSED)

proposals = tenant_table(
    "proposals",
    Column("id", Uuid, primary_key=True),
    Column("conversation_id", Uuid, nullable=False),
    Column("kind", Text, nullable=False),
    Column("status", Text, nullable=False),
    Column("content", JSONB, nullable=False),
    Column("quoted_ids", ARRAY(Uuid), nullable=False),
    Column("recorded_as", Uuid),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    timestamp_column("decided_at"),
    belongs_to("conversations", "conversation_id", ondelete="CASCADE"),
    Index("ix_proposals_conversation", "conversation_id", "created_at"),
    lookup_index("ix_proposals_recorded_as", "recorded_as"),
    Index("ix_proposals_decided", "tenant_id", "decided_at"),
    Index("ix_proposals_open", "tenant_id", "created_at", postgresql_where=IS_OPEN),
)

file_readings = tenant_table(
    "file_readings",
    Column("message_id", Uuid, primary_key=True),  # of a message or a send
    Column("conversation_id", Uuid, nullable=False),
    Column("content_type", Text, nullable=False),
    Column("is_from_customer", Boolean, nullable=False),
    Column("reason", Text),  # null once a model has seen the file
    Column("is_checked", Boolean, nullable=False, server_default=text("false")),
    timestamp_column("created_at", now=True),
    belongs_to("conversations", "conversation_id", ondelete="CASCADE"),
    Index("ix_file_readings_conversation", "conversation_id"),
    Index("ix_file_readings_created", "tenant_id", "created_at"),
)

_CONTENT = proposals.c.content
IS_UNCONFIRMED = _CONTENT.contains({"is_unconfirmed": True})
CANCELS_ORDER = _CONTENT.contains({"cancels": True}) & text("proposals.status = 'open'")
"""An open refund that calls its order off."""
ASKS = (
    _CONTENT.contains({"basis": PaymentBasis.ANSWERED})
    | _CONTENT.contains({"basis": PaymentBasis.CUSTOMER})
    | _CONTENT.contains({"order_id": None})  # only a payment stores its lack of an order
    | _CONTENT.contains({"is_called_off": True})
    | IS_UNCONFIRMED
)
"""As `Proposal.asks`."""
PAID_ORDER = _CONTENT["order_id"].astext
"""The id of a payment's order, as text."""
