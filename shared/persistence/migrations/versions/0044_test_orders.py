"""Mark the simulator channels that only test a shop, and the orders placed through them."""

from alembic import op

revision = "0044"
down_revision = "0043"


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE channels ADD COLUMN is_test boolean DEFAULT false NOT NULL,
            ADD CONSTRAINT ck_channels_test_is_simulated CHECK (kind = 'simulator' or not is_test)
        """
    )
    op.execute("ALTER TABLE orders ADD COLUMN is_test boolean DEFAULT false NOT NULL")


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP COLUMN is_test")
    op.execute("ALTER TABLE channels DROP COLUMN is_test")
