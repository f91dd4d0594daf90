"""Keep why a turn ended without a reply of its own, and the owner's corrections of replies."""

from alembic import op

revision = "0121"
down_revision = "0120"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_STATEMENTS = f"""
ALTER TABLE turns ADD COLUMN reason text, ADD COLUMN summary text;
ALTER TABLE knowledge_entries ADD COLUMN is_correction boolean DEFAULT false NOT NULL,
    ADD COLUMN in_every_turn boolean DEFAULT false NOT NULL,
    ADD COLUMN wordings text DEFAULT '' NOT NULL;
CREATE INDEX ix_knowledge_entries_corrections ON knowledge_entries (tenant_id) WHERE in_every_turn;
CREATE TABLE reply_corrections (
    tenant_id uuid NOT NULL, conversation_id uuid NOT NULL, id uuid NOT NULL, body jsonb NOT NULL,
    CONSTRAINT pk_reply_corrections PRIMARY KEY (tenant_id, conversation_id, id),
    CONSTRAINT fk_reply_corrections_tenant_id_conversation_id_conversations
        FOREIGN KEY (tenant_id, conversation_id) REFERENCES conversations (tenant_id, id) ON DELETE CASCADE
);
ALTER TABLE reply_corrections ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON reply_corrections TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON reply_corrections TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT});
GRANT SELECT, INSERT, UPDATE, DELETE ON reply_corrections TO platform_app
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE reply_corrections")
    op.execute(
        "ALTER TABLE knowledge_entries DROP is_correction, DROP in_every_turn, DROP wordings"
    )
    op.execute("ALTER TABLE turns DROP COLUMN reason, DROP COLUMN summary")
