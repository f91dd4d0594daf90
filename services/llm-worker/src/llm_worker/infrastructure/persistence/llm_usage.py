"""What counts against a tenant's day, in SQL: jobs and conversations add to one sum."""

TENANT_DAY_SQL = """
    CROSS JOIN LATERAL (SELECT platform_now() AT TIME ZONE t.timezone AS now) local
    CROSS JOIN LATERAL (
        SELECT (date_trunc('day', local.now) + interval '1 day') AT TIME ZONE t.timezone AS ends_at
    ) day
    LEFT JOIN llm_usage u ON u.tenant_id = t.id AND u.day = CAST(local.now AS date)
"""
"""Joins to a tenant ``t`` its ``local.now``, its ``day.ends_at``, and that day's use ``u``."""

BUDGET_SPENT_SQL = """(
    coalesce(u.tokens, 0) >= b.tokens_per_day OR coalesce(u.cost_nanos, 0) >= b.cost_nanos_per_day
)"""
"""Of a row ``b`` of ``llm_budgets`` and that day's ``u`` of ``llm_usage``, if there is one. Null:
nothing is limited."""


def add_usage_sql(used: str) -> str:
    """A statement that adds what the query ``used`` returns to the day of each tenant, which is one
    of the tenant's own time zone: ``tenant_id``, once each, ``tokens``, ``cost_nanos``, ``calls``.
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
