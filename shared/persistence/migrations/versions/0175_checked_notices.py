"""Store what an order's notice was made from, so that it can be checked when it leaves."""

from alembic import op

revision = "0175"
down_revision = "0174"


def upgrade() -> None:
    op.execute("ALTER TABLE sends ADD notice jsonb, ADD checked_at timestamptz")


def downgrade() -> None:
    op.execute("ALTER TABLE sends DROP notice, DROP checked_at")
