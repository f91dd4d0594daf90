"""Let staff correct a placed order, and customers ask for it."""

from alembic import op

revision = "0103"
down_revision = "0102"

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
    ELSIF NEW.status = OLD.status OR (OLD.status, NEW.status) IN (
        ('draft', 'confirmed'), ('draft', 'cancelled'),
        ('confirmed', 'paid'), ('confirmed', 'cancelled'), ('confirmed', 'expired'),
        ('expired', 'paid'),
        ('paid', 'processing'), ('paid', 'shipped'), ('paid', 'refunded'),
        ('processing', 'shipped'), ('processing', 'refunded'),
        ('shipped', 'delivered'), ('shipped', 'refunded'), ('delivered', 'refunded')
    ) OR (OLD.status = 'confirmed' AND NEW.status = OLD.fulfilment_status)
      OR (OLD.status = 'expired' AND NEW.status = 'confirmed' AND NEW.due_at IS NOT NULL){dearer} THEN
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
_DEARER = """
      OR (OLD.status IN ('paid', 'processing') AND NEW.status = 'confirmed'
          AND NEW.total > OLD.total AND NEW.corrected_at IS DISTINCT FROM OLD.corrected_at)"""

_RECORD_SALE = """
CREATE OR REPLACE FUNCTION record_sale() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
    is_paid boolean := NEW.status IN ('paid', 'processing', 'shipped', 'delivered');
    moment timestamptz;
    previous timestamptz;
BEGIN
    SELECT max(e.created_at) INTO moment FROM (
        SELECT own.* FROM payments p, LATERAL (
            SELECT created_at, amount FROM ledger_entries WHERE tenant_id = p.tenant_id
              AND payment_id = p.id AND account = 'allocated' AND order_id IS NULL OFFSET 0) own
        WHERE p.tenant_id = NEW.tenant_id AND p.order_id = NEW.id
        UNION ALL
        SELECT created_at, amount FROM ledger_entries
        WHERE tenant_id = NEW.tenant_id AND order_id = NEW.id
    ) e WHERE (e.amount < 0) = is_paid;{corrected}
    IF is_paid THEN
        SELECT greatest(moment, max(w.at), NEW.confirmed_at) INTO moment
        FROM jsonb_to_recordset(NEW.write_offs) w (at timestamptz);
    END IF;
    SELECT max(at) INTO previous FROM sale_entries
    WHERE tenant_id = NEW.tenant_id AND order_id = NEW.id;
    IF moment IS NULL OR moment <= previous THEN
        moment := greatest(platform_now(), previous + interval '1 microsecond');
    END IF;
    INSERT INTO sale_entries (tenant_id, order_id, kind, at) VALUES (NEW.tenant_id, NEW.id,
        CASE WHEN is_paid THEN 'completed'
             WHEN NEW.status = 'refunded' AND NOT NEW.is_reversed THEN 'refunded'
             ELSE 'reversed' END, moment);
    RETURN NULL;
END
$$
"""
_CORRECTED = """
    moment := greatest(moment, NEW.corrected_at);"""


def upgrade() -> None:
    op.execute(
        "ALTER TABLE orders ADD COLUMN corrected_at timestamptz, ADD COLUMN requested jsonb,"
        " ADD COLUMN earlier_bills jsonb NOT NULL DEFAULT '[]'"
    )
    op.execute(_GRAPH.format(dearer=_DEARER))
    op.execute(_RECORD_SALE.format(corrected=_CORRECTED))


def downgrade() -> None:
    op.execute(_GRAPH.format(dearer=""))
    op.execute(_RECORD_SALE.format(corrected=""))
    op.execute(
        "ALTER TABLE orders DROP COLUMN corrected_at, DROP COLUMN requested,"
        " DROP COLUMN earlier_bills"
    )
