"""Add the shop's knowledge: entries, their passages and an inverted index."""

from alembic import op

revision = "0046"
down_revision = "0045"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
TABLES = {
    "knowledge_entries": """
        id uuid NOT NULL,
        kind text NOT NULL,
        title text NOT NULL,
        text text NOT NULL,
        source text DEFAULT '' NOT NULL,
        status text DEFAULT 'ready' NOT NULL,
        error text,
        version integer DEFAULT '1' NOT NULL,
        updated_at timestamptz DEFAULT platform_now() NOT NULL,
        CONSTRAINT pk_knowledge_entries PRIMARY KEY (tenant_id, id),
        CONSTRAINT fk_knowledge_entries_tenant_id_tenants FOREIGN KEY(tenant_id) REFERENCES tenants (id),
        CONSTRAINT ck_knowledge_entries_kind CHECK (kind in ('qa', 'text', 'file', 'page')),
        CONSTRAINT ck_knowledge_entries_status CHECK (status in ('reading', 'ready', 'failed'))
    """,
    "knowledge_passages": """
        entry_id uuid NOT NULL,
        position integer NOT NULL,
        length integer NOT NULL,
        text text NOT NULL,
        CONSTRAINT pk_knowledge_passages PRIMARY KEY (tenant_id, entry_id, position),
        CONSTRAINT fk_knowledge_passages_tenant_id_entry_id_knowledge_entries FOREIGN KEY(tenant_id, entry_id) REFERENCES knowledge_entries (tenant_id, id) ON DELETE CASCADE
    """,
    "knowledge_terms": """
        entry_id uuid NOT NULL,
        position integer NOT NULL,
        count integer NOT NULL,
        length integer NOT NULL,
        term text NOT NULL,
        CONSTRAINT pk_knowledge_terms PRIMARY KEY (tenant_id, term, entry_id, position) INCLUDE (count, length),
        CONSTRAINT fk_knowledge_terms_tenant_id_entry_id_knowledge_entries FOREIGN KEY(tenant_id, entry_id) REFERENCES knowledge_entries (tenant_id, id) ON DELETE CASCADE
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
    op.execute("CREATE INDEX ix_knowledge_terms_entry ON knowledge_terms (entry_id)")


def downgrade() -> None:
    op.execute(f"DROP TABLE {', '.join(TABLES)}")
