"""Store what an order waits for and whether it holds stock, as the entity computes them."""

from alembic import op

revision = "0111"
down_revision = "0110"

_COLUMNS = {
    "due_now": "bigint DEFAULT 0",
    "outstanding": "bigint DEFAULT 0",
    "is_on_credit": "boolean DEFAULT false",
    "awaits_cash": "boolean DEFAULT false",
    "awaits_remittance": "boolean DEFAULT false",
    "awaits_deposit": "boolean DEFAULT false",
    "holds_stock": "boolean DEFAULT false",
    "derived_paid": "bigint DEFAULT 0",
    "derived_version": "integer DEFAULT 0",
}
# An order that may await its deposit stays stale, so that the sweep asks the entity.
_FILL = """
    UPDATE orders SET derived_paid = paid,
        derived_version = CASE WHEN status = 'confirmed' AND deposit > paid THEN 0 ELSE version END,
        (due_now, outstanding, is_on_credit, awaits_cash, awaits_remittance, holds_stock) = (
        SELECT CASE WHEN fulfilment_status = 'unfulfilled' AND NOT collect_later
                         AND rest_asked_at IS NULL AND deposit > total - unpaid
                    THEN least(deposit - (total - unpaid), unpaid) ELSE unpaid END,
               unpaid,
               status = 'confirmed' AND NOT is_collected
                   AND (paid > 0 OR collect_later OR has_left AND NOT is_cash),
               status = 'confirmed' AND is_cash,
               status = 'confirmed' AND is_collected,
               status = 'confirmed' AND NOT has_left
                   OR status = 'expired' AND proof_at IS NOT NULL AND expires_at IS NULL
        FROM (SELECT
            coalesce(payment_method, '') IN ('cash', 'cod') AS is_cash,
            coalesce(payment_method, '') = 'cod' AND fulfilment_status = 'delivered'
                AND NOT collect_later AS is_collected,
            fulfilment_status NOT IN ('unfulfilled', 'processing') AS has_left,
            greatest(0, total - paid
                - (SELECT coalesce(sum((w ->> 'amount')::bigint), 0)
                   FROM jsonb_array_elements(write_offs) w)
                - (SELECT coalesce(sum((s ->> 'net')::bigint + (s ->> 'service')::bigint
                                       + (s ->> 'tax')::bigint), 0)
                   FROM jsonb_path_query(refunds, '$.done[*].shares[*]') s)) AS unpaid) facts)
"""
_SWEPT = "(version, paid, derived_version, derived_paid)"


def upgrade() -> None:
    added = (f"ADD COLUMN {name} {kind} NOT NULL" for name, kind in _COLUMNS.items())
    op.execute(f"ALTER TABLE orders {', '.join(added)}")
    op.execute(_FILL)
    op.execute(
        "CREATE INDEX ix_orders_unpaid ON orders (tenant_id, confirmed_at, id)"
        " WHERE is_on_credit or awaits_cash or awaits_remittance"
    )
    op.execute(
        "CREATE INDEX ix_orders_stale ON orders (tenant_id, id)"
        " WHERE derived_version <> version or derived_paid <> paid"
    )
    op.execute(f"GRANT SELECT {_SWEPT} ON orders TO platform_sweeper")


def downgrade() -> None:
    op.execute(f"REVOKE SELECT {_SWEPT} ON orders FROM platform_sweeper")  # noqa: S608
    op.execute(f"ALTER TABLE orders {', '.join(f'DROP COLUMN {name}' for name in _COLUMNS)}")
