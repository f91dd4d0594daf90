"""Keep the amount and time that a model read from a payment proof."""

from alembic import op

revision = "0120"
down_revision = "0119"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE payment_proofs ADD COLUMN read_amount bigint,"
        " ADD COLUMN read_paid_at timestamp with time zone"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE payment_proofs DROP COLUMN read_amount, DROP COLUMN read_paid_at")
