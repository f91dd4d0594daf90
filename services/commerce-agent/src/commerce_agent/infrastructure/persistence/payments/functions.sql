-- Enforce the transitions of `PaymentStatus`. Money is captured only if a stored payment event says
-- that it was paid. A refunded payment goes back only if a recorded refund is reversed, or its fee
-- is borne.
CREATE FUNCTION payments_follow_the_graph() RETURNS trigger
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
            ('paid', 'reversed'), ('partly_refunded', 'reversed'), ('disputed', 'reversed'))
        OR (NEW.status IN ('paid', 'partly_refunded')
            AND (NEW.by_hand < OLD.by_hand OR NEW.borne > OLD.borne))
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
$$;

CREATE TRIGGER payments_follow_the_graph BEFORE INSERT OR UPDATE OF status, captured ON payments
FOR EACH ROW EXECUTE FUNCTION payments_follow_the_graph();

-- Check at commit that each posting sums to zero and that a payment's sums equal its entries.
CREATE FUNCTION ledger_adds_up() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    wanted uuid;
    refused text;
BEGIN
    IF TG_TABLE_NAME = 'payments' THEN
        wanted := NEW.id;
    ELSE
        wanted := NEW.payment_id;
        IF EXISTS (SELECT FROM ledger_entries e
                   WHERE e.tenant_id = NEW.tenant_id AND e.posting_id = NEW.posting_id
                   GROUP BY e.currency HAVING sum(e.amount) <> 0) THEN
            refused := 'a posting does not come to zero';
        END IF;
    END IF;
    IF refused IS NULL AND EXISTS (
        SELECT FROM payments p
        CROSS JOIN LATERAL (
            SELECT coalesce(sum(e.amount) FILTER (WHERE e.account = 'captured'), 0) AS captured,
                   -coalesce(sum(e.amount) FILTER (WHERE e.account = 'refunded'), 0) AS refunded,
                   -coalesce(sum(e.amount) FILTER (WHERE e.account = 'allocated'), 0) AS allocated,
                   -coalesce(sum(e.amount) FILTER (WHERE e.account = 'unapplied'), 0) AS unapplied
            FROM ledger_entries e WHERE e.tenant_id = p.tenant_id AND e.payment_id = p.id
        ) AS posted
        WHERE p.tenant_id = NEW.tenant_id AND p.id = wanted
          AND (p.captured, p.refunded, p.allocated, p.unapplied)
              <> (posted.captured, posted.refunded, posted.allocated, posted.unapplied)
    ) THEN
        refused := 'a payment says other sums than its entries';
    END IF;
    IF refused IS NOT NULL THEN
        RAISE EXCEPTION USING ERRCODE = '23514', MESSAGE = refused, TABLE = TG_TABLE_NAME,
            CONSTRAINT = 'ledger_adds_up', DETAIL = 'payment ' || wanted;
    END IF;
    RETURN NULL;
END
$$;

CREATE CONSTRAINT TRIGGER ledger_adds_up AFTER INSERT ON ledger_entries
DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION ledger_adds_up();

CREATE CONSTRAINT TRIGGER payments_add_up
AFTER UPDATE OF captured, refunded, allocated, unapplied ON payments
DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION ledger_adds_up();

-- Keep each order's sum of applied money.
-- Under row-level security a bare coalesce would use no index.
CREATE FUNCTION ledger_pays_orders() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    UPDATE orders SET paid = paid - NEW.amount
    WHERE tenant_id = NEW.tenant_id AND id = (SELECT coalesce(NEW.order_id, (
        SELECT order_id FROM payments WHERE tenant_id = NEW.tenant_id AND id = NEW.payment_id)));
    RETURN NULL;
END
$$;

CREATE TRIGGER ledger_pays_orders AFTER INSERT ON ledger_entries
FOR EACH ROW WHEN (NEW.account = 'allocated') EXECUTE FUNCTION ledger_pays_orders();
