"""Store whether anyone was told of an outage, and let the sweeper see who can be told."""

from alembic import op

revision = "0178"
down_revision = "0177"

SWEEPER_READS = {
    "memberships": "tenant_id, id, active, role",
    "alert_preferences": "tenant_id, member_id, muted",
    "push_subscriptions": "tenant_id, id, member_id, error",
}


def upgrade() -> None:
    op.execute("ALTER TABLE alert_senders ADD COLUMN outages jsonb DEFAULT '{}' NOT NULL")
    for table, columns in SWEEPER_READS.items():
        op.execute(f"GRANT SELECT ({columns}) ON {table} TO platform_sweeper")
        op.execute(f"CREATE POLICY platform_sweeper ON {table} TO platform_sweeper USING (true)")


def downgrade() -> None:
    for table, columns in SWEEPER_READS.items():
        op.execute(f"DROP POLICY platform_sweeper ON {table}")
        op.execute(f"REVOKE SELECT ({columns}) ON {table} FROM platform_sweeper")  # noqa: S608
    op.execute("ALTER TABLE alert_senders DROP COLUMN outages")
