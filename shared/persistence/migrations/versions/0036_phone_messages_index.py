"""An index of the messages sent from a shop's phone, to recognise its automatic replies.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0036"
down_revision = "0035"


def upgrade() -> None:
    op.execute(
        "CREATE INDEX ix_messages_from_phone ON messages (tenant_id, channel_id, sent_at)"
        " WHERE direction = 'out'"
    )


def downgrade() -> None:
    op.execute("DROP INDEX ix_messages_from_phone")
