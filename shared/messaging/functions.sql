-- Add a task, or update the one with the same key. The new generation tells a worker that holds the
-- task that there is more to do. PL/pgSQL keeps its plan; a SQL function is planned on each call.
CREATE FUNCTION enqueue_task(
    p_id uuid, p_tenant uuid, p_queue text, p_kind text, p_key text, p_payload jsonb,
    p_available_at timestamptz, p_delay interval, p_priority integer, p_ordering_key text,
    p_position bigint
) RETURNS uuid
LANGUAGE plpgsql AS $$
DECLARE
    present timestamptz := platform_now();
    kept uuid;
BEGIN
    INSERT INTO queue_messages AS q (id, tenant_id, queue, kind, key, payload, available_at,
                                     priority, ordering_key, position, created_at)
    VALUES (p_id, p_tenant, p_queue, p_kind, p_key, p_payload,
            coalesce(p_available_at, present + coalesce(p_delay, interval '0')),
            p_priority, p_ordering_key, p_position, present)
    ON CONFLICT (tenant_id, queue, kind, key) DO UPDATE
    SET generation = q.generation + 1, payload = excluded.payload,
        available_at = excluded.available_at, priority = excluded.priority,
        published_at = NULL,
        -- a relay that is just publishing the old due time must not mark the new one
        lease_until = CASE WHEN q.lease_id IS NOT NULL THEN q.lease_until END
    RETURNING id INTO kept;
    RETURN kept;
END
$$;

-- Delete a finished task, or release it if it was enqueued again meanwhile. It takes the row's id
-- and generation, because keys are reused and ids are not.
CREATE FUNCTION finish_task(p_id uuid, p_generation bigint, p_lease uuid) RETURNS text
LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
    DELETE FROM queue_messages WHERE id = p_id AND generation = p_generation;
    IF FOUND THEN
        RETURN 'deleted';
    END IF;
    UPDATE queue_messages
    SET lease_id = NULL, lease_until = NULL, attempts = 0, published_at = NULL
    WHERE id = p_id AND lease_id = p_lease;
    IF FOUND THEN
        RETURN 'released';
    END IF;
    RETURN 'lost';
END
$$;

-- Return a task's lease. A function, so that it uses the index even if its plan was made while the
-- queue was empty.
CREATE FUNCTION lease_of_task(p_id uuid) RETURNS uuid
LANGUAGE plpgsql STABLE SET enable_seqscan = off AS $$
BEGIN
    RETURN (SELECT lease_id FROM queue_messages WHERE id = p_id);
END
$$;
