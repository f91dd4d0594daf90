"""Store when each order's goods left, and count every order again for the financial summary."""

from alembic import op

revision = "0201"
down_revision = "0200"

# An order whose events are no longer stored counts from when it was placed.
_EARLIER_DEPARTURES = """
UPDATE orders o SET marked_left_at = CASE
    WHEN o.delivery ->> 'method' = 'pick_up' THEN e.delivered_at
    ELSE coalesce(e.shipped_at, e.delivered_at) END
FROM (
    SELECT tenant_id, CAST(order_key AS uuid) AS id,
           max(occurred_at) FILTER (WHERE name = 'order.shipped') AS shipped_at,
           max(occurred_at) FILTER (WHERE name = 'order.delivered') AS delivered_at
    FROM domain_events
    WHERE order_key IS NOT NULL AND name IN ('order.shipped', 'order.delivered') GROUP BY 1, 2
) e
WHERE o.tenant_id = e.tenant_id AND o.id = e.id
  AND o.fulfilment_status IN ('shipped', 'delivered', 'returned')
  AND (o.fulfilment_status <> 'shipped' OR o.delivery ->> 'method' IS DISTINCT FROM 'pick_up')
"""
_MARK_DEPARTURE = """
CREATE FUNCTION mark_departure() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF NEW.fulfilment_status IN ('unfulfilled', 'processing')
       OR NEW.fulfilment_status = 'shipped' AND NEW.delivery ->> 'method' = 'pick_up' THEN
        NEW.marked_left_at := NULL;
    ELSE
        NEW.marked_left_at := coalesce(OLD.marked_left_at, platform_now());
    END IF;
    RETURN NEW;
END
$$
"""
_ON_FULFILMENT = """
CREATE TRIGGER orders_mark_departure BEFORE UPDATE ON orders
FOR EACH ROW WHEN (OLD.fulfilment_status <> NEW.fulfilment_status)
EXECUTE FUNCTION mark_departure()
"""
_REPORT_BILL = """
CREATE FUNCTION report_bill() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    VALUES (NEW.tenant_id, NEW.id, timestamptz 'epoch');
    RETURN NULL;
END
$$
"""
_ON_BILL = """
CREATE TRIGGER report_bill AFTER UPDATE ON orders
FOR EACH ROW WHEN (OLD.confirmed_at IS NOT NULL AND OLD.status = NEW.status AND (
    OLD.total, OLD.outstanding, OLD.refunds, OLD.write_offs, OLD.fulfilment_status, OLD.delivery,
    OLD.ready_at, OLD.tracking, OLD.hand_over_declined_at, OLD.payment_method, OLD.collect_later,
    OLD.is_test
) IS DISTINCT FROM (
    NEW.total, NEW.outstanding, NEW.refunds, NEW.write_offs, NEW.fulfilment_status, NEW.delivery,
    NEW.ready_at, NEW.tracking, NEW.hand_over_declined_at, NEW.payment_method, NEW.collect_later,
    NEW.is_test
)) EXECUTE FUNCTION report_bill()
"""


def upgrade() -> None:
    op.execute("ALTER TABLE report_facts ADD lacks_summary boolean DEFAULT true NOT NULL")
    op.execute(
        "CREATE INDEX ix_report_facts_lacking ON report_facts (tenant_id) WHERE lacks_summary"
    )
    op.execute("ALTER TABLE orders ADD marked_left_at timestamptz")
    for statement in (_MARK_DEPARTURE, _ON_FULFILMENT, _REPORT_BILL, _ON_BILL, _EARLIER_DEPARTURES):
        op.execute(statement)
    op.execute(
        "INSERT INTO report_changes (tenant_id, subject_id, since)"
        " SELECT tenant_id, id, 'epoch' FROM orders WHERE confirmed_at IS NOT NULL"
    )


def downgrade() -> None:
    op.execute("DROP FUNCTION mark_departure, report_bill CASCADE")
    op.execute("ALTER TABLE orders DROP marked_left_at")
    op.execute("ALTER TABLE report_facts DROP lacks_summary")
