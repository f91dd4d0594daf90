"""Store what a knowledge entry lacks of its document."""

from alembic import op

revision = "0102"
down_revision = "0101"


def upgrade() -> None:
    op.execute("ALTER TABLE knowledge_entries ADD COLUMN warnings text[] NOT NULL DEFAULT '{}'")


def downgrade() -> None:
    op.execute("UPDATE knowledge_entries SET error = 'too_long' WHERE error = 'knowledge_full'")
    op.execute("ALTER TABLE knowledge_entries DROP COLUMN warnings")
