"""Jobs and work are found by their ids, whoever's tenant the planner has seen; and nobody sorts
prompts and answers.

A policy that names ``current_setting`` outright is estimated by the tenant of the moment, and the
plan is kept for all others. For a small tenant, or for none, any index that begins with the tenant
looks as good as the key; a large tenant then has all of its rows read for each one.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0032"
down_revision = "0031"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
SEEN = {
    # a subquery is estimated as the average tenant
    "jobs": f"tenant_id = (SELECT {TENANT})",
    "job_attempts": f"tenant_id = (SELECT {TENANT})",
    # By its statistics the queue is empty, so no estimate helps: no index serves this form.
    "queue_messages": f"(tenant_id = (SELECT {TENANT})) IS TRUE",
}
NEVER_SEARCHED = {
    "jobs": ("prompt", "result", "context", "variables", "moderation", "error"),
    "job_attempts": ("error",),
    "domain_events": ("body",),
}
"""ANALYZE sorts 30,000 values of each column, and keeps some of them in the catalogue."""


def upgrade() -> None:
    for table, seen in SEEN.items():
        op.execute(f"ALTER POLICY tenant ON {table} USING ({seen})")
    # the same order; but ``id = …`` would take this index for the key, and read all of it
    _index_picks("uuid_send(id)")
    _set_statistics(0)


def downgrade() -> None:
    _set_statistics(-1)
    _index_picks("id")
    for table in SEEN:
        op.execute(f"ALTER POLICY tenant ON {table} USING (tenant_id = {TENANT})")


def _index_picks(last: str) -> None:
    op.execute("DROP INDEX ix_queue_messages_pick")
    op.execute(
        "CREATE INDEX ix_queue_messages_pick ON queue_messages"
        f" (queue, tenant_id, priority DESC, available_at, {last})"
    )


def _set_statistics(target: int) -> None:
    for table, columns in NEVER_SEARCHED.items():
        for column in columns:
            op.execute(f"ALTER TABLE {table} ALTER {column} SET STATISTICS {target}")
