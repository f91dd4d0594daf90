"""Applies imported rows to the catalogue: one row per variant, identified by its SKU."""

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, Final
from uuid import UUID

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.catalogue_prices import PriceRules
from commerce_agent.application.services.imports.fields import PRODUCT_FIELDS
from commerce_agent.application.services.imports.options import Repair
from commerce_agent.application.services.imports.product_index import (
    ProductIndex,
    require_own_place,
    spellings,
)
from commerce_agent.application.services.imports.products import (
    ALL_ATTRIBUTES,
    AVAILABILITY,
    GENERATED_SKU,
    IMPLIES_NO_STOCK,
    LOW_PRICE,
    SPARE_SKU,
    SPLITS_VARIANT,
    UNPRICED,
)
from commerce_agent.application.services.imports.report import ROWS_PER_SHEET, RowError, Warnings
from commerce_agent.application.services.imports.row_values import (
    fit_to_product,
    put_on_sale,
    require_fit,
    variant_draft,
    variant_of,
    with_stored_values,
)
from commerce_agent.application.services.imports.rows import MissingCell, RowWaits
from commerce_agent.application.services.imports.runner import RowOutcome, RowOutcomes
from commerce_agent.application.services.imports.units.counting import CountingRules
from commerce_agent.application.services.imports.units.steps import (
    in_steps,
    known_unit,
    new_unit,
    read_pack,
    rounded_down,
    with_whole_prices,
)
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.catalogue.errors import StockBelowReserved
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.product import Product, ProductDraft
from commerce_agent.domain.services.catalogue.price_warnings import (
    PriceWarning,
    cost_warning,
    price_warning,
)
from commerce_agent.domain.services.imports.changes import ProductChange, snapshot
from commerce_agent.domain.services.imports.exported_stock import StaleCount, stale_count
from commerce_agent.domain.services.imports.readiness import ReadinessCount
from commerce_agent.domain.services.imports.unit_cells import takes_fractions
from commerce_agent.domain.services.imports.updates import (
    Answer,
    ChangeKind,
    ShopUpdate,
    describe_change,
    set_availability,
)
from commerce_agent.domain.value_objects.catalogue.stock import MovementKind, StockCause, StockMode
from commerce_agent.domain.value_objects.ids import ProductId
from shared.kernel.errors import Conflict, Detail, DomainError
from shared.kernel.ids import TenantId, new_id
from shared.media.shop import may_choose

_PRODUCT_FIELDS: Final = frozenset(each.name for each in PRODUCT_FIELDS if each.of_product)
_FLAGS: Final = (
    GENERATED_SKU,
    ALL_ATTRIBUTES,
    SPLITS_VARIANT,
    LOW_PRICE,
    UNPRICED,
    IMPLIES_NO_STOCK,
)
_UNEXPORTED: Final = (SPARE_SKU, AVAILABILITY, "sale_price", "sale_first_day", "sale_last_day")
"""Cells that only the pipeline writes, so that they need no parser."""
_PRICE_WARNINGS: Final = {
    PriceWarning.ZERO: "zero_price",
    PriceWarning.TINY: "low_price",
    PriceWarning.LARGE_CHANGE: "large_price_change",
}
_WARNINGS: Final = {
    "zero_price": "the price is 0, so customers can order this for nothing",
    "low_price": "the price is very low: check that no digits are missing",
    "large_price_change": "the price is less than half of the old one, or more than double",
    "unlikely_cost": "the cost is tiny, far from the old one, or more than double the price",
    "no_stock": "new products have no stock, so customers are told that they are sold out",
    "stock_not_tracked": "the file says that this stock is not counted, so it never sells out",
    "stock_not_imported": "a variant that is made to order has no count, so its stock was not read",
    "not_counted": "this stock is not counted, so the product can be ordered until marked sold out",
    "count_not_imported": "this variant's stock is not counted, so its figure was not read",
    "pack_stock_not_imported": "a pack shares its content's stock and cost, so these were not read",
    "sold_whole": "a variant by the kilo or metre is sold whole: set its step on its page",
    "unnamed_variant_kept": "the product's variant without a name stays on sale at its own price",
    "mark_not_applied": "a marked row stays on sale: it is a pack, or it is counted and the mark is"
    " not explained",
    "sale_running": "a sale is running, so customers pay its price and not the listed one",
    "still_off_sale": "a listed product is archived or off sale, and stays so",
    "stock_kept": "the stock has moved since this export, so an unchanged count was not read",
    "stock_moved": "the stock has moved since this export, and an edited count replaces it",
    "undated_export": "this export does not say when it was made, so the stock is set as written",
}


class RepeatedRow(Conflict):
    code = "repeated_row"
    message = "This row duplicates an earlier row."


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
    import_id: UUID = field(default_factory=new_id, kw_only=True)
    is_export: bool = field(default=False, kw_only=True)
    """The file is our own export, whose counts may be older than the last sale."""
    prices: PriceRules = field(kw_only=True)
    confirms_prices: bool = field(default=False, kw_only=True)
    doubtful_prices: set[int] = field(default_factory=set, kw_only=True)
    """The rows whose price may be a typing error. They wait unless ``confirms_prices``."""
    counting: CountingRules = field(default_factory=CountingRules, kw_only=True)
    renames: bool = field(default=True, kw_only=True)
    """False if the column of names is only suggested: a known SKU then keeps its name."""
    readiness: ReadinessCount = field(default_factory=ReadinessCount, kw_only=True)
    update: ShopUpdate = field(default_factory=ShopUpdate, kw_only=True)
    _seen: dict[str, int] = field(default_factory=dict)
    """The number of the first row that had each SKU."""
    _speakers: dict[ProductId, int] = field(default_factory=dict)
    """The number of the row that sets each product's own fields."""
    _unsaved: dict[str, Product] = field(default_factory=dict, init=False)
    """By SKU, the products of a preview's last batch, whose packs may be in the next."""

    def restart(self) -> CatalogueWriter:
        """Return a writer for a new pass. An import of all or nothing passes twice."""
        self.update = ShopUpdate()
        return replace(self, _seen={}, _speakers={})

    async def take(self, uow: UnitOfWork, rows: Sequence[SheetRow], *, lock: bool) -> RowOutcomes:
        outcomes: dict[int, RowOutcome | Sequence[RowError]] = {}
        parsed_rows: dict[int, dict[str, Any]] = {}
        readers = {each.name: each.reader(self.currency) for each in PRODUCT_FIELDS}
        for row in rows:
            parsed = row.read(readers)
            if isinstance(parsed, dict):
                parsed |= {flag: flag in row.cells for flag in _FLAGS}
                parsed |= {name: row.cells[name] for name in _UNEXPORTED if name in row.cells}
                parsed_rows[row.key] = parsed | {"row": row.number}
            else:
                outcomes[row.key] = parsed
        uow.products.explain_stock(StockCause(MovementKind.IMPORTED))
        listed = parsed_rows.values()
        skus = {values[name] for values in listed for name in values.keys() & {"sku", SPARE_SKU}}
        names = spellings(values["name"] for values in listed if "name" in values)
        index = ProductIndex(await uow.products.find_listed(skus=skus, names=names, lock=lock))
        if self.is_export:
            await self._keep_later_sales(uow, index, parsed_rows)
        before = {each.id: snapshot(each) for each in index.products()} if lock else {}
        outcomes |= await self._apply_rows(uow, index, parsed_rows)
        self._unsaved = {} if lock else index.by_sku
        if lock:
            changes = (ProductChange.since(before.get(p.id, {}), p) for p in index.products())
            await uow.import_changes.add(self.import_id, [each for each in changes if each.after])
        return outcomes

    async def _apply_rows(
        self, uow: UnitOfWork, index: ProductIndex, rows: Mapping[int, dict[str, Any]]
    ) -> RowOutcomes:
        for values in rows.values():
            base_sku = values.get("pack_sku", "")
            if base_sku in self._unsaved and base_sku not in index.by_sku:
                index.put(self._unsaved[base_sku])

        outcomes: dict[int, RowOutcome | Sequence[RowError]] = {}
        written = set()
        for key, values in rows.items():
            try:
                identified = self._identify(index, values["row"], values)
                outcomes[key] = self._apply_listed(uow, index, identified)
                written.add(identified["sku"])
            except DomainError as error:
                outcomes[key] = [RowError.of(values["row"], error)]
            await asyncio.sleep(0)  # webhooks share this event loop

        for product in {index.by_sku[sku] for sku in written}:
            self.readiness.add(product, written)
        return outcomes

    async def _keep_later_sales(
        self, uow: UnitOfWork, index: ProductIndex, rows: Mapping[int, dict[str, Any]]
    ) -> None:
        """Warn about an export's counts that are older than the stock, and drop unedited ones."""
        differing = {}
        for number, values in rows.items():
            if "on_hand" in values and (product := index.by_sku.get(values.get("sku", ""))):
                variant = variant_of(product, values["sku"])
                stock = variant.unit.to_units(variant.on_hand)
                if variant.has_own_count and stock != values["on_hand"]:
                    differing[number] = variant
        ledgers = await uow.import_changes.stock_moves([each.id for each in differing.values()])
        for number, variant in differing.items():
            values = rows[number]
            ledger = ledgers.get(variant.id, [])
            count = values["on_hand"] * variant.unit.steps
            exported_at = values.get("exported_at")
            if stale := stale_count(count, exported_at, variant.on_hand, ledger, self.at):
                self.warnings.add(stale.value, _WARNINGS[stale], values["row"])
            if stale is StaleCount.UNCHANGED:
                del values["on_hand"]

    def _identify(
        self, index: ProductIndex, number: int, values: Mapping[str, Any]
    ) -> Mapping[str, Any]:
        """Return the values with the SKU of the variant that the row means."""
        if "sku" not in values:
            raise MissingCell("every row needs a SKU", field="sku")
        if values[GENERATED_SKU]:
            values = {**values, **index.resolve_generated_sku(values)}
        elif SPARE_SKU in values:
            values = {**values, "sku": index.resolve_repaired_sku(values)}
        first = self._seen.setdefault(values["sku"], number)
        if first // ROWS_PER_SHEET != number // ROWS_PER_SHEET:
            raise RepeatedRow("an earlier sheet already has this product", field="name")
        if first != number:
            column = "name" if values[GENERATED_SKU] else "SKU"
            row = first % ROWS_PER_SHEET
            raise RepeatedRow(
                Detail("this %(column)s already appears in row %(row)s", column=column, row=row),
                field=column.lower(),
            )
        return values

    def _apply_listed(
        self, uow: UnitOfWork, index: ProductIndex, values: Mapping[str, Any]
    ) -> RowOutcome:
        """Apply a row with its mark, and record what has changed."""
        number = values["row"]
        sku = values["sku"]
        listed = values.get(AVAILABILITY, "")
        old = variant_of(index.by_sku[sku], sku) if sku in index.by_sku else None
        outcome = self._apply_row(uow, index, number, values)

        product = index.by_sku[sku]
        unmarked = variant_of(product, sku)
        set_availability(product, unmarked, listed, at=self.at)
        new = variant_of(product, sku)
        if outcome is RowOutcome.UNCHANGED and new != unmarked:
            outcome = RowOutcome.UPDATED
        is_offered = listed == Answer.ON_SALE and old is not None and "on_sale" not in values
        has_sale = new.sale and new.sale.last_day >= self.prices.today
        self._add_warnings(
            number,
            mark_not_applied=listed in (Answer.SOLD_OUT, Answer.OPEN) and new.is_available,
            sale_running=is_offered and has_sale and "sale_price" not in values,
            still_off_sale=is_offered and not (product.active and new.active),
        )

        kind, change = describe_change(number, product, old, new, listed)
        if kind is not ChangeKind.OTHER or outcome is RowOutcome.UPDATED:
            self.update.add(kind, change)
        return outcome

    def _apply_row(
        self, uow: UnitOfWork, index: ProductIndex, number: int, values: Mapping[str, Any]
    ) -> RowOutcome:
        product = index.by_sku.get(values["sku"])
        values = self._without_foreign_images(values, product, number)
        old = with_whole_prices(variant_of(product, values["sku"])) if product else None
        was_on_sale = bool(product and product.active and old and old.active)
        values = self.prices.apply(number, values, old, was_on_sale=was_on_sale)
        if product is None or old is None:
            self._add(uow, index, number, values)
            self._warn(number, values, None, variant_of(index.by_sku[values["sku"]], values["sku"]))
            return RowOutcome.CREATED

        if values[GENERATED_SKU] or not self.renames:  # a name may be found in another case
            values = {**values, "name": product.name}
        before = _state(product)
        stored = self._to_store(values, product, old)
        self._require_confirmed_price(values, old)
        self._change(product, number, stored)
        self._warn(number, values, old, product.variant(old.id))
        index.put(product)
        return RowOutcome.UNCHANGED if _state(product) == before else RowOutcome.UPDATED

    def _require_confirmed_price(self, values: Mapping[str, Any], old: Variant | None) -> None:
        if not self.confirms_prices and _price_doubt(values, old):
            self.doubtful_prices.add(values["row"])
            detail = "This price may be a typing error. Correct or confirm it."
            raise RowWaits(detail, field="price")

    def _to_store(
        self, values: Mapping[str, Any], product: Product | None, old: Variant | None
    ) -> Mapping[str, Any]:
        """Convert a row to its variant's steps, without the figures that it cannot have."""
        pack = read_pack(values, product, old)
        mode = self.counting.mode(values, old, is_export=self.is_export)
        stored = {**fit_to_product(values, product, old), "pack": pack, "stock_mode": mode}
        if pack or mode is not StockMode.COUNTED:
            stored.pop("on_hand", None)
        if pack:
            stored.pop("cost", None)

        unit = known_unit(stored, old) if old else new_unit(stored)
        stock = stored.get("on_hand", 0)
        rounded = rounded_down(stock, unit)
        repairs = self.prices.repairs
        if rounded != stock and repairs.ask(Repair.STOCK_FRACTION, values["row"], stock, rounded):
            stored["on_hand"] = rounded
        return in_steps(stored, unit)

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
        self, uow: UnitOfWork, index: ProductIndex, number: int, values: Mapping[str, Any]
    ) -> None:
        for needed in ("name", "price"):
            if needed not in values:
                detail = "a new SKU needs a name" if needed == "name" else "a new SKU needs a price"
                raise MissingCell(detail, field=needed)
        self._require_confirmed_price(values, None)
        product = index.named(values["name"])
        values = self._to_store(values, product, None)
        candidate = self._validate(values)
        if product is None:
            product = candidate
            uow.products.add(candidate)
            self._speakers[candidate.id] = number
        else:
            require_own_place(product, values, listed=self._seen)
            require_fit(product, candidate.variants[0], values)
            product.add_variant(replace(variant_draft(values), pack=values["pack"]), at=self.at)
            self._change(product, number, {**values, "name": product.name})
            # a dish gets sizes, and its one old price stays on sale beside them
            kept = {v.sku for v in product.variants if v.active and not v.name} - self._seen.keys()
            self._add_warnings(number, unnamed_variant_kept=kept)
        index.put(product)

    def _change(self, product: Product, number: int, values: Mapping[str, Any]) -> None:
        variant = variant_of(product, values["sku"])
        if self._speakers.setdefault(product.id, number) != number:
            values = {name: value for name, value in values.items() if name not in _PRODUCT_FIELDS}
        # validate before changing anything
        candidate = self._validate(with_stored_values(product, variant, values))
        require_fit(product, candidate.variants[0], values)
        on_hand = values.get("on_hand", variant.on_hand)
        if on_hand < variant.reserved:
            raise StockBelowReserved(sku=variant.sku, reserved=variant.reserved, wanted=on_hand)
        product.change_variant(
            variant.id,
            name=values.get("variant"),
            attributes=values.get("attributes"),
            weight_grams=values.get("weight_grams"),
            stock_mode=None if variant.pack else values["stock_mode"],
            unit_name=values["unit"].name,
            cost=values.get("cost", ...),
            at=self.at,
        )
        product.set_stock(variant.id, on_hand, at=self.at)
        if "price" in values:
            product.set_price(variant.id, values["price"], at=self.at)
        if "sale" in values:
            product.set_sale(variant.id, values["sale"], at=self.at)
        if "name" in values:
            product.rename(values["name"], at=self.at)
        product.describe(
            category=values.get("category"), description=values.get("description"), at=self.at
        )
        product.set_order_terms(
            lead_days=values.get("lead_days"), min_quantity=values.get("min_quantity"), at=self.at
        )
        if "axes" in values:
            product.set_axes(values["axes"], at=self.at)
        if "images" in values:
            product.set_images(values["images"], at=self.at)
        if "on_sale" in values:
            put_on_sale(product, variant, on_sale=values["on_sale"], at=self.at)
        if "options" in values:
            product.set_option_groups(values["options"], at=self.at)

    def _warn(
        self, number: int, values: Mapping[str, Any], old: Variant | None, new: Variant
    ) -> None:
        """Warn about a row that was applied to the variant ``old``, or created one."""
        was_tracked = old is None or old.track_stock
        mode = None if new.pack else new.stock_mode
        has_stock = bool(values.get("on_hand"))
        # a 0 may mean sold out, unless she has chosen not to count this list
        is_unexplained = self.counting.answer is None and AVAILABILITY not in values
        has_zero = values.get("on_hand") == 0 and is_unexplained
        is_measured = "step" not in values and takes_fractions(values.get("unit", ""))
        if doubt := _price_doubt(values, old):
            self.doubtful_prices.add(number)
            self.warnings.add(doubt, _WARNINGS[doubt], number)
        self._add_warnings(
            number,
            unlikely_cost=_has_unlikely_cost(old, new),
            no_stock=old is None and mode is StockMode.COUNTED and "on_hand" not in values,
            stock_not_tracked=was_tracked and mode is StockMode.MADE_TO_ORDER,
            stock_not_imported=has_stock and mode is StockMode.MADE_TO_ORDER,
            not_counted=was_tracked and mode is StockMode.NOT_COUNTED,
            count_not_imported=(has_stock or has_zero) and mode is StockMode.NOT_COUNTED,
            pack_stock_not_imported=mode is None and (has_stock or "cost" in values),
            sold_whole=is_measured and not new.unit.is_divisible,
        )

    def _add_warnings(self, number: int, **conditions: object) -> None:
        for code in filter(conditions.get, conditions):
            self.warnings.add(code, _WARNINGS[code], number)

    def _validate(self, values: Mapping[str, Any]) -> Product:
        """Validate the row by building a product from it alone. Raises if a value is invalid."""
        draft = ProductDraft(
            name=values["name"],
            category=values.get("category", ""),
            description=values.get("description", ""),
            images=values.get("images", ()),
            variants=[variant_draft(values)],
            axes=[replace(axis, images={}) for axis in values.get("axes", ())],
            option_groups=values.get("options", ()),
            lead_days=values.get("lead_days", 0),
            min_quantity=values.get("min_quantity", 1),
        )
        return Product.create(draft, tenant_id=self.tenant_id, currency=self.currency, at=self.at)


def _price_doubt(values: Mapping[str, Any], old: Variant | None) -> str | None:
    """Return the code of the warning about a row's new price, if it may be a typing error."""
    old_price = old.price.rounded() if old else None
    if values.get("price") in (None, old_price):
        return None

    warning = price_warning(values["price"], old_price)
    if warning is PriceWarning.ZERO and not values.get("on_sale", old is None or old.active):
        return None
    if warning is None and values[LOW_PRICE]:
        warning = PriceWarning.TINY
    return _PRICE_WARNINGS[warning] if warning else None


def _state(product: Product) -> tuple[object, ...]:
    described = (product.name, product.category, product.description, product.images)
    terms = (product.axes, product.lead_days, product.min_quantity, product.option_groups)
    return (*described, *terms, product.active, product.variants)


def _has_unlikely_cost(old: Variant | None, new: Variant) -> bool:
    """Ignore a cost of 0, which marketplaces export for none."""
    if new.cost is None or not new.cost.amount:
        return False
    whole = new.unit.whole_price
    old_cost = whole(old.cost) if old and old.cost else None
    return cost_warning(whole(new.cost), old_cost, whole(new.price)) is not None
