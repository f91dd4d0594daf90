-- Enforce the transitions of `OrderStatus`, with six exceptions. Paying an order that the shop
-- has begun moves its status to its fulfilment status. A part payment places an expired order
-- again. Reversing a recorded payment, or one of several, makes its order unpaid again. So does
-- a correction that makes it dearer before it ships. Reversing a refund resumes its order.
-- An undo, which counts itself, can take a placed order to any status.
CREATE FUNCTION orders_follow_the_graph() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    refused text;
BEGIN
    IF TG_OP = 'INSERT' THEN
        IF NEW.status = 'draft' THEN
            RETURN NEW;
        END IF;
        refused := 'an order begins as a draft, not ' || NEW.status;
    ELSIF NEW.undo_count > OLD.undo_count AND 'draft' NOT IN (OLD.status, NEW.status) THEN
        RETURN NEW;
    ELSIF NEW.status = OLD.status OR (OLD.status, NEW.status) IN (
        ('draft', 'confirmed'), ('draft', 'cancelled'),
        ('confirmed', 'paid'), ('confirmed', 'cancelled'), ('confirmed', 'expired'),
        ('expired', 'paid'),
        ('paid', 'processing'), ('paid', 'shipped'), ('paid', 'refunded'),
        ('processing', 'shipped'), ('processing', 'refunded'),
        ('shipped', 'delivered'), ('shipped', 'refunded'), ('delivered', 'refunded')
    ) OR (OLD.status = 'confirmed' AND NEW.status = OLD.fulfilment_status)
      OR (OLD.status = 'expired' AND NEW.status = 'confirmed' AND NEW.due_at IS NOT NULL)
      OR (OLD.status = 'refunded' AND NOT OLD.is_reversed AND OLD.paid > 0
          AND NEW.status = replace(OLD.fulfilment_status, 'unfulfilled', 'paid'))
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
$$;

CREATE TRIGGER orders_follow_the_graph BEFORE INSERT OR UPDATE OF status ON orders
FOR EACH ROW EXECUTE FUNCTION orders_follow_the_graph();

-- Store when the goods were marked as shipped or handed over. An undo clears it.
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
$$;

CREATE TRIGGER orders_mark_departure BEFORE UPDATE ON orders
FOR EACH ROW WHEN (OLD.fulfilment_status <> NEW.fulfilment_status)
EXECUTE FUNCTION mark_departure();

-- Check at commit that an order's subtotal is the sum of its lines, which separate statements
-- write.
CREATE FUNCTION orders_add_up() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    changed record := CASE WHEN TG_OP = 'DELETE' THEN OLD ELSE NEW END;
    wanted uuid;
    said bigint;
    sum_of_lines bigint;
BEGIN
    IF TG_TABLE_NAME = 'orders' THEN
        wanted := changed.id;
    ELSE
        wanted := changed.order_id;
    END IF;
    SELECT subtotal INTO said FROM orders WHERE tenant_id = changed.tenant_id AND id = wanted;
    SELECT coalesce(sum(coalesce(amount, unit_price * quantity)), 0) INTO sum_of_lines
        FROM order_lines WHERE tenant_id = changed.tenant_id AND order_id = wanted;
    IF said <> sum_of_lines THEN
        RAISE EXCEPTION USING ERRCODE = '23514', TABLE = 'orders',
            CONSTRAINT = 'orders_add_up', DETAIL = 'order ' || wanted,
            MESSAGE = 'the lines come to ' || sum_of_lines || ', not ' || said;
    END IF;
    RETURN NULL;
END
$$;

CREATE CONSTRAINT TRIGGER orders_add_up AFTER INSERT OR UPDATE OF subtotal ON orders
DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION orders_add_up();

CREATE CONSTRAINT TRIGGER order_lines_add_up AFTER INSERT OR DELETE OR UPDATE ON order_lines
DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION orders_add_up();
