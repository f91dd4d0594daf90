"""The grid of a product's variants. A cell without a price or stock takes its row's, or all's."""

import hashlib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from fastapi import Response
from starlette.datastructures import FormData

from commerce_agent.application.services.variants import GridEdit, VariantChange
from commerce_agent.domain.entities.catalogue.variant import Variant, VariantDraft
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.variant_grid import Cell, axes_on_sale, grid_of
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.catalogue.axes import MAX_AXES, Axis, validate_axes
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import ProductId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.catalogue.counts import shortfall_warnings
from gateway.interface.console.catalogue.fields import (
    count_in,
    first_filled,
    money_in,
    store_photos,
    text_in,
)
from gateway.interface.console.catalogue.price_changes import (
    NewPrice,
    price_warnings,
    require_agreement,
    shortened,
)
from gateway.interface.console.forms import FieldError, done, parse_count
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.formatting.values import quantity
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel.errors import Invalid
from shared.kernel.exact import Exact
from shared.kernel.money import Price

router = console_router("/console/products", Scope.PRODUCTS_WRITE)


@dataclass(frozen=True, slots=True)
class GridForm:
    """A submitted grid, which may be older than the axes that were typed with it."""

    fields: FormData
    axes: tuple[Axis, ...]
    cells: tuple[Cell, ...]
    currency: str

    @classmethod
    def read(cls, fields: FormData, currency: str, product: Product | None = None) -> GridForm:
        axes = validate_axes(list(_typed_axes(fields)), ())
        cells = grid_of(axes, product)
        return cls(fields, tuple(_with_images(axis, product) for axis in axes), cells, currency)

    def is_on_sale(self, cell: Cell) -> bool:
        return self.is_ticked(f"sell-{_key(*cell.attributes.values())}", cell.on_sale)

    def is_ticked(self, name: str, default: bool) -> bool:
        return self.fields[name] == "true" if name in self.fields else default

    def price(self, cell: Cell, unit: Unit = NO_UNIT) -> Price | None:
        return money_in(self.fields, self._source("price", cell), self.currency, unit)

    def stock(self, cell: Cell, unit: Unit = NO_UNIT) -> Exact | None:
        return count_in(self.fields, self._source("stock", cell), unit)

    async def store_photos(self, view: View, existing: int) -> tuple[list[Axis], list[str]]:
        """Store the photo of each row. Return the axes with them, and their paths."""
        if not self.axes:
            return [], []
        first, *others = self.axes
        photos: dict[str, str] = {}
        for value in first.values:
            field = f"photo-{_key(value)}"
            for path in await store_photos(
                view, [self.fields.get(field)], existing + len(photos), field
            ):
                photos[value] = path
        return [replace(first, images={**first.images, **photos}), *others], list(photos.values())

    def _source(self, field: str, cell: Cell) -> str | None:
        values = list(cell.attributes.values())
        own = f"{field}-{_key(*values)}"
        row = f"{field}-{_key(*values[:1])}"
        return first_filled(self.fields, own, row, field)


@router.get("/grid")
async def grid_fragment(view: CurrentView, product_id: ProductId | None = None) -> Response:
    """Render the cells of the axes that are being typed."""
    product = await view.services.products.get(view.tenant_id, product_id) if product_id else None
    try:
        typed = FormData(dict(view.request.query_params))
        grid = GridForm.read(typed, view.shop.currency, product)
    except (Invalid, FieldError) as error:
        problem = error.message if isinstance(error, FieldError) else error_message(error)
        return view.fragment("console/products/_cells.html", problem=problem)
    shelves = (
        await view.services.stock_queries.shelves(view.tenant_id, [product.id]) if product else {}
    )
    shown = _shown(grid.axes, product)
    return view.fragment("console/products/_cells.html", shelves=shelves, **shown)


@router.get("/{product_id}/grid")
async def grid_page(view: CurrentView, product_id: ProductId) -> Response:
    product = await view.services.products.get(view.tenant_id, product_id)
    shelves = await view.services.stock_queries.shelves(view.tenant_id, [product_id])
    axes = axes_on_sale(product)
    typed = [(axis.name, _join(axis.values)) for axis in axes]
    try:
        shown = _shown([axis for axis in axes if axis.values], product)
    except Invalid as error:
        shown = {"problem": error_message(error)}
    return await view.page(
        "console/products/grid.html", product=product, typed=typed, shelves=shelves, **shown
    )


@router.post("/{product_id}/grid/upload")
async def save_grid(view: CurrentView, product_id: ProductId) -> Response:
    product = await view.services.products.get(view.tenant_id, product_id)
    fields = await view.request.form()
    version = text_in(fields, "version")
    expect_version(product.version, parse_count("version", version) if version else None)
    grid = GridForm.read(fields, view.shop.currency, product)
    if not grid.axes:
        raise FieldError("values-0", _("Enter at least one choice."))
    shelves = await view.services.stock_queries.shelves(view.tenant_id, [product_id])
    added = []
    changed = []
    prices = []
    shortfalls = []
    for cell in grid.cells:
        assert cell.model is not None
        unit = cell.model.unit
        price = grid.price(cell, unit) or cell.model.price
        is_counted = cell.variant.has_own_count if cell.variant else cell.model.track_stock
        stock = grid.stock(cell, unit) if is_counted else None
        if cell.variant:
            changed.append(
                _change(product, cell, cell.variant, price, stock, grid.is_on_sale(cell))
            )
            prices.append(NewPrice(cell.name, price, cell.variant.price, unit))
            shortfalls += shortfall_warnings(cell.name, shelves[cell.variant.id], stock, unit)
        elif grid.is_on_sale(cell):
            added.append(new_variant(cell, cell.model.copy(), price, stock or 0))
            prices.append(NewPrice(cell.name, price, cell.model.price, unit=unit))
    removed = [
        variant
        for variant, is_outdated in _others(grid.axes, grid.cells, product)
        if grid.is_ticked(f"remove-{variant.id}", is_outdated)
    ]
    losses = [
        _(
            "%(name)s would be removed, with %(count)s in stock.",
            name=variant.name or product.name,
            count=quantity(variant.stock, variant.unit),
        )
        for variant in removed
        if variant.has_own_count and variant.stock
    ]
    await require_agreement(view, [*price_warnings(prices), *shortened([*losses, *shortfalls])])
    axes, photos = await grid.store_photos(view, len(product.images))
    edit = GridEdit(
        axes=axes,
        new_images=photos,
        added=added,
        changed=changed,
        removed=[each.id for each in removed],
    )
    await view.services.variants.save_grid(
        view.tenant_id, product_id, edit, expected_version=product.version
    )
    return done(_("Variants saved"), go_to=f"/console/products/{product_id}")


@router.post("/{product_id}/photos/value")
async def assign_photo(view: CurrentView, product_id: ProductId, path: str) -> Response:
    """Make a photo that of one row of the grid, such as a colour, or of none."""
    product = await view.services.products.get(view.tenant_id, product_id)
    value = text_in(await view.request.form(), "value")
    axes = list(product.axes)
    for first in axes[:1]:
        # The page shows a photo's first row, so its other rows keep it.
        shown = next((name for name, other in first.images.items() if other == path), None)
        images = {name: other for name, other in first.images.items() if name != shown}
        axes[0] = replace(first, images=images | ({value: path} if value else {}))
    await view.services.products.update(
        view.tenant_id, product_id, axes=axes, expected_version=product.version
    )
    return done(_("Saved"))


def new_variant(cell: Cell, terms: VariantDraft, price: Price, stock: Exact) -> VariantDraft:
    return replace(
        terms, name=cell.name, attributes=cell.attributes, price=price, on_hand=stock, active=True
    )


def _change(
    product: Product, cell: Cell, variant: Variant, price: Price, stock: Exact | None, active: bool
) -> VariantChange:
    """Put a variant in its cell. It keeps a name that the owner gave it."""
    axes = [axis.name for axis in product.axes]
    grid_name = " / ".join(variant.attributes.get(name, "") for name in axes)
    other = {name: value for name, value in variant.attributes.items() if name not in axes}
    return VariantChange(
        sku=variant.sku,
        name=cell.name if variant.name in ("", grid_name) else None,
        attributes={**other, **cell.attributes},
        price=price,
        counted=stock,
        active=active,
    )


def _others(
    axes: Sequence[Axis], cells: Sequence[Cell], product: Product
) -> list[tuple[Variant, bool]]:
    """Return the variants on sale that have no cell, and whether the grid replaces each."""
    placed = {cell.variant.id for cell in cells if cell.variant}
    return [
        (
            variant,
            not variant.name
            or any(
                variant.attributes.get(axis.name, "") not in ("", *axis.values) for axis in axes
            ),
        )
        for variant in product.variants
        if variant.active and variant.id not in placed
    ]


def _shown(axes: Sequence[Axis], product: Product | None) -> dict[str, Any]:
    cells = grid_of(axes, product)
    others = _others(axes, cells, product) if product and axes else ()
    return {"axes": axes, "cells": cells, "others": others, "key": _key}


def _typed_axes(fields: FormData) -> Iterable[Axis]:
    for number in range(MAX_AXES):
        name = text_in(fields, f"axis-{number}")
        text = text_in(fields, f"values-{number}")
        values: dict[str, str] = {}
        for value in filter(None, map(str.strip, text.split(";" if ";" in text else ","))):
            values.setdefault(value.casefold(), value)
        if values and not name:
            raise FieldError(f"axis-{number}", _("Give these choices a name, such as Colour."))
        if values:
            yield Axis(name=name, values=tuple(values.values()))


def _join(values: Sequence[str]) -> str:
    """Write values as `_typed_axes` reads them."""
    return "; ".join(values) + ";" if any("," in each for each in values) else ", ".join(values)


def _with_images(axis: Axis, product: Product | None) -> Axis:
    """Give each value the photo that it has now, even if its axis was renamed."""
    known = {
        value.casefold(): path
        for each in (product.axes if product else ())
        for value, path in each.images.items()
    }
    images = {value: known[value.casefold()] for value in axis.values if value.casefold() in known}
    return replace(axis, images=images)


def _key(*values: str) -> str:
    """Name the fields of a row or a cell, so that they keep their texts when the axes change."""
    return hashlib.sha256("\n".join(values).casefold().encode()).hexdigest()[:12]
