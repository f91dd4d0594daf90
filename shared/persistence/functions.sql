-- The clock of every due time, lease and expiry. Tests replace it to move time. STABLE, so that an
-- index on a due time serves `<= platform_now()`. PL/pgSQL, because a SQL function that cannot be
-- inlined costs three times as much per call.
CREATE FUNCTION platform_now() RETURNS timestamptz
LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN clock_timestamp();
END
$$;
