"""The choices with which a visitor selects a variant."""

from collections.abc import Mapping
from dataclasses import dataclass

from commerce_agent.application.queries.product_queries import ProductRow, VariantRow
from commerce_agent.domain.value_objects.catalogue.axes import Axis
from gateway.interface.i18n.translations import _


@dataclass(frozen=True, slots=True)
class Picker:
    axes: tuple[Axis, ...]
    variants: Mapping[tuple[str, ...], VariantRow]
    """By their values on the axes."""

    @classmethod
    def of(cls, product: ProductRow) -> Picker:
        """Use the product's axes if they tell all of its variants apart, or else their names."""
        count = len(product.variants)
        grid = {
            tuple(each.attributes.get(axis.name, "") for axis in product.axes): each
            for each in product.variants
        }
        if len(grid) == count and all(map(all, grid)) and product.axes:
            axes = tuple(
                Axis(name=axis.name, values=tuple(v for v in axis.values if v in used))
                for axis, used in zip(product.axes, zip(*grid, strict=True), strict=True)
            )
            return cls(axes, grid)
        if count == 1 and not product.variants[0].name:
            return cls((), {(): product.variants[0]})
        named = {each.name or each.sku: each for each in product.variants}
        if len(named) < count:
            named = {f"{each.name} {each.sku}".strip(): each for each in product.variants}
        axis = Axis(name=_("Variant"), values=tuple(named))
        return cls((axis,), {(name,): each for name, each in named.items()})
