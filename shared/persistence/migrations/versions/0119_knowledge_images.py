"""Let a knowledge entry hold an image."""

from alembic import op

revision = "0119"
down_revision = "0118"


def upgrade() -> None:
    op.execute("ALTER TABLE knowledge_entries ADD COLUMN image text")
    op.execute(
        "CREATE INDEX ix_knowledge_entries_with_image ON knowledge_entries (tenant_id)"
        " WHERE image IS NOT NULL"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE knowledge_entries DROP COLUMN image")
