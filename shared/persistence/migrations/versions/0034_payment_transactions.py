"""Store what a payment is found and cancelled by, unconfirmed settlements and customers' fees.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0034"
down_revision = "0033"

STATEMENTS = (
    """
    ALTER TABLE payments
        ADD COLUMN page_token text DEFAULT '' NOT NULL,
        ADD COLUMN transaction_ids jsonb DEFAULT '[]' NOT NULL,
        ADD COLUMN unconfirmed_id text DEFAULT '' NOT NULL,
        ADD COLUMN unconfirmed_at timestamptz,
        ADD COLUMN customer_fee bigint DEFAULT '0' NOT NULL
    """,
    "ALTER TABLE payment_events ADD COLUMN is_reference_inferred boolean DEFAULT false NOT NULL",
    "CREATE INDEX ix_payments_provider_id ON payments (tenant_id, provider_id)",
    "CREATE INDEX ix_payment_events_provider_id ON payment_events (tenant_id, provider_id)",
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)
