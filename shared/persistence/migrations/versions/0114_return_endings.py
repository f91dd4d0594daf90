"""The reason for which staff closed a return."""

from alembic import op

revision = "0114"
down_revision = "0113"


def upgrade() -> None:
    op.execute("ALTER TABLE returns ADD COLUMN close_reason text DEFAULT '' NOT NULL")


def downgrade() -> None:
    op.execute("ALTER TABLE returns DROP COLUMN close_reason")
