"""Store no temperature for a model that takes none, in place of a number and a marker.

Also store that a shop has gone back to the platform's model, which deactivating its own implied.
"""

from alembic import op

revision = "0229"
down_revision = "0228"

_AUDIT = """
    CREATE OR REPLACE TRIGGER audit_model AFTER INSERT OR DELETE OR UPDATE ON llm_configs
    FOR EACH ROW EXECUTE FUNCTION audit_row(
        'model', 'name',
        'provider model base_url api_key_env temperature max_tokens timeout_seconds active'
        ' min_answer_length price_in_per_million price_out_per_million structured_output'
        ' context_tokens sees_images reasoning_effort preset price_cache_read_per_million'
        ' price_cache_write_per_million uses_platform',
        'tenant_id id version created_at name')
"""
_KEEP_PLATFORM_MODELS = """
    UPDATE llm_configs SET uses_platform = true
    WHERE tenant_id IS NOT NULL AND NOT active
      AND name IN (SELECT name FROM llm_configs WHERE tenant_id IS NULL AND active)
"""


def upgrade() -> None:
    op.execute("ALTER TABLE llm_configs ADD COLUMN uses_platform boolean DEFAULT false NOT NULL")
    op.execute("ALTER TABLE llm_configs DISABLE TRIGGER USER")  # nobody has changed these models
    op.execute("UPDATE llm_configs SET temperature = NULL WHERE omit_temperature")
    op.execute(_KEEP_PLATFORM_MODELS)
    op.execute("ALTER TABLE llm_configs ENABLE TRIGGER USER")
    op.execute("ALTER TABLE llm_configs DROP COLUMN omit_temperature")
    op.execute(_AUDIT)


def downgrade() -> None:
    raise NotImplementedError("Restore the backup from before the upgrade.")
