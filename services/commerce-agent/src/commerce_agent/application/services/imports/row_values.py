"""Combine the parsed values of a catalogue's row with the stored product."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any

from commerce_agent.application.services.imports.product_index import require_same_axes
from commerce_agent.application.services.imports.products import ALL_ATTRIBUTES
from commerce_agent.domain.entities.catalogue.packs import validate_packs
from commerce_agent.domain.entities.catalogue.variant import Variant, VariantDraft
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.imports.axes import merge_axes, spell_as_axes
from commerce_agent.domain.services.imports.option_groups import merge_groups
from commerce_agent.domain.value_objects.catalogue.axes import validate_axes
from commerce_agent.domain.value_objects.catalogue.options import validate_option_groups
from commerce_agent.domain.value_objects.catalogue.stock import StockMode


def variant_of(product: Product, sku: str) -> Variant:
    return next(each for each in product.variants if each.sku == sku)


def fit_to_product(
    values: Mapping[str, Any], product: Product | None, variant: Variant | None
) -> Mapping[str, Any]:
    """Merge a row's attributes, axes and options with the stored ones."""
    fitted = dict(values)
    if product and product.option_groups and "options" in values:
        listed = validate_option_groups(values["options"], product.variants[0].price.currency)
        fitted["options"] = merge_groups(product.option_groups, listed)

    axes = product.axes if product else ()
    if "axes" in values:
        if product:
            require_same_axes(product, values["axes"])
        merged = merge_axes(axes, values["axes"])
        axes = fitted["axes"] = validate_axes(merged, product.images if product else ())
    if "attributes" in values:
        kept = variant.attributes if variant and not values[ALL_ATTRIBUTES] else {}
        fitted["attributes"] = {**kept, **spell_as_axes(values["attributes"], axes)}
        if _is_named_by_columns(values):
            columns = spell_as_axes(dict.fromkeys(values["axes"], ""), axes)
            names = dict.fromkeys((*(axis.name for axis in axes), *columns))
            fitted["variant"] = " / ".join(filter(None, map(fitted["attributes"].get, names)))
    return fitted


def _is_named_by_columns(values: Mapping[str, Any]) -> bool:
    """Check whether the row's variant name only joins its cells, which may not be all axes."""
    cells = [value for column in values.get("axes", {}).values() for value in column]
    return not values[ALL_ATTRIBUTES] and values.get("variant") == " / ".join(cells)


def variant_draft(values: Mapping[str, Any]) -> VariantDraft:
    return VariantDraft(
        sku=values["sku"],
        price=values["price"],
        name=values.get("variant", ""),
        on_hand=values.get("on_hand", 0),
        attributes=values.get("attributes", {}),
        active=values.get("on_sale", True),
        weight_grams=values.get("weight_grams", 0),
        track_stock=values["stock_mode"] is StockMode.COUNTED,
        not_counted=values["stock_mode"] is StockMode.NOT_COUNTED,
        unit=values["unit"],
        cost=values.get("cost"),
        sale=values.get("sale"),
    )


def with_stored_values(
    product: Product, variant: Variant, values: Mapping[str, Any]
) -> Mapping[str, Any]:
    return {
        "name": product.name,
        "category": product.category,
        "description": product.description,
        "variant": variant.name,
        "price": variant.price,
        "on_hand": variant.on_hand,
        "attributes": variant.attributes,
        "on_sale": variant.active,
        **values,
    }


def put_on_sale(product: Product, variant: Variant, *, on_sale: bool, at: datetime) -> None:
    """Set whether a variant is on sale. Restoring a retired product restores only this variant."""
    if on_sale is (product.active and variant.active):
        return
    if on_sale and not product.active:
        for other in product.variants:
            product.change_variant(other.id, active=False, at=at)
        product.restore(at=at)
    product.change_variant(variant.id, active=on_sale, at=at)


def require_fit(product: Product, variant: Variant, values: Mapping[str, Any]) -> None:
    """Check a row's variant against the product's other variants, before any change."""
    others = [other for other in product.variants if other.sku != variant.sku]
    if values["pack"]:
        validate_packs([*others, replace(variant, pack=values["pack"])])
