"""What the last catalogue import changed, so that it can be undone."""

from alembic import op

revision = "0098"
down_revision = "0097"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
STATEMENTS = (
    """
    CREATE TABLE import_changes (
        tenant_id uuid NOT NULL,
        import_id uuid NOT NULL,
        product_id uuid NOT NULL,
        id uuid NOT NULL,
        name text NOT NULL,
        before jsonb NOT NULL,
        after jsonb NOT NULL,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        CONSTRAINT pk_import_changes PRIMARY KEY (tenant_id, import_id, product_id, id)
    )
    """,
    "GRANT SELECT, INSERT, DELETE ON import_changes TO platform_app",
    "ALTER TABLE import_changes ENABLE ROW LEVEL SECURITY",
    "ALTER TABLE import_changes FORCE ROW LEVEL SECURITY",
    "CREATE POLICY owner_all ON import_changes TO CURRENT_USER USING (true) WITH CHECK (true)",
    "CREATE POLICY tenant ON import_changes TO platform_app"
    f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})",
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE import_changes")
