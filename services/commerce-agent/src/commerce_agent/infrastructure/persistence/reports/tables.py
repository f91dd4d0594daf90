"""Tables behind the reports. ``report_*`` and ``cash_*`` can be derived from other tables."""

from sqlalchemy import (
    BigInteger,
    Boolean,
    CheckConstraint,
    Column,
    Date,
    Index,
    PrimaryKeyConstraint,
    SmallInteger,
    Table,
    Text,
    text,
)
from sqlalchemy.dialects.postgresql import JSONB, UUID

from shared.persistence.metadata import (
    EXACT,
    belongs_to,
    entity_table,
    metadata,
    tenant_id,
    tenant_table,
    timestamp_column,
)

sale_entries = tenant_table(
    "sale_entries",
    Column("order_id", UUID, primary_key=True),
    Column("id", UUID, primary_key=True, server_default=text("gen_random_uuid()")),
    Column("kind", Text, nullable=False),
    Column("payment_id", UUID),
    timestamp_column("at", required=True),
    belongs_to("orders", "order_id", name="fk_sale_entries_order"),
    CheckConstraint(
        "kind in ('completed', 'reversed', 'refunded', 'voided', 'cancelled')", name="kind"
    ),
    CheckConstraint("(kind = 'voided') = (payment_id is not null)", name="payment"),
    Index("ix_sale_entries_at", "tenant_id", "at"),
)
"""The append-only record of when orders were paid in full, and when that was taken back.

The triggers ``record_sale`` and ``record_cancellation`` write it. A ``voided`` entry names a
payment that was reversed before this record began. The reports of that time left it out, so its
money until ``at`` counts as unapplied.
"""

stock_losses = entity_table(
    "stock_losses",
    Column("variant_id", UUID, nullable=False),
    Column("units", EXACT, nullable=False),
    Column("cost", BigInteger, nullable=False),
    timestamp_column("counted_at", required=True),
    Column("count_id", UUID),
    timestamp_column("created_at", now=True),
    belongs_to("tenants", ondelete="CASCADE"),
    Index("ix_stock_losses_created", "tenant_id", "created_at"),
    Index("ix_stock_losses_variant", "tenant_id", "variant_id"),
)
"""The append-only record of lost units and their whole cost. Found units are negative.

A row names its ``count_id``, or else has the ``id`` of the count's movement or of one that explains
it. It outlasts its variant, so earlier days keep it.
"""

message_charges = entity_table(
    "message_charges",
    Column("pricing", JSONB(none_as_null=True)),
    Column("priced_by", SmallInteger, nullable=False),
    timestamp_column("delivered_at"),
    Index(
        "ix_message_charges_delivered",
        "tenant_id",
        "delivered_at",
        postgresql_where=text("delivered_at is not null"),
    ),
)
"""Meta's pricing of each message. ``priced_by`` is the level of the status that carried it.

``id`` is a digest of the message's WhatsApp id, which itself contains the phone number. A row
names no customer, so it stays when one is erased.
"""

lost_sales = tenant_table(
    "lost_sales",
    Column("conversation_id", UUID, primary_key=True),
    Column("id", UUID, primary_key=True),
    timestamp_column("at", required=True),
    Column("reason", Text, nullable=False),
    Column("item", Text, nullable=False),
    Column("basket", BigInteger, nullable=False),
    Column("is_won_back", Boolean),
    belongs_to(
        "conversations", "conversation_id", name="fk_lost_sales_conversation", ondelete="CASCADE"
    ),
    Index("ix_lost_sales_at", "tenant_id", "at"),
    Index("ix_lost_sales_unchecked", "tenant_id", postgresql_where=text("is_won_back is null")),
)
"""Chats that ended without a paid order, ``at`` the customer's last message.

The reports' refresh stores ``is_won_back``. Triggers clear it when the customer's orders change.
"""

report_changes = tenant_table(
    "report_changes",
    Column("subject_id", UUID, primary_key=True),
    Column("id", UUID, primary_key=True, server_default=text("gen_random_uuid()")),
    timestamp_column("since", required=True),
)
"""Orders and conversations whose facts are out of date from ``since`` on.

Triggers only ever add rows, so writers never wait for each other or for a refresh.
"""

report_facts = tenant_table(
    "report_facts",
    Column("subject_id", UUID, primary_key=True),
    Column("day", Date, primary_key=True),
    Column("figures", JSONB, nullable=False),
)
"""What one order or conversation adds to a day's totals, as ``[metric, key, value]`` triples."""

report_totals = tenant_table(
    "report_totals",
    Column("metric", Text, primary_key=True),
    Column("span", Text, primary_key=True),
    Column("day", Date, primary_key=True),
    Column("key", Text, primary_key=True),
    Column("value", BigInteger, nullable=False),
    CheckConstraint("span in ('day', 'month')", name="span"),
    Index("ix_report_totals_empty", "tenant_id", postgresql_where=text("value = 0")),
)
"""The sums of `report_facts` by day and by month. A month's ``day`` is its first."""

cash_changes = Table(
    "cash_changes",
    metadata,
    tenant_id(),
    timestamp_column("since", required=True),
    Column("id", UUID, nullable=False, server_default=text("gen_random_uuid()")),
    PrimaryKeyConstraint("tenant_id", "since", "id"),
)
"""The times from which `cash_totals` is out of date. Triggers only ever add rows."""

cash_totals = tenant_table(
    "cash_totals",
    Column("day", Date, primary_key=True),
    Column("id", UUID, primary_key=True, server_default=text("gen_random_uuid()")),
    Column("moved_day", Date, nullable=False),
    Column("kind", Text, nullable=False),
    Column("method", Text, nullable=False),
    Column("account", Text, nullable=False),
    Column("money_account_id", UUID),
    Column("member", Text, nullable=False),
    Column("member_id", UUID),
    Column("category", Text),
    Column("source", Text),
    Column("currency", Text, nullable=False),
    Column("amount", BigInteger, nullable=False),
)
"""The cash book's sums by the ``day`` of recording, and by the day on which the money moved."""
