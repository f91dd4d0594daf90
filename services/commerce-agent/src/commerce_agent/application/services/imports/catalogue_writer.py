"""Applies imported rows to the catalogue: one row per variant, identified by its SKU."""

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Final

import orjson

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.field_names import (
    Columns,
    MissingCell,
    Readers,
    cell_text,
)
from commerce_agent.application.services.imports.layouts import PRODUCTS
from commerce_agent.application.services.imports.products import GENERATED_SKU
from commerce_agent.application.services.imports.report import RowError, Warnings
from commerce_agent.application.services.imports.runner import RowOutcome, RowOutcomes
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.product import Product, ProductDraft, Variant, VariantDraft
from commerce_agent.domain.services.imports.cells import (
    BadCell,
    Cell,
    make_sku,
    read_boolean,
    read_code,
    read_count,
    read_money,
    read_text,
)
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel.errors import Conflict, Detail, DomainError
from shared.kernel.ids import TenantId
from shared.media.shop import may_choose

COLUMNS: Final = Columns.of(PRODUCTS, *PRODUCTS.aliases)
_PRODUCT_FIELDS: Final = frozenset({"name", "category", "description", "images"})


class RepeatedRow(Conflict):
    code = "repeated_row"
    message = "This row duplicates an earlier row."


class GeneratedSkuTaken(Conflict):
    code = "sku_taken"
    message = "The SKU generated from this row's name belongs to another product."


@dataclass(slots=True)
class CatalogueWriter:
    """Writes one import file to the catalogue of a shop whose prices are in ``currency``.

    An existing SKU is updated; empty cells leave their fields unchanged. A new SKU joins the
    product with the same name, or creates it. Product-level fields come from the product's first
    row, so importing the same file again changes nothing.
    """

    tenant_id: TenantId
    currency: str
    at: datetime
    warnings: Warnings = field(default_factory=Warnings, kw_only=True)
    _seen: dict[str, int] = field(default_factory=dict)
    """The number of the first row that had each SKU."""
    _speakers: dict[ProductId, int] = field(default_factory=dict)
    """The number of the row that sets each product's own fields."""

    async def take(self, uow: UnitOfWork, rows: Sequence[SheetRow], *, lock: bool) -> RowOutcomes:
        outcomes: dict[int, RowOutcome | Sequence[RowError]] = {}
        parsed_rows: dict[int, dict[str, Any]] = {}
        readers = self._readers()
        for row in rows:
            parsed = COLUMNS.read(row, readers)
            if isinstance(parsed, dict):
                parsed_rows[row.number] = parsed | {GENERATED_SKU: GENERATED_SKU in row.cells}
            else:
                outcomes[row.number] = parsed
        index = _ProductIndex(
            await uow.products.find_listed(
                skus={values["sku"] for values in parsed_rows.values() if "sku" in values},
                names={values["name"] for values in parsed_rows.values() if "name" in values},
                lock=lock,
            )
        )
        for number, values in parsed_rows.items():
            try:
                outcomes[number] = self._apply_row(uow, index, number, values)
            except DomainError as error:
                outcomes[number] = [RowError.of(number, error)]
            await asyncio.sleep(0)  # webhooks share this event loop
        return outcomes

    def _readers(self) -> Readers:
        return {
            "sku": read_code,
            "name": lambda cell: tidy_line(cell_text(cell), longest=10_000),
            "variant": cell_text,
            "category": cell_text,
            "description": cell_text,
            "price": lambda cell: read_money(cell, self.currency),
            "on_hand": read_count,
            "on_sale": read_boolean,
            "images": lambda cell: tuple(read_text(cell).split()),
            "attributes": _attributes,
            "weight_grams": read_count,
        }

    def _apply_row(
        self, uow: UnitOfWork, index: "_ProductIndex", number: int, values: Mapping[str, Any]
    ) -> RowOutcome:
        if "sku" not in values:
            raise MissingCell("every row needs a SKU", field="sku")
        if values[GENERATED_SKU]:
            values = {**values, "sku": index.resolve_generated_sku(values)}
        first = self._seen.setdefault(values["sku"], number)
        if first != number:
            column = "name" if values[GENERATED_SKU] else "SKU"
            raise RepeatedRow(
                Detail("this %(column)s already appears in row %(row)s", column=column, row=first),
                field=column.lower(),
            )
        product = index.by_sku.get(values["sku"])
        values = self._without_foreign_images(values, product, number)
        if product is None:
            self._add(uow, index, number, values)
            if "on_hand" not in values:
                detail = "new products have no stock, so customers are told that they are sold out"
                self.warnings.add("no_stock", detail, number)
            return RowOutcome.CREATED
        before = _snapshot(product)
        self._change(product, number, values)
        index.put(product)
        return RowOutcome.UNCHANGED if _snapshot(product) == before else RowOutcome.UPDATED

    def _without_foreign_images(
        self, values: Mapping[str, Any], product: Product | None, number: int
    ) -> Mapping[str, Any]:
        """Skip an images cell that repeats the product's or names a file the shop may not use."""
        images = values.get("images", ())
        if all(may_choose(self.tenant_id, path) for path in images):
            return values
        if product is None or images != product.images:
            detail = "pictures that this shop has not uploaded were not imported"
            self.warnings.add("pictures_not_imported", detail, number)
        return {name: value for name, value in values.items() if name != "images"}

    def _add(
        self, uow: UnitOfWork, index: "_ProductIndex", number: int, values: Mapping[str, Any]
    ) -> None:
        for needed in ("name", "price"):
            if needed not in values:
                detail = "a new SKU needs a name" if needed == "name" else "a new SKU needs a price"
                raise MissingCell(detail, field=needed)
        candidate = self._validate(values)
        product = index.by_name.get(candidate.name)
        if product is None:
            product = candidate
            uow.products.add(candidate)
            self._speakers[candidate.id] = number
        else:
            product.add_variant(_variant(values), at=self.at)
            self._change(product, number, values)
        index.put(product)

    def _change(self, product: Product, number: int, values: Mapping[str, Any]) -> None:
        variant = next(each for each in product.variants if each.sku == values["sku"])
        if self._speakers.setdefault(product.id, number) != number:
            values = {name: value for name, value in values.items() if name not in _PRODUCT_FIELDS}
        self._validate(_merged(product, variant, values))  # validate before changing anything
        if "on_hand" in values:
            product.set_stock(variant.id, values["on_hand"], at=self.at)
        if "price" in values:
            product.set_price(variant.id, values["price"], at=self.at)
        product.change_variant(
            variant.id,
            name=values.get("variant"),
            attributes=values.get("attributes"),
            weight_grams=values.get("weight_grams"),
            at=self.at,
        )
        if "name" in values:
            product.rename(values["name"], at=self.at)
        product.describe(
            category=values.get("category"), description=values.get("description"), at=self.at
        )
        if "images" in values:
            product.set_images(values["images"], at=self.at)
        if "on_sale" in values:
            _put_on_sale(product, variant, on_sale=values["on_sale"], at=self.at)

    def _validate(self, values: Mapping[str, Any]) -> Product:
        """Validate the row by building a product from it alone. Raises if a value is invalid."""
        draft = ProductDraft(
            name=values["name"],
            category=values.get("category", ""),
            description=values.get("description", ""),
            images=values.get("images", ()),
            variants=[_variant(values)],
        )
        return Product.create(draft, tenant_id=self.tenant_id, currency=self.currency, at=self.at)


class _ProductIndex:
    """Index of the products that a batch refers to. Of two with the same name, the older wins."""

    def __init__(self, products: Iterable[Product]) -> None:
        self.by_sku: dict[str, Product] = {}
        self.by_name: dict[str, Product] = {}
        for product in products:
            self.put(product)

    def put(self, product: Product) -> None:
        self.by_name.setdefault(product.name, product)
        self.by_sku.update((variant.sku, product) for variant in product.variants)

    def resolve_generated_sku(self, values: Mapping[str, Any]) -> str:
        """Pick the SKU of a row without one: the same-named variant's, else the generated one."""
        sku: str = values["sku"]
        name, variant = values["name"], values.get("variant", "")
        if product := self.by_name.get(name):
            same = [each.sku for each in product.variants if each.name == variant]
            if same and sku not in same:
                return same[0]
        owner = self.by_sku.get(sku)
        if owner and sku == make_sku(name, variant) != make_sku(owner.name, variant):
            raise GeneratedSkuTaken(
                Detail(
                    "the SKU %(sku)s, made from this name, belongs to %(name)s:"
                    " add a column of SKUs",
                    sku=sku,
                    name=repr(owner.name),
                ),
                field="name",
            )
        return sku


def _variant(values: Mapping[str, Any]) -> VariantDraft:
    return VariantDraft(
        sku=values["sku"],
        price=values["price"],
        name=values.get("variant", ""),
        on_hand=values.get("on_hand", 0),
        attributes=values.get("attributes", {}),
        active=values.get("on_sale", True),
        weight_grams=values.get("weight_grams", 0),
    )


def _merged(product: Product, variant: Variant, values: Mapping[str, Any]) -> Mapping[str, Any]:
    return {
        "name": product.name,
        "category": product.category,
        "description": product.description,
        "variant": variant.name,
        "price": variant.price,
        "on_hand": variant.on_hand,
        "attributes": variant.attributes,
        **values,
    }


def _put_on_sale(product: Product, variant: Variant, *, on_sale: bool, at: datetime) -> None:
    """Set whether a variant is on sale. Restoring a retired product restores only this variant."""
    if on_sale is (product.active and variant.active):
        return
    if on_sale and not product.active:
        for other in product.variants:
            product.change_variant(other.id, active=False, at=at)
        product.restore(at=at)
    product.change_variant(variant.id, active=on_sale, at=at)


def _snapshot(product: Product) -> tuple[object, ...]:
    described = (product.name, product.category, product.description, product.images)
    return (*described, product.active, product.variants)


def _attributes(cell: Cell) -> dict[str, str]:
    try:
        parsed = orjson.loads(read_text(cell))
    except orjson.JSONDecodeError:
        parsed = None
    if not isinstance(parsed, dict) or not all(isinstance(value, str) for value in parsed.values()):
        raise BadCell('attributes must be a JSON object like {"roast": "dark"}')
    return parsed
