"""Members' TOTP secrets and recovery codes."""

from alembic import op

revision = "0070"
down_revision = "0069"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
TABLE = """
    CREATE TABLE second_factors (
        tenant_id uuid NOT NULL,
        member_id uuid NOT NULL,
        secret_ciphertext bytea NOT NULL,
        recovery_digests bytea[] DEFAULT '{}' NOT NULL,
        last_step bigint DEFAULT '0' NOT NULL,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        confirmed_at timestamptz,
        CONSTRAINT pk_second_factors PRIMARY KEY (tenant_id, member_id),
        CONSTRAINT fk_second_factors_tenant_id_member_id_memberships FOREIGN KEY(tenant_id, member_id) REFERENCES memberships (tenant_id, id) ON DELETE CASCADE
    )
"""
OTHER_ROLES = (
    ("platform_ingest", "SELECT (tenant_id, member_id, confirmed_at)"),
    ("platform_operator", "SELECT (tenant_id, member_id, confirmed_at), DELETE"),
)


def upgrade() -> None:
    op.execute(TABLE)
    op.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON second_factors TO platform_app")
    op.execute("ALTER TABLE second_factors ENABLE ROW LEVEL SECURITY")
    op.execute("ALTER TABLE second_factors FORCE ROW LEVEL SECURITY")
    op.execute(
        "CREATE POLICY owner_all ON second_factors TO CURRENT_USER USING (true) WITH CHECK (true)"
    )
    op.execute(
        "CREATE POLICY tenant ON second_factors TO platform_app"
        f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})"
    )
    for role, privileges in OTHER_ROLES:
        op.execute(f"GRANT {privileges} ON second_factors TO {role}")
        op.execute(
            f"CREATE POLICY {role} ON second_factors TO {role} USING (true) WITH CHECK (true)"
        )
    # turning it on ends all of the member's sessions but the current one
    op.execute("GRANT SELECT (digest) ON login_sessions TO platform_app")


def downgrade() -> None:
    op.execute("REVOKE SELECT (digest) ON login_sessions FROM platform_app")
    op.execute("DROP TABLE second_factors")
