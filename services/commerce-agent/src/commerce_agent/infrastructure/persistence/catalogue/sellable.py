"""Calls of the SQL function ``exact_sellable``, which every query on availability uses."""

from typing import Final

from sqlalchemy import func

from commerce_agent.infrastructure.persistence.base.exact import EXACT, exact_table
from commerce_agent.infrastructure.persistence.tables import VARIANT, variants

_ARGUMENTS: Final = (
    "tenant_id",
    "track_stock",
    "on_hand",
    "reserved",
    "sold_out_until",
    "pack_sku",
    "pack_count",
)

SELLABLE: Final = func.exact_sellable(*VARIANT[_ARGUMENTS], type_=EXACT)
"""The steps of a variant that can be sold; null for no limit."""
VARIANT_STOCK: Final = exact_table(
    variants, "id", "product_id", "active", "steps_per_unit", "order_steps", *_ARGUMENTS
)
"""The columns of `EXACT_VARIANTS` that `in_stock_sql` needs. The sweeper may read no others."""


def sellable_sql(alias: str) -> str:
    """Return `SELLABLE` as text, for the row of `EXACT_VARIANTS` with this alias."""
    columns = ", ".join(f"{alias}.{column}" for column in _ARGUMENTS)
    return f"exact_sellable({columns})"


def in_stock_sql(alias: str) -> str:
    """Return the SQL form of `Stocked.in_stock`."""
    orderable = f"coalesce({alias}.order_steps, {alias}.steps_per_unit)"
    return f"({sellable_sql(alias)} * {orderable} >= {alias}.steps_per_unit) IS NOT FALSE"
