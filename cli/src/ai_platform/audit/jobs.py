"""Audit rules for LLM jobs: one final state, matching events and correct usage totals."""

from ai_platform.audit.rules import Rule

_ENDS = "('job.completed', 'job.failed', 'job.cancelled')"
_OPEN = "('QUEUED', 'PROCESSING', 'RETRYING')"

RULES = (
    Rule(
        name="job-open",
        invariant="An unfinished job has a task, and finishes within the time limit after its"
        " deadline.",
        query=f"""
            SELECT j.tenant_id, ARRAY['job:' || j.id] AS ids,
                   j.status || CASE WHEN q.id IS NULL THEN ' without a queue task'
                                    WHEN j.deadline_at <= platform_now() THEN ' past its deadline'
                                    ELSE ' and not ended' END AS detail
            FROM jobs j
            LEFT JOIN queue_messages q ON q.tenant_id = j.tenant_id AND q.queue = 'ai_tasks'
                 AND q.kind = 'job.run' AND q.key = j.id::text
            WHERE j.tenant_id = ANY(:tenants) AND j.status IN {_OPEN}
              AND (:settled OR q.id IS NULL
                   OR greatest(j.deadline_at, q.lease_until, :since) + :late < platform_now())
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="job-ended-twice",
        invariant="A job finishes once, with one result.",
        query=f"""
            SELECT d.tenant_id, ARRAY['job:' || min(d.body->>'job_id')]
                       || array_agg('event:' || d.id ORDER BY d.id) AS ids,
                   'ended ' || count(*) || ' times' AS detail
            FROM domain_events d
            WHERE d.tenant_id = ANY(:tenants) AND d.name IN {_ENDS}
            GROUP BY d.tenant_id, d.body->>'job_id' HAVING count(*) > 1
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="job-state-untold",
        invariant="A job's status and retry count match its events.",
        query=f"""
            WITH told AS (
                SELECT d.tenant_id, d.body->>'job_id' AS job_id,
                       count(*) FILTER (WHERE d.name = 'job.created') AS created,
                       count(*) FILTER (WHERE d.name = 'job.retrying') AS retrying,
                       count(*) FILTER (WHERE d.name IN {_ENDS}) AS ends,
                       min(d.name) FILTER (WHERE d.name IN {_ENDS}) AS ended
                FROM domain_events d
                WHERE d.tenant_id = ANY(:tenants) AND d.name LIKE 'job.%'
                GROUP BY d.tenant_id, d.body->>'job_id'
            )
            SELECT j.tenant_id, ARRAY['job:' || j.id] AS ids,
                   j.status || ' with ' || j.retry_count || ' retries; events: created '
                   || coalesce(t.created, 0) || ', retrying ' || coalesce(t.retrying, 0)
                   || ', ' || coalesce(t.ended, 'no end') AS detail
            FROM jobs j
            LEFT JOIN told t ON t.tenant_id = j.tenant_id AND t.job_id = j.id::text
            WHERE j.tenant_id = ANY(:tenants) AND coalesce(t.ends, 0) < 2
              AND (coalesce(t.created, 0) <> 1
                   OR coalesce(t.ended, '') <> CASE WHEN j.status IN {_OPEN} THEN ''
                                                    ELSE 'job.' || lower(j.status) END
                   OR j.retry_count > coalesce(t.retrying, 0)
                   OR (j.status = 'RETRYING' AND coalesce(t.retrying, 0) = 0)
                   OR (j.status = 'RETRYING') <> (j.next_retry_at IS NOT NULL)
                   OR (j.status IN ('PROCESSING', 'COMPLETED', 'RETRYING') AND j.run = 0))
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="job-graph-unguarded",
        invariant="The database enforces the job state machine.",
        query="""
            SELECT NULL::uuid AS tenant_id, ARRAY['table:jobs'] AS ids,
                   'the trigger jobs_follow_the_graph is off or gone' AS detail
            WHERE NOT EXISTS (
                SELECT FROM pg_trigger t WHERE t.tgrelid = 'public.jobs'::regclass
                AND t.tgname = 'jobs_follow_the_graph' AND t.tgenabled IN ('O', 'A'))
            """,
    ),
    Rule(
        name="job-sum-wrong",
        invariant="A job's tokens and cost are the sums of its attempts, which are numbered without"
        " gaps and belong to existing runs.",
        query="""
            WITH made AS (
                SELECT tenant_id, job_id, count(*) AS count, max(number) AS last, max(run) AS run,
                       count(DISTINCT number) AS numbers, sum(tokens_in) AS tokens_in,
                       sum(tokens_out) AS tokens_out, sum(cost_nanos) AS cost
                FROM job_attempts WHERE tenant_id = ANY(:tenants) GROUP BY 1, 2
            )
            SELECT j.tenant_id, ARRAY['job:' || j.id] AS ids,
                   CASE WHEN a.count <> a.last OR a.count <> a.numbers
                        THEN 'an attempt is missing or duplicated'
                        WHEN a.run > j.run THEN 'an attempt of a run that there was not'
                        ELSE 'its attempts took ' || coalesce(a.tokens_in, 0) || ' + '
                             || coalesce(a.tokens_out, 0) || ' tokens and ' || coalesce(a.cost, 0)
                             || ' billionths, the job says ' || j.tokens_in || ' + '
                             || j.tokens_out || ' and ' || j.cost_nanos
                        END AS detail
            FROM jobs j
            LEFT JOIN made a ON a.tenant_id = j.tenant_id AND a.job_id = j.id
            WHERE j.tenant_id = ANY(:tenants)
              AND (coalesce(a.tokens_in, 0) <> j.tokens_in
                   OR coalesce(a.tokens_out, 0) <> j.tokens_out
                   OR coalesce(a.cost, 0) <> j.cost_nanos OR a.run > j.run
                   OR a.count <> a.last OR a.count <> a.numbers)
            """,
    ),
    Rule(
        name="llm-use-miscounted",
        invariant="The usage counted against a budget equals that of the tenant's jobs,"
        " conversations, voice notes and receipts. It may be higher only for erased customers.",
        query="""
            WITH used AS (
                SELECT tenant_id, tokens_in + tokens_out AS tokens, cost_nanos AS cost
                FROM job_attempts WHERE tenant_id = ANY(:tenants)
                UNION ALL
                SELECT tenant_id, tokens, cost_nanos
                FROM removed_job_usage WHERE tenant_id = ANY(:tenants)
                UNION ALL
                SELECT tenant_id, other_tokens, other_cost_nanos
                FROM llm_usage WHERE tenant_id = ANY(:tenants)
                UNION ALL
                SELECT tenant_id, coalesce((body->>'tokens_in')::bigint, 0)
                                  + coalesce((body->>'tokens_out')::bigint, 0),
                       coalesce((body->>'cost_nanos')::bigint, 0)
                FROM turn_steps WHERE tenant_id = ANY(:tenants) AND kind = 'model'
            ), calls AS (
                SELECT tenant_id, sum(tokens) AS tokens, sum(cost) AS cost FROM used GROUP BY 1
            ), days AS (
                SELECT tenant_id, sum(tokens) AS tokens, sum(cost_nanos) AS cost
                FROM llm_usage WHERE tenant_id = ANY(:tenants) GROUP BY 1
            )
            SELECT tenant_id, ARRAY['tenant:' || tenant_id] AS ids,
                   'its calls used ' || coalesce(c.tokens, 0) || ' tokens and '
                   || coalesce(c.cost, 0) || ' billionths, ' || coalesce(d.tokens, 0) || ' and '
                   || coalesce(d.cost, 0) || ' are counted' AS detail
            FROM calls c FULL JOIN days d USING (tenant_id)
            WHERE coalesce(c.tokens, 0) > coalesce(d.tokens, 0)
               OR coalesce(c.cost, 0) > coalesce(d.cost, 0)
               OR (coalesce(c.tokens, 0), coalesce(c.cost, 0))
                  <> (coalesce(d.tokens, 0), coalesce(d.cost, 0))
                  AND NOT EXISTS (
                      SELECT FROM domain_events e
                      WHERE e.tenant_id = coalesce(c.tenant_id, d.tenant_id)
                        AND e.name = 'customer.forgotten')
            """,
    ),
    Rule(
        name="job-answered-by-nobody",
        invariant="A completed job has a successful model call by the named agent in its last run.",
        query="""
            SELECT j.tenant_id, ARRAY['job:' || j.id] AS ids,
                   'completed by ' || coalesce(j.agent_type, 'nobody')
                   || ', whom no model answered' AS detail
            FROM jobs j
            WHERE j.tenant_id = ANY(:tenants) AND j.status = 'COMPLETED'
              AND NOT EXISTS (
                  SELECT FROM job_attempts a WHERE a.tenant_id = j.tenant_id AND a.job_id = j.id
                  AND a.run = j.run AND a.agent = j.agent_type AND a.outcome = 'ok')
            """,
    ),
    Rule(
        name="job-excused",
        invariant="The fallback agent runs only after a moderation violation, an unreadable verdict"
        " or an invalid response, unless the job asks for it after an error too.",
        query="""
            SELECT j.tenant_id, ARRAY['job:' || j.id] AS ids,
                   'excused although its request was allowed and the main agent gave no invalid'
                   || ' answer' AS detail
            FROM jobs j
            WHERE j.tenant_id = ANY(:tenants) AND j.agent_type = 'fallback'
              AND NOT j.fallback_on_error
              AND coalesce(j.moderation->>'verdict', 'allowed') = 'allowed'
              AND NOT EXISTS (
                  SELECT FROM job_attempts a WHERE a.tenant_id = j.tenant_id AND a.job_id = j.id
                  AND a.run = j.run AND a.agent = 'main'
                  AND (a.outcome IN ('ok', 'model_refused') OR a.outcome LIKE 'model_answer_%'))
            """,
    ),
)
