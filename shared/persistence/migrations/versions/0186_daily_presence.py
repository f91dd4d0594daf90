"""Store when each number goes online to stay linked, and its duty to go offline again."""

from alembic import op

revision = "0186"
down_revision = "0185"

_COLUMNS = ("presence_due_at", "presence_tried_since", "online_since")
_AUDIT = """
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
    ' first_linked_at mode_offer_dismissed greeting_text away_text'
    ' heard_until reconnected_at history_grew_at{ignored}')
"""


def upgrade() -> None:
    for column in _COLUMNS:
        op.execute(f"ALTER TABLE channels ADD {column} timestamptz")
    op.execute("GRANT SELECT (presence_tried_since, online_since) ON channels TO platform_sweeper")
    op.execute(_AUDIT.format(ignored=" " + " ".join(_COLUMNS)))


def downgrade() -> None:
    op.execute(_AUDIT.format(ignored=""))
    for column in _COLUMNS:
        op.execute(f"ALTER TABLE channels DROP {column}")
