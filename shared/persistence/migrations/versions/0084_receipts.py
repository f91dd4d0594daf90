"""Receipts that pay a part of an order, or several orders."""

from alembic import op

revision = "0084"
down_revision = "0083"

_FUNCTIONS = (
    """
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
    ELSIF NEW.status = OLD.status OR (OLD.status, NEW.status) IN (
        ('draft', 'confirmed'), ('draft', 'cancelled'),
        ('confirmed', 'paid'), ('confirmed', 'cancelled'), ('confirmed', 'expired'),
        ('expired', 'paid'),
        ('paid', 'processing'), ('paid', 'shipped'), ('paid', 'refunded'),
        ('processing', 'shipped'), ('processing', 'refunded'),
        ('shipped', 'delivered'), ('shipped', 'refunded'), ('delivered', 'refunded')
    ) OR (OLD.status = 'confirmed' AND NEW.status = OLD.fulfilment_status)
      OR (OLD.status = 'expired' AND NEW.status = 'confirmed' AND NEW.due_at IS NOT NULL) THEN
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
""",
    """
CREATE OR REPLACE FUNCTION orders_follow_status() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    IF NEW.status IN ('processing', 'shipped', 'delivered') THEN
        NEW.fulfilment_status := NEW.status;
    ELSIF NEW.status = 'confirmed' AND NEW.payment_method IS NULL AND NEW.due_at IS NULL THEN
        NEW.fulfilment_status := 'unfulfilled';
    END IF;
    RETURN NEW;
END
$$
""",
    """
CREATE OR REPLACE FUNCTION ledger_pays_orders() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    UPDATE orders SET paid = paid - NEW.amount
    WHERE tenant_id = NEW.tenant_id AND id = coalesce(NEW.order_id, (
        SELECT order_id FROM payments WHERE tenant_id = NEW.tenant_id AND id = NEW.payment_id));
    RETURN NULL;
END
$$
""",
)
_PREVIOUS_FUNCTIONS = (
    """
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
    ELSIF NEW.status = OLD.status OR (OLD.status, NEW.status) IN (
        ('draft', 'confirmed'), ('draft', 'cancelled'),
        ('confirmed', 'paid'), ('confirmed', 'cancelled'), ('confirmed', 'expired'),
        ('expired', 'paid'),
        ('paid', 'processing'), ('paid', 'shipped'), ('paid', 'refunded'),
        ('processing', 'shipped'), ('processing', 'refunded'),
        ('shipped', 'delivered'), ('shipped', 'refunded'), ('delivered', 'refunded')
    ) OR (OLD.status = 'confirmed' AND NEW.status = OLD.fulfilment_status) THEN
        RETURN NEW;
    ELSIF (OLD.status IN ('paid', 'processing')
           OR OLD.status IN ('shipped', 'delivered') AND OLD.payment_method IN ('cash', 'cod')
    ) AND NEW.status = 'confirmed' AND (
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
""",
    """
CREATE OR REPLACE FUNCTION orders_follow_status() RETURNS trigger
LANGUAGE plpgsql AS $$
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
)
_HOLD_ENDS = """
    ALTER TABLE orders DROP CONSTRAINT ck_orders_hold_ends, ADD CONSTRAINT ck_orders_hold_ends
    CHECK (status <> 'confirmed' or expires_at is not null or proof_at is not null
           {} or fulfilment_status <> 'unfulfilled')
"""


def upgrade() -> None:
    op.execute("""
        ALTER TABLE orders ADD paid bigint NOT NULL DEFAULT '0',
            ADD write_offs jsonb NOT NULL DEFAULT '[]', ADD deposit bigint NOT NULL DEFAULT '0',
            ADD due_at timestamptz, ADD collect_later boolean NOT NULL DEFAULT false
    """)
    op.execute(_HOLD_ENDS.format("or due_at is not null"))
    op.execute("""
        ALTER TABLE payments ADD paid_at timestamptz, ADD paid_into text NOT NULL DEFAULT '',
            ADD moved jsonb NOT NULL DEFAULT '{}', ADD refund_order_id uuid
    """)
    op.execute("""
        ALTER TABLE ledger_entries ADD order_id uuid, ADD actor text NOT NULL DEFAULT '',
            ADD CONSTRAINT fk_ledger_entries_order FOREIGN KEY (tenant_id, order_id)
                REFERENCES orders (tenant_id, id)
    """)
    op.execute(
        "CREATE INDEX ix_ledger_entries_order ON ledger_entries (tenant_id, order_id)"
        " WHERE order_id is not null"
    )
    for function in _FUNCTIONS:
        op.execute(function)
    op.execute("""
        CREATE TRIGGER ledger_pays_orders AFTER INSERT ON ledger_entries
        FOR EACH ROW WHEN (NEW.account = 'allocated') EXECUTE FUNCTION ledger_pays_orders()
    """)
    op.execute("""
        UPDATE orders o SET paid = p.allocated
        FROM (SELECT tenant_id, order_id, sum(allocated) AS allocated FROM payments
              WHERE allocated > 0 GROUP BY 1, 2) p
        WHERE o.tenant_id = p.tenant_id AND o.id = p.order_id
    """)


def downgrade() -> None:
    op.execute("DROP FUNCTION ledger_pays_orders CASCADE")
    for function in _PREVIOUS_FUNCTIONS:
        op.execute(function)
    op.execute("ALTER TABLE ledger_entries DROP order_id, DROP actor")
    op.execute(
        "ALTER TABLE payments DROP paid_at, DROP paid_into, DROP moved, DROP refund_order_id"
    )
    op.execute(_HOLD_ENDS.format(""))
    op.execute(
        "ALTER TABLE orders DROP paid, DROP write_offs, DROP deposit, DROP due_at,"
        " DROP collect_later"
    )
