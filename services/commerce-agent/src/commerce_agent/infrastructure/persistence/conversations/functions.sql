-- Find conversations by their customer's name or phone, or by words in their messages. Text
-- operators are not leakproof and use no index under row-level security, so this runs as the
-- tables' owner, on the current tenant's rows, and returns only ids.
CREATE FUNCTION conversations_found(p_like text, p_words text) RETURNS uuid[]
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
    SELECT array_agg(id) FROM (
        SELECT id FROM conversations
        WHERE tenant_id = (SELECT nullif(current_setting('app.tenant', true), '')::uuid)
          AND customer_id = ANY (ARRAY(
              SELECT id FROM customers
              WHERE tenant_id = (SELECT nullif(current_setting('app.tenant', true), '')::uuid)
                AND (name ILIKE p_like OR phone LIKE p_like)))
        UNION
        SELECT conversation_id FROM messages
        WHERE tenant_id = (SELECT nullif(current_setting('app.tenant', true), '')::uuid)
          AND to_tsvector('simple', translate(body, '/._&+-', '      '))
              @@ to_tsquery('simple', p_words)
        UNION
        SELECT conversation_id FROM sends
        WHERE tenant_id = (SELECT nullif(current_setting('app.tenant', true), '')::uuid)
          AND to_tsvector('simple', translate(body, '/._&+-', '      '))
              @@ to_tsquery('simple', p_words)
    ) AS found
$$;
REVOKE ALL ON FUNCTION conversations_found FROM PUBLIC;
GRANT EXECUTE ON FUNCTION conversations_found TO platform_app;
