"""Give every shop a checking model, unless the audit log shows that its owner removed one."""

from alembic import op

revision = "0101"
down_revision = "0100"

AUDIT_SHOP = """
    CREATE OR REPLACE TRIGGER audit_shop AFTER UPDATE ON tenants
    FOR EACH ROW EXECUTE FUNCTION audit_row(
        'shop', 'name',
        'name slug status currency timezone language profile llm_config_name checking_model'
        ' selling service agent_rights two_factor_required follow_up_rules ai_paused_at{shown}',
        'tenant_id id version created_at wrapped_key custom_tools ai_paused_by deleting_since'
        ' tax delivery payment_settings')
"""


def upgrade() -> None:
    op.execute("ALTER TABLE tenants ADD COLUMN checking_off boolean DEFAULT false NOT NULL")
    op.execute("GRANT SELECT (checking_off) ON tenants TO platform_ingest")
    op.execute(AUDIT_SHOP.format(shown=" checking_off"))
    op.execute("""
        UPDATE tenants t SET checking_off = true
        WHERE checking_model IS NULL AND EXISTS (
            SELECT FROM audit_log a
            WHERE a.tenant_id = t.id AND a.action = 'shop.updated'
              AND a.data->'changes' @> '[{"field": "checking_model"}]')
    """)


def downgrade() -> None:
    op.execute(AUDIT_SHOP.format(shown=""))
    op.execute("ALTER TABLE tenants DROP COLUMN checking_off")
