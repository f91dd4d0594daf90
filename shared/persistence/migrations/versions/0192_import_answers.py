"""The owner's answers to the questions of an import, so that tomorrow's list asks none again."""

from alembic import op

revision = "0192"
down_revision = "0191"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
STATEMENTS = (
    """
    CREATE TABLE import_answers (
        tenant_id uuid NOT NULL,
        question text NOT NULL,
        answer text NOT NULL,
        import_id uuid NOT NULL,
        CONSTRAINT pk_import_answers PRIMARY KEY (tenant_id, question)
    )
    """,
    "GRANT SELECT, INSERT, UPDATE, DELETE ON import_answers TO platform_app",
    "ALTER TABLE import_answers ENABLE ROW LEVEL SECURITY",
    "ALTER TABLE import_answers FORCE ROW LEVEL SECURITY",
    "CREATE POLICY owner_all ON import_answers TO CURRENT_USER USING (true) WITH CHECK (true)",
    "CREATE POLICY tenant ON import_answers TO platform_app"
    f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})",
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE import_answers")
