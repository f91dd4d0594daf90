"""Add vouchers, an order's voucher and the shares of its refunds."""

from alembic import op

revision = "0065"
down_revision = "0064"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
TABLES = {
    "vouchers": """
        tenant_id uuid NOT NULL,
        id uuid NOT NULL,
        code text NOT NULL,
        discount jsonb NOT NULL,
        starts_at timestamptz,
        ends_at timestamptz,
        max_uses integer,
        max_uses_per_customer integer,
        active boolean NOT NULL,
        version integer DEFAULT 1 NOT NULL,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        CONSTRAINT pk_vouchers PRIMARY KEY (tenant_id, id),
        CONSTRAINT fk_vouchers_tenant_id_tenants FOREIGN KEY (tenant_id) REFERENCES tenants (id),
        CONSTRAINT uq_vouchers_tenant_id_code UNIQUE (tenant_id, code)
    """,
    "voucher_misses": """
        tenant_id uuid NOT NULL,
        customer_id uuid NOT NULL,
        checksum bigint NOT NULL,
        tried_at timestamptz NOT NULL,
        CONSTRAINT pk_voucher_misses PRIMARY KEY (tenant_id, customer_id, checksum),
        CONSTRAINT fk_voucher_misses_tenant_id_customer_id_customers
            FOREIGN KEY (tenant_id, customer_id) REFERENCES customers (tenant_id, id)
            ON DELETE CASCADE
    """,
}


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
    op.execute(
        "ALTER TABLE orders ADD COLUMN refunds jsonb NOT NULL DEFAULT '{}',"
        " ADD COLUMN voucher_id uuid, ADD CONSTRAINT fk_orders_voucher"
        " FOREIGN KEY (tenant_id, voucher_id) REFERENCES vouchers (tenant_id, id)"
    )
    op.execute(
        "CREATE INDEX ix_orders_voucher ON orders (tenant_id, voucher_id)"
        " WHERE voucher_id is not null"
    )
    op.execute(  # so that the reports by payment method and of charges cover earlier orders
        "INSERT INTO report_changes (tenant_id, subject_id, since)"
        " SELECT tenant_id, id, timestamptz 'epoch' FROM orders WHERE confirmed_at IS NOT NULL"
    )


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP COLUMN refunds, DROP COLUMN voucher_id")
    op.execute(f"DROP TABLE {', '.join(TABLES)}")
