"""Store since when an agreed order waits for the customer's last answer.

A recap's question now also holds its content, and a reaction to a question waits for a reply.
"""

from alembic import op

revision = "0155"
down_revision = "0154"


def upgrade() -> None:
    op.execute("ALTER TABLE conversations ADD agreed_at timestamptz")
    op.execute(
        "CREATE INDEX ix_conversations_agreed ON conversations (tenant_id)"
        " WHERE status = 'open' AND agreed_at IS NOT NULL"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE conversations DROP agreed_at")
