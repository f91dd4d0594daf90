"""Link a corrected payment to the reversed one that it replaces."""

from alembic import op

revision = "0089"
down_revision = "0088"


def upgrade() -> None:
    op.execute("ALTER TABLE payments ADD COLUMN corrects uuid")


def downgrade() -> None:
    op.execute("ALTER TABLE payments DROP COLUMN corrects")
