"""What a list of variants does to the catalogue: one row for each, known by its SKU."""

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Final

import orjson

from commerce_agent.application.ports.sheets import SheetRow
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
    read_boolean,
    read_code,
    read_count,
    read_money,
    read_text,
)
from commerce_agent.domain.services.imports.skus import make_sku
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.text import tidy_line
from shared.kernel.errors import Conflict, DomainError
from shared.kernel.ids import TenantId

COLUMNS: Final = Columns.of(PRODUCTS, *PRODUCTS.aliases)
_OF_PRODUCT: Final = frozenset({"name", "category", "description", "images"})


class RepeatedRow(Conflict):
    """An earlier row speaks of the same."""

    code = "repeated_row"
    message = "An earlier row speaks of the same."


class GeneratedSkuTaken(Conflict):
    """The SKU made from this row's name belongs to another product."""

    code = "sku_taken"
    message = "The SKU made from this row's name belongs to another product."


@dataclass(slots=True)
class CatalogueWriter:
    """One reading of a list into the catalogue of a shop that counts in ``currency``.

    A SKU that the shop has is changed where the list says something else; an empty cell says
    nothing. A new one joins the product of its name, or begins it. What rows of one product say of
    the product itself, the first of them decides: so the same list again changes nothing.
    """

    tenant_id: TenantId
    currency: str
    at: datetime
    warnings: Warnings = field(default_factory=Warnings, kw_only=True)
    _seen: dict[str, int] = field(default_factory=dict)
    """The row in which a SKU stood first."""
    _speakers: dict[ProductId, int] = field(default_factory=dict)
    """The row that decides what a product is."""

    async def take(self, uow: UnitOfWork, rows: Sequence[SheetRow], *, lock: bool) -> RowOutcomes:
        fates: dict[int, RowOutcome | Sequence[RowError]] = {}
        wanted: dict[int, dict[str, Any]] = {}
        readers = self._readers()
        for row in rows:
            read = COLUMNS.read(row, readers)
            if isinstance(read, dict):
                wanted[row.number] = read | {GENERATED_SKU: GENERATED_SKU in row.cells}
            else:
                fates[row.number] = read
        shelf = _Shelf(
            await uow.products.find_listed(
                skus={said["sku"] for said in wanted.values() if "sku" in said},
                names={said["name"] for said in wanted.values() if "name" in said},
                lock=lock,
            )
        )
        for number, said in wanted.items():
            try:
                fates[number] = self._put(uow, shelf, number, said)
            except DomainError as error:
                fates[number] = [RowError.of(number, error)]
            await asyncio.sleep(0)  # webhooks share this event loop
        return fates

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
        }

    def _put(
        self, uow: UnitOfWork, shelf: "_Shelf", number: int, said: Mapping[str, Any]
    ) -> RowOutcome:
        if "sku" not in said:
            raise MissingCell("every row needs a SKU", field="sku")
        if said[GENERATED_SKU]:
            said = {**said, "sku": shelf.resolve_generated_sku(said)}
        first = self._seen.setdefault(said["sku"], number)
        if first != number:
            what = "name" if said[GENERATED_SKU] else "SKU"
            raise RepeatedRow(f"this {what} stands in row {first} already", field=what.lower())
        product = shelf.by_sku.get(said["sku"])
        if product is None:
            self._add(uow, shelf, number, said)
            if "on_hand" not in said:
                detail = "new products have no stock, so customers are told that they are sold out"
                self.warnings.add("no_stock", detail, number)
            return RowOutcome.CREATED
        before = _shown(product)
        self._change(product, number, said)
        shelf.put(product)
        return RowOutcome.UNCHANGED if _shown(product) == before else RowOutcome.UPDATED

    def _add(self, uow: UnitOfWork, shelf: "_Shelf", number: int, said: Mapping[str, Any]) -> None:
        for needed in ("name", "price"):
            if needed not in said:
                raise MissingCell(f"a new SKU needs a {needed}", field=needed)
        made = self._checked(said)
        product = shelf.by_name.get(made.name)
        if product is None:
            product = made
            uow.products.add(made)
            self._speakers[made.id] = number
        else:
            product.add_variant(_variant(said), at=self.at)
            self._change(product, number, said)
        shelf.put(product)

    def _change(self, product: Product, number: int, said: Mapping[str, Any]) -> None:
        variant = next(each for each in product.variants if each.sku == said["sku"])
        if self._speakers.setdefault(product.id, number) != number:
            said = {name: value for name, value in said.items() if name not in _OF_PRODUCT}
        self._checked(_merged(product, variant, said))  # all of it is fine, or nothing is done
        if "on_hand" in said:
            product.set_stock(variant.id, said["on_hand"], at=self.at)
        if "price" in said:
            product.set_price(variant.id, said["price"], at=self.at)
        product.change_variant(
            variant.id, name=said.get("variant"), attributes=said.get("attributes"), at=self.at
        )
        if "name" in said:
            product.rename(said["name"], at=self.at)
        product.describe(
            category=said.get("category"), description=said.get("description"), at=self.at
        )
        if "images" in said:
            product.show(said["images"], at=self.at)
        if "on_sale" in said:
            _put_on_sale(product, variant, on_sale=said["on_sale"], at=self.at)

    def _checked(self, said: Mapping[str, Any]) -> Product:
        """A product of this row alone; raises for everything that is out of bounds."""
        draft = ProductDraft(
            name=said["name"],
            category=said.get("category", ""),
            description=said.get("description", ""),
            images=said.get("images", ()),
            variants=[_variant(said)],
        )
        return Product.create(draft, tenant_id=self.tenant_id, currency=self.currency, at=self.at)


class _Shelf:
    """The products that some rows may speak of; of two with one name the older."""

    def __init__(self, products: Iterable[Product]) -> None:
        self.by_sku: dict[str, Product] = {}
        self.by_name: dict[str, Product] = {}
        for product in products:
            self.put(product)

    def put(self, product: Product) -> None:
        self.by_name.setdefault(product.name, product)
        self.by_sku.update((variant.sku, product) for variant in product.variants)

    def resolve_generated_sku(self, said: Mapping[str, Any]) -> str:
        """The SKU for a row without one: that of the variant with its names, else the new one."""
        sku: str = said["sku"]
        name, variant = said["name"], said.get("variant", "")
        if product := self.by_name.get(name):
            same = [each.sku for each in product.variants if each.name == variant]
            if same and sku not in same:
                return same[0]
        owner = self.by_sku.get(sku)
        if owner and sku == make_sku(name, variant) != make_sku(owner.name, variant):
            raise GeneratedSkuTaken(
                f"the SKU {sku}, made from this name, belongs to {owner.name!r}: "
                "add a column of SKUs",
                field="name",
            )
        return sku


def _variant(said: Mapping[str, Any]) -> VariantDraft:
    return VariantDraft(
        sku=said["sku"],
        price=said["price"],
        name=said.get("variant", ""),
        on_hand=said.get("on_hand", 0),
        attributes=said.get("attributes", {}),
        active=said.get("on_sale", True),
    )


def _merged(product: Product, variant: Variant, said: Mapping[str, Any]) -> Mapping[str, Any]:
    return {
        "name": product.name,
        "category": product.category,
        "description": product.description,
        "images": product.images,
        "variant": variant.name,
        "price": variant.price,
        "on_hand": variant.on_hand,
        "attributes": variant.attributes,
        **said,
    }


def _put_on_sale(product: Product, variant: Variant, *, on_sale: bool, at: datetime) -> None:
    """A variant is on sale when its product is too: bringing one back brings back no other."""
    if on_sale is (product.active and variant.active):
        return
    if on_sale and not product.active:
        for other in product.variants:
            product.change_variant(other.id, active=False, at=at)
        product.restore(at=at)
    product.change_variant(variant.id, active=on_sale, at=at)


def _shown(product: Product) -> tuple[object, ...]:
    described = (product.name, product.category, product.description, product.images)
    return (*described, product.active, product.variants)


def _attributes(cell: Cell) -> dict[str, str]:
    try:
        read = orjson.loads(read_text(cell))
    except orjson.JSONDecodeError:
        read = None
    if not isinstance(read, dict) or not all(isinstance(value, str) for value in read.values()):
        raise BadCell('attributes are written like {"roast": "dark"}')
    return read
