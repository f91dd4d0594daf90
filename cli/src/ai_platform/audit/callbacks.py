"""Audit rules for job callbacks and webhook deliveries."""

from ai_platform.audit.rules import Rule

_FINAL = "('COMPLETED', 'FAILED', 'CANCELLED')"
_JOIN_TASK = """
    LEFT JOIN queue_messages q ON q.tenant_id = {of}.tenant_id AND q.queue = 'crm_tasks'
         AND q.kind = 'webhook.deliver' AND q.key = {key}
"""
_SWEEP_GRACE = "interval '30 seconds'"
"""The sweep waits this long before it restores a missing task."""
_MAX_RETRY_DELAY = "interval '9 hours'"
"""The longest retry delay is eight hours, plus 10% jitter."""
_MAX_FAILURES = 8
"""Failures per round, after which one last attempt is made."""

RULES = (
    Rule(
        name="callback-missing",
        invariant="A finished job with a callback_url has one delivery, a task that creates it, or"
        " a dead letter.",
        query=f"""
            WITH made AS (
                SELECT tenant_id, job_id, count(*) AS count,
                       array_agg('delivery:' || id ORDER BY id) AS ids
                FROM webhook_deliveries WHERE tenant_id = ANY(:tenants) GROUP BY 1, 2
            )
            SELECT j.tenant_id, ARRAY['job:' || j.id] || d.ids AS ids,
                   CASE WHEN d.count IS NULL THEN j.status || ' without a delivery'
                        ELSE 'has ' || d.count || ' deliveries' END AS detail
            FROM jobs j
            LEFT JOIN made d ON d.tenant_id = j.tenant_id AND d.job_id = j.id
            {_JOIN_TASK.format(of="j", key="'job:' || j.id")}
            LEFT JOIN dead_letters l ON l.tenant_id = j.tenant_id AND l.queue = 'crm_tasks'
                 AND l.kind = 'webhook.deliver' AND l.key = 'job:' || j.id
                 AND l.redriven_at IS NULL
            WHERE j.tenant_id = ANY(:tenants) AND j.callback_url IS NOT NULL
              AND j.status IN {_FINAL}
              AND (d.count > 1 OR d.count IS NULL AND q.id IS NULL AND l.id IS NULL)
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="callback-of-no-end",
        invariant="A delivery starts after its job finished, reports that outcome, and goes to the"
        " job's URL.",
        query=f"""
            WITH begun AS (
                SELECT tenant_id, delivery_id, min(started_at) AS at
                FROM webhook_attempts WHERE tenant_id = ANY(:tenants) GROUP BY 1, 2
            )
            SELECT d.tenant_id, ARRAY['delivery:' || d.id, 'job:' || j.id] AS ids,
                   CASE WHEN j.status NOT IN {_FINAL}
                        THEN d.type || ' of a job that is ' || j.status
                        WHEN d.type <> 'job.' || lower(j.status)
                        THEN d.type || ' of a job that has ' || j.status
                        WHEN d.url IS DISTINCT FROM j.callback_url
                        THEN 'another address than the job''s'
                        ELSE 'began before the job had ended' END AS detail
            FROM webhook_deliveries d
            JOIN jobs j ON j.tenant_id = d.tenant_id AND j.id = d.job_id
            LEFT JOIN begun b ON b.tenant_id = d.tenant_id AND b.delivery_id = d.id
            WHERE d.tenant_id = ANY(:tenants)
              AND (j.status NOT IN {_FINAL} OR d.type <> 'job.' || lower(j.status)
                   OR d.url IS DISTINCT FROM j.callback_url
                   OR least(d.created_at, b.at) < j.finished_at)
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="callback-open",
        invariant="A pending delivery has a task and follows the retry schedule.",
        query=f"""
            SELECT d.tenant_id, ARRAY['delivery:' || d.id] AS ids,
                   CASE WHEN d.next_at > platform_now() + {_MAX_RETRY_DELAY}
                        THEN 'waits longer than its schedule ever does'
                        WHEN d.failures > {_MAX_FAILURES}
                        THEN 'pending after ' || d.failures || ' failures'
                        WHEN q.id IS NULL THEN 'pending without a queue task'
                        ELSE 'pending' END AS detail
            FROM webhook_deliveries d
            {_JOIN_TASK.format(of="d", key="coalesce('job:' || d.job_id, 'delivery:' || d.id)")}
            WHERE d.tenant_id = ANY(:tenants) AND d.state = 'pending'
              AND (:settled OR d.failures > {_MAX_FAILURES}
                   OR d.next_at > platform_now() + {_MAX_RETRY_DELAY}
                   OR q.id IS NULL
                      AND greatest(d.next_at + {_SWEEP_GRACE}, :since) + :late < platform_now())
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="callback-attempts-wrong",
        invariant="A delivery matches its attempts: the same count without gaps, delivered only"
        " after a 2xx, and no later attempt except a replay.",
        query="""
            WITH made AS (
                SELECT tenant_id, delivery_id, count(*) AS count, max(number) AS last,
                       count(DISTINCT number) AS numbers,
                       count(*) FILTER (WHERE error IS NOT NULL) AS failed,
                       count(*) FILTER (WHERE status BETWEEN 200 AND 299) AS taken,
                       max(number) FILTER (WHERE status BETWEEN 200 AND 299) AS last_taken,
                       max(number) FILTER (WHERE milliseconds IS NOT NULL) AS last_known,
                       max(started_at) AS last_begun
                FROM webhook_attempts WHERE tenant_id = ANY(:tenants) GROUP BY 1, 2
            )
            SELECT d.tenant_id, ARRAY['delivery:' || d.id] AS ids,
                   d.state || ' in round ' || d.round || ' after ' || d.attempts || ' attempts and '
                   || d.failures || ' failures; there are ' || coalesce(a.count, 0)
                   || ' attempts, of which ' || coalesce(a.taken, 0) || ' were taken and '
                   || coalesce(a.failed, 0) || ' failed' AS detail
            FROM webhook_deliveries d
            LEFT JOIN made a ON a.tenant_id = d.tenant_id AND a.delivery_id = d.id
            WHERE d.tenant_id = ANY(:tenants)
              AND ((coalesce(a.count, 0), coalesce(a.last, 0), coalesce(a.numbers, 0))
                      <> (d.attempts, d.attempts, d.attempts)
                   -- a round ends with the first 2xx response; an attempt that was in flight
                   -- when the delivery was replayed belongs to the previous round
                   OR a.taken > d.round
                   OR a.taken = d.round AND d.state <> 'delivered'
                   -- attempts that began before that response may have no recorded outcome
                   OR d.state = 'delivered'
                      AND (a.last_taken IS NULL OR a.last_taken < a.last_known
                           OR a.last_begun > d.finished_at
                           OR (d.last_status BETWEEN 200 AND 299) IS NOT TRUE)
                   OR d.failures > a.failed OR d.round = 1 AND d.failures < a.failed)
            """,
    ),
    Rule(
        name="event-untold",
        invariant="An active endpoint has a delivery, or a task that creates one, for every event"
        " it subscribed to.",
        query="""
            SELECT p.tenant_id, ARRAY['endpoint:' || p.id, 'event:' || e.id] AS ids,
                   e.name || CASE WHEN (e.tx, e.id) <= (p.seen_tx, p.seen_id) THEN ' was left out'
                                  ELSE ' has no delivery' END AS detail
            FROM webhook_endpoints p
            JOIN domain_events e ON e.tenant_id = p.tenant_id
                 AND (e.tx, e.id) > (p.asked_tx, p.asked_id)
                 AND ARRAY['*', e.name, split_part(e.name, '.', 1) || '.*'] && p.events
            LEFT JOIN webhook_deliveries d ON d.tenant_id = p.tenant_id AND d.endpoint_id = p.id
                 AND d.event_id = e.id
            LEFT JOIN queue_messages q ON q.tenant_id = p.tenant_id AND q.queue = 'crm_tasks'
                 AND q.kind = 'webhook.news' AND q.key = p.id::text
            WHERE p.tenant_id = ANY(:tenants) AND p.active AND d.id IS NULL
              AND (p.removed_event_id IS NULL OR e.id > p.removed_event_id)
              -- an event past the cursor is found once no older transaction runs
              AND ((e.tx, e.id) <= (p.seen_tx, p.seen_id)
                   OR q.id IS NULL AND e.tx < pg_snapshot_xmin(pg_current_snapshot())
                      AND greatest(e.occurred_at, :since) + :late < platform_now())
            """,
    ),
)
