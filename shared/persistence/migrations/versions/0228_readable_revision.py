"""Let the services read the schema's revision, so that they refuse another version's."""

from alembic import op

revision = "0228"
down_revision = "0227"


def upgrade() -> None:
    op.execute("GRANT SELECT ON alembic_version TO platform_app")


def downgrade() -> None:
    op.execute("REVOKE SELECT ON alembic_version FROM platform_app")
