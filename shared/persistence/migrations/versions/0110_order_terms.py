"""Store the terms on which an order was priced."""

from alembic import op

revision = "0110"
down_revision = "0109"


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD COLUMN terms jsonb")


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP COLUMN terms")
