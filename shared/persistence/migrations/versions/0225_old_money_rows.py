"""Store what releases up to 0.4.0 left out of their payments, ledger entries and COD orders."""

from alembic import op

revision = "0225"
down_revision = "0224"

_TABLES = ("orders", "payments", "ledger_entries")

# A fee that 0.3.0 noted only on its order after migration 0113 goes to the last recorded receipt.
_KEPT_FEES = """
WITH fees AS (
    SELECT tenant_id, id, sum(w.amount) AS amount
    FROM orders, jsonb_to_recordset(write_offs) w (kind text, amount int8)
    WHERE w.kind <> 'waived' AND (paid > 0 OR status IN ('paid', 'processing', 'shipped', 'delivered'))
    GROUP BY 1, 2
), receipts AS (
    SELECT p.tenant_id, p.id, fees.id AS order_id, fees.amount AS fee,
           sum(coalesce((p.kept_fees ->> fees.id::text)::int8, 0)) OVER of_order AS noted,
           row_number() OVER (of_order ORDER BY p.id DESC) = 1 AS is_last
    FROM fees JOIN (
        SELECT tenant_id, order_id, id FROM payments
        UNION SELECT tenant_id, order_id, payment_id FROM ledger_entries WHERE order_id IS NOT NULL
    ) concerns ON (concerns.tenant_id, concerns.order_id) = (fees.tenant_id, fees.id)
    JOIN payments p ON (p.tenant_id, p.id) = (concerns.tenant_id, concerns.id)
    WHERE p.account_id IS NULL AND p.status IN ('paid', 'partly_refunded', 'refunded', 'disputed')
    WINDOW of_order AS (PARTITION BY fees.tenant_id, fees.id)
)
UPDATE payments p SET kept_fees = jsonb_strip_nulls(p.kept_fees || changed.fees) FROM (
    SELECT tenant_id, id, jsonb_object_agg(order_id, nullif(fee * is_last::int, 0)) AS fees
    FROM receipts WHERE noted <> fee GROUP BY 1, 2
) changed WHERE (p.tenant_id, p.id) = (changed.tenant_id, changed.id)
"""
# A receipt was entered for the other orders that it pays, except replacements, and with the rest
# for its own. Sent COD orders got that from a courier. 0.3.0 did not mark remittances, so an
# unmarked receipt counts as one unless its order asked for a deposit.
_REMITTED = """
UPDATE payments p SET remitted = coalesce((
    WITH others AS (
        SELECT o.id, sum(value::int8) AS amount
        FROM (SELECT * FROM jsonb_each_text(p.moved)
              UNION ALL SELECT * FROM jsonb_each_text(p.kept_fees)) held
        JOIN orders o ON o.tenant_id = p.tenant_id AND o.id = key::uuid
        WHERE o.id <> p.order_id AND o.adjustments ->> 'exchange_of' IS NULL GROUP BY 1
    ), entered AS (
        TABLE others
        UNION ALL
        SELECT p.order_id, p.amount
            + (SELECT coalesce(sum(value::int8), 0) FROM jsonb_each_text(p.kept_fees))
            + (SELECT coalesce(sum(value::int8), 0) FROM jsonb_each_text(p.borne_fees))
            - (SELECT coalesce(sum(amount), 0) FROM others)
    )
    SELECT jsonb_object_agg(o.id, entered.amount)
    FROM entered JOIN orders o ON o.tenant_id = p.tenant_id AND o.id = entered.id
    WHERE p.account_id IS NULL AND p.status IN ('paid', 'partly_refunded', 'refunded', 'disputed')
      AND (p.is_remittance
           OR (SELECT deposit = 0 FROM orders WHERE tenant_id = p.tenant_id AND id = p.order_id))
      AND o.payment_method = 'cod' AND NOT o.collect_later AND entered.amount > 0
      AND o.fulfilment_status IN ('shipped', 'delivered')
), '{}') WHERE remitted IS NULL
"""
_COLLECTED_AT = """
UPDATE orders o SET collected_at = coalesce((
    SELECT max(occurred_at) FROM domain_events e
    WHERE e.tenant_id = o.tenant_id AND e.order_key = o.id::text
      AND e.name IN ('order.shipped', 'order.delivered')), updated_at)
WHERE collected_at IS NULL AND payment_method = 'cod' AND NOT collect_later
  AND fulfilment_status = 'delivered'
"""
# 0.1.0 and 0.2.0 did not note the transaction. A payment's entries of one second stand for it.
_TRANSACTIONS = """
UPDATE ledger_entries e SET transaction_at = first.at FROM (
    SELECT tenant_id, id, min(created_at) OVER (
        PARTITION BY tenant_id, payment_id, date_trunc('second', created_at)) AS at
    FROM ledger_entries WHERE transaction_at IS NULL
) first WHERE (e.tenant_id, e.id) = (first.tenant_id, first.id)
"""


def upgrade() -> None:
    for table in _TABLES:  # nobody has changed anything that is audited or reported
        op.execute(f"ALTER TABLE {table} DISABLE TRIGGER USER")
    for statement in (_KEPT_FEES, _REMITTED, _COLLECTED_AT, _TRANSACTIONS):
        op.execute(statement)
    for table in _TABLES:
        op.execute(f"ALTER TABLE {table} ENABLE TRIGGER USER")
    op.execute("ALTER TABLE payments ALTER remitted SET DEFAULT '{}', ALTER remitted SET NOT NULL")
    op.execute("ALTER TABLE ledger_entries ALTER transaction_at SET NOT NULL")


def downgrade() -> None:
    op.execute("ALTER TABLE payments ALTER remitted DROP DEFAULT, ALTER remitted DROP NOT NULL")
    op.execute("ALTER TABLE ledger_entries ALTER transaction_at DROP NOT NULL")
