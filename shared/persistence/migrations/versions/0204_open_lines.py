"""Let a basket store the goods that its customer has asked for and not yet chosen."""

from alembic import op

revision = "0204"
down_revision = "0203"


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD open_lines jsonb")


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP open_lines")
