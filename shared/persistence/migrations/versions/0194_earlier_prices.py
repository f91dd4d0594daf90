"""Store the prices that variants had, so that a proposal keeps those of its day."""

from alembic import op

revision = "0194"
down_revision = "0193"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_STATEMENTS = f"""
CREATE TABLE earlier_prices (
    tenant_id uuid NOT NULL,
    variant_id uuid NOT NULL,
    ended_at timestamptz DEFAULT platform_now() NOT NULL,
    price numeric NOT NULL,
    CONSTRAINT pk_earlier_prices PRIMARY KEY (tenant_id, variant_id, ended_at),
    CONSTRAINT fk_earlier_prices_tenant_id_variant_id_variants
        FOREIGN KEY (tenant_id, variant_id) REFERENCES variants (tenant_id, id) ON DELETE CASCADE
);
GRANT SELECT, INSERT, UPDATE, DELETE ON earlier_prices TO platform_app;
ALTER TABLE earlier_prices ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON earlier_prices TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON earlier_prices TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT})
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE earlier_prices")
