"""SQL queries on stock levels and their history."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from sqlalchemy import case, func, select

from commerce_agent.application.queries.page import Page
from commerce_agent.application.queries.stock_queries import (
    StockLevel,
    StockMovement,
    UnexplainedCount,
)
from commerce_agent.domain.value_objects.catalogue.stock import Shelf, StockMode
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.catalogue.low_stock import IS_LOW
from commerce_agent.infrastructure.persistence.catalogue.sellable import SELLABLE
from commerce_agent.infrastructure.persistence.catalogue.shelves import read_shelves
from commerce_agent.infrastructure.persistence.catalogue.stock import AVAILABLE
from commerce_agent.infrastructure.persistence.catalogue.stock_losses import (
    LOST_UNITS,
    UNEXPLAINED_UNITS,
)
from commerce_agent.infrastructure.persistence.catalogue.values import UNIT_COLUMNS, to_unit
from commerce_agent.infrastructure.persistence.orders.tables import (
    MOVEMENT,
    orders,
    stock_movements,
)
from commerce_agent.infrastructure.persistence.tables import products, variants
from shared.kernel.ids import TenantId
from shared.kernel.money import Price
from shared.persistence.mapping import from_row
from shared.persistence.unit_of_work import Transaction

_LEVELS = select(
    *variants.c["product_id", "sku", "track_stock", "on_hand", "reserved", "low_stock_at"],
    *variants.c["cost", "currency", "not_counted", *UNIT_COLUMNS],
    products.c.name.label("product_name"),
    variants.c.id.label("variant_id"),
    variants.c.name.label("variant_name"),
    case((variants.c.track_stock, SELLABLE), else_=AVAILABLE).label("available"),
    func.coalesce(IS_LOW, False).label("is_low"),
).join_from(variants, products)


def _running_total(change: Any) -> Any:
    moves = stock_movements.c
    return func.sum(change).over(
        partition_by=moves.variant_id, order_by=(moves.created_at, moves.id)
    )


_MOVEMENTS = select(
    *MOVEMENT,
    *variants.c["sku", "currency", *UNIT_COLUMNS],
    variants.c.name.label("variant_name"),
    func.coalesce(*stock_movements.c["order_id", "corrected_for"]).label("for_order"),
    _running_total(MOVEMENT.on_hand).label("on_hand_after"),
    _running_total(MOVEMENT.on_hand - MOVEMENT.reserved).label("available_after"),
).join_from(variants, stock_movements)


class SqlStockQueries(SqlQueries):
    """Read-only queries on stock. Costs are ``None`` without ``with_costs``."""

    async def levels(
        self,
        tenant_id: TenantId,
        *,
        product_id: ProductId | None = None,
        low: bool = False,
        with_costs: bool = False,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[StockLevel]:
        """List variants by SKU. Only those on sale can be low. Raises `BadCursor`, `BadLimit`."""
        query = _LEVELS.where(variants.c.tenant_id == tenant_id)
        if product_id is not None:
            query = query.where(variants.c.product_id == product_id)
        if low:
            query = query.where(IS_LOW)
        query = query.params(tenant=tenant_id)
        page = await self._select_page(tenant_id, query, limit, cursor, sku=variants.c.sku)
        return page.map(
            lambda row: from_row(
                StockLevel,
                row,
                stock_mode=StockMode.of(
                    track_stock=row["track_stock"], not_counted=row["not_counted"]
                ),
                unit=to_unit(row),
                cost=_cost(row) if with_costs else None,
            )
        )

    async def shelves(
        self, tenant_id: TenantId, product_ids: Collection[ProductId]
    ) -> Mapping[VariantId, Shelf]:
        """Return the units in the shop for each variant of these products."""
        async with Transaction(self._database, tenant_id) as tx:
            return await read_shelves(tx.connection, tenant_id, product_ids)

    async def history(
        self,
        tenant_id: TenantId,
        product_id: ProductId,
        *,
        variant_id: VariantId | None = None,
        with_costs: bool = False,
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[StockMovement]:
        """List a product's movements, newest first. Raises `BadCursor`, `BadLimit`."""
        wanted = [variants.c.tenant_id == tenant_id, variants.c.product_id == product_id]
        if variant_id is not None:
            wanted.append(variants.c.id == variant_id)
        moves = _MOVEMENTS.where(*wanted).subquery()
        number = select(orders.c.number).filter_by(tenant_id=tenant_id, id=moves.c.for_order)
        query = select(moves, number.scalar_subquery().label("order_number"))
        for name, units in (("lost", LOST_UNITS), ("unexplained", UNEXPLAINED_UNITS)):
            own = select(units).select_from(stock_movements)
            own = own.filter_by(tenant_id=tenant_id, id=moves.c.id)
            query = query.add_columns(own.scalar_subquery().label(name))
        key = {"at": moves.c.created_at.desc(), "id": moves.c.id.desc()}
        page = await self._select_page(tenant_id, query, limit, cursor, **key)
        return page.map(
            lambda row: from_row(
                StockMovement,
                row,
                order_id=row["for_order"],
                is_undo=row["undoes"] is not None,
                unit=to_unit(row),
                cost=_cost(row) if with_costs else None,
            )
        )

    async def unexplained_counts(
        self, tenant_id: TenantId, skus: Collection[str]
    ) -> Sequence[UnexplainedCount]:
        """List each variant's latest movement, if it is a count that could change the profit."""
        moves = stock_movements.alias().c
        latest = (
            select(moves.id)
            .where(moves.tenant_id == tenant_id, moves.variant_id == variants.c.id)
            .order_by(moves.created_at.desc(), moves.id.desc())
            .limit(1)
        )
        query = (
            select(
                stock_movements.c.id,
                products.c.name.label("product_name"),
                variants.c.name.label("variant_name"),
                UNEXPLAINED_UNITS.label("units"),
                *variants.c[UNIT_COLUMNS],
            )
            .join_from(variants, products)
            .join_from(variants, stock_movements)
            .where(variants.c.tenant_id == tenant_id, variants.c.sku.in_(skus), variants.c.cost > 0)
            .where(stock_movements.c.id == latest.scalar_subquery())
            .order_by(variants.c.sku)
        )
        rows = await self._execute(tenant_id, query)
        return [
            from_row(UnexplainedCount, row, unit=to_unit(row))
            for row in rows.mappings()
            if row["units"]
        ]


def _cost(row: Mapping[Any, Any]) -> Price | None:
    return None if row["cost"] is None else Price.of(row["cost"], row["currency"])
