"""Load the messages that a chat had before its number was linked.

Numbers that are linked already get no ``first_linked_at``, and so load nothing: it is not known
whom their shops have erased.
"""

from alembic import op

revision = "0160"
down_revision = "0159"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_STATEMENTS = f"""
ALTER TABLE channels ADD first_linked_at timestamptz,
    ADD mode_offer_dismissed boolean NOT NULL DEFAULT false;
ALTER TABLE conversations ADD earlier_requested_at timestamptz,
    ADD earlier_loaded boolean NOT NULL DEFAULT false;
CREATE TABLE erased_addresses (
    tenant_id uuid NOT NULL,
    checksum integer NOT NULL,
    erased_at timestamptz DEFAULT platform_now() NOT NULL,
    CONSTRAINT pk_erased_addresses PRIMARY KEY (tenant_id, checksum),
    CONSTRAINT fk_erased_addresses_tenant_id_tenants
        FOREIGN KEY (tenant_id) REFERENCES tenants (id) ON DELETE CASCADE
);
GRANT SELECT, INSERT, UPDATE, DELETE ON erased_addresses TO platform_app;
ALTER TABLE erased_addresses ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON erased_addresses TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON erased_addresses TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT})
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE erased_addresses")
    op.execute("ALTER TABLE conversations DROP earlier_requested_at, DROP earlier_loaded")
    op.execute("ALTER TABLE channels DROP first_linked_at, DROP mode_offer_dismissed")
