"""Tables for expenses, debts to suppliers, and the members behind earlier cash book entries."""

from sqlalchemy import (
    BigInteger,
    Boolean,
    CheckConstraint,
    Column,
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

expenses = tenant_table(
    "expenses",
    Column("id", Uuid, primary_key=True),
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
    Column("money_account_id", Uuid),
    Column("is_move_fee", Boolean, nullable=False, server_default=text("false")),
    timestamp_column("paid_at"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    belongs_to("orders", "order_id"),
    belongs_to("money_accounts", "money_account_id"),
    UniqueConstraint("source_id", "source", "position", "tenant_id", name="uq_expenses_source"),
    CheckConstraint("amount <> 0", name="amount"),
    Index("ix_expenses_created", "tenant_id", "created_at"),
    Index(
        "ix_expenses_dated", "tenant_id", "created_at", postgresql_where=text("paid_at is not null")
    ),
    lookup_index("ix_expenses_order", "order_id"),
)
"""The append-only record of expenses. A negative amount takes an earlier one back.

An entry with ``payment_id`` belongs to that payment's account. The trigger ``record_member`` sets
``member_id``.
"""

supplier_entries = tenant_table(
    "supplier_entries",
    Column("id", Uuid, primary_key=True),
    Column("supplier_id", Uuid, nullable=False),  # a debt outlasts its supplier's chat
    Column("supplier", Text, nullable=False),
    Column("amount", BigInteger, nullable=False),
    Column("currency", Text, nullable=False),
    Column("category", Text, nullable=False),
    Column("note", Text, nullable=False),
    Column("expense_id", Uuid),
    Column("is_void", Boolean, nullable=False, server_default=text("false")),
    timestamp_column("due_at"),
    timestamp_column("happened_at", now=True),
    belongs_to("tenants", ondelete="CASCADE"),
    belongs_to("expenses", "expense_id"),
    Index("ix_supplier_entries_supplier", "supplier_id"),
    lookup_index("ix_supplier_entries_expense", "expense_id"),
)

former_member_names = tenant_table(
    "former_member_names",
    Column("name", Text, primary_key=True),
    Column("member_id", Uuid, nullable=False),
    timestamp_column("valid_until", now=True),
    belongs_to("tenants"),
)
"""The only member with each name when the ledger began to record members' ids."""
