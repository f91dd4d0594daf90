"""Option groups on products, options and a note on order lines, and orders that replace another.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0062"
down_revision = "0061"

UPGRADE = (
    "ALTER TABLE products ADD COLUMN option_groups jsonb DEFAULT '[]' NOT NULL",
    """
    ALTER TABLE order_lines
        ADD COLUMN options jsonb DEFAULT '[]' NOT NULL,
        ADD COLUMN note text DEFAULT '' NOT NULL,
        DROP CONSTRAINT pk_order_lines,
        ADD CONSTRAINT pk_order_lines PRIMARY KEY (tenant_id, order_id, position)
    """,
    """
    ALTER TABLE orders
        ADD COLUMN replaces uuid,
        ADD COLUMN replaces_number text DEFAULT '' NOT NULL
    """,
)
DOWNGRADE = (
    "ALTER TABLE orders DROP COLUMN replaces, DROP COLUMN replaces_number",
    # Fails while an order has one variant on several lines, which the old key cannot hold.
    """
    ALTER TABLE order_lines
        DROP COLUMN options,
        DROP COLUMN note,
        DROP CONSTRAINT pk_order_lines,
        ADD CONSTRAINT pk_order_lines PRIMARY KEY (tenant_id, order_id, variant_id)
    """,
    "ALTER TABLE products DROP COLUMN option_groups",
)


def upgrade() -> None:
    for statement in UPGRADE:
        op.execute(statement)


def downgrade() -> None:
    for statement in DOWNGRADE:
        op.execute(statement)
