"""Let prices, costs and quantities have decimals, and give a variant a step of its own for orders."""

from alembic import op

revision = "0190"
down_revision = "0189"

_EXACT = {
    "variants": "price sale_price cost on_hand reserved low_stock_at pack_count",
    "order_lines": "unit_price quantity saving cost pack_count",
    "stock_movements": "on_hand reserved set_aside cost",
    "stock_losses": "units",
    "price_list_prices": "price",
}
_SWEPT = (
    "SELECT (exact_on_hand, exact_reserved, exact_pack_count, steps_per_unit, order_steps)"
    " ON variants"
)
_CHECKS = {
    ("variants", "stock"): "0 <= {reserved} and {reserved} <= {on_hand}",
    ("order_lines", "quantity"): "{quantity} > 0 and quantity <= 100000 * steps_per_unit",
    ("stock_movements", "kind"): """
        (kind in ('counted', 'imported', 'received', 'repacked') and {reserved} = 0
            and order_id is null)
        or (kind = 'made_to_order' and {on_hand} = 0 and {reserved} = 0 and order_id is not null)
        or (kind = 'reserved' and {on_hand} = 0 and {reserved} > 0 and order_id is not null)
        or (kind = 'released' and {on_hand} = 0 and {reserved} < 0 and order_id is not null)
        or (kind = 'consumed' and {on_hand} = {reserved} and {reserved} < 0
            and order_id is not null)
        or (kind = 'returned' and {on_hand} > 0 and {reserved} = 0 and order_id is not null)
    """,
}
_EXACT_VALUE = """
CREATE FUNCTION exact_value(released bigint, exact numeric) RETURNS numeric
LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
    SELECT CASE WHEN round(exact) = released THEN exact ELSE released END
$$
"""
_SELLABLE = (
    """
CREATE FUNCTION sku_exact_sellable(p_tenant uuid, p_sku text) RETURNS numeric
LANGUAGE plpgsql STABLE COST 1 AS $$
BEGIN
    RETURN (
        SELECT exact_sellable(
            tenant_id, track_stock, exact_value(on_hand, exact_on_hand),
            exact_value(reserved, exact_reserved), sold_out_until, NULL, NULL)
        FROM variants WHERE tenant_id = p_tenant AND sku = p_sku);
END
$$
""",
    """
CREATE FUNCTION exact_sellable(
    tenant uuid, track_stock boolean, on_hand numeric, reserved numeric,
    sold_out_until timestamptz, pack_sku text, pack_count numeric
) RETURNS numeric
LANGUAGE sql STABLE AS $$
    SELECT CASE
        WHEN pack_sku IS NOT NULL THEN div(sku_exact_sellable(tenant, pack_sku), pack_count)
        WHEN track_stock THEN on_hand - reserved
        WHEN is_in_future(sold_out_until) THEN 0
    END
$$
""",
)
_EDITS = (
    (
        "follow_up_obstacle",
        "variant_sellable(v.tenant_id, v.track_stock, v.on_hand, v.reserved,",
        """exact_sellable(v.tenant_id, v.track_stock, exact_value(v.on_hand, v.exact_on_hand),
                exact_value(v.reserved, v.exact_reserved),""",
    ),
    (
        "follow_up_obstacle",
        "v.pack_sku, v.pack_count) > 0",
        """v.pack_sku,
                exact_value(v.pack_count, v.exact_pack_count))
                * coalesce(v.order_steps, v.steps_per_unit) >= v.steps_per_unit""",
    ),
    ("orders_add_up", "sum(unit_price * quantity)", "sum(coalesce(amount, unit_price * quantity))"),
    (
        "audit_price",
        "'price', 'old', OLD.price, 'new', NEW.price",
        """'price', 'old', exact_value(OLD.price, OLD.exact_price),
                               'new', exact_value(NEW.price, NEW.exact_price)""",
    ),
    (
        "audit_list_price",
        "'price', 'old', OLD.price, 'new', NEW.price",
        """'price', 'old', exact_value(OLD.price, OLD.exact_price),
                               'new', exact_value(NEW.price, NEW.exact_price)""",
    ),
    (
        "audit_sale",
        "'sale_price', OLD.sale_price, ",
        """'sale_price', exact_value(OLD.sale_price, OLD.exact_sale_price),
                               """,
    ),
    (
        "audit_pack",
        "b.sku, OLD.pack_count, ",
        """b.sku, exact_value(OLD.pack_count, OLD.exact_pack_count),
                                         """,
    ),
    (
        "audit_sale",
        "'sale_price', NEW.sale_price, ",
        """'sale_price', exact_value(NEW.sale_price, NEW.exact_sale_price),
                               """,
    ),
    (
        "audit_pack",
        "b.sku, NEW.pack_count, ",
        """b.sku, exact_value(NEW.pack_count, NEW.exact_pack_count),
                                         """,
    ),
)
"""Each function that reads one of these columns, with its old and its new text."""
_TRIGGERS = {
    "audit_price": (
        """
CREATE TRIGGER audit_price AFTER UPDATE OF price, currency ON variants
FOR EACH ROW WHEN (OLD.price <> NEW.price OR OLD.currency <> NEW.currency)
EXECUTE FUNCTION audit_price()
""",
        """
CREATE TRIGGER audit_price AFTER UPDATE OF price, currency, exact_price ON variants
FOR EACH ROW WHEN (OLD.price <> NEW.price OR OLD.currency <> NEW.currency
      OR OLD.exact_price IS DISTINCT FROM NEW.exact_price)
EXECUTE FUNCTION audit_price()
""",
    ),
    "audit_sale": (
        """
CREATE TRIGGER audit_sale AFTER UPDATE OF sale_price, sale_last_day ON variants
FOR EACH ROW
WHEN (OLD.sale_price IS DISTINCT FROM NEW.sale_price
      OR OLD.sale_last_day IS DISTINCT FROM NEW.sale_last_day)
EXECUTE FUNCTION audit_sale()
""",
        """
CREATE TRIGGER audit_sale AFTER UPDATE OF sale_price, sale_last_day, exact_sale_price ON variants
FOR EACH ROW
WHEN (OLD.sale_price IS DISTINCT FROM NEW.sale_price
      OR OLD.sale_last_day IS DISTINCT FROM NEW.sale_last_day
      OR OLD.exact_sale_price IS DISTINCT FROM NEW.exact_sale_price)
EXECUTE FUNCTION audit_sale()
""",
    ),
    "audit_pack": (
        """
CREATE TRIGGER audit_pack AFTER UPDATE OF unit, pack_sku, pack_count ON variants
FOR EACH ROW
WHEN (OLD.unit <> NEW.unit OR OLD.pack_sku IS DISTINCT FROM NEW.pack_sku
      OR OLD.pack_count IS DISTINCT FROM NEW.pack_count)
EXECUTE FUNCTION audit_pack()
""",
        """
CREATE TRIGGER audit_pack AFTER UPDATE OF unit, pack_sku, pack_count, exact_pack_count ON variants
FOR EACH ROW
WHEN (OLD.unit <> NEW.unit OR OLD.pack_sku IS DISTINCT FROM NEW.pack_sku
      OR OLD.pack_count IS DISTINCT FROM NEW.pack_count
      OR OLD.exact_pack_count IS DISTINCT FROM NEW.exact_pack_count)
EXECUTE FUNCTION audit_pack()
""",
    ),
}


def _edit_function(name: str, old: str, new: str) -> None:
    op.execute(f"""
        DO $$ BEGIN
            EXECUTE replace(pg_get_functiondef(to_regproc('{name}')), $a${old}$a$, $a${new}$a$);
        END $$
    """)


def _set_checks(column: str) -> None:
    columns = {name: column.format(name) for name in ("on_hand", "reserved", "quantity")}
    for (table, name), check in _CHECKS.items():
        constraint = f"CONSTRAINT ck_{table}_{name}"
        op.execute(
            f"ALTER TABLE {table} DROP {constraint},"
            f" ADD {constraint} CHECK ({check.format(**columns)})"
        )


def upgrade() -> None:
    for table, names in _EXACT.items():
        added = ", ".join(f"ADD exact_{name} numeric" for name in names.split())
        op.execute(f"ALTER TABLE {table} {added}")
    op.execute("ALTER TABLE variants ADD order_steps integer")
    op.execute("ALTER TABLE order_lines ADD order_steps integer, ADD amount bigint")
    op.execute(f"GRANT {_SWEPT} TO platform_sweeper")

    for function in (_EXACT_VALUE, *_SELLABLE):
        op.execute(function)
    _set_checks("coalesce(exact_{0}, {0})")
    for function, old, new in _EDITS:
        _edit_function(function, old, new)
    for trigger, (_, new) in _TRIGGERS.items():
        op.execute(f"DROP TRIGGER {trigger} ON variants")
        op.execute(new)


def downgrade() -> None:
    for trigger, (old, _) in _TRIGGERS.items():
        op.execute(f"DROP TRIGGER {trigger} ON variants")
        op.execute(old)
    for function, old, new in _EDITS:
        _edit_function(function, new, old)
    _set_checks("{0}")
    op.execute("DROP FUNCTION exact_sellable, sku_exact_sellable, exact_value")

    op.execute(f"REVOKE {_SWEPT} FROM platform_sweeper")
    op.execute("ALTER TABLE order_lines DROP order_steps, DROP amount")
    op.execute("ALTER TABLE variants DROP order_steps")
    for table, names in _EXACT.items():
        dropped = ", ".join(f"DROP exact_{name}" for name in names.split())
        op.execute(f"ALTER TABLE {table} {dropped}")
