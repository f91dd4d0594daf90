"""Indexes for the order list, timelines and unapplied money; system tickets' text codes.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0053"
down_revision = "0052"

STATEMENTS = (
    """
    CREATE INDEX ix_orders_placed ON orders (tenant_id, confirmed_at, id)
        WHERE confirmed_at is not null
    """,
    """
    CREATE INDEX ix_orders_placed_by_status ON orders (tenant_id, status, confirmed_at, id)
        WHERE confirmed_at is not null
    """,
    """
    ALTER TABLE domain_events
        ADD COLUMN order_key text GENERATED ALWAYS AS (body ->> 'order_id') STORED
    """,
    "CREATE INDEX ix_domain_events_order ON domain_events (order_key) WHERE order_key is not null",
    """
    CREATE INDEX ix_payments_unsettled ON payments (tenant_id, id)
        WHERE unapplied > 0 or refund_asked > refunded
    """,
    "ALTER TABLE tickets ADD COLUMN system_text jsonb",
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)
