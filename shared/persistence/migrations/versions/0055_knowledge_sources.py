"""Add knowledge uploads, unanswered questions and embeddings. None of it needs pgvector."""

from alembic import op

revision = "0055"
down_revision = "0054"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
TABLES = {
    "knowledge_uploads": """
        entry_id uuid NOT NULL,
        content bytea NOT NULL,
        CONSTRAINT pk_knowledge_uploads PRIMARY KEY (tenant_id, entry_id),
        CONSTRAINT fk_knowledge_uploads_tenant_id_entry_id_knowledge_entries FOREIGN KEY(tenant_id, entry_id) REFERENCES knowledge_entries (tenant_id, id) ON DELETE CASCADE
    """,
    "knowledge_questions": """
        id uuid NOT NULL,
        conversation_id uuid NOT NULL,
        question text NOT NULL,
        topic text NOT NULL,
        asked_at timestamptz DEFAULT platform_now() NOT NULL,
        CONSTRAINT pk_knowledge_questions PRIMARY KEY (tenant_id, id),
        CONSTRAINT fk_knowledge_questions_tenant_id_conversation_id_conversations FOREIGN KEY(tenant_id, conversation_id) REFERENCES conversations (tenant_id, id) ON DELETE CASCADE
    """,
    "embeddings": """
        source_id uuid NOT NULL,
        position integer NOT NULL,
        corpus text NOT NULL,
        model text NOT NULL,
        digest text NOT NULL,
        signs bit varying NOT NULL,
        vector real[] NOT NULL,
        CONSTRAINT pk_embeddings PRIMARY KEY (tenant_id, corpus, source_id, position) INCLUDE (model, signs),
        CONSTRAINT fk_embeddings_tenant_id_tenants FOREIGN KEY(tenant_id) REFERENCES tenants (id)
    """,
}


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
            f" USING (tenant_id = (SELECT {TENANT})) WITH CHECK (tenant_id = {TENANT})"
        )
    op.execute(
        "CREATE INDEX ix_knowledge_questions_conversation ON knowledge_questions (conversation_id)"
    )
    # vectors do not compress
    op.execute("ALTER TABLE embeddings ALTER COLUMN vector SET STORAGE EXTERNAL")


def downgrade() -> None:
    op.execute(f"DROP TABLE {', '.join(TABLES)}")
