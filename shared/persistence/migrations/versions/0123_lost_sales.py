"""Record why chats ended without a sale."""

from alembic import op

revision = "0123"
down_revision = "0122"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
# The default marks the existing conversations as reviewed, so an upgrade asks no model about them.
_STATEMENTS = f"""
ALTER TABLE conversations ADD COLUMN reviewed_at timestamptz DEFAULT platform_now();
ALTER TABLE conversations ALTER reviewed_at DROP DEFAULT;
CREATE INDEX ix_conversations_unreviewed ON conversations (last_message_at)
    WHERE reviewed_at IS NULL OR reviewed_at < last_message_at;
GRANT SELECT (last_message_at, reviewed_at) ON conversations TO platform_sweeper;
CREATE TABLE lost_sales (
    tenant_id uuid NOT NULL, conversation_id uuid NOT NULL, id uuid NOT NULL,
    at timestamptz NOT NULL, reason text NOT NULL, item text NOT NULL, basket bigint NOT NULL,
    CONSTRAINT pk_lost_sales PRIMARY KEY (tenant_id, conversation_id, id),
    CONSTRAINT fk_lost_sales_conversation FOREIGN KEY (tenant_id, conversation_id)
        REFERENCES conversations (tenant_id, id) ON DELETE CASCADE);
CREATE INDEX ix_lost_sales_at ON lost_sales (tenant_id, at);
ALTER TABLE lost_sales ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON lost_sales TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON lost_sales TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT});
GRANT SELECT, INSERT, UPDATE, DELETE ON lost_sales TO platform_app
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE lost_sales")
    op.execute("REVOKE SELECT (last_message_at) ON conversations FROM platform_sweeper")
    op.execute("ALTER TABLE conversations DROP COLUMN reviewed_at")
