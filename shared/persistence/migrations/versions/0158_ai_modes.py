"""Store whom the AI answers, for a number and for a contact."""

from alembic import op

revision = "0158"
down_revision = "0157"

_AUDIT_CHANNEL = """
CREATE OR REPLACE TRIGGER audit_channel
AFTER INSERT OR DELETE OR UPDATE OF name, kind, session, base_url, phone, active, is_test,
    business_account_id, api_key_ciphertext, webhook_secret_ciphertext, verify_token_ciphertext,
    ai_mode, allows_demo_model
ON channels
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'channel', 'name',
    'name kind session base_url phone active is_test business_account_id ai_mode allows_demo_model',
    'tenant_id id version created_at state next_send_at history_watermark gap_repair'
    ' restored_at webhook_verified_at problem previous_webhook_secret_ciphertext problem_detail'
    ' problem_until only_templates_fail state_as_of messaging_limit'
    ' unable_to_send_since needs_pairing restarts restarted_at awaits_private_contacts'
    ' first_linked_at mode_offer_dismissed greeting_text away_text')
"""
_PREVIOUS_AUDIT_CHANNEL = """
CREATE OR REPLACE TRIGGER audit_channel
AFTER INSERT OR DELETE OR UPDATE OF name, kind, session, base_url, phone, active, is_test,
    business_account_id, api_key_ciphertext, webhook_secret_ciphertext, verify_token_ciphertext
ON channels
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'channel', 'name',
    'name kind session base_url phone active is_test business_account_id',
    'tenant_id id version created_at state next_send_at history_watermark gap_repair'
    ' restored_at webhook_verified_at problem previous_webhook_secret_ciphertext problem_detail'
    ' problem_until only_templates_fail state_as_of messaging_limit'
    ' unable_to_send_since needs_pairing restarts restarted_at')
"""


def upgrade() -> None:
    op.execute(
        "ALTER TABLE channels ADD ai_mode text,"
        " ADD allows_demo_model boolean NOT NULL DEFAULT false,"
        " ADD awaits_private_contacts boolean NOT NULL DEFAULT false"
    )
    op.execute("ALTER TABLE customers ADD ai_mode text")
    op.execute("ALTER TABLE conversations ADD is_assisted boolean NOT NULL DEFAULT false")
    op.execute("GRANT SELECT (ai_mode) ON channels TO platform_sweeper")
    op.execute(_AUDIT_CHANNEL)


def downgrade() -> None:
    op.execute(_PREVIOUS_AUDIT_CHANNEL)
    op.execute("ALTER TABLE conversations DROP is_assisted")
    op.execute("ALTER TABLE customers DROP ai_mode")
    op.execute(
        "ALTER TABLE channels DROP ai_mode, DROP allows_demo_model, DROP awaits_private_contacts"
    )
