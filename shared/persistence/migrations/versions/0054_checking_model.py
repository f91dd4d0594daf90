"""Let a shop choose a second model that checks the AI's replies."""

from alembic import op

revision = "0054"
down_revision = "0053"


def upgrade() -> None:
    op.execute("ALTER TABLE tenants ADD COLUMN checking_model text")
    op.execute("GRANT SELECT (checking_model) ON tenants TO platform_ingest")


def downgrade() -> None:
    op.execute("ALTER TABLE tenants DROP COLUMN checking_model")
