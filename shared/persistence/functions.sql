-- The clock of every due time, lease and expiry. Tests replace it to move time. STABLE, so that an
-- index on a due time serves `<= platform_now()`. PL/pgSQL, because a SQL function that cannot be
-- inlined costs three times as much per call.
CREATE FUNCTION platform_now() RETURNS timestamptz
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN clock_timestamp();
END
$$;

-- Estimate the space that each shop takes, with one row for each of its tables: the table's size
-- times the shop's share of the rows, in a sample of at most 8 MB.
CREATE FUNCTION database_bytes_by_shop() RETURNS TABLE(shop_id uuid, bytes bigint)
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
    own record;
BEGIN
    FOR own IN
        SELECT c.oid::regclass AS name, pg_total_relation_size(c.oid) AS size,
               least(100, 100 * 8e6 / greatest(pg_relation_size(c.oid), 1)) AS percent
        FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid AND a.attname = 'tenant_id'
        WHERE c.relnamespace = 'public'::regnamespace AND c.relkind = 'r'
          AND pg_has_role(c.relowner, 'USAGE')
    LOOP
        RETURN QUERY EXECUTE format(
            'SELECT tenant_id, CAST(%s * count(*) / sum(count(*)) OVER () AS bigint)'
            ' FROM %s TABLESAMPLE SYSTEM (%s) REPEATABLE (1) GROUP BY tenant_id',
            own.size, own.name, own.percent);
    END LOOP;
END
$$;
REVOKE ALL ON FUNCTION database_bytes_by_shop FROM PUBLIC;
GRANT EXECUTE ON FUNCTION database_bytes_by_shop TO platform_operator;
