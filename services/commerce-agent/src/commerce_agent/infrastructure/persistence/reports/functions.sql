-- Triggers that note in report_changes which orders and conversations need new report totals, and
-- from which time. 'epoch' means all of the subject's history.

CREATE FUNCTION report_messages() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT tenant_id, conversation_id, min(least(sent_at, received_at)) FROM inserted GROUP BY 1, 2;
    RETURN NULL;
END
$$;

CREATE TRIGGER report_messages AFTER INSERT ON messages
REFERENCING NEW TABLE AS inserted FOR EACH STATEMENT EXECUTE FUNCTION report_messages();

CREATE FUNCTION report_sends() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT tenant_id, conversation_id, min(created_at) FROM inserted GROUP BY 1, 2;
    RETURN NULL;
END
$$;

CREATE TRIGGER report_sends AFTER INSERT ON sends
REFERENCING NEW TABLE AS inserted FOR EACH STATEMENT EXECUTE FUNCTION report_sends();

CREATE FUNCTION report_follow_up() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    VALUES (NEW.tenant_id, NEW.conversation_id, NEW.created_at);
    RETURN NULL;
END
$$;

CREATE TRIGGER report_follow_up AFTER UPDATE OF state ON sends
FOR EACH ROW WHEN (NEW.kind = 'follow_up' AND (OLD.state = 'sent') <> (NEW.state = 'sent'))
EXECUTE FUNCTION report_follow_up();

CREATE FUNCTION report_owner() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT NEW.tenant_id, NEW.id, platform_now();
    RETURN NULL;
END
$$;

CREATE TRIGGER report_owner AFTER UPDATE OF owner ON conversations
FOR EACH ROW WHEN (OLD.owner <> NEW.owner) EXECUTE FUNCTION report_owner();

CREATE FUNCTION report_deleted_conversation() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT OLD.tenant_id, OLD.id, timestamptz 'epoch';
    RETURN NULL;
END
$$;

CREATE TRIGGER report_deleted_conversation AFTER DELETE ON conversations
FOR EACH ROW EXECUTE FUNCTION report_deleted_conversation();

CREATE FUNCTION report_merge() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT NEW.tenant_id, NEW.conversation_id, least(NEW.sent_at, NEW.received_at);
    RETURN NULL;
END
$$;

CREATE TRIGGER report_merge AFTER UPDATE OF conversation_id ON messages
FOR EACH ROW WHEN (OLD.conversation_id <> NEW.conversation_id) EXECUTE FUNCTION report_merge();

-- A message over which the AI stays silent no longer counts as a chat.
CREATE TRIGGER report_silence AFTER UPDATE OF answered_how ON messages
FOR EACH ROW WHEN (NEW.answered_how = 'nothing_to_answer') EXECUTE FUNCTION report_merge();

CREATE FUNCTION report_new_orders() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT tenant_id, id, timestamptz 'epoch' FROM inserted o
    UNION ALL
    SELECT c.tenant_id, c.id, min(o.created_at) FROM inserted o, LATERAL (
        SELECT tenant_id, id FROM conversations WHERE customer_id = o.customer_id OFFSET 0
    ) c GROUP BY 1, 2;
    RETURN NULL;
END
$$;

CREATE TRIGGER report_new_orders AFTER INSERT ON orders
REFERENCING NEW TABLE AS inserted FOR EACH STATEMENT EXECUTE FUNCTION report_new_orders();

CREATE FUNCTION report_order() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT tenant_id, id, timestamptz 'epoch' FROM (SELECT NEW.*) o
    UNION ALL
    SELECT c.tenant_id, c.id, min(o.created_at) FROM (SELECT NEW.*) o, LATERAL (
        SELECT tenant_id, id FROM conversations WHERE customer_id = o.customer_id OFFSET 0
    ) c GROUP BY 1, 2;
    RETURN NULL;
END
$$;

CREATE TRIGGER report_order AFTER UPDATE ON orders
FOR EACH ROW WHEN ((OLD.status, OLD.customer_id, OLD.confirmed_at)
                   IS DISTINCT FROM (NEW.status, NEW.customer_id, NEW.confirmed_at))
EXECUTE FUNCTION report_order();

-- The financial summary also follows an order's bill and goods while its status stays.
CREATE FUNCTION report_bill() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    VALUES (NEW.tenant_id, NEW.id, timestamptz 'epoch');
    RETURN NULL;
END
$$;

CREATE TRIGGER report_bill AFTER UPDATE ON orders
FOR EACH ROW WHEN (OLD.confirmed_at IS NOT NULL AND OLD.status = NEW.status AND (
    OLD.total, OLD.outstanding, OLD.refunds, OLD.write_offs, OLD.fulfilment_status, OLD.delivery,
    OLD.ready_at, OLD.tracking, OLD.hand_over_declined_at, OLD.payment_method, OLD.collect_later,
    OLD.is_test
) IS DISTINCT FROM (
    NEW.total, NEW.outstanding, NEW.refunds, NEW.write_offs, NEW.fulfilment_status, NEW.delivery,
    NEW.ready_at, NEW.tracking, NEW.hand_over_declined_at, NEW.payment_method, NEW.collect_later,
    NEW.is_test
)) EXECUTE FUNCTION report_bill();

CREATE FUNCTION report_ledger() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT tenant_id, coalesce(NEW.order_id, order_id), timestamptz 'epoch'
    FROM payments WHERE tenant_id = NEW.tenant_id AND id = NEW.payment_id;
    RETURN NULL;
END
$$;

CREATE TRIGGER report_ledger AFTER INSERT ON ledger_entries
FOR EACH ROW WHEN (NEW.account IN ('allocated', 'unapplied', 'borne'))
EXECUTE FUNCTION report_ledger();

CREATE FUNCTION report_return() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    VALUES (NEW.tenant_id, NEW.order_id, timestamptz 'epoch');
    RETURN NULL;
END
$$;

CREATE TRIGGER report_return AFTER UPDATE OF status ON returns
FOR EACH ROW WHEN (NEW.received_at IS NOT NULL) EXECUTE FUNCTION report_return();

CREATE FUNCTION report_timezone() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT tenant_id, id, timestamptz 'epoch' FROM (
        SELECT tenant_id, id FROM orders UNION ALL SELECT tenant_id, id FROM conversations
    ) subjects WHERE tenant_id = NEW.id;
    RETURN NULL;
END
$$;

CREATE TRIGGER report_timezone AFTER UPDATE OF timezone ON tenants
FOR EACH ROW WHEN (OLD.timezone <> NEW.timezone) EXECUTE FUNCTION report_timezone();

-- Record that an order was paid in full, or is no longer. It runs at commit and takes the time of
-- the entry that caused the change, so that the sale and its money fall on the same day.
CREATE FUNCTION record_sale() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    is_paid boolean := NEW.status IN ('paid', 'processing', 'shipped', 'delivered');
    moment timestamptz;
    previous timestamptz;
BEGIN
    SELECT max(e.created_at) INTO moment FROM (
        SELECT own.* FROM payments p, LATERAL (
            SELECT created_at, amount FROM ledger_entries WHERE tenant_id = p.tenant_id
              AND payment_id = p.id AND account = 'allocated' AND order_id IS NULL OFFSET 0) own
        WHERE p.tenant_id = NEW.tenant_id AND p.order_id = NEW.id
        UNION ALL
        SELECT created_at, amount FROM ledger_entries
        WHERE tenant_id = NEW.tenant_id AND order_id = NEW.id
    ) e WHERE (e.amount < 0) = is_paid;
    moment := greatest(moment, NEW.corrected_at);
    IF is_paid THEN
        SELECT greatest(moment, max(w.at), NEW.confirmed_at) INTO moment
        FROM jsonb_to_recordset(NEW.write_offs) w (at timestamptz);
        SELECT greatest(moment, max(r.at)) INTO moment
        FROM jsonb_to_recordset(NEW.refunds -> 'done') r (at timestamptz, is_credit boolean)
        WHERE r.is_credit;
    END IF;
    SELECT max(at) INTO previous FROM sale_entries
    WHERE tenant_id = NEW.tenant_id AND order_id = NEW.id;
    IF moment IS NULL OR moment <= previous THEN
        moment := greatest(platform_now(), previous + interval '1 microsecond');
    END IF;
    INSERT INTO sale_entries (tenant_id, order_id, kind, at) VALUES (NEW.tenant_id, NEW.id,
        CASE WHEN is_paid THEN 'completed'
             WHEN NEW.status = 'refunded' AND NOT NEW.is_reversed THEN 'refunded'
             ELSE 'reversed' END, moment);
    RETURN NULL;
END
$$;

CREATE CONSTRAINT TRIGGER record_sale AFTER UPDATE OF status ON orders
DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
WHEN ((OLD.status IN ('paid', 'processing', 'shipped', 'delivered'))
      <> (NEW.status IN ('paid', 'processing', 'shipped', 'delivered')))
EXECUTE FUNCTION record_sale();

-- Record that an order was cancelled while it held money, or after some of its goods were refunded
-- or credited. What stays on it is a kept deposit, and goods that were not restocked are lost.
CREATE FUNCTION record_cancellation() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO sale_entries (tenant_id, order_id, kind, at)
    VALUES (NEW.tenant_id, NEW.id, 'cancelled', platform_now());
    RETURN NULL;
END
$$;

CREATE TRIGGER record_cancellation AFTER UPDATE OF status ON orders
FOR EACH ROW WHEN (OLD.status <> 'cancelled' AND NEW.status = 'cancelled'
                   AND (NEW.paid > 0 OR NEW.refunds -> 'done' IS NOT NULL))
EXECUTE FUNCTION record_cancellation();

-- Note in cash_changes from when the cash book's daily sums are out of date. An entry's method also
-- depends on its payment and its order.
CREATE FUNCTION note_cash_entry() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO cash_changes (tenant_id, since)
    VALUES (NEW.tenant_id, least(OLD.created_at, NEW.created_at));
    RETURN NULL;
END
$$;

CREATE TRIGGER note_cash_entry AFTER INSERT OR UPDATE OF created_at ON ledger_entries
FOR EACH ROW WHEN (NEW.account IN ('captured', 'refunded')) EXECUTE FUNCTION note_cash_entry();

CREATE TRIGGER note_cash_entry AFTER INSERT OR UPDATE OF created_at ON expenses
FOR EACH ROW EXECUTE FUNCTION note_cash_entry();

CREATE TRIGGER note_cash_entry AFTER INSERT OR UPDATE OF created_at ON account_entries
FOR EACH ROW EXECUTE FUNCTION note_cash_entry();

CREATE TRIGGER note_cash_entry AFTER UPDATE OF method ON payments
FOR EACH ROW WHEN (OLD.captured > 0 AND OLD.method <> NEW.method)
EXECUTE FUNCTION note_cash_entry();

CREATE TRIGGER note_cash_entry AFTER UPDATE OF payment_method ON orders
FOR EACH ROW WHEN (OLD.number IS NOT NULL
                   AND OLD.payment_method IS DISTINCT FROM NEW.payment_method)
EXECUTE FUNCTION note_cash_entry();

-- The same for a linked entry, which counts in its bank line's account if it names none.
CREATE FUNCTION note_cash_link() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    tenant uuid := coalesce(NEW.tenant_id, OLD.tenant_id);
    entry uuid := coalesce(NEW.entry_id, OLD.entry_id);
BEGIN
    INSERT INTO cash_changes (tenant_id, since)
    SELECT tenant, min(created_at) FROM (
        SELECT created_at FROM ledger_entries WHERE tenant_id = tenant AND payment_id = entry
        UNION ALL
        SELECT created_at FROM ledger_entries WHERE tenant_id = tenant AND refund_id = entry
        UNION ALL
        SELECT created_at FROM expenses WHERE tenant_id = tenant AND id = entry
    ) linked HAVING count(*) > 0;
    RETURN NULL;
END
$$;

CREATE TRIGGER note_cash_link AFTER INSERT OR DELETE ON bank_line_links
FOR EACH ROW EXECUTE FUNCTION note_cash_link();

-- The same for all days. The argument names the column that holds the shop's id.
CREATE FUNCTION note_cash_history() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO cash_changes (tenant_id, since)
    VALUES (CAST(to_jsonb(NEW) ->> TG_ARGV[0] AS uuid), 'epoch');
    RETURN NULL;
END
$$;

-- Earlier entries can name a new account by its key, but a courier's only by its id.
CREATE TRIGGER note_cash_account AFTER INSERT ON money_accounts
FOR EACH ROW WHEN (NEW.kind <> 'courier') EXECUTE FUNCTION note_cash_history('tenant_id');

CREATE TRIGGER note_cash_history AFTER UPDATE OF name ON money_accounts
FOR EACH ROW WHEN (OLD.name <> NEW.name) EXECUTE FUNCTION note_cash_history('tenant_id');

CREATE TRIGGER note_cash_history AFTER UPDATE OF timezone ON tenants
FOR EACH ROW WHEN (OLD.timezone <> NEW.timezone) EXECUTE FUNCTION note_cash_history('id');

-- Forget whether a customer's lost sales were won back. For an order it runs at commit, so that it
-- takes these locks last.
CREATE FUNCTION recheck_lost_sales() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    UPDATE lost_sales SET is_won_back = NULL
    WHERE tenant_id = NEW.tenant_id AND conversation_id = ANY(ARRAY(
        SELECT id FROM conversations WHERE customer_id = NEW.customer_id));
    RETURN NULL;
END
$$;

CREATE CONSTRAINT TRIGGER recheck_lost_sales AFTER UPDATE ON orders
DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
WHEN (NEW.confirmed_at IS NOT NULL
      AND (OLD.status, OLD.customer_id, OLD.confirmed_at, OLD.paid > 0, OLD.proof_at)
          IS DISTINCT FROM (NEW.status, NEW.customer_id, NEW.confirmed_at, NEW.paid > 0,
                            NEW.proof_at))
EXECUTE FUNCTION recheck_lost_sales();

CREATE TRIGGER recheck_lost_sales AFTER UPDATE OF customer_id ON conversations
FOR EACH ROW WHEN (OLD.customer_id <> NEW.customer_id) EXECUTE FUNCTION recheck_lost_sales();

CREATE FUNCTION recheck_moved_lost_sale() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    NEW.is_won_back := NULL;
    RETURN NEW;
END
$$;

CREATE TRIGGER recheck_moved_lost_sale BEFORE UPDATE OF conversation_id ON lost_sales
FOR EACH ROW EXECUTE FUNCTION recheck_moved_lost_sale();
