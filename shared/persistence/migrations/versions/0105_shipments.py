"""Add shipments: the bookings of couriers."""

from alembic import op

revision = "0105"
down_revision = "0104"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
STATEMENTS = (
    """
    CREATE TABLE shipments (
        tenant_id uuid NOT NULL,
        id uuid NOT NULL,
        order_id uuid NOT NULL,
        provider text NOT NULL,
        courier text NOT NULL,
        service text NOT NULL,
        collection text NOT NULL,
        grams bigint NOT NULL,
        units integer NOT NULL,
        cod_amount bigint DEFAULT 0 NOT NULL,
        actor text DEFAULT '' NOT NULL,
        status text NOT NULL,
        may_exist boolean DEFAULT false NOT NULL,
        is_cancelling boolean DEFAULT false NOT NULL,
        provider_id text,
        waybill text DEFAULT '' NOT NULL,
        routing_code text DEFAULT '' NOT NULL,
        price bigint,
        problem text,
        detail text DEFAULT '' NOT NULL,
        requested_at timestamptz DEFAULT platform_now() NOT NULL,
        answered_at timestamptz,
        check_at timestamptz,
        version integer DEFAULT 1 NOT NULL,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        CONSTRAINT pk_shipments PRIMARY KEY (tenant_id, id),
        CONSTRAINT fk_shipments_tenant_id_order_id_orders FOREIGN KEY (tenant_id, order_id)
            REFERENCES orders (tenant_id, id)
    )
    """,
    "CREATE INDEX ix_shipments_order ON shipments (order_id)",
    "CREATE UNIQUE INDEX uq_shipments_live ON shipments (order_id, tenant_id)"
    " WHERE status IN ('pending', 'unknown', 'booked', 'in_transit', 'delivered')",
    "CREATE INDEX ix_shipments_provider_id ON shipments (provider_id)"
    " WHERE provider_id IS NOT NULL",
    "CREATE INDEX ix_shipments_problem ON shipments (problem) WHERE problem IS NOT NULL",
    "CREATE INDEX ix_shipments_check_at ON shipments (check_at) WHERE check_at IS NOT NULL",
    "GRANT SELECT, INSERT, UPDATE ON shipments TO platform_app",
    "GRANT SELECT (tenant_id, id, check_at) ON shipments TO platform_sweeper",
    "ALTER TABLE shipments ENABLE ROW LEVEL SECURITY",
    "ALTER TABLE shipments FORCE ROW LEVEL SECURITY",
    "CREATE POLICY owner_all ON shipments TO CURRENT_USER USING (true) WITH CHECK (true)",
    "CREATE POLICY platform_sweeper ON shipments TO platform_sweeper USING (true)",
    "CREATE POLICY tenant ON shipments TO platform_app"
    f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})",
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    op.execute("DELETE FROM queue_messages WHERE kind = 'shipment.sync'")
    op.execute("DROP TABLE shipments")
