"""Store a number's messaging limit and the details of its problem."""

from alembic import op

revision = "0076"
down_revision = "0075"

COLUMNS = {
    "problem_detail": "text",
    "problem_until": "timestamptz",
    "only_templates_fail": "boolean DEFAULT false NOT NULL",
    "state_as_of": "timestamptz",
    "messaging_limit": "integer",
}
AUDIT_CHANNEL = """
    CREATE OR REPLACE TRIGGER audit_channel
    AFTER INSERT OR DELETE OR UPDATE OF name, kind, session, base_url, phone, active, is_test,
        business_account_id, api_key_ciphertext, webhook_secret_ciphertext, verify_token_ciphertext
    ON channels FOR EACH ROW EXECUTE FUNCTION audit_row(
        'channel', 'name',
        'name kind session base_url phone active is_test business_account_id',
        'tenant_id id version created_at state next_send_at history_watermark gap_repair'
        ' restored_at webhook_verified_at problem previous_webhook_secret_ciphertext{ignored}')
"""


def upgrade() -> None:
    for column, definition in COLUMNS.items():
        op.execute(f"ALTER TABLE channels ADD COLUMN {column} {definition}")
    op.execute("UPDATE channels SET state_as_of = platform_now() WHERE state = 'failed'")
    op.execute(
        "CREATE INDEX ix_sends_templates ON sends (tenant_id, created_at)"
        " WHERE media ->> 'type' = 'template'"
    )
    # The audit log records what people change, and not what Meta reports.
    op.execute(AUDIT_CHANNEL.format(ignored=" " + " ".join(COLUMNS)))


def downgrade() -> None:
    op.execute(AUDIT_CHANNEL.format(ignored=""))
    op.execute("DELETE FROM queue_messages WHERE kind = 'channel.check'")
    op.execute("DROP INDEX ix_sends_templates")
    for column in COLUMNS:
        op.execute(f"ALTER TABLE channels DROP COLUMN {column}")
