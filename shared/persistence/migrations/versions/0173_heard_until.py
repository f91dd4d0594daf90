"""Store until when each number has heard everything, and how far it is with catching up."""

from alembic import op

revision = "0173"
down_revision = "0172"

_FUNCTION = """
CREATE FUNCTION track_unheard_time() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF NOT NEW.active THEN
        NEW.heard_until := NULL;
    -- Meta still delivers to a number that cannot send.
    ELSIF NEW.kind = 'waha' AND NEW.unable_to_send_since IS NOT NULL THEN
        NEW.heard_until := coalesce(NEW.heard_until, NEW.unable_to_send_since);
        NEW.reconnected_at := NULL;
    END IF;
    RETURN NEW;
END
$$
"""
_TRIGGER = """
CREATE TRIGGER track_unheard_time
BEFORE INSERT OR UPDATE OF state, phone, active, unable_to_send_since, heard_until ON channels
FOR EACH ROW EXECUTE FUNCTION track_unheard_time()
"""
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
    ' first_linked_at mode_offer_dismissed greeting_text away_text{ignored}')
"""


def upgrade() -> None:
    op.execute(
        "ALTER TABLE channels ADD heard_until timestamptz, ADD reconnected_at timestamptz,"
        " ADD history_grew_at timestamptz"
    )
    op.execute("GRANT SELECT (heard_until, reconnected_at) ON channels TO platform_sweeper")
    op.execute(_AUDIT.format(ignored=" heard_until reconnected_at history_grew_at"))
    op.execute(_FUNCTION)
    op.execute(_TRIGGER)
    op.execute("UPDATE channels SET heard_until = unable_to_send_since WHERE kind = 'waha'")


def downgrade() -> None:
    op.execute("DROP FUNCTION track_unheard_time CASCADE")
    op.execute(_AUDIT.format(ignored=""))
    op.execute("ALTER TABLE channels DROP heard_until, DROP reconnected_at, DROP history_grew_at")
