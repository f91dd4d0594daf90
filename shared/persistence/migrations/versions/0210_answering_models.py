"""Store which model configuration has answered a job."""

from alembic import op

revision = "0210"
down_revision = "0209"

_FILL = """
UPDATE jobs SET answered_by = last.config_name
FROM (SELECT DISTINCT ON (job_id) job_id, config_name FROM job_attempts
      WHERE outcome = 'ok' ORDER BY job_id, number DESC) last
WHERE last.job_id = jobs.id AND jobs.status = 'COMPLETED'
"""


def upgrade() -> None:
    op.execute("ALTER TABLE jobs ADD answered_by text")
    op.execute(_FILL)


def downgrade() -> None:
    op.execute("ALTER TABLE jobs DROP answered_by")
