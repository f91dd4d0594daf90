"""Generate ids for LLM settings inserted by hand, and allow new agent types without a migration.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0042"
down_revision = "0041"

TABLES = ("llm_configs", "prompt_templates", "agent_configs")
OLD_AGENT_TYPES = {
    ("agent_configs", "type"): "'main', 'fallback', 'followup', 'moderation'",
    ("jobs", "agent_type"): "'main', 'fallback', 'followup'",
    ("job_attempts", "agent"): "'main', 'fallback', 'followup', 'moderation', 'router'",
}


def upgrade() -> None:
    for table in TABLES:
        op.execute(f"ALTER TABLE {table} ALTER COLUMN id SET DEFAULT gen_random_uuid()")
    for table, column in OLD_AGENT_TYPES:
        # the moderation agent judges a request, but never answers a job
        also = " AND agent_type <> 'moderation'" if table == "jobs" else ""
        _replace_check(table, column, f"{column} ~ '^[a-z][a-z0-9_]*$'{also}")


def downgrade() -> None:
    for (table, column), types in OLD_AGENT_TYPES.items():
        _replace_check(table, column, f"{column} in ({types})")
    for table in TABLES:
        op.execute(f"ALTER TABLE {table} ALTER COLUMN id DROP DEFAULT")


def _replace_check(table: str, column: str, check: str) -> None:
    name = f"ck_{table}_{column}"
    op.execute(f"ALTER TABLE {table} DROP CONSTRAINT {name}, ADD CONSTRAINT {name} CHECK ({check})")
