"""One file can be the payment proof of several orders."""

from alembic import op

revision = "0086"
down_revision = "0085"

KEY = """
    ALTER TABLE payment_proofs DROP CONSTRAINT pk_payment_proofs,
        ADD CONSTRAINT pk_payment_proofs PRIMARY KEY ({columns})
"""


def upgrade() -> None:
    op.execute(KEY.format(columns="tenant_id, id, order_id"))


def downgrade() -> None:
    """Fails while a file is the proof of several orders, so that none is lost."""
    op.execute(KEY.format(columns="tenant_id, id"))
