"""Add a shop's tax rule, and an order's adjustments and included charges."""

from alembic import op

revision = "0060"
down_revision = "0059"


def upgrade() -> None:
    op.execute("ALTER TABLE tenants ADD COLUMN tax jsonb NOT NULL DEFAULT '{}'")
    op.execute(
        "ALTER TABLE orders ADD COLUMN included_charges jsonb NOT NULL DEFAULT '[]',"
        " ADD COLUMN adjustments jsonb NOT NULL DEFAULT '{}'"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP COLUMN included_charges, DROP COLUMN adjustments")
    op.execute("ALTER TABLE tenants DROP COLUMN tax")
