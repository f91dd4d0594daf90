"""The record of completed sales, and what the cash book needs in the ledger.

Earlier orders get the entries that keep their figures: a reversed payment was no sale, and a fully
refunded order sold no goods.
"""

# ruff: noqa: S608 - only constants are put into the SQL

from alembic import op

revision = "0087"
down_revision = "0086"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_TABLE = f"""
CREATE TABLE sale_entries (
    tenant_id uuid NOT NULL,
    order_id uuid NOT NULL,
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    kind text NOT NULL,
    payment_id uuid,
    at timestamptz NOT NULL,
    CONSTRAINT pk_sale_entries PRIMARY KEY (tenant_id, order_id, id),
    CONSTRAINT fk_sale_entries_order FOREIGN KEY (tenant_id, order_id)
        REFERENCES orders (tenant_id, id),
    CONSTRAINT ck_sale_entries_kind CHECK (kind in ('completed', 'reversed', 'refunded', 'voided')),
    CONSTRAINT ck_sale_entries_payment CHECK ((kind = 'voided') = (payment_id is not null))
);
CREATE INDEX ix_sale_entries_at ON sale_entries (tenant_id, at);
GRANT SELECT, INSERT ON sale_entries TO platform_app;
ALTER TABLE sale_entries ENABLE ROW LEVEL SECURITY;
ALTER TABLE sale_entries FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON sale_entries TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON sale_entries TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT});
ALTER TABLE ledger_entries ADD method text, ADD transaction_at timestamptz;
ALTER TABLE ledger_entries ALTER transaction_at SET DEFAULT now();
CREATE INDEX ix_ledger_entries_created ON ledger_entries (tenant_id, created_at)
"""
_RECORD_SALE = """
CREATE FUNCTION record_sale() RETURNS trigger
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
_TRIGGER = """
CREATE CONSTRAINT TRIGGER record_sale AFTER UPDATE OF status ON orders
DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
WHEN ((OLD.status IN ('paid', 'processing', 'shipped', 'delivered'))
      <> (NEW.status IN ('paid', 'processing', 'shipped', 'delivered')))
EXECUTE FUNCTION record_sale()
"""
_HISTORY = """
INSERT INTO sale_entries (tenant_id, order_id, kind, at)
SELECT o.tenant_id, o.id, k.kind, coalesce(paid.at, o.confirmed_at, o.created_at)
FROM orders o LEFT JOIN (
    SELECT p.tenant_id, p.order_id, max(e.created_at) AS at
    FROM payments p JOIN ledger_entries e ON e.tenant_id = p.tenant_id AND e.payment_id = p.id
    WHERE e.account = 'allocated' AND e.amount < 0 GROUP BY 1, 2
) paid ON paid.tenant_id = o.tenant_id AND paid.order_id = o.id
JOIN (VALUES ('completed'), ('refunded')) k (kind) ON k.kind IN ('completed', o.status)
WHERE o.status IN ('paid', 'processing', 'shipped', 'delivered', 'refunded') AND NOT o.is_reversed;

INSERT INTO sale_entries (tenant_id, order_id, kind, payment_id, at)
SELECT p.tenant_id, p.order_id, 'voided', p.id, max(e.created_at) FROM payments p
JOIN ledger_entries e ON e.tenant_id = p.tenant_id AND e.payment_id = p.id
JOIN ledger_entries side ON side.tenant_id = e.tenant_id AND side.posting_id = e.posting_id
WHERE e.account = 'allocated' AND e.amount > 0 AND side.account = 'captured' GROUP BY 1, 2, 4;

INSERT INTO report_changes (tenant_id, subject_id, since)
SELECT tenant_id, id, timestamptz 'epoch' FROM orders WHERE confirmed_at IS NOT NULL
"""


def upgrade() -> None:
    # The trigger comes before the history: it locks the orders, so no sale is missed.
    for statement in (*_TABLE.split(";"), _RECORD_SALE, _TRIGGER, *_HISTORY.split(";")):
        op.execute(statement)
    _note_changes("coalesce(NEW.order_id, order_id)", "IN ('allocated', 'unapplied')")


def downgrade() -> None:
    _note_changes("order_id", "= 'allocated'")
    op.execute("DROP FUNCTION record_sale() CASCADE")
    op.execute("DROP TABLE sale_entries")
    op.execute("DROP INDEX ix_ledger_entries_created")
    op.execute("ALTER TABLE ledger_entries DROP method, DROP transaction_at")


def _note_changes(order: str, accounts: str) -> None:
    op.execute(
        f"""
        CREATE OR REPLACE FUNCTION report_ledger() RETURNS trigger
        LANGUAGE plpgsql AS $$
        BEGIN
            INSERT INTO report_changes (tenant_id, subject_id, since)
            SELECT tenant_id, {order}, timestamptz 'epoch'
            FROM payments WHERE tenant_id = NEW.tenant_id AND id = NEW.payment_id;
            RETURN NULL;
        END
        $$
        """
    )
    op.execute(
        "CREATE OR REPLACE TRIGGER report_ledger AFTER INSERT ON ledger_entries"
        f" FOR EACH ROW WHEN (NEW.account {accounts}) EXECUTE FUNCTION report_ledger()"
    )
