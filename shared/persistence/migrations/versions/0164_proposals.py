"""Store what the agent proposes while staff answer a chat."""

from alembic import op

revision = "0164"
down_revision = "0163"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_STATEMENTS = f"""
ALTER TABLE tenants ADD proposals_off boolean NOT NULL DEFAULT false;
ALTER TABLE conversations ADD reading_due_at timestamptz;
ALTER TABLE payments ADD notifies boolean;
CREATE TABLE proposals (
    tenant_id uuid NOT NULL,
    id uuid NOT NULL,
    conversation_id uuid NOT NULL,
    kind text NOT NULL,
    status text NOT NULL,
    content jsonb NOT NULL,
    quoted_ids uuid[] NOT NULL,
    recorded_as uuid,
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
CREATE INDEX ix_proposals_decided ON proposals (tenant_id, decided_at);
CREATE INDEX ix_conversations_reading ON conversations (tenant_id, reading_due_at)
    WHERE reading_due_at IS NOT NULL;
GRANT SELECT, INSERT, UPDATE, DELETE ON proposals TO platform_app;
ALTER TABLE proposals ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON proposals TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON proposals TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT})
"""
_AUDIT_SHOP = """
    CREATE OR REPLACE TRIGGER audit_shop AFTER UPDATE ON tenants
    FOR EACH ROW EXECUTE FUNCTION audit_row(
        'shop', 'name',
        'name slug status currency timezone language profile llm_config_name checking_model'
        ' selling service agent_rights two_factor_required follow_up_rules ai_paused_at'
        ' checking_off cost_rates restored_at restore_reviewed_at{shown}',
        'tenant_id id version created_at wrapped_key custom_tools ai_paused_by deleting_since'
        ' tax delivery payment_settings restore_missing_since restore_reviewed_by')
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)
    op.execute(_AUDIT_SHOP.format(shown=" proposals_off"))


def downgrade() -> None:
    op.execute(_AUDIT_SHOP.format(shown=""))
    op.execute("DROP TABLE proposals")
    op.execute("ALTER TABLE conversations DROP reading_due_at")
    op.execute("ALTER TABLE tenants DROP proposals_off")
    op.execute("ALTER TABLE payments DROP notifies")
