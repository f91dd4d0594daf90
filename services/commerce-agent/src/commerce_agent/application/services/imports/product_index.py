"""Finds the product and the variant that an imported row means, and refuses an unclear row."""

import re
from collections.abc import Container, Iterable, Mapping, Sequence
from typing import Any

from commerce_agent.application.services.imports.products import (
    GENERATED_SKU,
    SPARE_SKU,
    SPLITS_VARIANT,
)
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.imports.axes import spell_as_axes
from commerce_agent.domain.services.imports.cells import make_sku
from shared.kernel.errors import Conflict, Detail


class GeneratedSkuTaken(Conflict):
    code = "sku_taken"
    message = "The SKU generated from this row's name belongs to another product."


class UnclearVariant(Conflict):
    code = "unclear_variant"
    message = "This row does not fit the variants that its product has."


class ProductIndex:
    """Index of the products that a batch refers to. Of two with the same name, the older wins."""

    def __init__(self, products: Iterable[Product]) -> None:
        self.by_sku: dict[str, Product] = {}
        self._by_name: dict[str, Product] = {}
        self._by_folded_name: dict[str, Product] = {}
        for product in products:
            self.put(product)

    def put(self, product: Product) -> None:
        self._by_name.setdefault(product.name, product)
        self._by_folded_name.setdefault(product.name.casefold(), product)
        self.by_sku.update((variant.sku, product) for variant in product.variants)

    def named(self, name: str) -> Product | None:
        return self._by_name.get(name) or self._by_folded_name.get(name.casefold())

    def products(self) -> Iterable[Product]:
        return dict.fromkeys(self.by_sku.values())

    def resolve_generated_sku(self, values: Mapping[str, Any]) -> dict[str, str]:
        """Give a row without a SKU that of the same-named variant, else keep the generated one.

        "M / Navy" and "navy, M" are the variant "Navy / M", and do not rename it.
        """
        sku: str = values["sku"]
        name = values["name"]
        variant = values.get("variant", "")
        if product := self.named(name):
            same = [each.sku for each in product.variants if each.name == variant]
            if same and sku not in same:
                return {"sku": same[0]}
            attributes = spell_as_axes(values.get("attributes", {}), product.axes)
            for each in () if same else product.variants:
                if _is_respelled(each, variant, attributes):
                    return {"sku": each.sku, "variant": each.name}
            if values.get(SPLITS_VARIANT) and not same:
                for each in product.variants:
                    if each.name == variant.rpartition(" / ")[0]:
                        return {"sku": each.sku}
        owner = self.by_sku.get(sku)
        if owner and sku == make_sku(name, variant) != make_sku(owner.name, variant):
            detail = Detail(
                "the SKU %(sku)s, made from this name, belongs to %(name)s: add a column of SKUs",
                sku=sku,
                name=repr(owner.name),
            )
            raise GeneratedSkuTaken(detail, field="name")
        return {"sku": sku}

    def resolve_repaired_sku(self, values: Mapping[str, Any]) -> str:
        """Return a row's rewritten SKU, or its spare one if another product has that."""
        owner = self.by_sku.get(values["sku"])
        is_taken = owner and owner.name.casefold() != values.get("name", owner.name).casefold()
        return str(values[SPARE_SKU if is_taken or values[SPARE_SKU] in self.by_sku else "sku"])


def spellings(names: Iterable[str]) -> set[str]:
    """Return the names in their usual cases too, since the index of names is case-sensitive."""
    cases = (str, str.lower, str.upper, str.title, str.capitalize)
    return {case(name) for name in names for case in cases}


def require_same_axes(product: Product, columns: Mapping[str, Sequence[str]]) -> None:
    """Raise `UnclearVariant` if a row has a column in place of an axis, as Color for Warna."""
    own = {axis.name.casefold() for axis in product.axes}
    filled = {name.casefold() for name, values in columns.items() if values}
    if filled - own and own - {name.casefold() for name in columns}:
        detail = Detail(
            "%(name)s varies by %(axes)s: give the variant columns these names",
            name=product.name,
            axes=", ".join(axis.name for axis in product.axes),
        )
        raise UnclearVariant(detail, field="variant")


def require_own_place(product: Product, values: Mapping[str, Any], listed: Container[str]) -> None:
    """Raise `UnclearVariant` if a row with a new SKU probably means variants that are on sale.

    ``listed`` has the SKUs of the file's earlier rows.
    """
    attributes = values.get("attributes", {})
    parts = _parts(values.get("variant", ""))
    for each in product.variants if values.get("on_sale", True) else ():
        if not each.active:
            continue
        if product.axes and parts and _is_respelled(each, values["variant"], attributes):
            detail = Detail(
                "%(name)s already has %(variant)s: use its SKU, %(sku)s, or none",
                name=product.name,
                variant=each.name,
                sku=each.sku,
            )
            raise UnclearVariant(detail, field="sku")
        is_partial = set(parts) < set(_parts(each.name)) and (product.axes or not parts)
        if is_partial and values[GENERATED_SKU] and each.sku not in listed:
            detail = Detail(
                "%(name)s has variants such as %(variant)s: name one in full,"
                " or give a new one a SKU",
                name=product.name,
                variant=each.name,
            )
            raise UnclearVariant(detail, field="variant")


def _is_respelled(variant: Variant, name: str, attributes: Mapping[str, str]) -> bool:
    """Check for the same parts in the name. Without matching attributes, their order counts."""
    own = _parts(variant.name)
    given = _parts(name)
    if attributes and attributes.items() <= variant.attributes.items():
        return sorted(own) == sorted(given)
    return own == given and all(
        variant.attributes.get(key, value) == value for key, value in attributes.items()
    )


def _parts(variant_name: str) -> list[str]:
    """Split "Navy / M", "Navy, M" or "Navy - M", but not "1,5 kg" or "1/2 kg"."""
    parts = re.split(r" [-/] |(?<!\d)[/,]|[/,](?!\d)", variant_name.casefold())
    return [part.strip() for part in parts if part.strip()]
