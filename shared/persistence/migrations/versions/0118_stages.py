"""Store whether an order awaits its deposit, which keeps it out of the packing list."""

from alembic import op

revision = "0118"
down_revision = "0117"


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD COLUMN awaits_deposit boolean NOT NULL DEFAULT false")
    # The sweep of stale orders asks the entity for the value.
    op.execute(
        "UPDATE orders SET derived_version = 0 WHERE status = 'confirmed' AND deposit > paid"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP COLUMN awaits_deposit")
