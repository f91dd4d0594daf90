"""Add Cloud API channels, and buttons and lists on outgoing messages."""

from alembic import op

revision = "0063"
down_revision = "0062"


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE channels
            ADD COLUMN business_account_id text,
            ADD COLUMN verify_token_ciphertext bytea,
            ADD COLUMN webhook_verified_at timestamptz,
            ADD COLUMN problem text,
            DROP CONSTRAINT ck_channels_kind,
            ADD CONSTRAINT ck_channels_kind CHECK (kind in ('waha', 'simulator', 'whatsapp_cloud')),
            ADD CONSTRAINT ck_channels_cloud_has_account CHECK (
                kind <> 'whatsapp_cloud'
                or num_nulls(business_account_id, api_key_ciphertext, verify_token_ciphertext) = 0)
        """
    )
    op.execute("ALTER TABLE sends ADD COLUMN choices jsonb")


def downgrade() -> None:
    op.execute("ALTER TABLE sends DROP COLUMN choices")
    op.execute("ALTER TABLE channels DROP CONSTRAINT ck_channels_cloud_has_account")
    # The number keeps its conversations, switched off and without a token for any WAHA server.
    op.execute(
        """
        UPDATE channels SET kind = 'waha', active = false, api_key_ciphertext = NULL,
                            base_url = 'https://graph.facebook.com'
        WHERE kind = 'whatsapp_cloud'
        """
    )
    op.execute(
        """
        ALTER TABLE channels
            DROP COLUMN business_account_id,
            DROP COLUMN verify_token_ciphertext,
            DROP COLUMN webhook_verified_at,
            DROP COLUMN problem,
            DROP CONSTRAINT ck_channels_kind,
            ADD CONSTRAINT ck_channels_kind CHECK (kind in ('waha', 'simulator'))
        """
    )
