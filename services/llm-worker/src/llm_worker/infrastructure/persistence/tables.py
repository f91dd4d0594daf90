"""The LLM context's tables."""

from sqlalchemy import (
    BigInteger,
    Boolean,
    CheckConstraint,
    Column,
    Date,
    Float,
    Index,
    Integer,
    LargeBinary,
    Numeric,
    Table,
    Text,
    UniqueConstraint,
    text,
)
from sqlalchemy.dialects.postgresql import JSONB, UUID

from shared.persistence.metadata import metadata, tenant_id, tenant_table, timestamp_column

llm_configs = Table(
    "llm_configs",
    metadata,
    Column("id", UUID, primary_key=True, server_default=text("gen_random_uuid()")),
    Column("tenant_id", UUID),
    Column("name", Text, nullable=False),
    Column("version", Integer, nullable=False, server_default="1"),
    Column("provider", Text, nullable=False),
    Column("model", Text, nullable=False),
    Column("base_url", Text),
    Column("api_key_env", Text),
    Column("api_key_ciphertext", LargeBinary),
    Column("temperature", Float, server_default="0.3"),
    Column("max_tokens", Integer, nullable=False, server_default="4096"),
    Column("timeout_seconds", Float),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    timestamp_column("created_at", now=True),
    Column("min_answer_length", Integer, nullable=False, server_default="1"),
    Column("price_in_per_million", Numeric(12, 6)),
    Column("price_out_per_million", Numeric(12, 6)),
    Column("fallbacks", JSONB, nullable=False, server_default=text("'[]'")),
    Column("structured_output", Text, nullable=False, server_default="auto"),
    Column("context_tokens", Integer),
    Column("sees_images", Boolean, nullable=False, server_default=text("false")),
    Column("reasoning_effort", Text),
    Column("preset", Text),
    Column("price_cache_read_per_million", Numeric(12, 6)),
    Column("price_cache_write_per_million", Numeric(12, 6)),
    Column("uses_platform", Boolean, nullable=False, server_default=text("false")),
    UniqueConstraint("tenant_id", "name", "version", postgresql_nulls_not_distinct=True),
    CheckConstraint("temperature between 0 and 2", name="temperature"),
    CheckConstraint("provider ~ '^[a-z][a-z0-9_]{0,62}$'", name="provider"),
    CheckConstraint("tenant_id is null or api_key_env is null", name="tenant_brings_its_own_key"),
    CheckConstraint("min_answer_length between 1 and 10000", name="min_answer_length"),
    CheckConstraint("price_in_per_million >= 0 and price_out_per_million >= 0", name="prices"),
    CheckConstraint(
        "price_cache_read_per_million >= 0 and price_cache_write_per_million >= 0",
        name="cache_prices",
    ),
    CheckConstraint(
        "jsonb_typeof(fallbacks) = 'array' and jsonb_array_length(fallbacks) <= 5", name="fallbacks"
    ),
    CheckConstraint(
        "structured_output in ('auto', 'json_schema', 'tool', 'json_text')",
        name="structured_output",
    ),
    CheckConstraint("context_tokens >= 1", name="context_tokens"),
)
"""Model configurations.

Rows with a null ``tenant_id`` are platform defaults, readable by all tenants and overridden by a
tenant's row of the same name. Only they may name an environment variable.
"""

prompt_templates = Table(
    "prompt_templates",
    metadata,
    Column("id", UUID, primary_key=True, server_default=text("gen_random_uuid()")),
    Column("tenant_id", UUID),
    Column("name", Text, nullable=False),
    Column("version", Integer, nullable=False, server_default="1"),
    Column("body", Text, nullable=False),
    Column("description", Text, nullable=False, server_default=""),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    timestamp_column("created_at", now=True),
    UniqueConstraint("tenant_id", "name", "version", postgresql_nulls_not_distinct=True),
    Index(
        "uq_prompt_templates_active",
        "tenant_id",
        "name",
        unique=True,
        postgresql_nulls_not_distinct=True,
        postgresql_where=text("active"),
    ),
    CheckConstraint("length(name) between 1 and 100", name="name"),
    CheckConstraint("length(body) between 1 and 50000", name="body"),
)
"""System prompts. ``active`` marks the published version of a name; a tenant's own name wins."""

agent_configs = Table(
    "agent_configs",
    metadata,
    Column("id", UUID, primary_key=True, server_default=text("gen_random_uuid()")),
    Column("tenant_id", UUID),
    Column("name", Text, nullable=False),
    Column("version", Integer, nullable=False, server_default="1"),
    Column("type", Text, nullable=False),
    Column("llm_config_name", Text),
    Column("template_name", Text, nullable=False),
    Column("temperature", Float),
    Column("max_tokens", Integer),
    Column("max_retries", Integer),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    timestamp_column("created_at", now=True),
    UniqueConstraint("tenant_id", "name", "type", "version", postgresql_nulls_not_distinct=True),
    Index(
        "uq_agent_configs_active",
        "tenant_id",
        "name",
        "type",
        unique=True,
        postgresql_nulls_not_distinct=True,
        postgresql_where=text("active"),
    ),
    CheckConstraint("length(name) between 1 and 100", name="name"),
    CheckConstraint("type ~ '^[a-z][a-z0-9_]*$'", name="type"),
    CheckConstraint("temperature between 0 and 2", name="temperature"),
    CheckConstraint("max_tokens >= 1", name="max_tokens"),
    CheckConstraint("max_retries between 0 and 20", name="max_retries"),
)
"""Agent settings per model configuration.

The name ``default`` applies to configurations without their own agents. Null columns inherit from
the model configuration.
"""

llm_doubt_tests = tenant_table(
    "llm_doubt_tests",
    Column("model_digest", Text, primary_key=True),
    Column("passed", Boolean, nullable=False),
)
"""The last result of the planted doubts, for each `LLMConfig.model_digest` that a tenant tested.

It is no column of ``llm_configs``, because a tenant also tests the platform's rows.
"""

llm_budgets = tenant_table(
    "llm_budgets",
    Column("tokens_per_day", BigInteger),
    Column("cost_nanos_per_day", BigInteger),
    Column("concurrency", Integer),
    Column("over_budget", Text, nullable=False, server_default="refuse"),
    CheckConstraint("tokens_per_day >= 0 and cost_nanos_per_day >= 0", name="limits"),
    CheckConstraint("concurrency >= 1", name="concurrency"),
    CheckConstraint("over_budget in ('refuse', 'queue')", name="over_budget"),
)
"""Each tenant's spending limits; null means unlimited."""

llm_usage = tenant_table(
    "llm_usage",
    Column("day", Date, primary_key=True),
    Column("tokens", BigInteger, nullable=False, server_default="0"),
    Column("cost_nanos", BigInteger, nullable=False, server_default="0"),
    Column("calls", BigInteger, nullable=False, server_default="0"),
    Column("other_tokens", BigInteger, nullable=False, server_default="0"),
    Column("other_cost_nanos", BigInteger, nullable=False, server_default="0"),
    Column("job_cost_nanos", BigInteger, nullable=False, server_default="0"),
    Column("platform_cost_nanos", BigInteger, nullable=False, server_default="0"),
    Column("unpriced_calls", BigInteger, nullable=False, server_default="0"),
    CheckConstraint("tokens >= 0 and cost_nanos >= 0 and calls >= 0", name="counts"),
)
"""Each tenant's usage per day in its time zone.

``other_…`` is the part of no job or turn, and ``platform_…`` the part on the operator's models.
"""

llm_caps = Table(
    "llm_caps",
    metadata,
    Column("id", UUID, primary_key=True),
    Column("tenant_id", UUID),
    Column("cost_nanos_per_month", BigInteger),
    UniqueConstraint("tenant_id", postgresql_nulls_not_distinct=True),
    CheckConstraint("cost_nanos_per_month >= 0", name="limit"),
)
"""The operator's limits on the use of his models, which tenants can only read.

The row without a tenant applies to those that have no row. Null means unlimited.
"""

removed_job_usage = Table(
    "removed_job_usage",
    metadata,
    tenant_id(primary_key=True),
    Column("tokens", BigInteger, nullable=False),
    Column("cost_nanos", BigInteger, nullable=False),
)
"""The usage of removed jobs and forgotten chats, so that the audit can still check the total."""
