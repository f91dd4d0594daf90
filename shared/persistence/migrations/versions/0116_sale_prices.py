"""Give a variant a sale price with a last day, and audit its changes."""

from alembic import op

revision = "0116"
down_revision = "0115"

_AUDIT = (
    """
CREATE FUNCTION audit_sale() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    PERFORM audit_write(
        NEW.tenant_id, 'price.updated',
        NEW.product_id, concat_ws(' ', p.name, nullif(NEW.name, ''), '(' || NEW.sku || ')'),
        jsonb_build_object('currency', NEW.currency, 'changes', audit_changes(
            jsonb_build_object('sale_price', OLD.sale_price, 'sale_last_day', OLD.sale_last_day),
            jsonb_build_object('sale_price', NEW.sale_price, 'sale_last_day', NEW.sale_last_day),
            ARRAY['sale_price', 'sale_last_day'])))
    FROM products p WHERE p.tenant_id = NEW.tenant_id AND p.id = NEW.product_id;
    RETURN NULL;
END
$$
""",
    """
CREATE TRIGGER audit_new_sale AFTER INSERT ON variants
FOR EACH ROW WHEN (NEW.sale_price IS NOT NULL) EXECUTE FUNCTION audit_sale()
""",
    """
CREATE TRIGGER audit_sale AFTER UPDATE OF sale_price, sale_last_day ON variants
FOR EACH ROW
WHEN (OLD.sale_price IS DISTINCT FROM NEW.sale_price
      OR OLD.sale_last_day IS DISTINCT FROM NEW.sale_last_day)
EXECUTE FUNCTION audit_sale()
""",
)


def upgrade() -> None:
    op.execute("ALTER TABLE variants ADD COLUMN sale_price bigint, ADD COLUMN sale_last_day date")
    for statement in _AUDIT:
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP FUNCTION audit_sale() CASCADE")
    op.execute("ALTER TABLE variants DROP COLUMN sale_price, DROP COLUMN sale_last_day")
