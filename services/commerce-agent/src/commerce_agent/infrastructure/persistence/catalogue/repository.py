"""SQL repository for products and their variants."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime
from decimal import Decimal
from typing import Any, NoReturn
from uuid import UUID

from sqlalchemy import TextClause, func, select, text, union
from sqlalchemy.exc import IntegrityError
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.activity.step import Step
from commerce_agent.domain.entities.catalogue.errors import (
    ProductNotFound,
    SkuTaken,
    StockBelowReserved,
)
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.events.product_events import ProductDeleted
from commerce_agent.domain.services.catalogue.variant_steps import variant_steps
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.value_objects.catalogue.axes import Axis
from commerce_agent.domain.value_objects.catalogue.options import OptionGroup
from commerce_agent.domain.value_objects.catalogue.prices import PricesAt
from commerce_agent.domain.value_objects.catalogue.stock import MovementKind, StockCause, StockMode
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.infrastructure.persistence.base.bulk import (
    insert_many,
    recordset,
    rows_statement,
)
from commerce_agent.infrastructure.persistence.base.identity_map import (
    IdentityMap,
    Row,
    violated_constraint,
)
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.catalogue.cost_changes import (
    CostSource,
    record_cost_changes,
)
from commerce_agent.infrastructure.persistence.catalogue.deletion import delete_unused, lock_ordered
from commerce_agent.infrastructure.persistence.catalogue.earlier_prices import (
    read_earlier_prices,
    record_earlier_prices,
    replace_earlier_price,
)
from commerce_agent.infrastructure.persistence.catalogue.low_stock import low_stock_events
from commerce_agent.infrastructure.persistence.catalogue.movements import (
    record_stock_adjustments,
)
from commerce_agent.infrastructure.persistence.catalogue.sales import (
    sale_columns,
    select_variants,
    to_sale,
    write_sales,
)
from commerce_agent.infrastructure.persistence.catalogue.values import (
    quantity_price_rows,
    to_pack,
    to_quantity_prices,
    to_unit,
    unit_columns,
)
from commerce_agent.infrastructure.persistence.tables import products, variants
from shared.kernel.events import DomainEvent
from shared.kernel.exact import Exact, Tally
from shared.kernel.ids import TenantId
from shared.kernel.money import Price
from shared.persistence.mapping import from_row, from_stored, to_row

PRODUCT_COLUMNS = [
    column for column in products.c if column.name not in ("search", "variant_words")
]
"""All product columns except those that only search reads."""


_DISABLE_PLAN_CACHE = text("SET LOCAL plan_cache_mode = force_custom_plan")
_ENABLE_PLAN_CACHE = text("SET LOCAL plan_cache_mode = auto")
"""Imports often start with an empty catalogue.

A plan cached at that point would scan all the rows imported since, once for every few rows.
"""
_PRODUCT_FIELDS = (
    "name",
    "category",
    "description",
    "active",
    "images",
    "option_groups",
    "deposit",
    "axes",
    "lead_days",
    "min_quantity",
    "variant_words",
)
_NOT_EDITED_WITH_VARIANT = ("product_id", "position", "sku", "reserved")
"""These are written on insertion, and later only by a rearrangement or by orders."""
_VARIANT_FIELDS = tuple(
    str(column.name)
    for column in variants.c
    if column.name not in ("tenant_id", "id", "on_hand", *_NOT_EDITED_WITH_VARIANT)
    and column.name not in sale_columns(None)
)
"""The columns that an edit overwrites. Stock changes by a difference, a sale by `write_sales`."""
_RAISE_VERSION, _UPDATE_PRODUCTS = (
    rows_statement(
        f"""
        UPDATE products p SET {"".join(f"{name} = r.{name}, " for name in columns)}
            version = r.version + 1, updated_at = platform_now()
        FROM {recordset(products, ("id", "version", *columns))}
        WHERE p.tenant_id = :tenant AND p.id = r.id AND p.version = r.version
        """  # noqa: S608 - our own columns
    )
    for columns in ((), _PRODUCT_FIELDS)
)
"""Writing text columns rebuilds the search vector, so they are written only when changed."""
_EDITS = ", ".join(
    # Orders and undos change the average cost without a version bump.
    f"{name} = CASE WHEN r.sets_cost THEN r.{name} ELSE v.{name} END"
    if name == "cost"
    else f"{name} = r.{name}"
    for name in _VARIANT_FIELDS
)
_EXTRA_COLUMNS = {"counted": "numeric", "found": "numeric", "sets_cost": "boolean"}
_WRITE_VARIANTS = rows_statement(
    f"""
    UPDATE variants v SET {_EDITS}, on_hand = trim_scale(v.on_hand + r.found)
    FROM {recordset(variants, ("id", *_VARIANT_FIELDS), **_EXTRA_COLUMNS)}
    WHERE v.tenant_id = :tenant AND v.id = r.id
      AND (r.found = 0 OR v.on_hand = r.counted AND v.reserved <= r.counted + r.found)
      AND (r.pack_sku IS NULL OR v.reserved = v.on_hand + r.found)
    RETURNING v.id
    """  # noqa: S608 - our own columns
)
_REARRANGE_VARIANTS = text("""
    WITH removed AS (
        DELETE FROM variants WHERE tenant_id = :tenant AND product_id = :product AND id <> ALL(:ids)
    )
    UPDATE variants SET position = array_position(CAST(:ids AS uuid[]), id) - 1
    WHERE tenant_id = :tenant AND id = ANY(:ids)
""")


class SqlProductRepository(TenantStore):
    """SQL repository for one tenant's catalogue, inside a transaction.

    ``variants.reserved`` is read here and written by orders alone.
    """

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        self._identity_map: IdentityMap[Product] = IdentityMap(_to_row)
        self._stock_cause = StockCause()
        self._deletions: list[DomainEvent] = []
        self._steps: list[Step] = []

    async def get(self, product_id: ProductId) -> Product:
        product = await self.find(product_id)
        if product is None:
            raise ProductNotFound
        return product

    async def find(self, product_id: ProductId) -> Product | None:
        known = self._identity_map.find(product_id)
        if known is not None:
            return known
        query = select(*PRODUCT_COLUMNS).where(
            products.c.tenant_id == self._tenant_id, products.c.id == product_id
        )
        row = (await self._connection.execute(query)).mappings().one_or_none()
        if row is None:
            return None
        variant_query = (
            select_variants(self._tenant_id)
            .where(variants.c.product_id == product_id)
            .order_by(variants.c.position, variants.c.id)
        )
        rows = (await self._connection.execute(variant_query)).mappings().all()
        return self._identity_map.load(_to_product(row, rows))

    async def find_listed(
        self, *, skus: Iterable[str], names: Iterable[str], lock: bool
    ) -> tuple[Product, ...]:
        wanted = union(
            select(variants.c.product_id).where(
                variants.c.tenant_id == self._tenant_id, variants.c.sku == func.any(list(skus))
            ),
            select(products.c.id).where(
                products.c.tenant_id == self._tenant_id, products.c.name == func.any(list(names))
            ),
        )
        await self._connection.execute(_DISABLE_PLAN_CACHE)
        ids = (await self._connection.execute(wanted)).scalars().all()
        found = await self.find_many(ids, lock=lock) if ids else ()
        await self._connection.execute(_ENABLE_PLAN_CACHE)
        return found

    async def find_many(self, ids: Sequence[UUID], *, lock: bool) -> tuple[Product, ...]:
        listed = (
            select(*PRODUCT_COLUMNS)
            .where(products.c.tenant_id == self._tenant_id, products.c.id == func.any(ids))
            .order_by(products.c.id)
        )
        variant_query = (
            select_variants(self._tenant_id)
            .where(variants.c.product_id == func.any(ids))
            .order_by(variants.c.sku)  # the lock order that orders use
        )
        if lock:
            # A second write to a variant checks this key, which a stronger lock would block.
            listed = listed.with_for_update(key_share=True)
            variant_query = variant_query.with_for_update()
        rows = (await self._connection.execute(listed)).mappings().all()
        found: dict[ProductId, list[Mapping[Any, Any]]] = {row["id"]: [] for row in rows}
        for variant in (await self._connection.execute(variant_query)).mappings():
            found[variant["product_id"]].append(variant)
        return tuple(
            self._identity_map.load(
                _to_product(row, sorted(found[row["id"]], key=lambda v: (v["position"], v["id"])))
            )
            for row in rows
        )

    async def has_counted_stock(self) -> bool:
        counted = select(variants.c.id).filter_by(tenant_id=self._tenant_id, track_stock=True)
        query = counted.where(variants.c.on_hand > 0).limit(1)
        return await self._connection.scalar(query) is not None

    async def ids_with_stock_mode(self, mode: StockMode) -> Sequence[ProductId]:
        query = select(variants.c.product_id).filter_by(
            tenant_id=self._tenant_id, track_stock=mode is StockMode.COUNTED
        )
        if mode is not StockMode.COUNTED:
            query = query.filter_by(not_counted=mode is StockMode.NOT_COUNTED)
        return (await self._connection.scalars(query.distinct())).all()

    async def taken_skus(self, skus: Iterable[str]) -> frozenset[str]:
        query = select(variants.c.sku).where(
            variants.c.tenant_id == self._tenant_id, variants.c.sku == func.any(list(skus))
        )
        return frozenset((await self._connection.execute(query)).scalars())

    def add(self, product: Product) -> None:
        self._identity_map.add(product)

    async def replace_earlier_price(
        self, variant_id: VariantId, wrong: Decimal, price: Decimal, *, since: datetime
    ) -> None:
        key = (self._connection, self._tenant_id, variant_id)
        await replace_earlier_price(*key, wrong, price, since)

    async def earlier_prices(
        self, variant_ids: Collection[VariantId], at: datetime
    ) -> Mapping[VariantId, PricesAt]:
        return await read_earlier_prices(self._connection, self._tenant_id, variant_ids, at)

    async def ordered_variants(self, product: Product) -> frozenset[VariantId]:
        return frozenset(await lock_ordered(self._connection, self._tenant_id, [product.id]))

    async def delete_unused(
        self, products: Sequence[Product], *, at: datetime
    ) -> tuple[Product, ...]:
        ids = await delete_unused(self._connection, self._tenant_id, [each.id for each in products])
        deleted = tuple(each for each in products if each.id in ids)
        for product in deleted:
            self._identity_map.forget(product)
            self._deletions.append(
                ProductDeleted(tenant_id=self._tenant_id, occurred_at=at, product_id=product.id)
            )
        return deleted

    def explain_stock(self, cause: StockCause) -> None:
        self._stock_cause = cause

    def pull_steps(self) -> list[Step]:
        steps = self._steps
        self._steps = []
        return steps

    async def flush(self) -> list[DomainEvent]:
        created = self._identity_map.new()
        await self._insert(created)
        await self._record_stock([(product, ()) for product in created])
        changed = list(self._identity_map.changed())
        only_variants = [
            product for product, changes, _ in changed if changes.keys() == {"variants"}
        ]
        await self._write(_RAISE_VERSION, only_variants)
        await self._write(
            _UPDATE_PRODUCTS, [p for p, changes, _ in changed if changes.keys() != {"variants"}]
        )
        added = []
        counted = []
        for product, _, before in changed:
            known = {variant.id: variant for variant in before["variants"]}
            ids = [variant.id for variant in product.variants]
            if ids[: len(known)] != list(known):
                await self._run(_REARRANGE_VARIANTS, product=product.id, ids=ids)
            for position, variant in enumerate(product.variants):
                old = known.get(variant.id)
                if old is None:
                    added.append(self._variant_row(product, position, variant))
                elif old != variant:
                    counted.append((old, variant))
        await self._insert_variants(added)
        await self._write_variants(counted)
        saved = [(product, before["variants"]) for product, _, before in changed]
        movement_ids, cost_ids = await self._record_stock(saved)
        self._steps += variant_steps(counted, self._stock_cause, movement_ids, cost_ids)
        found = {new.id: new.on_hand - old.on_hand for old, new in counted}
        low = await low_stock_events(self._connection, self._tenant_id, found)
        deletions = self._deletions
        self._deletions = []
        return self._identity_map.settle() + deletions + low

    async def _insert(self, new: Sequence[Product]) -> None:
        await insert_many(
            self._connection,
            products,
            [{"tenant_id": self._tenant_id} | _product_row(product) for product in new],
        )
        await self._insert_variants(
            [
                self._variant_row(product, position, variant)
                for product in new
                for position, variant in enumerate(product.variants)
            ]
        )

    async def _write(self, statement: TextClause, changed: Sequence[Product]) -> None:
        if not changed:
            return
        rows = [_product_row(product) for product in changed]
        written = await self._run(statement, rows=rows)
        if written.rowcount != len(rows):
            raise VersionConflict
        for product in changed:
            product.version += 1

    async def _insert_variants(self, rows: Sequence[Row]) -> None:
        try:
            await insert_many(self._connection, variants, rows)
        except IntegrityError as error:
            if violated_constraint(error) == "uq_variants_tenant_id_sku":
                raise SkuTaken([row["sku"] for row in rows]) from error
            raise

    async def _write_variants(self, changed: Sequence[tuple[Variant, Variant]]) -> None:
        """Update variants. Orders change stock without a version bump, so reject stale counts."""
        if not changed:
            return
        found = {new.id: new.on_hand - old.on_hand for old, new in changed}
        rows = [
            {"id": new.id, "counted": old.on_hand, "found": found[new.id], **_variant_columns(new)}
            | {"sets_cost": _cost(old) != _cost(new) or old.unit != new.unit}
            for old, new in changed
        ]
        written = set((await self._run(_WRITE_VARIANTS, rows=rows)).scalars())
        for old, new in changed:
            if new.id not in written:
                await self._raise_stock_conflict(old, new)
        await record_earlier_prices(self._connection, self._tenant_id, changed)
        await write_sales(self._connection, self._tenant_id, changed)

    async def _record_stock(
        self, saved: Sequence[tuple[Product, Sequence[Variant]]]
    ) -> tuple[dict[VariantId, UUID], dict[VariantId, UUID]]:
        """Record the movements and set costs of products, and return the ids of both.

        Each product is given with its earlier variants.
        """
        found: Tally[VariantId] = Tally()
        repacked: Tally[VariantId] = Tally()
        costs = {}
        for product, earlier in saved:
            had = Tally({variant.id: variant.on_hand for variant in earlier})
            old_costs = {variant.id: _cost(variant) for variant in earlier}
            moved = product.pull_repacked()
            for variant in product.variants:
                repacked[variant.id] = moved[variant.id]
                found[variant.id] = variant.on_hand - had[variant.id] - moved[variant.id]
                if old_costs.get(variant.id, _cost(variant)) != _cost(variant):
                    costs[variant.id] = (old_costs[variant.id], _cost(variant))

        store = (self._connection, self._tenant_id)
        is_delivery = self._stock_cause.kind is MovementKind.RECEIVED
        cost_ids = await record_cost_changes(*store, {} if is_delivery else costs, CostSource.SET)
        movement_ids = await record_stock_adjustments(*store, found, self._stock_cause)
        await record_cost_changes(*store, costs if is_delivery else {}, CostSource.AVERAGE)
        await record_stock_adjustments(*store, repacked, StockCause(MovementKind.REPACKED))
        return movement_ids, cost_ids

    async def _raise_stock_conflict(self, old: Variant, new: Variant) -> NoReturn:
        condition = (variants.c.tenant_id == self._tenant_id) & (variants.c.id == new.id)
        on_hand = await self._connection.scalar(select(variants.c.on_hand).where(condition))
        if on_hand == old.on_hand and new.pack is None:
            raise StockBelowReserved(sku=new.sku, wanted=new.on_hand)
        raise VersionConflict

    def _variant_row(self, product: Product, position: int, variant: Variant) -> Row:
        return {
            "tenant_id": self._tenant_id,
            "id": variant.id,
            "product_id": product.id,
            "position": position,
            "sku": variant.sku,
            "reserved": variant.reserved,
        } | _variant_columns(variant)


def _cost(variant: Variant) -> Exact | None:
    return None if variant.cost is None else variant.cost.amount


def _variant_columns(variant: Variant) -> Row:
    """The columns that the catalogue may change."""
    return to_row(
        variant,
        variants,
        but=_NOT_EDITED_WITH_VARIANT,
        currency=variant.price.currency,
        attributes=dict(variant.attributes),
        price=variant.price.amount,
        cost=_cost(variant),
        quantity_prices=quantity_price_rows(variant.quantity_prices),
        **sale_columns(variant.sale),
        **unit_columns(variant.unit, variant.pack),
    )


def _product_row(product: Product) -> Row:
    row = {"id": product.id, "version": product.version} | _to_row(product)
    del row["variants"]
    return row


def _to_row(product: Product) -> Row:
    return to_row(
        product,
        products,
        but=("search", "has_photo", "created_at", "updated_at"),
        option_groups=product.option_groups,
        deposit=product.deposit or {},
        axes=product.axes,
        variants=product.variants,
        variant_words=_variant_words(product),
    )


def _variant_words(product: Product) -> str:
    """Return the names and attribute values of the active variants for search, one on a line.

    They are saved with the product, whose version rises with each change to a variant.
    """
    active = (variant for variant in product.variants if variant.active)
    texts = (text for variant in active for text in (variant.name, *variant.attributes.values()))
    return "\n".join(sorted(set(texts) - {""}))


def _to_product(row: Mapping[Any, Any], variant_rows: Sequence[Mapping[Any, Any]]) -> Product:
    return from_row(
        Product,
        row,
        variants=tuple(_to_variant(variant) for variant in variant_rows),
        option_groups=from_stored(tuple[OptionGroup, ...], row["option_groups"]),
        deposit=DepositRule(**row["deposit"]) if row["deposit"] else None,
        axes=from_stored(tuple[Axis, ...], row["axes"]),
    )


def _to_variant(row: Mapping[Any, Any]) -> Variant:
    return from_row(
        Variant,
        row,
        price=Price.of(row["price"], row["currency"]),
        cost=None if row["cost"] is None else Price.of(row["cost"], row["currency"]),
        quantity_prices=to_quantity_prices(row),
        sale=to_sale(row),
        unit=to_unit(row),
        pack=to_pack(row),
        sold_out_until=row["sold_out_until"]
        if row["sellable"] == 0 and not row["track_stock"]
        else None,
        base_stock=0,
    )
