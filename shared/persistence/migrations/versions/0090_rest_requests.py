"""Add when an order's rest was last asked for."""

from alembic import op

revision = "0090"
down_revision = "0089"


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD COLUMN rest_asked_at timestamptz")


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP COLUMN rest_asked_at")
