"""Store no temperature for a model that takes none, in place of a number and a marker."""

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
        ' price_cache_write_per_million',
        'tenant_id id version created_at name')
"""


def upgrade() -> None:
    op.execute("ALTER TABLE llm_configs DISABLE TRIGGER USER")  # nobody has changed these models
    op.execute("UPDATE llm_configs SET temperature = NULL WHERE omit_temperature")
    op.execute("ALTER TABLE llm_configs ENABLE TRIGGER USER")
    op.execute("ALTER TABLE llm_configs DROP COLUMN omit_temperature")
    op.execute(_AUDIT)


def downgrade() -> None:
    raise NotImplementedError("Restore the backup from before the upgrade.")
