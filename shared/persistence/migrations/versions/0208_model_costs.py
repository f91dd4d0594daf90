"""Keep in the usage records all that reports and caps need, and store the operator's caps.

Who paid for earlier calls was not recorded, so their platform cost stays zero.
"""

from alembic import op

revision = "0208"
down_revision = "0207"

_UPGRADE = """
ALTER TABLE llm_usage ADD job_cost_nanos bigint NOT NULL DEFAULT '0',
    ADD platform_cost_nanos bigint NOT NULL DEFAULT '0',
    ADD unpriced_calls bigint NOT NULL DEFAULT '0';
UPDATE llm_usage u SET job_cost_nanos = least(u.cost_nanos, j.cost) FROM (
    SELECT j.tenant_id, CAST(coalesce(j.finished_at, j.updated_at) AT TIME ZONE t.timezone AS date),
           sum(j.cost_nanos)
    FROM jobs j JOIN tenants t ON t.id = j.tenant_id WHERE j.cost_nanos > 0 GROUP BY 1, 2
) j (tenant_id, day, cost) WHERE (u.tenant_id, u.day) = (j.tenant_id, j.day);
UPDATE llm_usage u SET unpriced_calls = r.value FROM report_totals r
WHERE (r.tenant_id, r.metric, r.span, r.day, r.key)
    = (u.tenant_id, 'unpriced_calls', 'day', u.day, '');
CREATE TABLE llm_caps (
    id uuid NOT NULL, tenant_id uuid, cost_nanos_per_month bigint,
    CONSTRAINT pk_llm_caps PRIMARY KEY (id),
    CONSTRAINT uq_llm_caps_tenant_id UNIQUE NULLS NOT DISTINCT (tenant_id),
    CONSTRAINT ck_llm_caps_limit CHECK (cost_nanos_per_month >= 0));
ALTER TABLE llm_caps ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON llm_caps TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON llm_caps TO platform_app
    USING (tenant_id = nullif(current_setting('app.tenant', true), '')::uuid)
    WITH CHECK (tenant_id = nullif(current_setting('app.tenant', true), '')::uuid);
CREATE POLICY platform_rows ON llm_caps FOR SELECT TO platform_app USING (tenant_id IS NULL);
CREATE POLICY platform_operator ON llm_caps TO platform_operator USING (true) WITH CHECK (true);
GRANT SELECT ON llm_caps TO platform_app;
GRANT SELECT, INSERT, UPDATE, DELETE ON llm_caps TO platform_operator;
CREATE TRIGGER check_changed_model AFTER INSERT OR DELETE OR UPDATE ON llm_caps
FOR EACH ROW EXECUTE FUNCTION check_changed_model('tenant_id')
"""


def upgrade() -> None:
    for statement in _UPGRADE.split(";"):
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE llm_caps")
    op.execute(
        "ALTER TABLE llm_usage DROP job_cost_nanos, DROP platform_cost_nanos, DROP unpriced_calls"
    )
