"""Indexes for the inbox's views, unread mentions, and the pause of a shop's AI."""

from alembic import op

revision = "0045"
down_revision = "0044"


def upgrade() -> None:
    op.execute(
        "CREATE INDEX ix_conversations_needs_person ON conversations (tenant_id)"
        " WHERE status = 'open' and coalesce(waiting_since, first_unanswered_at) is not null"
        " and (owner <> 'ai' or trouble is not null)"
    )
    op.execute(
        "CREATE INDEX ix_conversations_status ON conversations (tenant_id, status, assignee)"
    )
    op.execute(
        "CREATE INDEX ix_conversations_assignee ON conversations (tenant_id, assignee)"
        " WHERE assignee is not null"
    )
    op.execute(
        "ALTER TABLE participants ADD COLUMN has_unread_mention boolean NOT NULL DEFAULT false"
    )
    op.execute("ALTER TABLE tenants ADD ai_paused_at timestamptz, ADD ai_paused_by text")


def downgrade() -> None:
    op.execute("ALTER TABLE tenants DROP ai_paused_at, DROP ai_paused_by")
    op.execute("ALTER TABLE participants DROP COLUMN has_unread_mention")
    op.execute(
        "DROP INDEX ix_conversations_needs_person, ix_conversations_status,"
        " ix_conversations_assignee"
    )
