"""Keep the amount and time that a model read from a payment proof, and the usage of such calls."""

from alembic import op

revision = "0120"
down_revision = "0119"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE payment_proofs ADD COLUMN read_amount bigint,"
        " ADD COLUMN read_paid_at timestamp with time zone"
    )
    op.execute(
        "ALTER TABLE llm_usage ADD COLUMN other_tokens bigint DEFAULT '0' NOT NULL,"
        " ADD COLUMN other_cost_nanos bigint DEFAULT '0' NOT NULL"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE llm_usage DROP COLUMN other_tokens, DROP COLUMN other_cost_nanos")
    op.execute("ALTER TABLE payment_proofs DROP COLUMN read_amount, DROP COLUMN read_paid_at")
