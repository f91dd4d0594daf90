"""Let set-up links coexist, and let the operator see shops' storage and failing webhooks."""

from alembic import op

revision = "0209"
down_revision = "0208"

_FUNCTION = """
CREATE FUNCTION database_bytes_by_shop() RETURNS TABLE(shop_id uuid, bytes bigint)
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
    own record;
BEGIN
    FOR own IN
        SELECT c.oid::regclass AS name, pg_total_relation_size(c.oid) AS size,
               least(100, 100 * 8e6 / greatest(pg_relation_size(c.oid), 1)) AS percent
        FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid AND a.attname = 'tenant_id'
        WHERE c.relnamespace = 'public'::regnamespace AND c.relkind = 'r'
          AND pg_has_role(c.relowner, 'USAGE')
    LOOP
        RETURN QUERY EXECUTE format(
            'SELECT tenant_id, CAST(%s * count(*) / sum(count(*)) OVER () AS bigint)'
            ' FROM %s TABLESAMPLE SYSTEM (%s) REPEATABLE (1) GROUP BY tenant_id',
            own.size, own.name, own.percent);
    END LOOP;
END
$$
"""
_ENDPOINT_COLUMNS = "stopped_because, failing_since"


def upgrade() -> None:
    op.execute("ALTER TABLE setup_links ADD is_replaceable boolean NOT NULL DEFAULT true")
    op.execute(_FUNCTION)
    op.execute("REVOKE ALL ON FUNCTION database_bytes_by_shop FROM PUBLIC")
    op.execute("GRANT EXECUTE ON FUNCTION database_bytes_by_shop TO platform_operator")
    op.execute(f"GRANT SELECT ({_ENDPOINT_COLUMNS}) ON webhook_endpoints TO platform_sweeper")


def downgrade() -> None:
    op.execute(f"REVOKE SELECT ({_ENDPOINT_COLUMNS}) ON webhook_endpoints FROM platform_sweeper")  # noqa: S608
    op.execute("DROP FUNCTION database_bytes_by_shop")
    op.execute("ALTER TABLE setup_links DROP is_replaceable")
