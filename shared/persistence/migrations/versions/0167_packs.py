"""Let stock move between a pack and its base, and audit changes to units and packs."""

from alembic import op

revision = "0167"
down_revision = "0166"

_KINDS = """
ALTER TABLE stock_movements DROP CONSTRAINT ck_stock_movements_kind,
    ADD CONSTRAINT ck_stock_movements_kind CHECK (
        (kind in ('counted', 'imported', 'received'{more}) and reserved = 0 and order_id is null)
        or (kind = 'made_to_order' and on_hand = 0 and reserved = 0 and order_id is not null)
        or (kind = 'reserved' and on_hand = 0 and reserved > 0 and order_id is not null)
        or (kind = 'released' and on_hand = 0 and reserved < 0 and order_id is not null)
        or (kind = 'consumed' and on_hand = reserved and reserved < 0 and order_id is not null)
        or (kind = 'returned' and on_hand > 0 and reserved = 0 and order_id is not null))
"""
_AUDIT = (
    """
CREATE FUNCTION audit_pack() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER
SET search_path = public, pg_temp SET enable_seqscan = off SET jit = off AS $$
BEGIN
    PERFORM audit_write(
        NEW.tenant_id, 'price.updated',
        NEW.product_id, concat_ws(' ', p.name, nullif(NEW.name, ''), '(' || NEW.sku || ')'),
        jsonb_build_object('currency', NEW.currency, 'changes', audit_changes(
            jsonb_build_object('unit', nullif(OLD.unit, ''), 'pack', (
                SELECT jsonb_build_array(b.sku, OLD.pack_count, b.unit, b.steps_per_unit)
                FROM variants b WHERE b.tenant_id = NEW.tenant_id AND b.sku = OLD.pack_sku)),
            jsonb_build_object('unit', nullif(NEW.unit, ''), 'pack', (
                SELECT jsonb_build_array(b.sku, NEW.pack_count, b.unit, b.steps_per_unit)
                FROM variants b WHERE b.tenant_id = NEW.tenant_id AND b.sku = NEW.pack_sku)),
            ARRAY['unit', 'pack'])))
    FROM products p WHERE p.tenant_id = NEW.tenant_id AND p.id = NEW.product_id;
    RETURN NULL;
END
$$
""",
    """
CREATE TRIGGER audit_pack AFTER UPDATE OF unit, pack_sku, pack_count ON variants
FOR EACH ROW
WHEN (OLD.unit <> NEW.unit OR OLD.pack_sku IS DISTINCT FROM NEW.pack_sku
      OR OLD.pack_count IS DISTINCT FROM NEW.pack_count)
EXECUTE FUNCTION audit_pack()
""",
)


def upgrade() -> None:
    op.execute(_KINDS.format(more=", 'repacked'"))
    op.execute("""
        CREATE INDEX ix_order_lines_pack ON order_lines (tenant_id, pack_sku)
        WHERE pack_sku is not null
    """)
    for statement in _AUDIT:
        op.execute(statement)


def downgrade() -> None:
    op.execute("DROP FUNCTION audit_pack() CASCADE")
    op.execute("DROP INDEX ix_order_lines_pack")
    op.execute("UPDATE stock_movements SET kind = 'counted' WHERE kind = 'repacked'")
    op.execute(_KINDS.format(more=""))
