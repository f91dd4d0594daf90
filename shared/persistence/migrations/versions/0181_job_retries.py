"""Index jobs by the job that they retry."""

from alembic import op

revision = "0181"
down_revision = "0180"


def upgrade() -> None:
    op.execute("CREATE INDEX ix_jobs_retry_of ON jobs (retry_of) WHERE retry_of IS NOT NULL")


def downgrade() -> None:
    op.execute("DROP INDEX ix_jobs_retry_of")
