"""Tables for payment accounts, payments, the ledger, reconciliations, proofs and the sandbox."""

from sqlalchemy import (
    BigInteger,
    Boolean,
    CheckConstraint,
    Column,
    Date,
    DateTime,
    Index,
    Integer,
    LargeBinary,
    Text,
    UniqueConstraint,
    text,
)
from sqlalchemy.dialects.postgresql import JSONB, UUID

from shared.persistence.metadata import (
    belongs_to,
    entity_table,
    tenant_table,
    timestamp_column,
)

payment_accounts = entity_table(
    "payment_accounts",
    Column("provider", Text, nullable=False),
    Column("name", Text, nullable=False),
    Column("is_production", Boolean, nullable=False),
    Column("secret_key_ciphertext", LargeBinary, nullable=False),
    Column("webhook_secret_ciphertext", LargeBinary),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    Column("is_default", Boolean, nullable=False, server_default=text("false")),
    Column("needs_setup", Boolean, nullable=False, server_default=text("false")),
    Column("simulated_only", Boolean, nullable=False, server_default=text("false")),
    Column("fee", BigInteger, nullable=False, server_default="0"),
    Column("fee_basis_points", Integer, nullable=False, server_default="0"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    UniqueConstraint("tenant_id", "name"),
    Index(
        "uq_payment_accounts_default", "tenant_id", unique=True, postgresql_where=text("is_default")
    ),
    CheckConstraint("provider ~ '^[a-z][a-z0-9_]{0,62}$'", name="provider"),
    CheckConstraint("active or not is_default", name="default_is_active"),
    CheckConstraint("provider <> 'sandbox' or not is_production", name="sandbox_has_no_money"),
)
"""A shop's accounts at payment providers. Secrets are encrypted per column and row."""

UNSETTLED = "unapplied > 0 or refund_asked > refunded"
"""Payments that hold money which the customer should get back."""

payments = entity_table(
    "payments",
    Column("order_id", UUID, nullable=False),
    Column("account_id", UUID),
    Column("is_production", Boolean, nullable=False),
    Column("reference", Text, nullable=False),
    Column("status", Text, nullable=False, server_default="starting"),
    timestamp_column("status_at", required=True),
    timestamp_column("check_at"),
    timestamp_column("closes_at", required=True),
    Column("amount", BigInteger, nullable=False),
    Column("currency", Text, nullable=False),
    Column("url", Text, nullable=False, server_default=""),
    Column("provider_id", Text, nullable=False, server_default=""),
    Column("method", Text, nullable=False, server_default=""),
    Column("paid_ids", JSONB, nullable=False, server_default=text("'[]'")),
    Column("paid_currency", Text, nullable=False),
    Column("captured", BigInteger, nullable=False, server_default="0"),
    Column("refunded", BigInteger, nullable=False, server_default="0"),
    Column("allocated", BigInteger, nullable=False, server_default="0"),
    Column("unapplied", BigInteger, nullable=False, server_default="0"),
    Column("keeps_unapplied", Boolean, nullable=False, server_default="false"),
    Column("by_hand", BigInteger, nullable=False, server_default="0"),
    Column("refund_asked", BigInteger, nullable=False, server_default="0"),
    Column("refund_actor", Text, nullable=False, server_default=""),
    Column("refund_reason", Text, nullable=False, server_default=""),
    Column("refunds_dropped", Integer, nullable=False, server_default="0"),
    Column("page_token", Text, nullable=False, server_default=""),
    Column("code_method", Text),
    Column("code", Text, nullable=False, server_default=""),
    Column("biller_code", Text, nullable=False, server_default=""),
    Column("transaction_ids", JSONB, nullable=False, server_default=text("'[]'")),
    Column("unconfirmed_id", Text, nullable=False, server_default=""),
    timestamp_column("unconfirmed_at"),
    Column("customer_fee", BigInteger, nullable=False, server_default="0"),
    Column("recorded_by", Text, nullable=False, server_default=""),
    Column("note", Text, nullable=False, server_default=""),
    Column("reversed_by", Text, nullable=False, server_default=""),
    Column("reversal_reason", Text, nullable=False, server_default=""),
    timestamp_column("paid_at"),
    Column("paid_into", Text, nullable=False, server_default=""),
    Column("courier_account_id", UUID),
    Column("moved", JSONB, nullable=False, server_default=text("'{}'")),
    Column("refund_order_id", UUID),
    Column("corrects", UUID),
    Column("notifies", Boolean),
    Column("is_remittance", Boolean, nullable=False, server_default="false"),
    Column("borne", BigInteger, nullable=False, server_default="0"),
    Column("kept_fees", JSONB, nullable=False, server_default=text("'{}'")),
    Column("borne_fees", JSONB, nullable=False, server_default=text("'{}'")),
    Column("advanced", BigInteger, nullable=False, server_default="0"),
    Column("advances", JSONB, nullable=False, server_default=text("'{}'")),
    Column("remitted", JSONB, nullable=False, server_default=text("'{}'")),
    Column("payouts", JSONB, nullable=False, server_default=text("'[]'")),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    timestamp_column("updated_at", now=True),
    belongs_to("orders", "order_id"),
    belongs_to("payment_accounts", "account_id"),
    UniqueConstraint("tenant_id", "reference", "account_id"),
    CheckConstraint(
        "status in ('starting', 'open', 'paid', 'failed', 'expired', 'cancelled', 'reversed',"
        " 'partly_refunded', 'refunded', 'disputed')",
        name="status",
    ),
    CheckConstraint("reference ~ '^[A-Za-z0-9-]{1,50}$'", name="reference"),
    CheckConstraint("amount > 0", name="amount"),
    CheckConstraint(
        "captured + borne + advanced - refunded = allocated + unapplied"
        " and borne >= 0 and refunded >= 0 and allocated >= 0 and unapplied >= 0",
        name="balance",
    ),
    CheckConstraint("by_hand between 0 and refunded", name="by_hand"),
    CheckConstraint(
        "refund_asked between refunded and captured + borne + advanced", name="refund_asked"
    ),
    CheckConstraint("(account_id is null) = (recorded_by <> '')", name="source"),
    Index(
        "uq_payments_open",
        "tenant_id",
        "order_id",
        unique=True,
        postgresql_where=text("status in ('starting', 'open') and account_id is not null"),
    ),
    Index("ix_payments_order", "tenant_id", "order_id"),
    Index("ix_payments_account", "tenant_id", "account_id"),
    Index("ix_payments_provider_id", "tenant_id", "provider_id"),
    Index("ix_payments_checks", "check_at", postgresql_where=text("check_at is not null")),
    Index("ix_payments_unsettled", "tenant_id", "id", postgresql_where=text(UNSETTLED)),
    Index("ix_payments_created", "created_at"),
    Index("ix_payments_recorded", "captured", postgresql_where=text("account_id is null")),
    Index("ix_payments_by_hand", "updated_at", postgresql_where=text("by_hand > 0")),
)
"""Payment attempts, one per hosted page, and payments that staff recorded, which have no account.

The trigger ``payments_follow_the_graph`` enforces the `PaymentStatus` transitions and accepts only
amounts that `payment_events` has evidence for.
"""

payment_events = entity_table(
    "payment_events",
    Column("payment_id", UUID, nullable=False),
    Column("question", Text, nullable=False),
    timestamp_column("asked_at", required=True),
    Column("reference", Text, nullable=False),
    Column("state", Text, nullable=False),
    Column("amount", BigInteger),
    Column("currency", Text),
    Column("refunded", BigInteger),
    Column("provider_id", Text, nullable=False),
    Column("is_production", Boolean, nullable=False),
    Column("raw", Text, nullable=False),
    Column("is_reference_inferred", Boolean, nullable=False, server_default=text("false")),
    timestamp_column("created_at", now=True),
    belongs_to("payments", "payment_id"),
    Index("ix_payment_events_payment", "tenant_id", "payment_id"),
    Index("ix_payment_events_provider_id", "tenant_id", "provider_id"),
)
"""The append-only log of provider responses."""

IS_NOT_SIMULATED = "(p.is_production OR p.account_id IS NOT NULL)"
"""The opposite of `Payment.is_simulated`, for a payment ``p``."""

ledger_entries = entity_table(
    "ledger_entries",
    Column("posting_id", UUID, nullable=False),
    Column("payment_id", UUID, nullable=False),
    Column("account", Text, nullable=False),
    Column("amount", BigInteger, nullable=False),
    Column("currency", Text, nullable=False),
    Column("order_id", UUID),
    Column("actor", Text, nullable=False, server_default=""),
    Column("member_id", UUID),  # set by the trigger record_member
    Column("method", Text),
    Column("refund_method", Text),
    Column("refund_account", Text),
    Column("refund_id", UUID),  # of a refund that staff paid, if its id was recorded
    Column("transaction_at", DateTime(timezone=True), nullable=False, server_default=text("now()")),
    timestamp_column("created_at", now=True),
    belongs_to("orders", "order_id", name="fk_ledger_entries_order"),
    belongs_to("payments", "payment_id"),
    CheckConstraint(
        "account in ('captured', 'refunded', 'allocated', 'unapplied', 'borne', 'advanced')",
        name="account",
    ),
    CheckConstraint("amount <> 0", name="amount"),
    Index("ix_ledger_entries_payment", "tenant_id", "payment_id"),
    Index("ix_ledger_entries_created", "tenant_id", "created_at"),
    Index("ix_ledger_entries_posting", "tenant_id", "posting_id"),
    Index(
        "ix_ledger_entries_refund",
        "tenant_id",
        "refund_id",
        postgresql_where=text("refund_id is not null"),
    ),
    Index(
        "ix_ledger_entries_order",
        "tenant_id",
        "order_id",
        postgresql_where=text("order_id is not null"),
    ),
)
"""The append-only double-entry ledger.

Debits are positive and credits negative. At commit, ``ledger_adds_up`` checks that each posting
sums to zero and that each payment's balance matches its entries. An ``allocated`` entry belongs to
``order_id``, or without one to its payment's order; ``ledger_pays_orders`` adds it to that order's
``paid``. ``method`` is the payment's at the time, since a page can be paid twice in different ways.
The oldest entries have none. Those of one transaction share ``transaction_at``. A ``borne`` entry
names its order in the same way. ``refund_method`` and ``refund_account`` are set for a refund that
did not leave the way its receipt came.
"""

reconciliations = tenant_table(
    "reconciliations",
    Column("day", Date, primary_key=True),
    Column("checked", Integer, nullable=False, server_default="0"),
    Column("differences", JSONB, nullable=False, server_default=text("'[]'")),
    Column("last_id", UUID),
    timestamp_column("done_at"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
)
"""The comparison of one day's payments (in the shop's time zone) with the providers' records."""


payment_proofs = tenant_table(
    "payment_proofs",
    Column("id", UUID, primary_key=True),
    Column("order_id", UUID, primary_key=True),
    Column("path", Text, nullable=False),
    Column("mimetype", Text, nullable=False),
    Column("digest", Text, nullable=False),
    Column("status", Text, nullable=False, server_default="waiting"),
    Column("decided_by", Text, nullable=False, server_default=""),
    timestamp_column("decided_at"),
    Column("reason", Text, nullable=False, server_default=""),
    timestamp_column("created_at", now=True),
    Column("read_amount", BigInteger),
    timestamp_column("read_paid_at"),
    belongs_to("orders", "order_id"),
    CheckConstraint("status in ('waiting', 'approved', 'rejected', 'closed')", name="status"),
    Index("ix_payment_proofs_order", "tenant_id", "order_id"),
    Index("ix_payment_proofs_digest", "tenant_id", "digest"),
    Index(
        "ix_payment_proofs_waiting", "tenant_id", "id", postgresql_where=text("status = 'waiting'")
    ),
)
"""A file's proof for each order. ``id`` and ``path`` are those of the chat message."""

unmatched_proofs = entity_table(
    "unmatched_proofs",
    Column("customer_id", UUID, nullable=False),
    Column("basket_id", UUID),
    Column("path", Text, nullable=False),
    Column("mimetype", Text, nullable=False),
    Column("digest", Text, nullable=False),
    Column("read_amount", BigInteger),
    timestamp_column("read_paid_at"),
    Column("is_test", Boolean, nullable=False, server_default=text("false")),
    Column("dismissed_by", Text, nullable=False, server_default=""),
    timestamp_column("dismissed_at"),
    timestamp_column("created_at", now=True),
    belongs_to("customers", "customer_id", ondelete="CASCADE"),
    Index("ix_unmatched_proofs_customer", "tenant_id", "customer_id"),
    Index("ix_unmatched_proofs_digest", "tenant_id", "digest"),
    Index(
        "ix_unmatched_proofs_waiting",
        "tenant_id",
        "id",
        postgresql_where=text("dismissed_at is null"),
    ),
)
"""A customer's proofs that are on no order yet. A row moves to `payment_proofs` when it matches."""


sandbox_payments = entity_table(
    "sandbox_payments",
    Column("account_id", UUID, nullable=False),
    Column("reference", Text, nullable=False),
    Column("code", Text, nullable=False, unique=True),
    Column("amount", BigInteger, nullable=False),
    Column("currency", Text, nullable=False),
    Column("items", JSONB, nullable=False, server_default=text("'[]'")),
    Column("description", Text, nullable=False, server_default=""),
    Column("return_url", Text),
    timestamp_column("closes_at", required=True),
    Column("state", Text, nullable=False, server_default="open"),
    Column("paid", BigInteger),
    Column("refunds", JSONB, nullable=False, server_default=text("'{}'")),
    timestamp_column("changed_at", now=True),
    timestamp_column("created_at", now=True),
    belongs_to("payment_accounts", "account_id", ondelete="CASCADE"),
    UniqueConstraint("tenant_id", "account_id", "reference"),
    CheckConstraint("state in ('open', 'failed', 'paid', 'cancelled', 'expired')", name="state"),
    CheckConstraint("(state = 'paid') = (paid is not null)", name="paid_has_amount"),
)
"""Simulated payment pages. ``refunds`` maps each idempotency key to the refunded amount."""
