"""The addresses that a customer's account has left, so that a delayed message still finds them."""

from alembic import op

revision = "0083"
down_revision = "0082"


def upgrade() -> None:
    op.execute("ALTER TABLE customers ADD former_addresses text[], ADD moved_at timestamptz")
    op.execute("CREATE INDEX ix_customers_moved ON customers (moved_at) WHERE moved_at is not null")


def downgrade() -> None:
    op.execute("ALTER TABLE customers DROP former_addresses, DROP moved_at")
