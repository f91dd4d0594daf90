"""Replace each whole column and its ``exact_`` twin with one numeric column.

An order's earlier bills and versions hold copies of its lines, which are converted too.
"""

from alembic import op

revision = "0223"
down_revision = "0222"

_COLUMNS = {
    "variants": "price sale_price cost on_hand reserved low_stock_at pack_count",
    "order_lines": "unit_price quantity saving cost pack_count",
    "stock_movements": "on_hand reserved set_aside cost",
    "stock_losses": "units",
    "price_list_prices": "price",
}
_CHECKS = {
    "variants": ("stock", "0 <= reserved and reserved <= on_hand"),
    "order_lines": ("quantity", "quantity > 0 and quantity <= 100000 * steps_per_unit"),
    "stock_movements": (
        "kind",
        """
        (kind in ('counted', 'imported', 'received', 'repacked') and reserved = 0
            and order_id is null)
        or (kind = 'made_to_order' and on_hand = 0 and reserved = 0 and order_id is not null)
        or (kind = 'reserved' and on_hand = 0 and reserved > 0 and order_id is not null)
        or (kind = 'released' and on_hand = 0 and reserved < 0 and order_id is not null)
        or (kind = 'consumed' and on_hand = reserved and reserved < 0 and order_id is not null)
        or (kind = 'returned' and on_hand > 0 and reserved = 0 and order_id is not null)
        """,
    ),
}
_COPIES = """
CREATE FUNCTION merged_twins(lines jsonb) RETURNS jsonb LANGUAGE sql STRICT AS $$
    SELECT coalesce(jsonb_agg((
        SELECT jsonb_object_agg(key, CASE
            WHEN line ->> ('exact_' || key) IS NULL THEN value
            ELSE to_jsonb(exact_value(
                (line ->> key)::bigint, (line ->> ('exact_' || key))::numeric)) END)
        FROM jsonb_each(line) WHERE NOT starts_with(key, 'exact_')) ORDER BY n), '[]')
    FROM jsonb_array_elements(lines) WITH ORDINALITY AS copied (line, n)
$$;

UPDATE order_versions SET lines = merged_twins(lines);

ALTER TABLE orders DISABLE TRIGGER USER;

UPDATE orders SET earlier_bills = (
    SELECT jsonb_agg(
        bill || jsonb_build_object('lines', merged_twins(nullif(bill -> 'lines', 'null')))
        ORDER BY n)
    FROM jsonb_array_elements(earlier_bills) WITH ORDINALITY AS bills (bill, n))
WHERE earlier_bills @? '$[*].lines[*].exact_quantity';

ALTER TABLE orders ENABLE TRIGGER USER;

DROP FUNCTION merged_twins
"""
_SELLABLE = """
DROP FUNCTION sku_sellable, variant_sellable, sku_exact_sellable, exact_sellable, exact_value;

CREATE FUNCTION sku_sellable(p_tenant uuid, p_sku text) RETURNS numeric
LANGUAGE plpgsql STABLE COST 1 AS $$
BEGIN
    RETURN (
        SELECT variant_sellable(
            tenant_id, track_stock, on_hand, reserved, sold_out_until, NULL, NULL)
        FROM variants WHERE tenant_id = p_tenant AND sku = p_sku);
END
$$;

CREATE FUNCTION variant_sellable(
    tenant uuid, track_stock boolean, on_hand numeric, reserved numeric,
    sold_out_until timestamptz, pack_sku text, pack_count numeric
) RETURNS numeric
LANGUAGE sql STABLE AS $$
    SELECT CASE
        WHEN pack_sku IS NOT NULL THEN div(sku_sellable(tenant, pack_sku), pack_count)
        WHEN track_stock THEN on_hand - reserved
        WHEN is_in_future(sold_out_until) THEN 0
    END
$$;
"""
_READERS = ("audit_price", "audit_list_price", "audit_sale", "audit_pack", "follow_up_obstacle")
_READ_ONE_COLUMN = r"""
DO $$ BEGIN
    EXECUTE replace(
        regexp_replace(
            pg_get_functiondef(to_regproc('{name}')), 'exact_value\(([\w.]+), [\w.]+\)', '\1', 'g'),
        'exact_sellable', 'variant_sellable');
END $$
"""
_TRIGGERS = """
CREATE TRIGGER audit_price AFTER UPDATE OF price, currency ON variants
FOR EACH ROW WHEN (OLD.price <> NEW.price OR OLD.currency <> NEW.currency)
EXECUTE FUNCTION audit_price();

CREATE TRIGGER audit_new_sale AFTER INSERT ON variants
FOR EACH ROW WHEN (NEW.sale_price IS NOT NULL) EXECUTE FUNCTION audit_sale();

CREATE TRIGGER audit_sale AFTER UPDATE OF sale_price, sale_last_day ON variants
FOR EACH ROW
WHEN (OLD.sale_price IS DISTINCT FROM NEW.sale_price
      OR OLD.sale_last_day IS DISTINCT FROM NEW.sale_last_day)
EXECUTE FUNCTION audit_sale();

CREATE TRIGGER audit_pack AFTER UPDATE OF unit, pack_sku, pack_count ON variants
FOR EACH ROW
WHEN (OLD.unit <> NEW.unit OR OLD.pack_sku IS DISTINCT FROM NEW.pack_sku
      OR OLD.pack_count IS DISTINCT FROM NEW.pack_count)
EXECUTE FUNCTION audit_pack();
"""


def _execute(statements: str) -> None:
    for statement in statements.split(";\n\n"):
        op.execute(statement)


def _merge_columns(table: str, names: list[str]) -> None:
    """Change all types and the check in one statement, which rewrites the table once."""
    changes = [
        f"ALTER {name} TYPE numeric USING exact_value({name}, exact_{name})" for name in names
    ]
    if table in _CHECKS:
        name, check = _CHECKS[table]
        constraint = f"CONSTRAINT ck_{table}_{name}"
        changes += [f"DROP {constraint}", f"ADD {constraint} CHECK ({check})"]
    op.execute(f"ALTER TABLE {table} {', '.join(changes)}")
    op.execute(f"ALTER TABLE {table} {', '.join(f'DROP exact_{name}' for name in names)}")
    op.execute(f"ANALYZE {table}")  # a new type discards a column's statistics


def upgrade() -> None:
    _execute(_COPIES)
    for trigger in ("audit_price", "audit_new_sale", "audit_sale", "audit_pack"):
        op.execute(f"DROP TRIGGER {trigger} ON variants")
    for table, names in _COLUMNS.items():
        _merge_columns(table, names.split())
    _execute(_SELLABLE)
    for name in _READERS:
        op.execute(_READ_ONE_COLUMN.format(name=name))
    _execute(_TRIGGERS)


def downgrade() -> None:
    raise NotImplementedError("Restore the backup from before the upgrade.")
