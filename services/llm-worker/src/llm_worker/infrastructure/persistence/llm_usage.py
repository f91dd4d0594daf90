"""SQL for a tenant's daily LLM usage, to which both jobs and conversations add."""

TENANT_DAY_SQL = """
    CROSS JOIN LATERAL (SELECT platform_now() AT TIME ZONE t.timezone AS now) local
    CROSS JOIN LATERAL (
        SELECT (date_trunc('day', local.now) + interval '1 day') AT TIME ZONE t.timezone AS ends_at
    ) day
    LEFT JOIN llm_usage u ON u.tenant_id = t.id AND u.day = CAST(local.now AS date)
"""
"""Joins tenant ``t`` to its ``local.now``, its ``day.ends_at`` and that day's usage ``u``."""

BUDGET_SPENT_SQL = """(
    coalesce(u.tokens, 0) >= b.tokens_per_day OR coalesce(u.cost_nanos, 0) >= b.cost_nanos_per_day
)"""
"""True if usage ``u`` has reached a limit of budget ``b``. May be null if a limit is unset."""


def add_usage_sql(used: str) -> str:
    """Return a statement that adds the rows of query ``used`` to each tenant's usage today.

    ``used`` returns one row per tenant: ``tenant_id``, ``tokens``, ``cost_nanos``, ``calls``. Days
    follow the tenant's time zone.
    """
    return f"""
        INSERT INTO llm_usage AS u (tenant_id, day, tokens, cost_nanos, calls)
        SELECT t.id, CAST(platform_now() AT TIME ZONE t.timezone AS date),
               used.tokens, used.cost_nanos, used.calls
        FROM ({used}) used JOIN tenants t ON t.id = used.tenant_id
        ON CONFLICT (tenant_id, day) DO UPDATE
        SET tokens = u.tokens + excluded.tokens, calls = u.calls + excluded.calls,
            cost_nanos = u.cost_nanos + excluded.cost_nanos
    """  # noqa: S608 - constants
