"""Store a job's messages, options and steps, and let a batch grow, keep its templates and stop."""

from alembic import op

revision = "0202"
down_revision = "0201"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE jobs ADD options text, ADD file_paths text[], ADD tool_calls jsonb,"
        " ADD reasoning text, ADD request_digest uuid, ADD waiters integer DEFAULT 1 NOT NULL"
    )
    op.execute(
        "CREATE INDEX ix_jobs_request_digest ON jobs (request_digest)"
        " WHERE request_digest IS NOT NULL"
    )
    op.execute("CREATE INDEX ix_jobs_with_files ON jobs (tenant_id) WHERE file_paths IS NOT NULL")
    op.execute("ALTER TABLE job_attempts ADD output text, ADD verdict text, ADD route_reason text")
    op.execute(
        "ALTER TABLE job_batches ADD template_ids uuid[], ADD cancelled_at timestamptz,"
        " DROP CONSTRAINT ck_job_batches_total,"
        " ADD CONSTRAINT ck_job_batches_total CHECK (total >= 1)"
    )


def downgrade() -> None:
    op.execute(
        "ALTER TABLE job_batches DROP template_ids, DROP cancelled_at,"
        " DROP CONSTRAINT ck_job_batches_total,"
        " ADD CONSTRAINT ck_job_batches_total CHECK (total BETWEEN 1 AND 1000)"
    )
    op.execute("ALTER TABLE job_attempts DROP output, DROP verdict, DROP route_reason")
    op.execute(
        "ALTER TABLE jobs DROP options, DROP file_paths, DROP tool_calls, DROP reasoning,"
        " DROP request_digest, DROP waiters"
    )
