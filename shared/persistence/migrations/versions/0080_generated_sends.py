"""Tell the staff messages that code wrote, such as payment details, from those that were typed."""

from alembic import op

revision = "0080"
down_revision = "0079"


def upgrade() -> None:
    op.execute("ALTER TABLE sends ADD is_generated boolean NOT NULL DEFAULT false")


def downgrade() -> None:
    op.execute("ALTER TABLE sends DROP is_generated")
