"""A password belongs to a membership, and failed sign-ins are counted for any address and client.

``users.password_hash`` stays for the previous version.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0038"
down_revision = "0037"

# An account's password was set by whoever created the account with its first membership. It stays
# valid in that shop. It stays valid in the person's other shops only if the operator must have set
# it, because that shop had no key and no other member at the time.
COPY_PASSWORDS = """
    WITH origin AS (
        SELECT DISTINCT ON (m.id) m.id, m.tenant_id, u.password_hash,
               NOT EXISTS (
                   SELECT FROM api_keys k
                   WHERE k.tenant_id = m.tenant_id AND k.created_at <= m.created_at
                     AND k.scopes && ARRAY['*', 'members:write']
               ) AND NOT EXISTS (
                   SELECT FROM memberships other
                   WHERE other.tenant_id = m.tenant_id AND other.id <> m.id
                     AND other.created_at <= m.created_at
               ) AS by_operator
        FROM memberships m JOIN users u ON u.id = m.id
        -- an older account is left over from a failed request, which may have been another shop's
        WHERE m.created_at < u.created_at + interval '1 minute'
        ORDER BY m.id, m.created_at, m.tenant_id
    )
    UPDATE memberships m SET password_hash = origin.password_hash FROM origin
    WHERE m.id = origin.id AND (m.tenant_id = origin.tenant_id OR origin.by_operator)
"""

STATEMENTS = (
    "ALTER TABLE memberships ADD COLUMN password_hash text",
    COPY_PASSWORDS,
    """
    DELETE FROM login_sessions s USING memberships m
    WHERE m.tenant_id = s.tenant_id AND m.id = s.user_id
      AND (m.password_hash IS NULL OR NOT m.active)
    """,
    """
    CREATE FUNCTION end_member_sessions() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        DELETE FROM login_sessions WHERE tenant_id = NEW.tenant_id AND user_id = NEW.id;
        RETURN NULL;
    END
    $$
    """,
    """
    CREATE TRIGGER end_member_sessions AFTER UPDATE OF active, password_hash ON memberships
    FOR EACH ROW
    WHEN (OLD.active <> NEW.active OR OLD.password_hash IS DISTINCT FROM NEW.password_hash)
    EXECUTE FUNCTION end_member_sessions()
    """,
    "CREATE POLICY platform_operator ON memberships TO platform_operator"
    " USING (true) WITH CHECK (true)",
    "GRANT SELECT (tenant_id, id, version), UPDATE (password_hash, version) ON memberships"
    " TO platform_operator",
    "GRANT SELECT (tenant_id) ON login_sessions TO platform_operator",
    "ALTER TABLE users ADD COLUMN failures_expire_at timestamptz",
    "GRANT UPDATE (failures_expire_at) ON users TO platform_ingest",
    """
    CREATE TABLE login_failures (
        key bytea NOT NULL,
        failures integer DEFAULT '0' NOT NULL,
        locked_until timestamptz,
        failures_expire_at timestamptz,
        CONSTRAINT pk_login_failures PRIMARY KEY (key)
    )
    """,
    "CREATE INDEX ix_login_failures_failures_expire_at ON login_failures (failures_expire_at)",
    "GRANT SELECT, INSERT, UPDATE, DELETE ON login_failures TO platform_ingest",
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    for statement in (
        "DROP TABLE login_failures",
        "ALTER TABLE users DROP COLUMN failures_expire_at",
        "REVOKE SELECT (tenant_id) ON login_sessions FROM platform_operator",
        "REVOKE ALL ON memberships FROM platform_operator",
        "DROP POLICY platform_operator ON memberships",
        "DROP FUNCTION end_member_sessions() CASCADE",
        """
        UPDATE users u SET password_hash = coalesce((
            SELECT m.password_hash FROM memberships m WHERE m.id = u.id ORDER BY m.created_at LIMIT 1
        ), u.password_hash)
        """,
        "ALTER TABLE memberships DROP COLUMN password_hash",
    ):
        op.execute(statement)
