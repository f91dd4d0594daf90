"""Store what staff and programs did, so that it can be undone."""

from alembic import op

revision = "0199"
down_revision = "0198"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_STATEMENTS = """
CREATE TABLE activities (
    tenant_id uuid NOT NULL,
    id uuid NOT NULL,
    actor text NOT NULL,
    actor_id uuid,
    created_at timestamptz DEFAULT platform_now() NOT NULL,
    CONSTRAINT pk_activities PRIMARY KEY (tenant_id, id),
    CONSTRAINT fk_activities_tenant_id_tenants
        FOREIGN KEY (tenant_id) REFERENCES tenants (id) ON DELETE CASCADE
);
CREATE INDEX ix_activities_created ON activities (tenant_id, created_at, id);
CREATE TABLE activity_steps (
    tenant_id uuid NOT NULL,
    id uuid NOT NULL,
    activity_id uuid,
    kind text NOT NULL,
    data jsonb NOT NULL,
    undone_by uuid,
    created_at timestamptz DEFAULT platform_now() NOT NULL,
    CONSTRAINT pk_activity_steps PRIMARY KEY (tenant_id, id),
    CONSTRAINT fk_activity_steps_tenant_id_tenants
        FOREIGN KEY (tenant_id) REFERENCES tenants (id) ON DELETE CASCADE,
    CONSTRAINT fk_activity_steps_activity
        FOREIGN KEY (tenant_id, activity_id) REFERENCES activities (tenant_id, id),
    CONSTRAINT fk_activity_steps_undone_by
        FOREIGN KEY (tenant_id, undone_by) REFERENCES activities (tenant_id, id)
);
CREATE INDEX ix_activity_steps_activity ON activity_steps (activity_id)
    WHERE activity_id IS NOT NULL;
CREATE INDEX ix_activity_steps_undone_by ON activity_steps (undone_by) WHERE undone_by IS NOT NULL;
CREATE TABLE activity_subjects (
    tenant_id uuid NOT NULL,
    subject_id uuid NOT NULL,
    step_id uuid NOT NULL,
    CONSTRAINT pk_activity_subjects PRIMARY KEY (tenant_id, subject_id, step_id),
    CONSTRAINT fk_activity_subjects_tenant_id_tenants
        FOREIGN KEY (tenant_id) REFERENCES tenants (id) ON DELETE CASCADE
);
CREATE TABLE order_versions (
    tenant_id uuid NOT NULL,
    id uuid NOT NULL,
    order_id uuid NOT NULL,
    content jsonb NOT NULL,
    lines jsonb NOT NULL,
    CONSTRAINT pk_order_versions PRIMARY KEY (tenant_id, id),
    CONSTRAINT fk_order_versions_tenant_id_order_id_orders
        FOREIGN KEY (tenant_id, order_id) REFERENCES orders (tenant_id, id) ON DELETE CASCADE
);
CREATE INDEX ix_order_versions_order ON order_versions (order_id) WHERE order_id IS NOT NULL;
CREATE INDEX ix_proposals_recorded_as ON proposals (recorded_as) WHERE recorded_as IS NOT NULL;
ALTER TABLE orders ADD undo_count integer DEFAULT 0 NOT NULL,
    ADD is_voided boolean DEFAULT false NOT NULL;
GRANT SELECT, INSERT ON activities, activity_steps, activity_subjects TO platform_app;
GRANT UPDATE (undone_by) ON activity_steps TO platform_app;
GRANT SELECT, INSERT, DELETE ON order_versions TO platform_app
"""
_TABLES = ("order_versions", "activity_subjects", "activity_steps", "activities")

_UNDO = """\
    ELSIF NEW.undo_count > OLD.undo_count AND 'draft' NOT IN (OLD.status, NEW.status) THEN
        RETURN NEW;
"""
_GRAPH = """
CREATE OR REPLACE FUNCTION orders_follow_the_graph() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    refused text;
BEGIN
    IF TG_OP = 'INSERT' THEN
        IF NEW.status = 'draft' THEN
            RETURN NEW;
        END IF;
        refused := 'an order begins as a draft, not ' || NEW.status;
{undo}    ELSIF NEW.status = OLD.status OR (OLD.status, NEW.status) IN (
        ('draft', 'confirmed'), ('draft', 'cancelled'),
        ('confirmed', 'paid'), ('confirmed', 'cancelled'), ('confirmed', 'expired'),
        ('expired', 'paid'),
        ('paid', 'processing'), ('paid', 'shipped'), ('paid', 'refunded'),
        ('processing', 'shipped'), ('processing', 'refunded'),
        ('shipped', 'delivered'), ('shipped', 'refunded'), ('delivered', 'refunded')
    ) OR (OLD.status = 'confirmed' AND NEW.status = OLD.fulfilment_status)
      OR (OLD.status = 'expired' AND NEW.status = 'confirmed' AND NEW.due_at IS NOT NULL)
      OR (OLD.status = 'refunded' AND NOT OLD.is_reversed AND OLD.paid > 0
          AND NEW.status = replace(OLD.fulfilment_status, 'unfulfilled', 'paid'))
      OR (OLD.status IN ('paid', 'processing') AND NEW.status = 'confirmed'
          AND NEW.total > OLD.total AND NEW.corrected_at IS DISTINCT FROM OLD.corrected_at) THEN
        RETURN NEW;
    ELSIF OLD.status IN ('paid', 'processing', 'shipped', 'delivered') AND NEW.status = 'confirmed'
    AND NEW.paid < NEW.total AND EXISTS (
        SELECT FROM payments p
        WHERE p.tenant_id = NEW.tenant_id AND p.status = 'reversed'
          AND (p.account_id IS NULL OR NEW.paid > 0)
          AND p.id IN (SELECT id FROM payments WHERE tenant_id = NEW.tenant_id AND order_id = NEW.id
                       UNION ALL SELECT payment_id FROM ledger_entries
                       WHERE tenant_id = NEW.tenant_id AND order_id = NEW.id)
    ) THEN
        RETURN NEW;
    ELSE
        refused := 'an order cannot go from ' || OLD.status || ' to ' || NEW.status;
    END IF;
    RAISE EXCEPTION USING ERRCODE = '23514', MESSAGE = refused, TABLE = 'orders',
        CONSTRAINT = 'orders_follow_the_graph', DETAIL = 'order ' || NEW.id;
END
$$
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)
    for table in _TABLES:
        op.execute(f"ALTER TABLE {table} ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY")
        op.execute(
            f"CREATE POLICY owner_all ON {table} TO CURRENT_USER USING (true) WITH CHECK (true)"
        )
        op.execute(
            f"CREATE POLICY tenant ON {table} TO platform_app"
            f" USING ({_TENANT}) WITH CHECK ({_TENANT})"
        )
    op.execute(_GRAPH.format(undo=_UNDO))


def downgrade() -> None:
    op.execute(_GRAPH.format(undo=""))
    op.execute("ALTER TABLE orders DROP undo_count, DROP is_voided")
    op.execute("DROP INDEX ix_proposals_recorded_as")
    op.execute(f"DROP TABLE {', '.join(_TABLES)}")
