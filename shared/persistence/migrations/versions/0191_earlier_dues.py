"""Store what an order would have due by its totals before corrections.

An order's terms also gain ``kept_total`` and ``earlier_totals``. Release 0.6.0 ignores both, and
takes a kept total's bill as agreed.
"""

from alembic import op

revision = "0191"
down_revision = "0190"


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD COLUMN earlier_dues bigint[] DEFAULT '{}' NOT NULL")


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP COLUMN earlier_dues")
