"""Store which chats look personal, which staff have asked to be read, and failed readings."""

from alembic import op

revision = "0187"
down_revision = "0186"


def upgrade() -> None:
    op.execute("ALTER TABLE customers ADD stays_readable boolean NOT NULL DEFAULT false")
    op.execute(
        "ALTER TABLE conversations ADD personal_since timestamptz, ADD backlog_since timestamptz,"
        " ADD is_reading_asked boolean NOT NULL DEFAULT false,"
        " ADD failed_readings integer NOT NULL DEFAULT 0"
    )
    op.execute(
        "CREATE INDEX ix_conversations_personal ON conversations (tenant_id)"
        " WHERE personal_since IS NOT NULL"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE customers DROP stays_readable")
    op.execute(
        "ALTER TABLE conversations DROP personal_since, DROP backlog_since,"
        " DROP is_reading_asked, DROP failed_readings"
    )
