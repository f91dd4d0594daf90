"""Returns and exchanges, the stock that they move, and a shop's return policy."""

from alembic import op

revision = "0104"
down_revision = "0103"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
STATEMENTS = (
    "ALTER TABLE tenants ADD COLUMN return_policy jsonb DEFAULT '{}' NOT NULL",
    """
    CREATE TABLE returns (
        tenant_id uuid NOT NULL,
        id uuid NOT NULL,
        order_id uuid NOT NULL,
        ticket_id uuid NOT NULL,
        status text DEFAULT 'requested' NOT NULL,
        lines jsonb NOT NULL,
        photo_ids uuid[] DEFAULT '{}' NOT NULL,
        is_late boolean DEFAULT false NOT NULL,
        answer text DEFAULT '' NOT NULL,
        amounts jsonb,
        replacement_id uuid,
        requested_by text NOT NULL,
        version integer DEFAULT 1 NOT NULL,
        received_at timestamptz,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        CONSTRAINT pk_returns PRIMARY KEY (tenant_id, id),
        CONSTRAINT fk_returns_tenant_id_order_id_orders
            FOREIGN KEY (tenant_id, order_id) REFERENCES orders (tenant_id, id),
        CONSTRAINT fk_returns_tenant_id_replacement_id_orders
            FOREIGN KEY (tenant_id, replacement_id) REFERENCES orders (tenant_id, id),
        CONSTRAINT fk_returns_tenant_id_ticket_id_tickets
            FOREIGN KEY (tenant_id, ticket_id) REFERENCES tickets (tenant_id, id),
        CONSTRAINT ck_returns_status CHECK (
            status in ('requested', 'approved', 'refused', 'cancelled', 'received', 'completed'))
    )
    """,
    "CREATE INDEX ix_returns_order ON returns (tenant_id, order_id)",
    "GRANT SELECT, INSERT, UPDATE ON returns TO platform_app",
    "ALTER TABLE returns ENABLE ROW LEVEL SECURITY",
    "ALTER TABLE returns FORCE ROW LEVEL SECURITY",
    "CREATE POLICY owner_all ON returns TO CURRENT_USER USING (true) WITH CHECK (true)",
    "CREATE POLICY tenant ON returns TO platform_app"
    f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})",
    "ALTER TABLE stock_movements ADD COLUMN return_id uuid",
    """
    CREATE FUNCTION report_return() RETURNS trigger
    LANGUAGE plpgsql AS $$
    BEGIN
        INSERT INTO report_changes (tenant_id, subject_id, since)
        VALUES (NEW.tenant_id, NEW.order_id, timestamptz 'epoch');
        RETURN NULL;
    END
    $$
    """,
    """
    CREATE TRIGGER report_return AFTER UPDATE OF status ON returns
    FOR EACH ROW WHEN (NEW.received_at IS NOT NULL) EXECUTE FUNCTION report_return()
    """,
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    op.execute("ALTER TABLE stock_movements DROP COLUMN return_id")
    op.execute("DROP TABLE returns")
    op.execute("DROP FUNCTION report_return")
    op.execute("ALTER TABLE tenants DROP COLUMN return_policy")
