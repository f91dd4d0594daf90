"""Keep the rates that a shop replaces, so that past costs stay as they were."""

from alembic import op

revision = "0218"
down_revision = "0217"

_AUDIT_SHOP = """
    CREATE OR REPLACE TRIGGER audit_shop AFTER UPDATE ON tenants
    FOR EACH ROW EXECUTE FUNCTION audit_row(
        'shop', 'name',
        'name slug status currency timezone language profile llm_config_name checking_model'
        ' selling service agent_rights two_factor_required follow_up_rules ai_paused_at'
        ' checking_off cost_rates restored_at restore_reviewed_at proposals_off'
        ' forgets_quiet_chats',
        'tenant_id id version created_at wrapped_key custom_tools ai_paused_by deleting_since'
        ' tax delivery payment_settings restore_missing_since restore_reviewed_by{ignored}')
"""


def upgrade() -> None:
    op.execute("ALTER TABLE tenants ADD earlier_cost_rates jsonb DEFAULT '{}' NOT NULL")
    op.execute(_AUDIT_SHOP.format(ignored=" earlier_cost_rates"))


def downgrade() -> None:
    op.execute(_AUDIT_SHOP.format(ignored=""))
    op.execute("ALTER TABLE tenants DROP earlier_cost_rates")
