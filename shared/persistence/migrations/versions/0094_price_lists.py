"""Add price lists, the kind of a line's price, and an order's ready day."""

from alembic import op

revision = "0094"
down_revision = "0093"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
TABLES = {
    "price_lists": """
        tenant_id uuid NOT NULL,
        id uuid NOT NULL,
        name text NOT NULL,
        basis_points integer NOT NULL,
        version integer DEFAULT 1 NOT NULL,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        CONSTRAINT pk_price_lists PRIMARY KEY (tenant_id, id),
        CONSTRAINT fk_price_lists_tenant_id_tenants FOREIGN KEY (tenant_id) REFERENCES tenants (id),
        CONSTRAINT uq_price_lists_tenant_id_name UNIQUE (tenant_id, name)
    """,
    "price_list_prices": """
        tenant_id uuid NOT NULL,
        price_list_id uuid NOT NULL,
        variant_id uuid NOT NULL,
        price bigint NOT NULL,
        CONSTRAINT pk_price_list_prices PRIMARY KEY (tenant_id, price_list_id, variant_id),
        CONSTRAINT fk_price_list_prices_list FOREIGN KEY (tenant_id, price_list_id)
            REFERENCES price_lists (tenant_id, id) ON DELETE CASCADE,
        CONSTRAINT fk_price_list_prices_variant FOREIGN KEY (tenant_id, variant_id)
            REFERENCES variants (tenant_id, id) ON DELETE CASCADE,
        CONSTRAINT ck_price_list_prices_price CHECK (price >= 0)
    """,
    "price_list_customers": """
        tenant_id uuid NOT NULL,
        customer_id uuid NOT NULL,
        price_list_id uuid NOT NULL,
        CONSTRAINT pk_price_list_customers PRIMARY KEY (tenant_id, customer_id),
        CONSTRAINT fk_price_list_customers_list FOREIGN KEY (tenant_id, price_list_id)
            REFERENCES price_lists (tenant_id, id) ON DELETE CASCADE,
        CONSTRAINT fk_price_list_customers_customer FOREIGN KEY (tenant_id, customer_id)
            REFERENCES customers (tenant_id, id) ON DELETE CASCADE
    """,
}
STATEMENTS = (
    "CREATE INDEX ix_price_list_prices_variant ON price_list_prices (tenant_id, variant_id)",
    "CREATE INDEX ix_price_list_customers_list ON price_list_customers (tenant_id, price_list_id)",
    "ALTER TABLE orders ADD COLUMN ready_on date, ADD COLUMN ready_at timestamptz",
    "ALTER TABLE order_lines ADD COLUMN price_kind text NOT NULL DEFAULT 'regular',"
    " ADD COLUMN saving bigint NOT NULL DEFAULT 0",
    """
    CREATE FUNCTION audit_list_price() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
    DECLARE
        changed price_list_prices := coalesce(NEW, OLD);
    BEGIN
        PERFORM audit_write(
            l.tenant_id, 'price_list.updated', l.id, l.name || ' (' || v.sku || ')',
            jsonb_build_object('currency', v.currency, 'changes', jsonb_build_array(
                jsonb_build_object('field', 'price', 'old', OLD.price, 'new', NEW.price))))
        FROM price_lists l JOIN variants v USING (tenant_id)
        WHERE l.tenant_id = changed.tenant_id AND l.id = changed.price_list_id
          AND v.id = changed.variant_id AND audit_is_active(l.tenant_id);
        RETURN NULL;
    END
    $$
    """,
    """
    CREATE TRIGGER audit_list_price AFTER INSERT OR DELETE OR UPDATE ON price_list_prices
    FOR EACH ROW EXECUTE FUNCTION audit_list_price()
    """,
    """
    CREATE FUNCTION audit_list_customer() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
    DECLARE
        changed price_list_customers := coalesce(NEW, OLD);
    BEGIN
        PERFORM audit_write(
            l.tenant_id,
            CASE TG_OP WHEN 'DELETE' THEN 'price_list.unassigned' ELSE 'price_list.assigned' END,
            l.id, l.name, jsonb_build_object('customer_id', changed.customer_id))
        FROM price_lists l
        WHERE l.tenant_id = changed.tenant_id AND l.id = changed.price_list_id
          AND audit_is_active(l.tenant_id);
        RETURN NULL;
    END
    $$
    """,
    """
    CREATE TRIGGER audit_list_customer AFTER INSERT OR DELETE OR UPDATE ON price_list_customers
    FOR EACH ROW EXECUTE FUNCTION audit_list_customer()
    """,
    """
    CREATE TRIGGER audit_price_list AFTER INSERT OR DELETE OR UPDATE ON price_lists
    FOR EACH ROW EXECUTE FUNCTION audit_row(
        'price_list', 'name', 'name basis_points', 'tenant_id id version created_at')
    """,
)


def upgrade() -> None:
    for table, columns in TABLES.items():
        op.execute(f"CREATE TABLE {table} ({columns})")
        op.execute(f"GRANT SELECT, INSERT, UPDATE, DELETE ON {table} TO platform_app")
        op.execute(f"ALTER TABLE {table} ENABLE ROW LEVEL SECURITY")
        op.execute(f"ALTER TABLE {table} FORCE ROW LEVEL SECURITY")
        op.execute(
            f"CREATE POLICY owner_all ON {table} TO CURRENT_USER USING (true) WITH CHECK (true)"
        )
        op.execute(
            f"CREATE POLICY tenant ON {table} TO platform_app"
            f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})"
        )
    for statement in STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP COLUMN ready_on, DROP COLUMN ready_at")
    op.execute("ALTER TABLE order_lines DROP COLUMN price_kind, DROP COLUMN saving")
    op.execute(f"DROP TABLE {', '.join(TABLES)}")
    op.execute("DROP FUNCTION audit_list_price, audit_list_customer")
