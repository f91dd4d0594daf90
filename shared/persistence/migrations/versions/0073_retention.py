"""Prepare for retention and for deleting shops. No data is removed.

Each partial index holds only rows that retention has yet to handle, so a run reads just those.
"""

from alembic import op

revision = "0073"
down_revision = "0072"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
INDEXES = {
    "ix_inbox_events_retention": "inbox_events (tenant_id, processed_at)"
    " WHERE state in ('stored', 'ignored') and body <> ''",
    "ix_turns_retention": "turns (tenant_id, ended_at)"
    " WHERE ended_at is not null and journal_removed_at is null",
    "ix_webhook_deliveries_retention": "webhook_deliveries (tenant_id, finished_at)"
    " WHERE finished_at is not null and job_id is null",
    "ix_messages_retention": "messages (tenant_id, received_at)"
    " WHERE content #>> '{file,path}' is not null and content #> '{file,payment_proof}' is null",
    "ix_sends_retention": "sends (tenant_id, ended_at) WHERE media ->> 'path' like '%/chats/%'",
}


def upgrade() -> None:
    op.execute(
        "ALTER TABLE tenants ADD COLUMN deleting_since timestamptz,"
        " ADD CONSTRAINT ck_tenants_deleting_is_suspended"
        " CHECK (deleting_since is null or status = 'suspended')"
    )
    op.execute("ALTER TABLE turns ADD COLUMN journal_removed_at timestamptz")
    op.execute("ALTER TABLE webhook_endpoints ADD COLUMN removed_event_id uuid")
    for name, definition in INDEXES.items():
        op.execute(f"CREATE INDEX {name} ON {definition}")
    op.execute(
        """
        CREATE TABLE removed_job_usage (
            tenant_id uuid NOT NULL,
            tokens bigint NOT NULL,
            cost_nanos bigint NOT NULL,
            CONSTRAINT pk_removed_job_usage PRIMARY KEY (tenant_id)
        )
        """
    )
    op.execute("GRANT SELECT, INSERT, UPDATE ON removed_job_usage TO platform_app")
    op.execute("ALTER TABLE removed_job_usage ENABLE ROW LEVEL SECURITY")
    op.execute("ALTER TABLE removed_job_usage FORCE ROW LEVEL SECURITY")
    op.execute(
        "CREATE POLICY owner_all ON removed_job_usage TO CURRENT_USER"
        " USING (true) WITH CHECK (true)"
    )
    op.execute(
        "CREATE POLICY tenant ON removed_job_usage TO platform_app"
        f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})"
    )


def downgrade() -> None:
    op.execute("DROP TABLE removed_job_usage")
    op.execute(f"DROP INDEX {', '.join(INDEXES)}")
    op.execute("ALTER TABLE webhook_endpoints DROP COLUMN removed_event_id")
    op.execute("ALTER TABLE turns DROP COLUMN journal_removed_at")
    op.execute("ALTER TABLE tenants DROP COLUMN deleting_since")
