"""The reasons why a chat needs a person, and the failed attempts of a message."""

from alembic import op

revision = "0075"
down_revision = "0074"

WAITS = (
    "coalesce(waiting_since, first_unanswered_at) is not null"
    " and (owner <> 'ai' or trouble is not null)"
)
INDEX = (
    "CREATE INDEX ix_conversations_needs_person ON conversations (tenant_id)"
    " WHERE status = 'open' and {}"
)


def upgrade() -> None:
    # Existing chats count as attended now, which exempts their earlier messages from the audit.
    op.execute(
        "ALTER TABLE conversations ADD attention text[], ADD attended_at timestamptz DEFAULT now()"
    )
    op.execute("ALTER TABLE conversations ALTER attended_at DROP DEFAULT")
    op.execute("ALTER TABLE sends ADD failed_ids text[] NOT NULL DEFAULT '{}'")
    op.execute("DROP INDEX ix_conversations_needs_person")
    op.execute(INDEX.format(f"(attention is not null or {WAITS})"))


def downgrade() -> None:
    op.execute("DROP INDEX ix_conversations_needs_person")
    op.execute(INDEX.format(WAITS))
    op.execute("ALTER TABLE sends DROP failed_ids")
    op.execute("ALTER TABLE conversations DROP attention, DROP attended_at")
