"""Store that a recorded sale was handed over or not, and which stock count had missed its goods."""

from alembic import op

revision = "0183"
down_revision = "0182"


def upgrade() -> None:
    op.execute(
        "ALTER TABLE orders ADD hand_over_proposed_at timestamptz,"
        " ADD hand_over_message_id uuid, ADD hand_over_declined_at timestamptz"
    )
    op.execute(
        "CREATE INDEX ix_orders_to_hand_over ON orders (tenant_id) WHERE is_recorded"
        " AND status IN ('confirmed', 'paid', 'processing', 'shipped')"
        " AND fulfilment_status <> 'delivered'"
    )
    op.execute("ALTER TABLE stock_movements ADD set_aside integer, ADD explains uuid")
    op.execute(
        "CREATE INDEX ix_stock_movements_adjustments"
        " ON stock_movements (tenant_id, variant_id, created_at) WHERE order_id IS NULL"
    )


def downgrade() -> None:
    op.execute("DROP INDEX ix_stock_movements_adjustments, ix_orders_to_hand_over")
    op.execute("ALTER TABLE stock_movements DROP set_aside, DROP explains")
    op.execute(
        "ALTER TABLE orders DROP hand_over_proposed_at,"
        " DROP hand_over_message_id, DROP hand_over_declined_at"
    )
