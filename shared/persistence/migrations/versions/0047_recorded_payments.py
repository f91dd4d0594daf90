"""Payments that staff record themselves: cash, bank transfers and static QRIS.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0047"
down_revision = "0046"

STATEMENTS = (
    """
    ALTER TABLE payments
        ALTER COLUMN account_id DROP NOT NULL,
        ADD COLUMN recorded_by text DEFAULT '' NOT NULL,
        ADD COLUMN note text DEFAULT '' NOT NULL,
        ADD COLUMN reversed_by text DEFAULT '' NOT NULL,
        ADD COLUMN reversal_reason text DEFAULT '' NOT NULL,
        ADD CONSTRAINT ck_payments_source CHECK ((account_id is null) = (recorded_by <> ''))
    """,
    # A payment is recorded while the order's link is still open.
    "DROP INDEX uq_payments_open",
    """
    CREATE UNIQUE INDEX uq_payments_open ON payments (tenant_id, order_id)
        WHERE status in ('starting', 'open') and account_id is not null
    """,
    # One exception to the graph: reversing a recorded payment makes its order unpaid again.
    """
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
        ) THEN
            RETURN NEW;
        ELSIF OLD.status IN ('paid', 'processing') AND NEW.status = 'confirmed' AND (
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
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)
