"""Uploaded files that are previewed and imported in the background.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0049"
down_revision = "0048"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
STATEMENTS = (
    """
    CREATE TABLE import_runs (
        tenant_id uuid NOT NULL,
        id uuid NOT NULL,
        kind text NOT NULL,
        attempt integer NOT NULL,
        file bytea,
        run bytea NOT NULL,
        updated_at timestamptz DEFAULT platform_now() NOT NULL,
        CONSTRAINT pk_import_runs PRIMARY KEY (tenant_id, id)
    )
    """,
    "GRANT SELECT, INSERT, UPDATE, DELETE ON import_runs TO platform_app",
    "GRANT SELECT (tenant_id, updated_at) ON import_runs TO platform_sweeper",
    "ALTER TABLE import_runs ENABLE ROW LEVEL SECURITY",
    "ALTER TABLE import_runs FORCE ROW LEVEL SECURITY",
    "CREATE POLICY owner_all ON import_runs TO CURRENT_USER USING (true) WITH CHECK (true)",
    "CREATE POLICY platform_sweeper ON import_runs TO platform_sweeper USING (true)",
    "CREATE POLICY tenant ON import_runs TO platform_app"
    f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})",
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE import_runs")
