"""The moment at which a channel was restored from a backup.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0041"
down_revision = "0040"


def upgrade() -> None:
    op.execute("ALTER TABLE channels ADD COLUMN restored_at timestamptz")


def downgrade() -> None:
    op.execute("ALTER TABLE channels DROP COLUMN restored_at")
