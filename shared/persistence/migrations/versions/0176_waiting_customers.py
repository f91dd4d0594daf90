"""Store that a model is unreachable, and let the health check find waiting customers."""

from alembic import op

revision = "0176"
down_revision = "0175"

_COLUMNS = {
    "channels": "is_test",
    "conversations": "channel_id, attended_at, trouble",
    "sends": "kind, reply_id",
    "tenants": "ai_paused_at",
    "turns": "outcome, reason, reply_id, ended_at, journal_removed_at",
}


def upgrade() -> None:
    op.execute("ALTER TABLE model_health ADD is_unreachable boolean NOT NULL DEFAULT false")
    for table, columns in _COLUMNS.items():
        op.execute(f"GRANT SELECT ({columns}) ON {table} TO platform_sweeper")


def downgrade() -> None:
    for table, columns in _COLUMNS.items():
        op.execute(f"REVOKE SELECT ({columns}) ON {table} FROM platform_sweeper")  # noqa: S608
    op.execute("ALTER TABLE model_health DROP is_unreachable")
