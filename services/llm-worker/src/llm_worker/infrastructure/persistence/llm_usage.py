"""SQL for a tenant's daily LLM usage, to which every call adds, and for the limits on it."""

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

PLATFORM_CAP_SQL = """(
    SELECT cost_nanos_per_month FROM llm_caps WHERE tenant_id = :tenant OR tenant_id IS NULL
    ORDER BY tenant_id NULLS LAST LIMIT 1
)"""
"""What ``:tenant`` may spend on the platform's models in a month. Null if there is no cap."""

PLATFORM_SPENDING_SQL = """(
    SELECT CAST(coalesce(sum(platform_cost_nanos), 0) AS bigint) FROM llm_usage
    WHERE tenant_id = :tenant AND day >= (
        SELECT CAST(date_trunc('month', platform_now() AT TIME ZONE timezone) AS date)
        FROM tenants WHERE id = :tenant)
)"""
"""What it has spent on them in its current month."""

IS_CAPPED_SQL = f"coalesce({PLATFORM_SPENDING_SQL} >= {PLATFORM_CAP_SQL}, false)"


def add_usage_sql(used: str, *parts: str) -> str:
    """Return a statement that adds the rows of query ``used`` to each tenant's usage today.

    ``used`` returns one row per tenant: ``tenant_id``, ``tokens``, ``cost_nanos``, ``calls``, and
    the further columns that ``parts`` names. Days follow the tenant's time zone.
    """
    columns = ("tokens", "cost_nanos", "calls", *parts)
    return f"""
        INSERT INTO llm_usage AS u (tenant_id, day, {", ".join(columns)})
        SELECT t.id, CAST(platform_now() AT TIME ZONE t.timezone AS date),
               {", ".join(f"used.{name}" for name in columns)}
        FROM ({used}) used JOIN tenants t ON t.id = used.tenant_id
        ON CONFLICT (tenant_id, day) DO UPDATE
        SET {", ".join(f"{name} = u.{name} + excluded.{name}" for name in columns)}
    """  # noqa: S608 - constants
