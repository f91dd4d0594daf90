"""Store what the agent proposes while staff answer a chat."""

from alembic import op

revision = "0164"
down_revision = "0163"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_STATEMENTS = f"""
ALTER TABLE tenants ADD proposals_off boolean NOT NULL DEFAULT false;
ALTER TABLE conversations ADD reading_due_at timestamptz;
CREATE TABLE proposals (
    tenant_id uuid NOT NULL,
    id uuid NOT NULL,
    conversation_id uuid NOT NULL,
    kind text NOT NULL,
    status text NOT NULL,
    content jsonb NOT NULL,
    quoted_ids uuid[] NOT NULL,
    version integer DEFAULT 1 NOT NULL,
    created_at timestamptz DEFAULT platform_now() NOT NULL,
    decided_at timestamptz,
    CONSTRAINT pk_proposals PRIMARY KEY (tenant_id, id),
    CONSTRAINT fk_proposals_tenant_id_conversation_id_conversations
        FOREIGN KEY (tenant_id, conversation_id)
        REFERENCES conversations (tenant_id, id) ON DELETE CASCADE
);
CREATE INDEX ix_proposals_conversation ON proposals (conversation_id, created_at);
CREATE INDEX ix_proposals_open ON proposals (tenant_id, created_at) WHERE status = 'open';
GRANT SELECT, INSERT, UPDATE, DELETE ON proposals TO platform_app;
ALTER TABLE proposals ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON proposals TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON proposals TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT})
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE proposals")
    op.execute("ALTER TABLE conversations DROP reading_due_at")
    op.execute("ALTER TABLE tenants DROP proposals_off")
