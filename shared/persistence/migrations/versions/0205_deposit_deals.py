"""Let a deal have a deposit, and wait on a placed order."""

from alembic import op

revision = "0205"
down_revision = "0204"


def _index_deals(status: str) -> None:
    op.execute("DROP INDEX ix_orders_waiting_deals")
    op.execute(
        "CREATE INDEX ix_orders_waiting_deals ON orders (tenant_id)"
        f" WHERE {status} AND (deal ->> 'status') = 'waiting'"
    )


def upgrade() -> None:
    _index_deals("status IN ('draft', 'confirmed')")


def downgrade() -> None:
    _index_deals("status = 'draft'")
