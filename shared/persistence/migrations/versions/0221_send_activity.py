"""Store which activity caused a message, so that its undo can cancel the message."""

from alembic import op

revision = "0221"
down_revision = "0220"


def upgrade() -> None:
    op.execute("ALTER TABLE sends ADD activity_id uuid")


def downgrade() -> None:
    op.execute("ALTER TABLE sends DROP activity_id")
