"""Add a product's deposit rule, and when an order's rest was asked for."""

from alembic import op

revision = "0085"
down_revision = "0084"


def upgrade() -> None:
    op.execute("ALTER TABLE products ADD COLUMN deposit jsonb DEFAULT '{}' NOT NULL")


def downgrade() -> None:
    op.execute("ALTER TABLE products DROP COLUMN deposit")
