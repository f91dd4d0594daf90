"""Store why staff closed a return, and date a sale that a return's credit completes."""

from alembic import op

revision = "0114"
down_revision = "0113"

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
    ) e WHERE (e.amount < 0) = is_paid;
    moment := greatest(moment, NEW.corrected_at);
    IF is_paid THEN
        SELECT greatest(moment, max(w.at), NEW.confirmed_at) INTO moment
        FROM jsonb_to_recordset(NEW.write_offs) w (at timestamptz);{credits}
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
_CREDITS = """
        SELECT greatest(moment, max(r.at)) INTO moment
        FROM jsonb_to_recordset(NEW.refunds -> 'done') r (at timestamptz, is_credit boolean)
        WHERE r.is_credit;"""


def upgrade() -> None:
    op.execute("ALTER TABLE returns ADD COLUMN close_reason text DEFAULT '' NOT NULL")
    op.execute(_RECORD_SALE.format(credits=_CREDITS))


def downgrade() -> None:
    op.execute(_RECORD_SALE.format(credits=""))
    op.execute("ALTER TABLE returns DROP COLUMN close_reason")
