"""A shop's payment methods, and the proofs that customers send for transfers and QRIS."""

from alembic import op

revision = "0067"
down_revision = "0066"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
STATEMENTS = (
    "ALTER TABLE tenants ADD COLUMN payment_settings jsonb DEFAULT '{}' NOT NULL",
    """
    CREATE TABLE payment_proofs (
        tenant_id uuid NOT NULL,
        id uuid NOT NULL,
        order_id uuid NOT NULL,
        path text NOT NULL,
        mimetype text NOT NULL,
        digest text NOT NULL,
        status text DEFAULT 'waiting' NOT NULL,
        decided_by text DEFAULT '' NOT NULL,
        decided_at timestamptz,
        reason text DEFAULT '' NOT NULL,
        created_at timestamptz DEFAULT platform_now() NOT NULL,
        CONSTRAINT pk_payment_proofs PRIMARY KEY (tenant_id, id),
        CONSTRAINT fk_payment_proofs_tenant_id_order_id_orders
            FOREIGN KEY (tenant_id, order_id) REFERENCES orders (tenant_id, id),
        CONSTRAINT ck_payment_proofs_status
            CHECK (status in ('waiting', 'approved', 'rejected', 'closed'))
    )
    """,
    "CREATE INDEX ix_payment_proofs_order ON payment_proofs (tenant_id, order_id)",
    "CREATE INDEX ix_payment_proofs_digest ON payment_proofs (tenant_id, digest)",
    """
    CREATE INDEX ix_payment_proofs_waiting ON payment_proofs (tenant_id, id)
        WHERE status = 'waiting'
    """,
    "GRANT SELECT, INSERT, UPDATE, DELETE ON payment_proofs TO platform_app",
    "ALTER TABLE payment_proofs ENABLE ROW LEVEL SECURITY",
    "ALTER TABLE payment_proofs FORCE ROW LEVEL SECURITY",
    "CREATE POLICY owner_all ON payment_proofs TO CURRENT_USER USING (true) WITH CHECK (true)",
    "CREATE POLICY tenant ON payment_proofs TO platform_app"
    f" USING (tenant_id = {TENANT}) WITH CHECK (tenant_id = {TENANT})",
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP TABLE payment_proofs")
    op.execute("ALTER TABLE tenants DROP COLUMN payment_settings")
