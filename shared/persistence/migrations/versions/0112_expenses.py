"""Add expenses."""

from alembic import op

revision = "0112"
down_revision = "0111"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_TABLE = f"""
CREATE TABLE expenses (
    tenant_id uuid NOT NULL,
    id uuid NOT NULL,
    source text NOT NULL,
    source_id uuid NOT NULL,
    position integer NOT NULL,
    category text NOT NULL,
    amount bigint NOT NULL,
    currency text NOT NULL,
    method text DEFAULT '' NOT NULL,
    account text DEFAULT '' NOT NULL,
    note text DEFAULT '' NOT NULL,
    order_id uuid,
    payment_id uuid,
    actor text DEFAULT '' NOT NULL,
    member_id uuid,
    created_at timestamptz DEFAULT platform_now() NOT NULL,
    CONSTRAINT pk_expenses PRIMARY KEY (tenant_id, id),
    CONSTRAINT fk_expenses_tenant_id_tenants FOREIGN KEY (tenant_id) REFERENCES tenants (id),
    CONSTRAINT fk_expenses_tenant_id_order_id_orders FOREIGN KEY (tenant_id, order_id)
        REFERENCES orders (tenant_id, id),
    CONSTRAINT uq_expenses_source UNIQUE (source_id, source, position, tenant_id),
    CONSTRAINT ck_expenses_amount CHECK (amount <> 0)
);
CREATE INDEX ix_expenses_created ON expenses (tenant_id, created_at);
CREATE INDEX ix_expenses_order ON expenses (order_id) WHERE order_id IS NOT NULL;
GRANT SELECT, INSERT, UPDATE (note) ON expenses TO platform_app;
ALTER TABLE expenses ENABLE ROW LEVEL SECURITY;
ALTER TABLE expenses FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON expenses TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON expenses TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT})
"""


def upgrade() -> None:
    for statement in _TABLE.split(";"):
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE expenses")
