-- The erasure functions run as the tables' owner, because the services may not change history.

-- Erase a customer's ticket comments, ticket edits and cancellation reasons.
CREATE FUNCTION forget_words(p_tickets uuid[], p_orders uuid[]) RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = public, pg_temp AS $$
    DELETE FROM ticket_comments
    WHERE tenant_id = nullif(current_setting('app.tenant', true), '')::uuid
      AND ticket_id = ANY(p_tickets);
    UPDATE ticket_events SET body = body || '{"before": null, "after": null}'
    WHERE tenant_id = nullif(current_setting('app.tenant', true), '')::uuid
      AND ticket_id = ANY(p_tickets) AND name = 'ticket.edited';
    UPDATE domain_events SET body = body || '{"before": null, "after": null}'
    WHERE tenant_id = nullif(current_setting('app.tenant', true), '')::uuid
      AND name = 'ticket.edited'
      AND body->>'ticket_id' = ANY(p_tickets::text[]);
    UPDATE domain_events SET body = body || '{"reason": ""}'
    WHERE tenant_id = nullif(current_setting('app.tenant', true), '')::uuid
      AND name = 'order.cancelled'
      AND body->>'order_id' = ANY(p_orders::text[]);
$$;
REVOKE ALL ON FUNCTION forget_words FROM PUBLIC;
GRANT EXECUTE ON FUNCTION forget_words TO platform_app;

-- Erase the free text in the events of these orders and conversations, and of the conversations
-- that were merged into them.
CREATE FUNCTION erase_history(p_conversations uuid[], p_orders uuid[]) RETURNS void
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
                 ('order.shipped', 'tracking'),
                 ('payment.refund_reversed', 'reason'),
                 ('payment.refunded', 'reason')) personal (name, field)
    WHERE e.tenant_id = nullif(current_setting('app.tenant', true), '')::uuid
      AND e.name = personal.name AND body->>personal.field <> ''
      AND (conversation_key IN (TABLE chats) OR order_key IN (SELECT unnest(p_orders::text[])));
$$;
REVOKE ALL ON FUNCTION erase_history FROM PUBLIC;
GRANT EXECUTE ON FUNCTION erase_history TO platform_app;

-- Erase the providers' raw responses about these payments.
CREATE FUNCTION erase_provider_responses(p_payments uuid[]) RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = public, pg_temp AS $$
    UPDATE payment_events SET raw = '{}'
    WHERE tenant_id = nullif(current_setting('app.tenant', true), '')::uuid
      AND payment_id = ANY(p_payments)
$$;
REVOKE ALL ON FUNCTION erase_provider_responses FROM PUBLIC;
GRANT EXECUTE ON FUNCTION erase_provider_responses TO platform_app;

-- Find a tenant's customer by phone number, preferring the one with that chat address.
CREATE FUNCTION customer_with_phone(uuid, text) RETURNS uuid
LANGUAGE sql STABLE AS $$
    SELECT coalesce(
        (SELECT customer_id FROM customer_aliases
         WHERE tenant_id = $1 AND address = substr($2, 2) || '@c.us'),
        (SELECT id FROM customers WHERE tenant_id = $1 AND phone = $2 ORDER BY id LIMIT 1))
$$;

-- Check whether a chat's contact is private.
CREATE FUNCTION is_private_chat(p_tenant uuid, p_conversation uuid) RETURNS boolean
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN (
        SELECT ai_mode FROM customers WHERE tenant_id = p_tenant AND id = (
            SELECT customer_id FROM conversations
            WHERE tenant_id = p_tenant AND id = p_conversation)
    ) IS NOT DISTINCT FROM 'private';
END
$$;

-- Cancel the queued messages of a private contact's locked chat. What they answered does not wait
-- again.
CREATE FUNCTION cancel_private_sends(p_tenant uuid, p_conversation uuid) RETURNS void
LANGUAGE sql AS $$
    UPDATE sends SET state = 'cancelled', ended_at = platform_now(), error_code = CASE
        WHEN kind IN ('broadcast', 'follow_up') THEN 'opted_out' ELSE 'contact_is_private' END
    WHERE tenant_id = p_tenant AND conversation_id = p_conversation AND state = 'pending';
    UPDATE messages SET answered_how = 'refused', answered_by = NULL
    WHERE tenant_id = p_tenant AND conversation_id = p_conversation AND answered_by IN (
        SELECT reply_id FROM sends WHERE tenant_id = p_tenant AND conversation_id = p_conversation
        GROUP BY reply_id HAVING bool_and(state = 'cancelled'));
$$;
