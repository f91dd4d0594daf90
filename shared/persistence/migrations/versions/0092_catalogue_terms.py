"""Add products' axes and order terms, and variants' stock settings, cost and quantity prices."""

from alembic import op

revision = "0092"
down_revision = "0091"


def upgrade() -> None:
    op.execute("""
        ALTER TABLE products
            ADD COLUMN axes jsonb DEFAULT '[]' NOT NULL,
            ADD COLUMN lead_days integer DEFAULT 0 NOT NULL,
            ADD COLUMN min_quantity integer DEFAULT 1 NOT NULL
    """)
    op.execute("""
        ALTER TABLE variants
            ADD COLUMN track_stock boolean DEFAULT true NOT NULL,
            ADD COLUMN low_stock_at integer,
            ADD COLUMN cost bigint,
            ADD COLUMN quantity_prices jsonb DEFAULT '[]' NOT NULL
    """)


def downgrade() -> None:
    op.execute("ALTER TABLE products DROP axes, DROP lead_days, DROP min_quantity")
    op.execute(
        "ALTER TABLE variants DROP track_stock, DROP low_stock_at, DROP cost, DROP quantity_prices"
    )
