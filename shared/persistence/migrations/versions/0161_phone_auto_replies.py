"""Store the greeting and away texts of the shop's phone."""

from alembic import op

revision = "0161"
down_revision = "0160"


def upgrade() -> None:
    op.execute("ALTER TABLE channels ADD greeting_text text, ADD away_text text")


def downgrade() -> None:
    op.execute("ALTER TABLE channels DROP greeting_text, DROP away_text")
