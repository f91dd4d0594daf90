-- Copy an order's collection fees from its write-offs, which only grow, to the expenses. Each gets
-- the payment that paid the order, or was reversed, at that time.
CREATE FUNCTION copy_collection_fees(uuid, uuid) RETURNS void
LANGUAGE sql AS $$
    INSERT INTO expenses (tenant_id, id, source, source_id, position, category, amount, currency,
                          method, order_id, payment_id, actor, created_at)
    SELECT o.tenant_id, gen_random_uuid(), w.kind, o.id, w.place, 'fees', w.amount, o.currency,
           coalesce(e.method, ''), o.id, e.payment_id, coalesce(e.actor, ''), w.at
    FROM orders o,
        ROWS FROM (jsonb_to_recordset(o.write_offs) AS (kind text, amount int8, at timestamptz))
            WITH ORDINALITY w (kind, amount, at, place)
    LEFT JOIN LATERAL (
        SELECT * FROM (
            SELECT own.* FROM payments p, LATERAL (
                SELECT * FROM ledger_entries WHERE tenant_id = $1 AND payment_id = p.id
                  AND account = 'allocated' AND order_id IS NULL OFFSET 0) own
            WHERE p.tenant_id = $1 AND p.order_id = $2
            UNION ALL
            SELECT * FROM ledger_entries WHERE tenant_id = $1 AND order_id = $2
        ) moves WHERE (moves.amount < 0) = (w.amount > 0)
        ORDER BY abs(extract(epoch FROM moves.created_at - w.at)), moves.id DESC LIMIT 1
    ) e ON true
    WHERE o.tenant_id = $1 AND o.id = $2 AND NOT o.is_test
      AND w.kind = 'collection_fee' AND w.amount <> 0
    ON CONFLICT DO NOTHING
$$;

-- It runs at commit, when the ledger has the payment.
CREATE FUNCTION record_collection_fees() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    PERFORM copy_collection_fees(NEW.tenant_id, NEW.id);
    RETURN NULL;
END
$$;

CREATE CONSTRAINT TRIGGER record_collection_fees AFTER UPDATE OF write_offs ON orders
DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (OLD.write_offs <> NEW.write_offs)
EXECUTE FUNCTION record_collection_fees();

-- Bring a booking's entries to what it costs now: nothing until it succeeds, or once it is undone.
CREATE FUNCTION record_courier_charge() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO expenses (tenant_id, id, source, source_id, position, category, amount, currency,
                          method, account, order_id)
    SELECT NEW.tenant_id, gen_random_uuid(), 'courier_charge', NEW.id, entries, 'shipping', lacking,
           'IDR', 'courier_balance', initcap(NEW.provider), NEW.order_id
    FROM (SELECT count(*) AS entries, -coalesce(sum(amount), 0) + CASE
              WHEN NEW.status IN ('booked', 'in_transit', 'delivered', 'returned')
              THEN coalesce(NEW.price, 0) ELSE 0 END AS lacking
          FROM expenses WHERE tenant_id = NEW.tenant_id AND source_id = NEW.id) booked
    WHERE lacking <> 0
      AND NOT (SELECT is_test FROM orders WHERE tenant_id = NEW.tenant_id AND id = NEW.order_id);
    RETURN NULL;
END
$$;

CREATE TRIGGER record_courier_charge AFTER UPDATE OF status, price ON shipments
FOR EACH ROW EXECUTE FUNCTION record_courier_charge();

-- Give an entry of the cash book the id of the member whom it names. That is the audit log's actor,
-- or, when a worker completes a member's refund, the only member with this name.
CREATE FUNCTION record_member() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    who jsonb := nullif(
        convert_from(decode(current_setting('app.actor', true), 'hex'), 'UTF8'), '');
BEGIN
    IF who->>'name' = NEW.actor THEN
        NEW.member_id := CASE who->>'kind' WHEN 'member' THEN who->>'id' END;
    ELSE
        SELECT (array_agg(id))[1] INTO NEW.member_id FROM memberships
        WHERE tenant_id = NEW.tenant_id AND name = NEW.actor HAVING count(*) = 1;
    END IF;
    RETURN NEW;
END
$$;

CREATE TRIGGER record_member BEFORE INSERT ON ledger_entries
FOR EACH ROW WHEN (NEW.actor <> '') EXECUTE FUNCTION record_member();

CREATE TRIGGER record_member BEFORE INSERT ON expenses
FOR EACH ROW WHEN (NEW.actor <> '') EXECUTE FUNCTION record_member();

CREATE TRIGGER record_member BEFORE INSERT ON account_entries
FOR EACH ROW WHEN (NEW.actor <> '') EXECUTE FUNCTION record_member();
