"""The grid of a product's axes: one cell for each combination of their values."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import product as combinations
from math import prod

from commerce_agent.domain.entities.catalogue.errors import BadProduct
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.product import MAX_VARIANTS, Product
from commerce_agent.domain.value_objects.catalogue.axes import Axis
from shared.kernel.errors import Detail


@dataclass(frozen=True, slots=True, kw_only=True)
class Cell:
    attributes: Mapping[str, str]
    """Its value on each axis, in the order of the axes."""
    variant: Variant | None = None
    """The existing variant that belongs here."""
    model: Variant | None = None
    """The most similar existing variant, whose price and terms a new one takes."""
    on_sale: bool = True
    """False for a combination that the owner has left out or switched off before."""

    @property
    def name(self) -> str:
        return " / ".join(self.attributes.values())


def axes_on_sale(product: Product) -> tuple[Axis, ...]:
    """Return the axes without the values that only variants off sale have."""

    def is_offered(axis: Axis, value: str) -> bool:
        states = [v.active for v in product.variants if v.attributes.get(axis.name) == value]
        return any(states) or not states

    return tuple(
        replace(axis, values=tuple(each for each in axis.values if is_offered(axis, each)))
        for axis in product.axes
    )


def grid_of(axes: Sequence[Axis], product: Product | None = None) -> tuple[Cell, ...]:
    """Return the cells of these axes, with the product's variants in their places.

    Raises:
        BadProduct: there are more combinations than a product may have variants.
    """
    if prod(len(axis.values) for axis in axes) > MAX_VARIANTS:
        raise BadProduct(Detail("a product has at most %(limit)s variants", limit=MAX_VARIANTS))
    names = [axis.name for axis in axes]
    cells = [
        Cell(attributes=dict(zip(names, values, strict=True)))
        for values in (combinations(*(axis.values for axis in axes)) if axes else ())
    ]
    if product is None:
        return tuple(cells)
    offered = {axis.name: axis.values for axis in axes_on_sale(product)}
    # a renamed axis is known by its position
    before = [offered.get(name, old) for name, old in zip(names, offered.values(), strict=False)]
    free = list(product.variants)
    for position, cell in enumerate(cells):
        variant = _variant_in(cell, free)
        if variant:
            free.remove(variant)
        was_offered = len(offered) == len(names) and all(
            value in old for value, old in zip(cell.attributes.values(), before, strict=True)
        )
        cells[position] = replace(
            cell,
            variant=variant,
            model=variant
            or max(product.variants, key=lambda v: (_shared(cell, v), not v.pack, v.active)),
            on_sale=bool(variant and variant.active) or not was_offered,
        )
    return tuple(cells)


def _variant_in(cell: Cell, variants: Sequence[Variant]) -> Variant | None:
    """Find the only variant with the cell's values, or else with its name."""
    by_values = [each for each in variants if _shared(cell, each) == len(cell.attributes)]
    if len(by_values) == 1:
        return by_values[0]
    return next((each for each in variants if each.name.casefold() == cell.name.casefold()), None)


def _shared(cell: Cell, variant: Variant) -> int:
    return sum(
        variant.attributes.get(name, "").casefold() == value.casefold()
        for name, value in cell.attributes.items()
    )
