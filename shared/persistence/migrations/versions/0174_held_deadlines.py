"""Store when an outage's time was last added to an order's deadline."""

from alembic import op

revision = "0174"
down_revision = "0173"


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD lost_time_added_at timestamptz")


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP lost_time_added_at")
