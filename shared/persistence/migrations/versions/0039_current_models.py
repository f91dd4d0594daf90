"""Prices of cached tokens; untouched seed rows move to current models and list prices.

A seed row is untouched if it is the only version of its name and every setting is the seeded one.

The moved rows send no temperature. The previous version fails on a row without one, for every
tenant, so they keep their number and ``omit_temperature`` tells this version to ignore it.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0039"
down_revision = "0038"

SEEDS = """
    (VALUES
        ('default-smart', 'openai', 'gpt-5', 'gpt-5.4', 1, 1.25, 10, 272000, '["default-fast"]'),
        ('default-fast', 'openai', 'gpt-5-mini', 'gpt-5.4-mini', 1, 0.25, 2, 272000, '[]'),
        ('claude-smart', 'anthropic', 'claude-sonnet-4-5', 'claude-sonnet-4-6', 0.3, 3, 15, 200000,
         '["claude-fast"]'),
        ('claude-fast', 'anthropic', 'claude-haiku-4-5', 'claude-haiku-4-5', 0.3, 1, 5, 200000, '[]')
    ) AS seed (name, provider, old_model, new_model, temperature, price_in, price_out,
               context_tokens, fallbacks)
"""


def upgrade() -> None:
    op.execute(
        """
        ALTER TABLE llm_configs
            ADD COLUMN price_cache_read_per_million numeric(12, 6),
            ADD COLUMN price_cache_write_per_million numeric(12, 6),
            ADD COLUMN omit_temperature boolean DEFAULT false NOT NULL,
            ADD CONSTRAINT ck_llm_configs_cache_prices
                CHECK (price_cache_read_per_million >= 0 and price_cache_write_per_million >= 0)
        """
    )
    op.execute(
        f"""
        UPDATE llm_configs c SET model = seed.new_model, omit_temperature = true,
            price_in_per_million = NULL, price_out_per_million = NULL
        FROM {SEEDS}
        WHERE c.tenant_id IS NULL AND c.name = seed.name AND c.version = 1 AND c.active
          AND NOT EXISTS (SELECT FROM llm_configs later
                          WHERE later.tenant_id IS NULL AND later.name = c.name
                            AND later.version > 1)
          AND c.provider = seed.provider AND c.model = seed.old_model AND c.base_url IS NULL
          AND c.api_key_env = upper(seed.provider) || '_API_KEY'
          AND c.temperature = CAST(seed.temperature AS float) AND c.max_tokens = 8192
          AND c.timeout_seconds IS NULL AND c.min_answer_length = 1
          AND c.price_in_per_million = seed.price_in AND c.price_out_per_million = seed.price_out
          AND c.fallbacks = CAST(seed.fallbacks AS jsonb) AND c.structured_output = 'auto'
          AND c.context_tokens = seed.context_tokens AND c.sees_images
          AND c.reasoning_effort IS NULL AND c.preset IS NULL
        """  # noqa: S608 - constants
    )


def downgrade() -> None:
    op.execute(
        f"""
        UPDATE llm_configs c SET model = seed.old_model,
            price_in_per_million = seed.price_in, price_out_per_million = seed.price_out
        FROM {SEEDS}
        WHERE c.tenant_id IS NULL AND c.name = seed.name AND c.omit_temperature
          AND c.model = seed.new_model AND c.price_in_per_million IS NULL
        """  # noqa: S608 - constants
    )
    op.execute(
        """
        ALTER TABLE llm_configs
            DROP COLUMN price_cache_read_per_million,
            DROP COLUMN price_cache_write_per_million,
            DROP COLUMN omit_temperature
        """
    )
