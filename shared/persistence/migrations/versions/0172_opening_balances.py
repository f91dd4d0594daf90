"""Store that an order is a customer's opening balance."""

from alembic import op

revision = "0172"
down_revision = "0171"


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD is_opening_balance boolean NOT NULL DEFAULT false")


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP is_opening_balance")
