"""Let the shop bear a kept fee, and give a refund its own method and a reversal."""

from alembic import op

revision = "0113"
down_revision = "0112"

_FUNCTIONS = (
    """
CREATE OR REPLACE FUNCTION payments_follow_the_graph() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    refused text;
BEGIN
    IF TG_OP = 'INSERT' THEN
        IF NEW.status = 'starting' AND NEW.captured = 0 THEN
            RETURN NEW;
        END IF;
        refused := 'a payment begins as starting, not ' || NEW.status;
    ELSIF NEW.status <> OLD.status AND NOT (
        (NEW.status IN ('paid', 'partly_refunded', 'refunded', 'disputed')
            AND (OLD.status, NEW.status) NOT IN (('partly_refunded', 'paid'))
            AND OLD.status <> 'refunded')
        OR (OLD.status, NEW.status) IN (
            ('starting', 'open'), ('starting', 'failed'), ('starting', 'expired'),
            ('starting', 'cancelled'), ('open', 'expired'), ('open', 'cancelled'),
            ('paid', 'reversed'), ('partly_refunded', 'reversed'), ('disputed', 'reversed')){goes_back}
    ) THEN
        refused := 'a payment cannot go from ' || OLD.status || ' to ' || NEW.status;
    ELSIF NEW.captured > OLD.captured AND NOT EXISTS (
        SELECT FROM payment_events e
        WHERE e.tenant_id = NEW.tenant_id AND e.payment_id = NEW.id
          AND e.reference = NEW.reference AND e.is_production = NEW.is_production
          AND e.state IN ('paid', 'partly_refunded', 'refunded', 'disputed')
    ) THEN
        refused := 'no provider said that this was paid';
    ELSE
        RETURN NEW;
    END IF;
    RAISE EXCEPTION USING ERRCODE = '23514', MESSAGE = refused, TABLE = 'payments',
        CONSTRAINT = 'payments_follow_the_graph', DETAIL = 'payment ' || NEW.id;
END
$$
""",
    """
CREATE OR REPLACE FUNCTION orders_follow_the_graph() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    refused text;
BEGIN
    IF TG_OP = 'INSERT' THEN
        IF NEW.status = 'draft' THEN
            RETURN NEW;
        END IF;
        refused := 'an order begins as a draft, not ' || NEW.status;
    ELSIF NEW.status = OLD.status OR (OLD.status, NEW.status) IN (
        ('draft', 'confirmed'), ('draft', 'cancelled'),
        ('confirmed', 'paid'), ('confirmed', 'cancelled'), ('confirmed', 'expired'),
        ('expired', 'paid'),
        ('paid', 'processing'), ('paid', 'shipped'), ('paid', 'refunded'),
        ('processing', 'shipped'), ('processing', 'refunded'),
        ('shipped', 'delivered'), ('shipped', 'refunded'), ('delivered', 'refunded')
    ) OR (OLD.status = 'confirmed' AND NEW.status = OLD.fulfilment_status)
      OR (OLD.status = 'expired' AND NEW.status = 'confirmed' AND NEW.due_at IS NOT NULL){resumes}
      OR (OLD.status IN ('paid', 'processing') AND NEW.status = 'confirmed'
          AND NEW.total > OLD.total AND NEW.corrected_at IS DISTINCT FROM OLD.corrected_at) THEN
        RETURN NEW;
    ELSIF OLD.status IN ('paid', 'processing', 'shipped', 'delivered') AND NEW.status = 'confirmed'
    AND NEW.paid < NEW.total AND EXISTS (
        SELECT FROM payments p
        WHERE p.tenant_id = NEW.tenant_id AND p.status = 'reversed'
          AND (p.account_id IS NULL OR NEW.paid > 0)
          AND p.id IN (SELECT id FROM payments WHERE tenant_id = NEW.tenant_id AND order_id = NEW.id
                       UNION ALL SELECT payment_id FROM ledger_entries
                       WHERE tenant_id = NEW.tenant_id AND order_id = NEW.id)
    ) THEN
        RETURN NEW;
    ELSE
        refused := 'an order cannot go from ' || OLD.status || ' to ' || NEW.status;
    END IF;
    RAISE EXCEPTION USING ERRCODE = '23514', MESSAGE = refused, TABLE = 'orders',
        CONSTRAINT = 'orders_follow_the_graph', DETAIL = 'order ' || NEW.id;
END
$$
""",
    """
CREATE OR REPLACE FUNCTION erase_history(p_conversations uuid[], p_orders uuid[]) RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = public, pg_temp AS $$
    WITH RECURSIVE merges AS MATERIALIZED (
        SELECT conversation_key AS kept, body->>'merged_id' AS merged FROM domain_events
        WHERE tenant_id = nullif(current_setting('app.tenant', true), '')::uuid
          AND name = 'conversation.merged'
    ), chats (key) AS (
        SELECT unnest(p_conversations::text[])
        UNION SELECT merged FROM merges JOIN chats ON kept = key
    )
    UPDATE domain_events e SET body = body || jsonb_build_object(personal.field, '')
    FROM (VALUES ('conversation.handed_over', 'reason'),
                 ('conversation.message_changed', 'native_id'),
                 ('conversation.returned', 'note'),
                 ('order.cancelled', 'reason'),
                 ('order.shipped', 'tracking'),{reason}
                 ('payment.refunded', 'reason')) personal (name, field)
    WHERE e.tenant_id = nullif(current_setting('app.tenant', true), '')::uuid
      AND e.name = personal.name AND body->>personal.field <> ''
      AND (conversation_key IN (TABLE chats) OR order_key IN (SELECT unnest(p_orders::text[])));
$$
""",
    """
CREATE OR REPLACE FUNCTION audit_payment() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    PERFORM audit_write(NEW.tenant_id, step.action, o.id, o.number, jsonb_build_object(
        'payment_id', NEW.id, 'amount', step.amount, 'method', {method},
        'currency', coalesce(NEW.paid_currency, NEW.currency)))
    FROM orders o, (VALUES
        ('payment.recorded', NEW.captured - coalesce(OLD.captured, 0), NEW.recorded_by <> ''),
        ('payment.reversed', OLD.captured - OLD.refunded,
         NEW.status = 'reversed' AND OLD.status <> 'reversed'),
        ('refund.dropped', OLD.refund_asked - OLD.refunded,
         NEW.refunds_dropped > OLD.refunds_dropped),
        ('refund.requested', NEW.refund_asked - NEW.refunded,
         NEW.refund_asked <> OLD.refund_asked),
        ('refund.recorded', NEW.by_hand - OLD.by_hand, true),{reversed}
        ('refund.completed', NEW.refunded - NEW.by_hand - OLD.refunded + OLD.by_hand,
         NEW.status <> 'reversed')
    ) step (action, amount, applies)
    WHERE o.tenant_id = NEW.tenant_id AND o.id = NEW.order_id
      AND step.applies AND step.amount > 0;
    RETURN NULL;
END
$$
""",
)
_ADDED = {
    "goes_back": """
        OR (NEW.status IN ('paid', 'partly_refunded')
            AND (NEW.by_hand < OLD.by_hand OR NEW.borne > OLD.borne))""",
    "resumes": """
      OR (OLD.status = 'refunded' AND NOT OLD.is_reversed AND OLD.paid > 0
          AND NEW.status = replace(OLD.fulfilment_status, 'unfulfilled', 'paid'))""",
    "reason": """
                 ('payment.refund_reversed', 'reason'),""",
    "reversed": """
        ('refund.reversed', OLD.by_hand - NEW.by_hand, true),""",
    "method": """coalesce(
            CASE step.action WHEN 'refund.recorded' THEN NEW.payouts -> -1 ->> 'method' END,
            NEW.method)""",
}
_CHECKS = (
    """
    ALTER TABLE payments DROP CONSTRAINT ck_payments_balance, DROP CONSTRAINT ck_payments_refund_asked,
        ADD CONSTRAINT ck_payments_balance CHECK (captured{plus} - refunded = allocated + unapplied
            {positive} and refunded >= 0 and allocated >= 0 and unapplied >= 0),
        ADD CONSTRAINT ck_payments_refund_asked CHECK (refund_asked between refunded and captured{plus})
    """,
    """
    ALTER TABLE ledger_entries DROP CONSTRAINT ck_ledger_entries_account,
        ADD CONSTRAINT ck_ledger_entries_account
        CHECK (account in ('captured', 'refunded', 'allocated', 'unapplied'{account}))
    """,
    """
    CREATE OR REPLACE TRIGGER report_ledger AFTER INSERT ON ledger_entries
    FOR EACH ROW WHEN (NEW.account IN ('allocated', 'unapplied'{account}))
    EXECUTE FUNCTION report_ledger()
    """,
)
# A fee that no later entry took back came with the order's next receipt that is not reversed.
_NOTE_FEES = """
    UPDATE payments p SET kept_fees = noted.fees FROM (
        SELECT tenant_id, payment_id, jsonb_object_agg(order_id, amount) AS fees FROM (
            SELECT o.tenant_id, r.id AS payment_id, o.id AS order_id, sum(w.amount) AS amount
            FROM orders o,
                jsonb_to_recordset(o.write_offs) w (kind text, amount int8, at timestamptz),
                LATERAL (
                    SELECT id FROM payments r
                    WHERE r.tenant_id = o.tenant_id AND r.account_id IS NULL
                      AND r.status <> 'reversed' AND r.id IN (
                          SELECT id FROM payments WHERE tenant_id = o.tenant_id AND order_id = o.id
                          UNION ALL SELECT payment_id FROM ledger_entries
                          WHERE tenant_id = o.tenant_id AND order_id = o.id)
                    ORDER BY r.created_at < w.at, r.created_at LIMIT 1) r
            WHERE w.kind = 'collection_fee' AND w.amount > 0
              AND (o.paid > 0 OR o.status IN ('paid', 'processing', 'shipped', 'delivered'))
              AND NOT EXISTS (
                  SELECT FROM jsonb_to_recordset(o.write_offs) b (kind text, amount int8, at timestamptz)
                  WHERE b.kind = w.kind AND b.amount < 0 AND b.at >= w.at)
            GROUP BY 1, 2, 3) fees
        GROUP BY 1, 2) noted
    WHERE p.tenant_id = noted.tenant_id AND p.id = noted.payment_id
"""


def upgrade() -> None:
    op.execute("""
        ALTER TABLE payments ADD borne bigint NOT NULL DEFAULT '0',
            ADD kept_fees jsonb NOT NULL DEFAULT '{}', ADD borne_fees jsonb NOT NULL DEFAULT '{}',
            ADD payouts jsonb NOT NULL DEFAULT '[]'
    """)
    op.execute("ALTER TABLE ledger_entries ADD refund_method text, ADD refund_account text")
    for check in _CHECKS:
        op.execute(check.format(plus=" + borne", positive="and borne >= 0", account=", 'borne'"))
    for function in _FUNCTIONS:
        op.execute(function.format(**_ADDED))
    op.execute(_NOTE_FEES)


def downgrade() -> None:
    """Fail if a fee has been borne: the earlier ledger has no account for it."""
    for check in _CHECKS:
        op.execute(check.format(plus="", positive="", account=""))
    for function in _FUNCTIONS:
        op.execute(function.format(**dict.fromkeys(_ADDED, "") | {"method": "NEW.method"}))
    op.execute("ALTER TABLE ledger_entries DROP refund_method, DROP refund_account")
    op.execute("ALTER TABLE payments DROP borne, DROP kept_fees, DROP borne_fees, DROP payouts")
