"""Prepare the reports for net profit and for best sellers net of returns, and recount spending.

Earlier days keep their figures: the changed rules apply from each existing shop's ``books_since``.
"""

from alembic import op

revision = "0115"
down_revision = "0114"

_RECOUNT_SPENDING = """
    UPDATE customers c SET total_spent = spent.amount FROM (
        SELECT tenant_id, customer_id, sum(
            CASE WHEN (paid, write_offs, refunds) = (0, '[]', '{}') AND is_sale THEN total
                 ELSE paid + (SELECT coalesce(sum(amount), 0)
                              FROM jsonb_to_recordset(write_offs) w (kind text, amount int8)
                              WHERE kind <> 'waived') END) AS amount
        FROM orders, LATERAL (SELECT adjustments -> 'exchange_of' IS NULL) exchange (is_sale)
        WHERE NOT is_test AND (status IN ('paid', 'processing', 'shipped', 'delivered')
                               OR (status = 'confirmed' AND NOT is_sale))
        GROUP BY 1, 2
    ) spent
    WHERE c.tenant_id = spent.tenant_id AND c.id = spent.customer_id
      AND c.total_spent <> spent.amount
"""
_RECOUNT_ORDERS = """
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT tenant_id, id, 'epoch' FROM orders WHERE status <> 'draft' AND NOT is_test
"""


def upgrade() -> None:
    op.execute("ALTER TABLE tenants ADD COLUMN books_since timestamptz DEFAULT platform_now()")
    op.execute("ALTER TABLE tenants ALTER COLUMN books_since DROP DEFAULT")
    op.execute("ALTER TABLE payments ADD COLUMN is_remittance boolean DEFAULT 'false' NOT NULL")
    op.execute("ALTER TABLE report_facts ADD COLUMN is_outdated boolean DEFAULT false NOT NULL")
    op.execute("ALTER TABLE report_facts ALTER COLUMN is_outdated SET DEFAULT true")
    op.execute(
        "CREATE INDEX ix_report_facts_outdated ON report_facts (tenant_id) WHERE is_outdated"
    )
    _record_cancellation_if("(NEW.paid > 0 OR NEW.refunds -> 'done' IS NOT NULL)")
    op.execute(_RECOUNT_SPENDING)
    op.execute(_RECOUNT_ORDERS)


def downgrade() -> None:
    _record_cancellation_if("NEW.paid > 0")
    op.execute("ALTER TABLE report_facts DROP COLUMN is_outdated")
    op.execute("ALTER TABLE payments DROP COLUMN is_remittance")
    op.execute("ALTER TABLE tenants DROP COLUMN books_since")
    op.execute(_RECOUNT_ORDERS)


def _record_cancellation_if(condition: str) -> None:
    op.execute(
        "CREATE OR REPLACE TRIGGER record_cancellation AFTER UPDATE OF status ON orders"
        " FOR EACH ROW WHEN (OLD.status <> 'cancelled' AND NEW.status = 'cancelled'"
        f" AND {condition}) EXECUTE FUNCTION record_cancellation()"
    )
