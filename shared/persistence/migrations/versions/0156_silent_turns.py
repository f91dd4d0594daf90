"""Let a turn end as ``silent``, and take its messages out of the reports."""

from alembic import op

revision = "0156"
down_revision = "0155"

_TRIGGER = """
CREATE TRIGGER report_silence AFTER UPDATE OF answered_how ON messages
FOR EACH ROW WHEN (NEW.answered_how = 'nothing_to_answer') EXECUTE FUNCTION report_merge()
"""


def upgrade() -> None:
    op.execute(_TRIGGER)


def downgrade() -> None:
    op.execute("DROP TRIGGER report_silence ON messages")
