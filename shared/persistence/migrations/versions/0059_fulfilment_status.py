"""An order's payment method, and a fulfilment status that is separate from its payment."""

from alembic import op

revision = "0059"
down_revision = "0058"

GRAPH = """
    CREATE OR REPLACE FUNCTION orders_follow_the_graph() RETURNS trigger LANGUAGE plpgsql AS $$
    DECLARE
        refused text;
    BEGIN
        IF TG_OP = 'INSERT' THEN
            IF NEW.status = 'draft' THEN
                RETURN NEW;
            END IF;
            refused := 'an order begins as a draft, not ' || NEW.status;
        ELSIF NEW.status = OLD.status OR (OLD.status, NEW.status) IN (
            ('draft', 'confirmed'), ('draft', 'cancelled'),
            ('confirmed', 'paid'), ('confirmed', 'cancelled'), ('confirmed', 'expired'),
            ('expired', 'paid'),
            ('paid', 'processing'), ('paid', 'shipped'), ('paid', 'refunded'),
            ('processing', 'shipped'), ('processing', 'refunded'),
            ('shipped', 'delivered'), ('shipped', 'refunded'), ('delivered', 'refunded')
        ) OR ({paid_late}) THEN
            RETURN NEW;
        ELSIF ({reopens}) AND NEW.status = 'confirmed' AND (
            SELECT bool_or(p.account_id IS NULL AND p.status = 'reversed') AND sum(p.allocated) = 0
            FROM payments p WHERE p.tenant_id = NEW.tenant_id AND p.order_id = NEW.id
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
IN_SHOP = "OLD.status IN ('paid', 'processing')"

UPGRADE = (
    """
    ALTER TABLE orders
        ADD COLUMN payment_method text,
        ADD COLUMN fulfilment_status text DEFAULT 'unfulfilled' NOT NULL,
        ADD COLUMN proof_at timestamptz,
        DROP CONSTRAINT ck_orders_hold_ends,
        ADD CONSTRAINT ck_orders_hold_ends CHECK (
            status <> 'confirmed' or expires_at is not null or proof_at is not null
            or fulfilment_status <> 'unfulfilled'),
        ADD CONSTRAINT ck_orders_fulfilment_status CHECK (fulfilment_status in (
            'unfulfilled', 'processing', 'shipped', 'delivered', 'returned'))
    """,
    "CREATE INDEX ix_orders_proofs ON orders (tenant_id, proof_at) WHERE proof_at is not null",
    """
    UPDATE orders SET fulfilment_status = status
    WHERE status IN ('processing', 'shipped', 'delivered')
    """,
    # A refund restocks an order that is still in the shop, so one that stayed deducted had left.
    """
    UPDATE orders o SET fulfilment_status = 'shipped'
    WHERE status = 'refunded' AND 0 > (
        SELECT sum(m.on_hand) FROM stock_movements m
        WHERE m.tenant_id = o.tenant_id AND m.order_id = o.id)
    """,
    """
    UPDATE orders o SET fulfilment_status = 'delivered' FROM domain_events e
    WHERE o.status = 'refunded' AND e.tenant_id = o.tenant_id AND e.name = 'order.delivered'
      AND e.body ->> 'order_id' = o.id::text
    """,
    # The payment of a cash or COD order moves its status to where the goods are.
    GRAPH.format(
        paid_late="OLD.status = 'confirmed' AND NEW.status = OLD.fulfilment_status",
        reopens=f"{IN_SHOP} OR OLD.status IN ('shipped', 'delivered')"
        " AND OLD.payment_method IN ('cash', 'cod')",
    ),
    # The previous release, which may run during an upgrade, sets only the status.
    """
    CREATE FUNCTION orders_follow_status() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN
        IF NEW.status IN ('processing', 'shipped', 'delivered') THEN
            NEW.fulfilment_status := NEW.status;
        ELSIF NEW.status = 'confirmed' AND NEW.payment_method IS NULL THEN
            NEW.fulfilment_status := 'unfulfilled';
        END IF;
        RETURN NEW;
    END
    $$
    """,
    """
    CREATE TRIGGER orders_follow_status BEFORE UPDATE OF status ON orders
        FOR EACH ROW EXECUTE FUNCTION orders_follow_status()
    """,
)

DOWNGRADE = (
    # The previous release would deduct or release the stock of these orders a second time.
    """
    DO $$ BEGIN
        IF EXISTS (SELECT FROM orders WHERE status = 'confirmed'
                   AND fulfilment_status IN ('shipped', 'delivered')) THEN
            RAISE EXCEPTION 'record the payment or return of all shipped, unpaid orders first';
        END IF;
    END $$
    """,
    "DROP FUNCTION orders_follow_status() CASCADE",
    GRAPH.format(paid_late="false", reopens=IN_SHOP),
    """
    UPDATE orders SET expires_at = platform_now() + interval '7 days'
    WHERE status = 'confirmed' AND expires_at IS NULL
    """,
    """
    ALTER TABLE orders
        DROP CONSTRAINT ck_orders_hold_ends,
        DROP COLUMN payment_method,
        DROP COLUMN fulfilment_status,
        DROP COLUMN proof_at,
        ADD CONSTRAINT ck_orders_hold_ends CHECK (status <> 'confirmed' or expires_at is not null)
    """,
)


def upgrade() -> None:
    for statement in UPGRADE:
        op.execute(statement)


def downgrade() -> None:
    for statement in DOWNGRADE:
        op.execute(statement)
