"""A shop's tests of its AI, their runs and their results."""

from alembic import op

revision = "0122"
down_revision = "0121"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
TABLES = {
    "ai_tests": """
        id uuid NOT NULL,
        conversation_id uuid,
        messages text[] NOT NULL,
        expected jsonb NOT NULL,
        baseline jsonb,
        is_starter boolean NOT NULL,
        is_deleted boolean NOT NULL,
        CONSTRAINT pk_ai_tests PRIMARY KEY (tenant_id, id),
        CONSTRAINT fk_ai_tests_tenant_id_conversation_id_conversations
            FOREIGN KEY (tenant_id, conversation_id) REFERENCES conversations ON DELETE CASCADE
    """,
    "ai_test_runs": """
        id uuid NOT NULL,
        model text,
        profile jsonb NOT NULL,
        replaces jsonb,
        CONSTRAINT pk_ai_test_runs PRIMARY KEY (tenant_id, id)
    """,
    "ai_test_results": """
        run_id uuid NOT NULL,
        test_id uuid NOT NULL,
        outcome jsonb,
        before jsonb,
        CONSTRAINT pk_ai_test_results PRIMARY KEY (tenant_id, run_id, test_id),
        CONSTRAINT fk_ai_test_results_tenant_id_run_id_ai_test_runs
            FOREIGN KEY (tenant_id, run_id) REFERENCES ai_test_runs ON DELETE CASCADE,
        CONSTRAINT fk_ai_test_results_tenant_id_test_id_ai_tests
            FOREIGN KEY (tenant_id, test_id) REFERENCES ai_tests ON DELETE CASCADE
    """,
}


def upgrade() -> None:
    for table, columns in TABLES.items():
        op.execute(
            f"CREATE TABLE {table} (tenant_id uuid NOT NULL, {columns},"
            f" CONSTRAINT fk_{table}_tenant_id_tenants FOREIGN KEY (tenant_id) REFERENCES tenants)"
        )
        op.execute(f"GRANT SELECT, INSERT, UPDATE, DELETE ON {table} TO platform_app")
        op.execute(f"ALTER TABLE {table} ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY")
        op.execute(
            f"CREATE POLICY owner_all ON {table} TO CURRENT_USER USING (true) WITH CHECK (true)"
        )
        op.execute(
            f"CREATE POLICY tenant ON {table} TO platform_app"
            f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})"
        )


def downgrade() -> None:
    op.execute("DROP TABLE ai_test_results, ai_test_runs, ai_tests")
