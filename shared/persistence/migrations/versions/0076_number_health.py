"""Store a number's messaging limit and the details of its problem."""

from alembic import op

revision = "0076"
down_revision = "0075"

COLUMNS = {
    "problem_detail": "text",
    "problem_until": "timestamptz",
    "only_templates_fail": "boolean DEFAULT false NOT NULL",
    "state_as_of": "timestamptz",
    "messaging_limit": "integer",
}
AUDIT_REVISION = "0071"


def upgrade() -> None:
    for column, definition in COLUMNS.items():
        op.execute(f"ALTER TABLE channels ADD COLUMN {column} {definition}")
    op.execute("UPDATE channels SET state_as_of = platform_now() WHERE state = 'failed'")
    op.execute(
        "CREATE INDEX ix_sends_templates ON sends (tenant_id, created_at)"
        " WHERE media ->> 'type' = 'template'"
    )
    _audit_channels(ignoring=" ".join(COLUMNS))


def downgrade() -> None:
    _audit_channels(ignoring="")
    op.execute("DELETE FROM queue_messages WHERE kind = 'channel.check'")
    op.execute("DROP INDEX ix_sends_templates")
    for column in COLUMNS:
        op.execute(f"ALTER TABLE channels DROP COLUMN {column}")


def _audit_channels(*, ignoring: str) -> None:
    """Keep what Meta reports out of the audit log, which records what people change."""
    scripts = op.get_context().script
    assert scripts is not None
    audit = scripts.get_revision(AUDIT_REVISION).module
    row = next(each for each in audit.ROWS if each.table == "channels")
    ignored = f"{audit.ALWAYS_IGNORED} {row.ignored} {ignoring}".strip()
    op.execute("DROP TRIGGER audit_channel ON channels")
    op.execute(
        f"CREATE TRIGGER audit_channel AFTER {row.events} ON channels FOR EACH ROW EXECUTE FUNCTION"
        f" audit_row('channel', 'name', '{row.shown}', '{ignored}')"
    )
