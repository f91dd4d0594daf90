"""Add WhatsApp templates, and the template that replaces a send outside the 24-hour window."""

from alembic import op

revision = "0061"
down_revision = "0060"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
STATEMENTS = (
    """
    CREATE TABLE whatsapp_templates (
        tenant_id uuid NOT NULL,
        id uuid NOT NULL,
        channel_id uuid NOT NULL,
        name text NOT NULL,
        language text NOT NULL,
        category text NOT NULL,
        status text NOT NULL,
        reason text DEFAULT '' NOT NULL,
        native_id text,
        content jsonb NOT NULL,
        fields jsonb DEFAULT '{}' NOT NULL,
        notification text,
        version integer DEFAULT 1 NOT NULL,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        CONSTRAINT pk_whatsapp_templates PRIMARY KEY (tenant_id, id),
        CONSTRAINT fk_whatsapp_templates_tenant_id_channel_id_channels FOREIGN KEY(tenant_id, channel_id) REFERENCES channels (tenant_id, id)
    )
    """,
    "CREATE UNIQUE INDEX uq_whatsapp_templates_name"
    " ON whatsapp_templates (tenant_id, channel_id, name, language) WHERE status <> 'deleted'",
    "GRANT SELECT, INSERT, UPDATE, DELETE ON whatsapp_templates TO platform_app",
    "ALTER TABLE whatsapp_templates ENABLE ROW LEVEL SECURITY",
    "ALTER TABLE whatsapp_templates FORCE ROW LEVEL SECURITY",
    "CREATE POLICY owner_all ON whatsapp_templates TO CURRENT_USER USING (true) WITH CHECK (true)",
    "CREATE POLICY tenant ON whatsapp_templates TO platform_app"
    f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})",
    "ALTER TABLE sends ADD COLUMN fallback jsonb",
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    op.execute("ALTER TABLE sends DROP COLUMN fallback")
    op.execute("DROP TABLE whatsapp_templates")
