"""Keys, links and alerts end with their source; confirmed sessions; required two-step sign-in."""

from alembic import op

revision = "0077"
down_revision = "0076"

COLUMNS = (
    ("api_keys", "created_by", "uuid"),
    ("login_sessions", "confirmed_until", "timestamptz"),
    ("tenants", "two_factor_required", "boolean DEFAULT false NOT NULL"),
)
GRANTS = (
    ("platform_ingest", "tenants", "SELECT (two_factor_required)"),
    ("platform_ingest", "login_sessions", "UPDATE (confirmed_until)"),
    ("platform_operator", "push_subscriptions", "SELECT (tenant_id, member_id), DELETE"),
    ("platform_operator", "alert_preferences", "SELECT (tenant_id, member_id), UPDATE (phone)"),
)
OPERATOR_TABLES = ("push_subscriptions", "alert_preferences")
FUNCTIONS = {
    "end_member_alerts": """(tenant uuid, member uuid) RETURNS void LANGUAGE sql AS $$
        UPDATE alert_preferences SET phone = NULL WHERE tenant_id = tenant AND member_id = member;
        DELETE FROM push_subscriptions WHERE tenant_id = tenant AND member_id = member;
    $$""",
    # Whoever had the password may have added a device or issued a link.
    "end_session_grants": """() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        PERFORM end_member_alerts(NEW.tenant_id, NEW.id);
        DELETE FROM password_links WHERE tenant_id = NEW.tenant_id AND issued_by = NEW.id;
        RETURN NULL;
    END $$""",
    # A former owner keeps no key with a scope that they have lost. A link that a limited key issued
    # for an agent must not open an admin's account.
    "end_role_grants": """() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        UPDATE api_keys SET revoked_at = platform_now()
        WHERE tenant_id = NEW.tenant_id AND created_by = NEW.id AND revoked_at IS NULL
          AND (NOT NEW.active OR NEW.role = 'agent' OR NEW.role = 'admin' AND '*' = ANY (scopes));
        DELETE FROM password_links l USING api_keys k
        WHERE l.tenant_id = NEW.tenant_id AND l.member_id = NEW.id AND NEW.role = 'admin'
          AND k.id = l.issued_by AND '*' <> ALL (k.scopes);
        RETURN NULL;
    END $$""",
    "revoke_created_keys": """() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        UPDATE api_keys SET revoked_at = NEW.revoked_at
        WHERE tenant_id = NEW.tenant_id AND created_by = NEW.id AND revoked_at IS NULL;
        RETURN NULL;
    END $$""",
}
# function, table, columns, condition
TRIGGERS = (
    ("end_session_grants", "memberships", "active, password_hash", "OLD.active <> NEW.active OR OLD.password_hash IS DISTINCT FROM NEW.password_hash"),
    ("end_role_grants", "memberships", "active, role", "(OLD.active, OLD.role) <> (NEW.active, NEW.role)"),
    ("revoke_created_keys", "api_keys", "revoked_at", "OLD.revoked_at IS NULL"),
)  # fmt: skip
# The previous release let any key with members:write invite to a role that can do more than it.
END_UNSAFE_LINKS = """
    DELETE FROM password_links l USING api_keys k, memberships m
    WHERE k.id = l.issued_by AND '*' <> ALL (k.scopes)
      AND m.tenant_id = l.tenant_id AND m.id = l.member_id
      AND NOT (m.role = 'agent' AND k.scopes @> '{customers:write,orders:write,conversations:write}')
"""
AUDIT_API_KEY = """
    CREATE OR REPLACE TRIGGER audit_api_key
    AFTER INSERT OR DELETE OR UPDATE OF name, prefix, scopes, expires_at ON api_keys
    FOR EACH ROW EXECUTE FUNCTION audit_row(
        'api_key', 'name', 'name prefix scopes expires_at',
        'tenant_id id version created_at digest last_used_at{ignored} revoked_at')
"""
AUDIT_SHOP = """
    CREATE OR REPLACE TRIGGER audit_shop AFTER UPDATE ON tenants
    FOR EACH ROW EXECUTE FUNCTION audit_row(
        'shop', 'name',
        'name slug status currency timezone language profile llm_config_name checking_model'
        ' selling service agent_rights{shown} follow_up_rules ai_paused_at',
        'tenant_id id version created_at wrapped_key ai_paused_by deleting_since'
        ' tax delivery payment_settings')
"""


def upgrade() -> None:
    for table, column, definition in COLUMNS:
        op.execute(f"ALTER TABLE {table} ADD COLUMN {column} {definition}")
    for role, table, privileges in GRANTS:
        op.execute(f"GRANT {privileges} ON {table} TO {role}")
    for table in OPERATOR_TABLES:
        op.execute(
            f"CREATE POLICY platform_operator ON {table} TO platform_operator"
            " USING (true) WITH CHECK (true)"
        )
    for name, definition in FUNCTIONS.items():
        op.execute(f"CREATE FUNCTION {name}{definition}")
    for name, table, columns, condition in TRIGGERS:
        op.execute(
            f"CREATE TRIGGER {name} AFTER UPDATE OF {columns} ON {table} FOR EACH ROW"
            f" WHEN ({condition}) EXECUTE FUNCTION {name}()"
        )
    op.execute(AUDIT_API_KEY.format(ignored=" created_by"))
    op.execute(AUDIT_SHOP.format(shown=" two_factor_required"))
    op.execute(END_UNSAFE_LINKS)


def downgrade() -> None:
    op.execute(AUDIT_API_KEY.format(ignored=""))
    op.execute(AUDIT_SHOP.format(shown=""))
    for name in FUNCTIONS:
        op.execute(f"DROP FUNCTION {name} CASCADE")
    for table in OPERATOR_TABLES:
        op.execute(f"DROP POLICY platform_operator ON {table}")
        op.execute(f"REVOKE ALL ON {table} FROM platform_operator")
    for table, column, _ in COLUMNS:
        op.execute(f"ALTER TABLE {table} DROP COLUMN {column}")
