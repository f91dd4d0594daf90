"""The table of couriers' payouts."""

from sqlalchemy import (
    BigInteger,
    CheckConstraint,
    Column,
    Index,
    Text,
    Uuid,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB

from shared.persistence.metadata import (
    belongs_to,
    tenant_table,
    timestamp_column,
)

courier_payouts = tenant_table(
    "courier_payouts",
    Column("id", Uuid, primary_key=True),
    Column("courier_account_id", Uuid, nullable=False),
    Column("account_id", Uuid, nullable=False),
    Column("entry_id", Uuid, nullable=False),
    Column("currency", Text, nullable=False),
    Column("amount", BigInteger, nullable=False),
    Column("fee", BigInteger, nullable=False),
    Column("kept_shipping", BigInteger, nullable=False),
    Column("shipping_move_id", Uuid),
    Column("left_over", BigInteger, nullable=False),
    Column("parcels", JSONB, nullable=False),
    Column("payment_ids", ARRAY(Uuid), nullable=False),
    Column("note", Text, nullable=False),
    Column("actor", Text, nullable=False),
    timestamp_column("paid_at", now=True),
    timestamp_column("created_at", now=True),
    timestamp_column("reversed_at"),
    Column("reversed_by", Text, nullable=False, server_default=""),
    belongs_to("money_accounts", "courier_account_id", name="fk_courier_payouts_courier"),
    belongs_to("money_accounts", "account_id", name="fk_courier_payouts_account"),
    CheckConstraint("amount > 0 and kept_shipping between 0 and fee", name="amounts"),
    Index("ix_courier_payouts_created", "tenant_id", "created_at", "id"),
)
"""What each payout settled. Its money is in the account entries, the ledger and the expenses."""
