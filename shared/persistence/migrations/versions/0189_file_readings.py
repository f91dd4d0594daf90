"""Store which of a chat's files a reading could not read."""

from alembic import op

revision = "0189"
down_revision = "0188"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_STATEMENTS = f"""
CREATE TABLE file_readings (
    tenant_id uuid NOT NULL,
    message_id uuid NOT NULL,
    conversation_id uuid NOT NULL,
    content_type text NOT NULL,
    is_from_customer boolean NOT NULL,
    reason text,
    is_checked boolean DEFAULT false NOT NULL,
    created_at timestamptz DEFAULT platform_now() NOT NULL,
    CONSTRAINT pk_file_readings PRIMARY KEY (tenant_id, message_id),
    CONSTRAINT fk_file_readings_tenant_id_conversation_id_conversations
        FOREIGN KEY (tenant_id, conversation_id)
        REFERENCES conversations (tenant_id, id) ON DELETE CASCADE
);
CREATE INDEX ix_file_readings_conversation ON file_readings (conversation_id);
CREATE INDEX ix_file_readings_created ON file_readings (tenant_id, created_at);
GRANT SELECT, INSERT, UPDATE, DELETE ON file_readings TO platform_app;
ALTER TABLE file_readings ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON file_readings TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON file_readings TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT})
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE file_readings")
