"""Let a shop decide whether its agents may refund and export.

Existing shops keep both rights; new shops start with neither.
"""

from alembic import op

revision = "0043"
down_revision = "0042"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE tenants ADD COLUMN agent_rights text[] NOT NULL DEFAULT '{export,refund}'"
    )
    op.execute("ALTER TABLE tenants ALTER COLUMN agent_rights SET DEFAULT '{}'")
    op.execute("GRANT SELECT (agent_rights) ON tenants TO platform_ingest")


def downgrade() -> None:
    op.execute("ALTER TABLE tenants DROP COLUMN agent_rights")
