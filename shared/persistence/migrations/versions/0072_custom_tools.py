"""Add the tools that a shop gives its agent."""

from alembic import op

revision = "0072"
down_revision = "0071"


def upgrade() -> None:
    op.execute("ALTER TABLE tenants ADD COLUMN custom_tools jsonb NOT NULL DEFAULT '[]'")


def downgrade() -> None:
    op.execute("ALTER TABLE tenants DROP COLUMN custom_tools")
