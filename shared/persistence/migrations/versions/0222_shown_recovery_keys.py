"""Remember a recovery key from the moment that an owner sees it, and let new shops check that."""

from alembic import op

revision = "0222"
down_revision = "0221"


def upgrade() -> None:
    op.execute("ALTER TABLE saved_recovery_keys ADD is_saved boolean NOT NULL DEFAULT true")
    op.execute("GRANT UPDATE (is_saved) ON saved_recovery_keys TO platform_app")
    op.execute("GRANT SELECT ON saved_recovery_keys, off_server_backup TO platform_operator")


def downgrade() -> None:
    op.execute("REVOKE SELECT ON saved_recovery_keys, off_server_backup FROM platform_operator")
    op.execute("DELETE FROM saved_recovery_keys WHERE NOT is_saved")
    op.execute("ALTER TABLE saved_recovery_keys DROP is_saved")
