"""Index the orders that name a recipient, for the search."""

from alembic import op

revision = "0125"
down_revision = "0124"


def upgrade() -> None:
    op.execute(
        "CREATE INDEX ix_orders_with_recipient ON orders (tenant_id)"
        " WHERE (delivery ->> 'recipient_name') <> '' OR (delivery ->> 'recipient_phone') <> ''"
    )


def downgrade() -> None:
    op.execute("DROP INDEX ix_orders_with_recipient")
