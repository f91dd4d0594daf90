"""Mark the basket in which a customer prepares a correction of her order."""

from alembic import op

revision = "0206"
down_revision = "0205"


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD COLUMN is_correction boolean NOT NULL DEFAULT false")


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP COLUMN is_correction")
