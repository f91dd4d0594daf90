"""Let a number be deleted or locked out, and follow the shutdown of its session.

A number that is already switched off keeps a session on its shop's own server, because a program
may have switched it off.
"""

from alembic import op

revision = "0207"
down_revision = "0206"

_SWEEPER_COLUMNS = (
    "lockout, lockout_until, deleted_at, keeps_session, shut_down_at, shutdown_failing_since"
)
_UPGRADE = f"""
ALTER TABLE channels ADD lockout text, ADD lockout_until timestamptz, ADD deleted_at timestamptz,
    ADD keeps_session boolean NOT NULL DEFAULT false, ADD shut_down_at timestamptz,
    ADD shutdown_failing_since timestamptz, DROP CONSTRAINT uq_channels_tenant_id_name;
CREATE UNIQUE INDEX uq_channels_tenant_id_name ON channels (tenant_id, name)
    WHERE deleted_at IS NULL;
UPDATE channels SET keeps_session = true WHERE kind = 'waha' AND NOT active
    AND NOT starts_with(session, 'shop-' || replace(tenant_id::text, '-', '') || '-');
GRANT SELECT ({_SWEEPER_COLUMNS}) ON channels TO platform_sweeper;
CREATE TABLE sessions_to_unlink (
    session text NOT NULL, shop_id uuid NOT NULL, shop_slug text NOT NULL,
    created_at timestamptz DEFAULT platform_now() NOT NULL,
    CONSTRAINT pk_sessions_to_unlink PRIMARY KEY (session));
GRANT SELECT, DELETE ON sessions_to_unlink TO platform_sweeper
"""  # noqa: S608 - constants
_DOWNGRADE = """
DROP TABLE sessions_to_unlink;
UPDATE channels SET name = id::text WHERE deleted_at IS NOT NULL;
DROP INDEX uq_channels_tenant_id_name;
ALTER TABLE channels DROP lockout, DROP lockout_until, DROP deleted_at, DROP keeps_session,
    DROP shut_down_at, DROP shutdown_failing_since,
    ADD CONSTRAINT uq_channels_tenant_id_name UNIQUE (tenant_id, name)
"""
_AUDIT = """
CREATE TRIGGER audit_channel
AFTER INSERT OR DELETE OR UPDATE OF name, kind, session, base_url, phone, active, is_test,
    business_account_id, api_key_ciphertext, webhook_secret_ciphertext, verify_token_ciphertext,
    ai_mode, allows_demo_model, deleted_at
ON channels
FOR EACH ROW EXECUTE FUNCTION audit_row(
    'channel', 'name',
    'name kind session base_url phone active is_test business_account_id ai_mode allows_demo_model'
    ' deleted_at',
    'tenant_id id version created_at state next_send_at history_watermark gap_repair'
    ' restored_at webhook_verified_at problem previous_webhook_secret_ciphertext problem_detail'
    ' problem_until only_templates_fail state_as_of messaging_limit'
    ' unable_to_send_since needs_pairing restarts restarted_at awaits_private_contacts'
    ' first_linked_at mode_offer_dismissed greeting_text away_text'
    ' heard_until reconnected_at history_grew_at'
    ' presence_due_at presence_tried_since online_since'
    ' lockout lockout_until keeps_session shut_down_at shutdown_failing_since')
"""
_FORMER_AUDIT = """
CREATE TRIGGER audit_channel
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
    ' heard_until reconnected_at history_grew_at'
    ' presence_due_at presence_tried_since online_since')
"""


def upgrade() -> None:
    for statement in (*_UPGRADE.split(";"), "DROP TRIGGER audit_channel ON channels", _AUDIT):
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TRIGGER audit_channel ON channels")
    for statement in (*_DOWNGRADE.split(";"), _FORMER_AUDIT):
        op.execute(statement)
