"""Add a shop's delivery rules, and the weight of variants."""

from alembic import op

revision = "0064"
down_revision = "0063"


def upgrade() -> None:
    op.execute("ALTER TABLE tenants ADD COLUMN delivery jsonb NOT NULL DEFAULT '{}'")
    op.execute("ALTER TABLE variants ADD COLUMN weight_grams integer NOT NULL DEFAULT 0")


def downgrade() -> None:
    op.execute("ALTER TABLE variants DROP COLUMN weight_grams")
    op.execute("ALTER TABLE tenants DROP COLUMN delivery")
