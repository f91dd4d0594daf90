"""Record since when each of a shop's outside services fails, and why."""

from alembic import op

revision = "0177"
down_revision = "0176"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_TABLE = f"""
CREATE TABLE service_failures (
    tenant_id uuid NOT NULL, service text NOT NULL, subject_id uuid NOT NULL,
    is_minor boolean NOT NULL, name text NOT NULL, cause text NOT NULL,
    failing_since timestamptz DEFAULT platform_now() NOT NULL, expires_at timestamptz NOT NULL,
    CONSTRAINT pk_service_failures PRIMARY KEY (tenant_id, service, subject_id, is_minor),
    CONSTRAINT fk_service_failures_tenant_id_tenants FOREIGN KEY (tenant_id)
        REFERENCES tenants (id) ON DELETE CASCADE);
ALTER TABLE service_failures ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON service_failures TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON service_failures TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT});
CREATE POLICY platform_sweeper ON service_failures TO platform_sweeper USING (true);
GRANT SELECT, INSERT, UPDATE, DELETE ON service_failures TO platform_app;
GRANT SELECT ON service_failures TO platform_sweeper
"""
_TRIGGERS = """
CREATE FUNCTION end_service_failure() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
    DELETE FROM service_failures WHERE tenant_id = OLD.tenant_id AND subject_id = OLD.id;
    RETURN NULL;
END
$$;

CREATE TRIGGER end_service_failure AFTER UPDATE ON channels FOR EACH ROW
WHEN (OLD.active <> NEW.active
      OR OLD.unable_to_send_since IS DISTINCT FROM NEW.unable_to_send_since)
EXECUTE FUNCTION end_service_failure();

CREATE TRIGGER end_service_failure AFTER UPDATE ON payment_accounts FOR EACH ROW
WHEN (OLD.active <> NEW.active OR OLD.secret_key_ciphertext <> NEW.secret_key_ciphertext)
EXECUTE FUNCTION end_service_failure();

CREATE TRIGGER drop_service_failure AFTER DELETE ON channels
FOR EACH ROW EXECUTE FUNCTION end_service_failure();

CREATE TRIGGER drop_service_failure AFTER DELETE ON payment_accounts
FOR EACH ROW EXECUTE FUNCTION end_service_failure();

CREATE TRIGGER drop_service_failure AFTER DELETE ON push_subscriptions
FOR EACH ROW EXECUTE FUNCTION end_service_failure();
"""


def upgrade() -> None:
    for statement in (*_TABLE.split(";"), *_TRIGGERS.split(";\n\n")):
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP FUNCTION end_service_failure CASCADE")
    op.execute("DROP TABLE service_failures")
