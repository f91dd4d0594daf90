"""Let the sweeps see which tasks have a dead letter."""

from alembic import op

revision = "0079"
down_revision = "0078"


def upgrade() -> None:
    op.execute(
        "GRANT SELECT (tenant_id, queue, kind, key, created_at, redriven_at)"
        " ON dead_letters TO platform_sweeper"
    )
    op.execute("CREATE POLICY platform_sweeper ON dead_letters TO platform_sweeper USING (true)")


def downgrade() -> None:
    op.execute("DROP POLICY platform_sweeper ON dead_letters")
    op.execute("REVOKE SELECT ON dead_letters FROM platform_sweeper")
