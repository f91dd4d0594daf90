"""The part of a turn's snapshot that reads a small catalogue."""

from collections.abc import Sequence
from datetime import date
from functools import lru_cache
from typing import Any, Final
from uuid import UUID

from commerce_agent.application.ports.turns.small_catalogue import (
    MAX_LISTED_VARIANTS,
    ListedVariant,
)
from commerce_agent.domain.services.imports.updates import UNTIL_OFFERED
from commerce_agent.domain.value_objects.catalogue.prices import SalePrice, VariantPrices, offer
from commerce_agent.domain.value_objects.catalogue.stock import StockMode
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.infrastructure.persistence.catalogue.sales import SALE_LASTS
from commerce_agent.infrastructure.persistence.catalogue.sellable import sellable_sql
from commerce_agent.infrastructure.persistence.catalogue.values import pack_unit_sql, to_pack_unit
from shared.kernel.exact import exact
from shared.kernel.json_codec import decode_json
from shared.kernel.money import Price


def catalogue_sql(max_variants: int) -> str:
    """Select the variants as JSON text, or null. It stops reading once there are too many."""
    return f"""
    WITH listed AS MATERIALIZED (
        SELECT p.category, p.name AS product, v.*,
               p.option_groups <> '[]' OR v.quantity_prices <> '[]' OR p.min_quantity > 1
                   OR p.lead_days > 0 OR p.deposit <> '{{}}' AS has_terms
        FROM products p, LATERAL (
            SELECT * FROM variants v
            WHERE tenant_id = :tenant AND product_id = p.id AND active OFFSET 0) AS v
        WHERE p.tenant_id = :tenant AND p.active
        LIMIT {max_variants + 1})
    SELECT CAST(json_agg(json_build_array(
        product_id, id, product, name, price, currency,
        CASE WHEN {SALE_LASTS} THEN sale_price END, sale_last_day,
        sold_out_until = '{UNTIL_OFFERED.isoformat()}', {sellable_sql("listed")}, has_terms,
        unit, steps_per_unit, order_steps, track_stock, not_counted, pack_count,
        {pack_unit_sql("listed")}
    ) ORDER BY category, product, product_id, position) AS text)
    FROM listed WHERE (SELECT count(*) FROM listed) <= {max_variants}
"""  # noqa: S608 - constants


CATALOGUE_SQL: Final = catalogue_sql(MAX_LISTED_VARIANTS)


@lru_cache(maxsize=256)
def to_catalogue(stored: str | None) -> tuple[ListedVariant, ...]:
    """Map the result of `CATALOGUE_SQL`. A shop's turns share it until a price or stock changes."""
    return tuple(map(_to_variant, decode_json(stored or "[]")))


def _to_variant(row: Sequence[Any]) -> ListedVariant:
    product_id, variant_id, product, name, price, currency, reduced, last_day, *rest = row
    awaits_list, *rest = rest
    stock, terms, unit, steps, order_steps, track_stock, not_counted, pack_count, pack_unit = rest
    sold_in = Unit(unit, steps, order_steps)
    sale = None
    if reduced is not None:
        sale = SalePrice(price=Price.of(reduced, currency), last_day=date.fromisoformat(last_day))
    return ListedVariant(
        product_id=ProductId(UUID(product_id)),
        variant_id=VariantId(UUID(variant_id)),
        product=product,
        name=name,
        price=offer(VariantPrices(price=Price.of(price, currency), sale=sale)).price,
        stock=stock and sold_in.orderable_within(exact(stock)),
        has_terms=terms,
        awaits_list=bool(awaits_list),
        unit=sold_in,
        stock_mode=StockMode.of(track_stock=track_stock, not_counted=not_counted),
        pack_count=exact(pack_count or 0),
        pack_unit=to_pack_unit(pack_unit),
    )
