"""Store the terms on which an order was priced, and log the prices that staff set in exchanges."""

from alembic import op

revision = "0110"
down_revision = "0109"


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD COLUMN terms jsonb")
    op.execute(
        """
        CREATE FUNCTION audit_exchange_price() RETURNS trigger
        LANGUAGE plpgsql SECURITY DEFINER
        SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
        BEGIN
            PERFORM audit_write(NEW.tenant_id, 'order_discount.updated', o.id, o.number,
                jsonb_build_object('currency', o.currency, 'changes', jsonb_build_array(
                    jsonb_build_object('field', 'price', 'new', line #> '{wanted,unit_price}'))))
            FROM orders o, jsonb_array_elements(NEW.lines) line
            WHERE o.tenant_id = NEW.tenant_id AND o.id = NEW.order_id
              AND line ->> 'priced_by' <> '';
            RETURN NULL;
        END
        $$
        """
    )
    op.execute(
        """
        CREATE TRIGGER audit_exchange_price AFTER UPDATE OF status ON returns
        FOR EACH ROW WHEN (OLD.status = 'requested' AND NEW.status = 'approved')
        EXECUTE FUNCTION audit_exchange_price()
        """
    )


def downgrade() -> None:
    op.execute("DROP FUNCTION audit_exchange_price CASCADE")
    op.execute("ALTER TABLE orders DROP COLUMN terms")
