"""Fair scheduling SQL: round robin over tenants, then priority, then age.

Workers and the relay share this query. It walks the tenants that have rows as a ring, starting
after the one served last, with two index probes per tenant. It takes each tenant's best due rows,
up to twice its share of the limit, and locks them in round-robin order, skipping locked rows. If a
tenant has less than its share, the result may be short; the next query returns the rest.
"""

CLOCK = "clock AS MATERIALIZED (SELECT platform_now() AS now)"

DUE = """
    q.available_at <= (SELECT now FROM clock)
    AND (q.ordering_key IS NULL OR NOT EXISTS (
        SELECT FROM queue_messages h
        WHERE h.tenant_id = q.tenant_id AND h.queue = q.queue
          AND h.ordering_key = q.ordering_key AND (h.position, h.id) < (q.position, q.id)))
"""
"""The row is due and is the first of its ordering key."""

UNTOUCHED = "(q.lease_until IS NULL OR q.lease_until <= (SELECT now FROM clock))"
"""The row is neither leased by a worker nor reserved by a relay."""

UNHELD = "(q.lease_id IS NULL OR q.lease_until <= (SELECT now FROM clock))"
"""The row is not leased by a worker."""

FOREGROUND = "q.kind <> ALL(CAST(:background AS text[]))"
"""The row is of no kind that waits for a background slot."""

NEXT_DUE = """
    (SELECT min(f.available_at) - (SELECT now FROM clock) FROM queue_messages f
     WHERE f.queue = :queue AND f.available_at > (SELECT now FROM clock))
"""
"""Time until the queue's next row is due."""


def fair_pick(
    *, free: str, which: str, whose: str = "true", room: str = "CAST(:limit AS integer)"
) -> str:
    """Build the ``WITH`` clause that locks up to ``room`` due rows in fair order.

    ``free`` and ``which`` are conditions on the rows (alias ``q``), ``whose`` on the tenants (alias
    ``r``). The clause defines ``locked (place, turn, tenant_rank)``, ``candidates`` (the rows seen
    before locking) and ``room (free)``. Its parameters are ``:queue``, ``:served`` (the tenant
    served last) and any that ``room`` uses.
    """
    limit = "(SELECT free FROM room)"
    wanted = f"{DUE} AND {free} AND ({which})"
    # Rows are joined by ctid ("place"): by id, a plan cached on an empty queue would scan the whole
    # table for each row.
    # "turn" is a tenant's position in the ring; lap 1 begins when the scan wraps around.
    # Each tenant is probed with LIMIT: the planner would turn EXISTS into a join over all due rows.
    return f"""
    WITH RECURSIVE {CLOCK}, room AS MATERIALIZED (SELECT {room} AS free),
    ring (tenant_id, lap, turn) AS (
        SELECT CAST(:served AS uuid), 0, 0
        UNION ALL
        SELECT n.tenant_id, n.lap, r.turn + 1 FROM ring r CROSS JOIN LATERAL (
            (SELECT q.tenant_id, r.lap FROM queue_messages q
             WHERE q.queue = :queue AND q.tenant_id > r.tenant_id
               AND (r.lap = 0 OR q.tenant_id <= :served)
             ORDER BY q.tenant_id LIMIT 1)
            UNION ALL
            (SELECT q.tenant_id, 1 FROM queue_messages q
             WHERE q.queue = :queue AND r.lap = 0 AND q.tenant_id <= :served
             ORDER BY q.tenant_id LIMIT 1)
            LIMIT 1
        ) n
    ),
    tenants_due AS MATERIALIZED (
        SELECT r.tenant_id, r.turn FROM ring r CROSS JOIN LATERAL (
            SELECT FROM queue_messages q
            WHERE q.queue = :queue AND q.tenant_id = r.tenant_id AND {wanted}
            LIMIT 1
        ) due
        WHERE r.turn > 0 AND ({whose})
        LIMIT {limit}
    ),
    candidates AS MATERIALIZED (
        SELECT d.place, t.turn, d.tenant_rank FROM tenants_due t CROSS JOIN LATERAL (
            SELECT b.place, row_number() OVER () AS tenant_rank FROM (
                SELECT q.ctid AS place FROM queue_messages q
                WHERE q.queue = :queue AND q.tenant_id = t.tenant_id AND {wanted}
                ORDER BY q.priority DESC, q.available_at, uuid_send(q.id)
                LIMIT (SELECT 2 * (({limit} - 1) / count(*) + 1) FROM tenants_due)
            ) b
        ) d
        ORDER BY d.tenant_rank, t.turn LIMIT 2 * {limit}
    ),
    locked AS MATERIALIZED (
        SELECT c.place, c.turn, c.tenant_rank FROM candidates c
        JOIN queue_messages q ON q.ctid = c.place
        WHERE {wanted}
        ORDER BY c.tenant_rank, c.turn
        LIMIT {limit}
        FOR UPDATE OF q SKIP LOCKED
    )
    """  # noqa: S608 - put together from constants of this module and its callers
