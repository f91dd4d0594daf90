"""Give variants and order lines a unit, its steps and a pack, and let stock go uncounted."""

from alembic import op

revision = "0165"
down_revision = "0164"

_TABLES = ("variants", "order_lines")
_QUANTITY = """
    ALTER TABLE order_lines DROP CONSTRAINT ck_order_lines_quantity,
    ADD CONSTRAINT ck_order_lines_quantity CHECK (quantity between 1 and {limit})
"""
_PRICE_AUDITS = {
    "audit_price": "NEW.unit, NEW.steps_per_unit",
    "audit_sale": "NEW.unit, NEW.steps_per_unit",
    "audit_list_price": "v.unit, v.steps_per_unit",
    "audit_exchange_price": (  # only fractions are sure to be replaced in the same unit
        "CASE WHEN line #> '{unit,steps}' > '1' THEN line #>> '{unit,name}' END,\n"
        "                   CAST(line #>> '{unit,steps}' AS integer)"
    ),
}
"""The functions that record a price, and the name and steps of its unit in each."""
_DETAILS = "jsonb_build_object('currency'"
_UNIT_DETAILS = "audit_unit({unit}) ||\n        " + _DETAILS
_AUDIT_UNIT = """
CREATE FUNCTION audit_unit(text, integer) RETURNS jsonb
LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE coalesce($1, '') WHEN '' THEN jsonb_build_object()
        ELSE jsonb_build_object('unit', jsonb_build_object('name', $1, 'steps', $2)) END
$$
"""


def _edit_function(name: str, old: str, new: str) -> None:
    op.execute(f"""
        DO $$ BEGIN
            EXECUTE replace(pg_get_functiondef(to_regproc('{name}')), $a${old}$a$, $a${new}$a$);
        END $$
    """)


def upgrade() -> None:
    for table in _TABLES:
        op.execute(f"""
            ALTER TABLE {table} ADD unit text NOT NULL DEFAULT '',
            ADD steps_per_unit integer NOT NULL DEFAULT 1, ADD pack_sku text, ADD pack_count integer
        """)
    op.execute("ALTER TABLE variants ADD not_counted boolean NOT NULL DEFAULT false")
    op.execute(_QUANTITY.format(limit="100000 * steps_per_unit"))
    op.execute(_AUDIT_UNIT)
    for function, unit in _PRICE_AUDITS.items():
        _edit_function(function, _DETAILS, _UNIT_DETAILS.format(unit=unit))


def downgrade() -> None:
    for function, unit in _PRICE_AUDITS.items():
        _edit_function(function, _UNIT_DETAILS.format(unit=unit), _DETAILS)
    op.execute("DROP FUNCTION audit_unit")
    op.execute(_QUANTITY.format(limit="100000"))
    op.execute("ALTER TABLE variants DROP not_counted")
    for table in _TABLES:
        op.execute(
            f"ALTER TABLE {table} DROP unit, DROP steps_per_unit, DROP pack_sku, DROP pack_count"
        )
