"""Prepare for forgetting quiet chats. It is off in every shop, so no data is removed."""

from alembic import op

revision = "0188"
down_revision = "0187"

# An existing contact is from a chat if it was made together with a message, and never renamed.
_STATEMENTS = """
ALTER TABLE tenants ADD forgets_quiet_chats boolean;
ALTER TABLE conversations ADD forget_check_at timestamptz DEFAULT 'epoch';
ALTER TABLE conversations ALTER forget_check_at SET DEFAULT platform_now() + interval '30 days';
CREATE INDEX ix_conversations_retention ON conversations (tenant_id, forget_check_at)
    WHERE is_assisted;
GRANT SELECT (forgets_quiet_chats) ON tenants TO platform_sweeper;
GRANT SELECT (is_assisted, forget_check_at) ON conversations TO platform_sweeper;
ALTER TABLE customers ADD is_from_chat boolean NOT NULL DEFAULT false;
UPDATE customers p SET is_from_chat = true
WHERE EXISTS (
    SELECT FROM conversations c
    JOIN messages m ON m.tenant_id = c.tenant_id AND m.conversation_id = c.id
    WHERE c.tenant_id = p.tenant_id AND c.customer_id = p.id AND c.is_assisted
      AND greatest(c.created_at, m.received_at) < p.created_at + interval '2 seconds'
) AND NOT EXISTS (
    SELECT FROM domain_events e
    WHERE e.tenant_id = p.tenant_id AND e.name = 'customer.updated'
      AND e.body ->> 'customer_id' = CAST(p.id AS text)
      AND e.body -> 'fields' ?| ARRAY['name', 'phone'])
"""
# After a rollback, 0.6.0 renames contacts without knowing the column. A chat has no actor.
_MARK_ENTERED = """
    CREATE FUNCTION mark_contact_entered() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        NEW.is_from_chat = false;
        RETURN NEW;
    END $$
"""
_ON_RENAME = """
    CREATE TRIGGER mark_contact_entered BEFORE UPDATE OF name ON customers
    FOR EACH ROW WHEN (NEW.name IS DISTINCT FROM OLD.name
                       AND current_setting('app.actor', true) <> '')
    EXECUTE FUNCTION mark_contact_entered()
"""
_AUDIT_SHOP = """
    CREATE OR REPLACE TRIGGER audit_shop AFTER UPDATE ON tenants
    FOR EACH ROW EXECUTE FUNCTION audit_row(
        'shop', 'name',
        'name slug status currency timezone language profile llm_config_name checking_model'
        ' selling service agent_rights two_factor_required follow_up_rules ai_paused_at'
        ' checking_off cost_rates restored_at restore_reviewed_at proposals_off{shown}',
        'tenant_id id version created_at wrapped_key custom_tools ai_paused_by deleting_since'
        ' tax delivery payment_settings restore_missing_since restore_reviewed_by')
"""


def upgrade() -> None:
    for statement in (*_STATEMENTS.split(";"), _MARK_ENTERED, _ON_RENAME):
        op.execute(statement)
    op.execute(_AUDIT_SHOP.format(shown=" forgets_quiet_chats"))


def downgrade() -> None:
    op.execute(_AUDIT_SHOP.format(shown=""))
    op.execute("REVOKE SELECT (is_assisted) ON conversations FROM platform_sweeper")
    op.execute("DROP FUNCTION mark_contact_entered CASCADE")
    op.execute("ALTER TABLE customers DROP is_from_chat")
    op.execute("ALTER TABLE conversations DROP forget_check_at")
    op.execute("ALTER TABLE tenants DROP forgets_quiet_chats")
