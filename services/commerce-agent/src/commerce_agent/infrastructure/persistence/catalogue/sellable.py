"""Calls of the SQL function ``variant_sellable``, which every query on availability uses."""

from typing import Final

from sqlalchemy import func

from commerce_agent.infrastructure.persistence.tables import variants
from shared.persistence.metadata import EXACT

_ARGUMENTS: Final = (
    "tenant_id",
    "track_stock",
    "on_hand",
    "reserved",
    "sold_out_until",
    "pack_sku",
    "pack_count",
)

SELLABLE: Final = func.variant_sellable(*variants.c[_ARGUMENTS], type_=EXACT)
"""The steps of a variant that can be sold; null for no limit."""


def sellable_sql(alias: str) -> str:
    """Return `SELLABLE` as text, for the row of ``variants`` with this alias."""
    columns = ", ".join(f"{alias}.{column}" for column in _ARGUMENTS)
    return f"variant_sellable({columns})"


def in_stock_sql(alias: str) -> str:
    """Return the SQL form of `Stocked.in_stock`."""
    orderable = f"coalesce({alias}.order_steps, {alias}.steps_per_unit)"
    return f"({sellable_sql(alias)} * {orderable} >= {alias}.steps_per_unit) IS NOT FALSE"
