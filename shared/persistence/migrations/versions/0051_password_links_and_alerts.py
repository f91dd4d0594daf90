"""One-time password links, and alerts to members by Web Push and WhatsApp."""

from alembic import op

revision = "0051"
down_revision = "0050"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
TABLES = {
    "password_links": """
        digest bytea NOT NULL,
        member_id uuid NOT NULL,
        issued_by uuid,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        expires_at timestamptz NOT NULL,
        CONSTRAINT pk_password_links PRIMARY KEY (tenant_id, digest),
        CONSTRAINT fk_password_links_tenant_id_member_id_memberships FOREIGN KEY(tenant_id, member_id) REFERENCES memberships (tenant_id, id)
    """,
    "alert_senders": """
        vapid_public_key text NOT NULL,
        vapid_key_ciphertext bytea NOT NULL,
        seen_tx xid8 NOT NULL,
        seen_id uuid NOT NULL,
        down_channels uuid[] DEFAULT '{}' NOT NULL,
        CONSTRAINT pk_alert_senders PRIMARY KEY (tenant_id),
        CONSTRAINT fk_alert_senders_tenant_id_tenants FOREIGN KEY(tenant_id) REFERENCES tenants (id)
    """,
    "alert_preferences": """
        member_id uuid NOT NULL,
        muted text[] DEFAULT '{}' NOT NULL,
        phone text,
        language text,
        CONSTRAINT pk_alert_preferences PRIMARY KEY (tenant_id, member_id),
        CONSTRAINT fk_alert_preferences_tenant_id_member_id_memberships FOREIGN KEY(tenant_id, member_id) REFERENCES memberships (tenant_id, id)
    """,
    "push_subscriptions": """
        id uuid NOT NULL,
        member_id uuid NOT NULL,
        endpoint text NOT NULL,
        p256dh text NOT NULL,
        auth_ciphertext bytea NOT NULL,
        name text NOT NULL,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        sent_at timestamptz,
        error text,
        CONSTRAINT pk_push_subscriptions PRIMARY KEY (tenant_id, id),
        CONSTRAINT uq_push_subscriptions_tenant_id_endpoint UNIQUE (tenant_id, endpoint),
        CONSTRAINT fk_push_subscriptions_tenant_id_member_id_memberships FOREIGN KEY(tenant_id, member_id) REFERENCES memberships (tenant_id, id)
    """,
}
OTHER_ROLES = (
    ("platform_sweeper", "alert_senders", "SELECT (tenant_id, seen_tx, seen_id)"),
    # the operator's `users set-password` fires the trigger below
    ("platform_operator", "password_links", "SELECT (tenant_id, member_id, issued_by), DELETE"),
)

# Whoever issued a link may still hold it, so it ends when their own access changes and when its
# member becomes an owner.
END_LINKS = """
    CREATE FUNCTION end_password_links() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        DELETE FROM password_links WHERE tenant_id = NEW.tenant_id AND (
            member_id = NEW.id AND (
                NOT NEW.active OR OLD.password_hash IS DISTINCT FROM NEW.password_hash
                OR NEW.role = 'owner' AND OLD.role <> 'owner')
            OR issued_by = NEW.id AND (
                NOT NEW.active OR NEW.role <> OLD.role AND NEW.role <> 'owner'));
        RETURN NULL;
    END
    $$
"""
TRIGGER = """
    CREATE TRIGGER end_password_links AFTER UPDATE OF active, password_hash, role ON memberships
    FOR EACH ROW EXECUTE FUNCTION end_password_links()
"""


def upgrade() -> None:
    for table, columns in TABLES.items():
        op.execute(f"CREATE TABLE {table} (tenant_id uuid NOT NULL, {columns})")
        op.execute(f"GRANT SELECT, INSERT, UPDATE, DELETE ON {table} TO platform_app")
        op.execute(f"ALTER TABLE {table} ENABLE ROW LEVEL SECURITY")
        op.execute(f"ALTER TABLE {table} FORCE ROW LEVEL SECURITY")
        op.execute(
            f"CREATE POLICY owner_all ON {table} TO CURRENT_USER USING (true) WITH CHECK (true)"
        )
        op.execute(
            f"CREATE POLICY tenant ON {table} TO platform_app"
            f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})"
        )
    for role, table, privileges in OTHER_ROLES:
        op.execute(f"GRANT {privileges} ON {table} TO {role}")
        op.execute(f"CREATE POLICY {role} ON {table} TO {role} USING (true) WITH CHECK (true)")
    op.execute(END_LINKS)
    op.execute(TRIGGER)


def downgrade() -> None:
    op.execute("DROP FUNCTION end_password_links() CASCADE")
    for table in TABLES:
        op.execute(f"DROP TABLE {table}")
