"""Tables for money accounts and their own entries."""

from sqlalchemy import (
    BigInteger,
    Boolean,
    CheckConstraint,
    Column,
    Date,
    Index,
    Integer,
    Text,
    UniqueConstraint,
    Uuid,
    text,
)

from shared.persistence.metadata import (
    belongs_to,
    lookup_index,
    tenant_table,
    timestamp_column,
)

money_accounts = tenant_table(
    "money_accounts",
    Column("id", Uuid, primary_key=True),
    Column("key", Text, nullable=False),
    Column("kind", Text, nullable=False),
    Column("name", Text, nullable=False),
    Column("number", Text, nullable=False, server_default=""),
    Column("method", Text, nullable=False),
    Column("opening_balance", BigInteger, nullable=False, server_default="0"),
    Column("opening_day", Date),
    Column("is_hidden", Boolean, nullable=False, server_default=text("false")),
    Column("payout_days", Integer, nullable=False, server_default="10"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants", ondelete="CASCADE"),
    UniqueConstraint("tenant_id", "key"),
)
"""The places where a shop's money is. ``key`` is the result of ``money_account_key``."""

account_entries = tenant_table(
    "account_entries",
    Column("id", Uuid, primary_key=True),
    Column("account_id", Uuid, nullable=False),
    Column("kind", Text, nullable=False),
    Column("source_id", Uuid, nullable=False),
    Column("position", Integer, nullable=False),
    Column("amount", BigInteger, nullable=False),
    Column("currency", Text, nullable=False),
    Column("other_account_id", Uuid),
    Column("order_id", Uuid),
    Column("reverses", Uuid),
    Column("note", Text, nullable=False, server_default=""),
    Column("actor", Text, nullable=False, server_default=""),
    Column("member_id", Uuid),  # set by the trigger record_member
    timestamp_column("paid_at", now=True),
    timestamp_column("created_at", now=True),
    belongs_to("money_accounts", "account_id"),
    belongs_to("money_accounts", "other_account_id"),
    belongs_to("orders", "order_id"),
    UniqueConstraint("source_id", "position", "tenant_id", name="uq_account_entries_source"),
    CheckConstraint("amount <> 0", name="amount"),
    Index("ix_account_entries_created", "tenant_id", "created_at"),
    Index(
        "ix_account_entries_income",
        "tenant_id",
        "created_at",
        postgresql_where=text("kind = 'income'"),
    ),
    Index("ix_account_entries_account", "account_id", "paid_at"),
    Index(
        "uq_account_entries_reverses",
        "reverses",
        unique=True,
        postgresql_where=text("reverses is not null"),
    ),
    lookup_index("ix_account_entries_order", "order_id"),
)
"""The append-only record of the money that is neither a ledger posting nor an expense."""
