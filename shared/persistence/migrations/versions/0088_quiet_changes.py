"""Changes of an order of which the customer is not told."""

from alembic import op

revision = "0088"
down_revision = "0087"


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD COLUMN is_quiet_change boolean NOT NULL DEFAULT false")


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP COLUMN is_quiet_change")
