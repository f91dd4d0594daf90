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

CREATE FUNCTION report_ledger() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO report_changes (tenant_id, subject_id, since)
    SELECT tenant_id, order_id, timestamptz 'epoch'
    FROM payments WHERE tenant_id = NEW.tenant_id AND id = NEW.payment_id;
    RETURN NULL;
END
$$;

CREATE TRIGGER report_ledger AFTER INSERT ON ledger_entries
FOR EACH ROW WHEN (NEW.account = 'allocated') EXECUTE FUNCTION report_ledger();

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
