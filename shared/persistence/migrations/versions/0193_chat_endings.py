"""Store which chats of the AI await the check of their ending, and orders agreed only in words."""

from alembic import op

revision = "0193"
down_revision = "0192"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE conversations ADD unchecked_since timestamptz,"
        " ADD reads_ending boolean NOT NULL DEFAULT false,"
        " ADD is_agreed_in_words boolean NOT NULL DEFAULT false"
    )
    op.execute(
        "CREATE INDEX ix_conversations_unchecked ON conversations (last_message_at)"
        " WHERE unchecked_since IS NOT NULL"
    )
    op.execute(
        "GRANT SELECT (unchecked_since, reading_due_at) ON conversations TO platform_sweeper"
    )


def downgrade() -> None:
    op.execute("REVOKE SELECT (reading_due_at) ON conversations FROM platform_sweeper")
    op.execute(
        "ALTER TABLE conversations DROP unchecked_since, DROP reads_ending, DROP is_agreed_in_words"
    )
