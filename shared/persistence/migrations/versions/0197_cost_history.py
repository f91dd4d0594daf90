"""Store what is needed to undo a stock movement and to work out the average cost again."""

from alembic import op

revision = "0197"
down_revision = "0196"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_UPGRADE = f"""
CREATE TABLE cost_changes (
    tenant_id uuid NOT NULL,
    variant_id uuid NOT NULL,
    created_at timestamptz DEFAULT platform_now() NOT NULL,
    id uuid NOT NULL,
    source text NOT NULL,
    old_cost numeric,
    new_cost numeric,
    CONSTRAINT pk_cost_changes PRIMARY KEY (tenant_id, variant_id, created_at, id),
    CONSTRAINT fk_cost_changes_tenant_id_variant_id_variants
        FOREIGN KEY (tenant_id, variant_id) REFERENCES variants (tenant_id, id) ON DELETE CASCADE
);
INSERT INTO cost_changes (tenant_id, variant_id, id, source, old_cost, new_cost)
SELECT tenant_id, id, id, 'opening', exact_value(cost, exact_cost), exact_value(cost, exact_cost)
FROM variants;
GRANT SELECT, INSERT, UPDATE, DELETE ON cost_changes TO platform_app;
ALTER TABLE cost_changes ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON cost_changes TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON cost_changes TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT});
ALTER TABLE stock_losses ADD count_id uuid;
ALTER TABLE stock_movements
    ADD undoes uuid[], ADD is_stocktake boolean, ADD is_shelf_count boolean,
    ADD kept numeric, ADD sold_at timestamptz;
DROP INDEX ix_stock_movements_variant;
CREATE INDEX ix_stock_movements_variant ON stock_movements (tenant_id, variant_id, created_at)
"""  # noqa: S608 - a constant
_DOWNGRADE = """
DROP TABLE cost_changes;
ALTER TABLE stock_losses DROP count_id;
ALTER TABLE stock_movements
    DROP undoes, DROP is_stocktake, DROP is_shelf_count, DROP kept, DROP sold_at;
DROP INDEX ix_stock_movements_variant;
CREATE INDEX ix_stock_movements_variant ON stock_movements (tenant_id, variant_id)
"""


def upgrade() -> None:
    for statement in _UPGRADE.split(";"):
        op.execute(statement)


def downgrade() -> None:
    for statement in _DOWNGRADE.split(";"):
        op.execute(statement)
