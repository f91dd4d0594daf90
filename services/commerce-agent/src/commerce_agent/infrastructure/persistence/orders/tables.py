"""Tables for orders and stock movements."""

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
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, UUID

from commerce_agent.domain.value_objects.order_status import IN_PROGRESS_STATUSES, OrderStatus
from shared.channels.waiting_sql import AWAITS_APPROVAL, HAS_WAITING_DEAL, HAS_WAITING_REQUEST
from shared.persistence.metadata import (
    EXACT,
    belongs_to,
    entity_table,
    sql_list,
    tenant_table,
    timestamp_column,
)

IS_STALE = "derived_version <> version"
"""True for an order that SQL has changed since its derived columns and due date were written."""
IS_UNPAID = "outstanding > 0"
HAS_RECIPIENT = "(delivery ->> 'recipient_name') <> '' or (delivery ->> 'recipient_phone') <> ''"
HAS_PAYMENT_QUESTION = "status = 'confirmed' and payment_question_at is not null"
IS_UNDELIVERED = (
    f"status in ({sql_list(IN_PROGRESS_STATUSES)}) and fulfilment_status <> 'delivered'"
)

orders = entity_table(
    "orders",
    Column("customer_id", UUID, nullable=False),
    Column("number", Text),
    Column("status", Text, nullable=False, server_default="draft"),
    Column("currency", Text, nullable=False),
    Column("subtotal", BigInteger, nullable=False, server_default="0"),
    Column("charges", JSONB, nullable=False, server_default=text("'[]'")),
    Column("included_charges", JSONB, nullable=False, server_default=text("'[]'")),
    Column("adjustments", JSONB, nullable=False, server_default=text("'{}'")),
    Column("terms", JSONB(none_as_null=True)),
    Column("voucher_id", UUID),
    Column("refunds", JSONB, nullable=False, server_default=text("'{}'")),
    Column("charged", BigInteger, nullable=False, server_default="0"),
    Column("total", BigInteger, nullable=False, server_default="0"),
    Column("delivery", JSONB(none_as_null=True)),
    Column("note", Text, nullable=False, server_default=""),
    Column("replaces", UUID),
    Column("replaces_number", Text, nullable=False, server_default=""),
    Column("is_test", Boolean, nullable=False, server_default="false"),
    Column("shown_digest", Text),
    timestamp_column("shown_at"),
    Column("asked_in", UUID),
    timestamp_column("confirmed_at"),
    timestamp_column("expires_at"),
    Column("called_off", JSONB(none_as_null=True)),
    Column("tracking", Text, nullable=False, server_default=""),
    Column("is_reversed", Boolean, nullable=False, server_default="false"),
    Column("payment_method", Text),
    Column("fulfilment_status", Text, nullable=False, server_default="unfulfilled"),
    timestamp_column("proof_at"),
    Column("paid", BigInteger, nullable=False, server_default="0"),
    Column("write_offs", JSONB, nullable=False, server_default=text("'[]'")),
    Column("deposit", BigInteger, nullable=False, server_default="0"),
    timestamp_column("due_at"),
    timestamp_column("agreed_due_at"),
    timestamp_column("rest_asked_at"),
    Column("ready_on", Date),
    timestamp_column("ready_at"),
    Column("collect_later", Boolean, nullable=False, server_default="false"),
    timestamp_column("collected_at"),
    Column("courier_account_id", UUID),
    Column("courier_holds", BigInteger, nullable=False, server_default="0"),
    Column("uncollected", BigInteger, nullable=False, server_default="0"),
    Column("advanced", BigInteger, nullable=False, server_default="0"),
    timestamp_column("corrected_at"),
    Column("requested", JSONB(none_as_null=True)),
    Column("open_lines", JSONB(none_as_null=True)),
    Column("deal", JSONB(none_as_null=True)),
    timestamp_column("recap_due_since"),
    timestamp_column("approval_requested_at"),
    Column("needs_prepayment", Boolean, nullable=False, server_default="false"),
    timestamp_column("payment_question_at"),
    timestamp_column("payment_known_at"),
    timestamp_column("lost_time_added_at"),
    Column("earlier_bills", JSONB, nullable=False, server_default=text("'[]'")),
    Column("is_correction", Boolean, nullable=False, server_default="false"),
    Column("is_staff_change", Boolean, nullable=False, server_default="false"),
    Column("is_quiet_change", Boolean, nullable=False, server_default="false"),
    Column("is_recorded", Boolean, nullable=False, server_default="false"),
    Column("undo_count", Integer, nullable=False, server_default="0"),
    Column("is_voided", Boolean, nullable=False, server_default="false"),
    Column("is_silent", Boolean, nullable=False, server_default="false"),
    Column("is_opening_balance", Boolean, nullable=False, server_default="false"),
    timestamp_column("hand_over_proposed_at"),
    Column("hand_over_message_id", UUID),
    timestamp_column("hand_over_declined_at"),
    timestamp_column("marked_left_at"),
    timestamp_column("due_date"),
    timestamp_column("due_from"),
    timestamp_column("overdue_at"),
    Column("due_now", BigInteger, nullable=False, server_default=text("0")),
    Column("outstanding", BigInteger, nullable=False, server_default=text("0")),
    Column("earlier_dues", ARRAY(BigInteger), nullable=False, server_default="{}"),
    Column("is_on_credit", Boolean, nullable=False, server_default="false"),
    Column("awaits_cash", Boolean, nullable=False, server_default="false"),
    Column("awaits_remittance", Boolean, nullable=False, server_default="false"),
    Column("awaits_deposit", Boolean, nullable=False, server_default="false"),
    Column("holds_stock", Boolean, nullable=False, server_default="false"),
    Column("derived_version", Integer, nullable=False, server_default="0"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    timestamp_column("updated_at", now=True),
    belongs_to("customers", "customer_id"),
    belongs_to("vouchers", "voucher_id", name="fk_orders_voucher"),
    UniqueConstraint("tenant_id", "number"),
    CheckConstraint(f"status in ({sql_list(OrderStatus)})", name="status"),
    CheckConstraint("total = subtotal + charged and subtotal >= 0 and total >= 0", name="total"),
    CheckConstraint("(shown_digest is null) = (shown_at is null)", name="shown"),
    CheckConstraint(
        f"status in ({sql_list([OrderStatus.DRAFT, OrderStatus.CANCELLED])}) or number is not null",
        name="confirmed_has_number",
    ),
    CheckConstraint(
        "status <> 'confirmed' or expires_at is not null or proof_at is not null"
        " or due_at is not null or fulfilment_status <> 'unfulfilled' or is_recorded",
        name="hold_ends",
    ),
    CheckConstraint(
        "fulfilment_status in ('unfulfilled', 'processing', 'shipped', 'delivered', 'returned')",
        name="fulfilment_status",
    ),
    Index(
        "uq_orders_draft",
        "tenant_id",
        "customer_id",
        unique=True,
        postgresql_where=text("status = 'draft'"),
    ),
    Index("ix_orders_customer", "tenant_id", "customer_id", text("created_at DESC")),
    Index(
        "ix_orders_status_recent", "tenant_id", "status", text("created_at DESC"), text("id DESC")
    ),
    Index(
        "ix_orders_placed",
        "tenant_id",
        "confirmed_at",
        "id",
        postgresql_where=text("confirmed_at is not null"),
    ),
    Index(
        "ix_orders_placed_by_status",
        "tenant_id",
        "status",
        "confirmed_at",
        "id",
        postgresql_where=text("confirmed_at is not null"),
    ),
    Index(
        "ix_orders_proofs", "tenant_id", "proof_at", postgresql_where=text("proof_at is not null")
    ),
    Index(
        "ix_orders_voucher",
        "tenant_id",
        "voucher_id",
        postgresql_where=text("voucher_id is not null"),
    ),
    Index(
        "ix_orders_unpaid",
        "tenant_id",
        "confirmed_at",
        "id",
        postgresql_where=text("is_on_credit or awaits_cash or awaits_remittance"),
    ),
    Index("ix_orders_due_now", "tenant_id", "due_now", postgresql_where=text(IS_UNPAID)),
    Index("ix_orders_outstanding", "tenant_id", "outstanding", postgresql_where=text(IS_UNPAID)),
    Index(
        "ix_orders_with_courier",
        "tenant_id",
        "courier_account_id",
        "collected_at",
        postgresql_where=text("courier_holds > 0"),
    ),
    Index("ix_orders_with_recipient", "tenant_id", postgresql_where=text(HAS_RECIPIENT)),
    Index("ix_orders_waiting_deals", "tenant_id", postgresql_where=text(HAS_WAITING_DEAL)),
    Index("ix_orders_approvals", "tenant_id", postgresql_where=text(AWAITS_APPROVAL)),
    Index("ix_orders_payment_questions", "tenant_id", postgresql_where=text(HAS_PAYMENT_QUESTION)),
    Index("ix_orders_waiting_requests", "tenant_id", postgresql_where=text(HAS_WAITING_REQUEST)),
    Index(
        "ix_orders_to_hand_over",
        "tenant_id",
        postgresql_where=text(f"is_recorded and {IS_UNDELIVERED}"),
    ),
    Index("ix_orders_stale", "tenant_id", "id", postgresql_where=text(IS_STALE)),
    Index("ix_orders_holds", "expires_at", postgresql_where=text("status = 'confirmed'")),
)
"""Orders. The trigger ``orders_follow_the_graph`` enforces the `OrderStatus` transitions, and
``orders_add_up`` checks ``subtotal`` against the lines at commit.

``asked_in`` is the reply that asks the customer to confirm the recap. Only the ledger's trigger
writes ``paid``. Only the reports read ``earlier_bills``: what was sold before each correction.
The trigger ``mark_departure`` writes ``marked_left_at``, which `LEFT_AT` reads.
The columns from ``due_now`` to ``holds_stock`` come from `derived_values`.
``due_date``, ``due_from`` and ``overdue_at`` hold the `DueDate`.
"""

order_lines = tenant_table(
    "order_lines",
    Column("order_id", UUID, primary_key=True),
    Column("variant_id", UUID),
    Column("position", Integer, primary_key=True),
    Column("product_id", UUID, nullable=False),
    Column("sku", Text, nullable=False),
    Column("name", Text, nullable=False),
    Column("unit_price", EXACT, nullable=False),
    Column("quantity", EXACT, nullable=False),
    Column("options", JSONB, nullable=False, server_default=text("'[]'")),
    Column("note", Text, nullable=False, server_default=""),
    Column("price_kind", Text, nullable=False, server_default="regular"),
    Column("saving", EXACT, nullable=False, server_default=text("0")),
    Column("cost", EXACT),
    Column("net", BigInteger),
    Column("custom_id", UUID),
    Column("unit", Text, nullable=False, server_default=""),
    Column("steps_per_unit", Integer, nullable=False, server_default="1"),
    Column("pack_sku", Text),
    Column("pack_count", EXACT),
    Column("order_steps", Integer),
    Column("amount", BigInteger),
    belongs_to("orders", "order_id"),
    belongs_to("variants", "variant_id"),
    CheckConstraint("(variant_id IS NULL) <> (custom_id IS NULL)", name="variant_or_custom"),
    CheckConstraint("unit_price >= 0", name="unit_price"),
    CheckConstraint("quantity > 0 and quantity <= 100000 * steps_per_unit", name="quantity"),
    Index("ix_order_lines_variant", "tenant_id", "variant_id"),
    Index(
        "ix_order_lines_pack",
        "tenant_id",
        "pack_sku",
        postgresql_where=text("pack_sku is not null"),
    ),
)
"""Order lines, with the name and price at the time they were added.

A custom line has its id in ``custom_id`` and no ``variant_id``, so no join finds it a variant.

Only the reports read ``cost``, the variant's unit cost when the order was placed, and ``net``, its
`Share.net`. Both are null in a basket, and where they were never recorded.
"""
LINE_AMOUNT = "coalesce(amount, CAST(unit_price * quantity AS bigint))"
"""``amount`` is stored only if it is not that of a whole price and a whole quantity."""

order_numbers = tenant_table(
    "order_numbers",
    Column("month", Text, primary_key=True),
    Column("last", Integer, nullable=False),
    belongs_to("tenants"),
    CheckConstraint("month ~ '^[0-9]{4}$'", name="month"),
)
"""The last order number per shop and month (``yymm``, in the shop's time zone)."""

_MOVEMENT_FITS_KIND = """
    (kind in ('counted', 'imported', 'received', 'repacked', 'sold_elsewhere')
        and reserved = 0 and order_id is null)
    or (kind = 'made_to_order' and on_hand = 0 and reserved = 0 and order_id is not null)
    or (kind = 'reserved' and on_hand = 0 and reserved > 0 and order_id is not null)
    or (kind = 'released' and on_hand = 0 and reserved < 0 and order_id is not null)
    or (kind = 'consumed' and on_hand = reserved and reserved < 0 and order_id is not null)
    or (kind = 'returned' and on_hand > 0 and reserved = 0 and order_id is not null)
"""

stock_movements = entity_table(
    "stock_movements",
    Column("variant_id", UUID, nullable=False),
    Column("kind", Text, nullable=False),
    Column("on_hand", EXACT, nullable=False),
    Column("reserved", EXACT, nullable=False),
    Column("order_id", UUID),
    Column("actor", Text, nullable=False, server_default=""),
    Column("via", Text, nullable=False, server_default=""),
    Column("note", Text, nullable=False, server_default=""),
    Column("receipt_id", UUID),
    Column("return_id", UUID),
    Column("corrected_for", UUID),  # the order whose sale raised the count
    Column("set_aside", EXACT),  # of a count of the shelf: the units that it left to orders
    Column("explains", UUID),  # the count that had missed the goods of ``corrected_for``
    Column("cost", EXACT),
    Column("undoes", ARRAY(UUID)),  # the movements that it takes back
    Column("is_stocktake", Boolean),
    Column("is_shelf_count", Boolean),
    Column("kept", EXACT),  # of units that an order takes again: those that keep its cost
    timestamp_column("sold_at"),  # of a sale that was recorded late
    timestamp_column("created_at", now=True),
    belongs_to("variants", "variant_id", ondelete="CASCADE"),
    belongs_to("orders", "order_id"),
    CheckConstraint(_MOVEMENT_FITS_KIND, name="kind"),
    Index("ix_stock_movements_variant", "tenant_id", "variant_id", "created_at"),
    Index("ix_stock_movements_order", "tenant_id", "order_id"),
    Index(
        "ix_stock_movements_adjustments",
        "tenant_id",
        "variant_id",
        "created_at",
        postgresql_where=text("order_id is null"),
    ),
    Index(
        "uq_stock_movements_receipt",
        "tenant_id",
        "receipt_id",
        "variant_id",
        unique=True,
        postgresql_where=text("receipt_id is not null"),
    ),
)
"""The append-only stock ledger. Its ``on_hand`` and ``reserved`` sum to the variant's columns.

A movement with a ``return_id`` belongs to that return, and only names its order.
"""
MOVEMENT = stock_movements.c
