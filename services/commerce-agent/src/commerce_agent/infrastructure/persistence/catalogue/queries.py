"""SQL read queries for products."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, literal_column, or_, select
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.queries.page import Page, Paging
from commerce_agent.application.queries.product_queries import ProductRow, VariantRow
from commerce_agent.domain.entities.catalogue.errors import ProductNotFound
from commerce_agent.domain.services.imports.updates import UNTIL_OFFERED
from commerce_agent.domain.value_objects.catalogue.axes import Axis
from commerce_agent.domain.value_objects.catalogue.options import OptionGroup
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.catalogue.repository import PRODUCT_COLUMNS
from commerce_agent.infrastructure.persistence.catalogue.sales import select_variants, to_sale
from commerce_agent.infrastructure.persistence.catalogue.sellable import SELLABLE
from commerce_agent.infrastructure.persistence.catalogue.values import (
    pack_unit_sql,
    to_pack,
    to_pack_unit,
    to_quantity_prices,
    to_unit,
)
from commerce_agent.infrastructure.persistence.tables import products, variants
from shared.kernel.exact import exact
from shared.kernel.ids import TenantId
from shared.kernel.money import Price
from shared.persistence.mapping import from_row, from_stored
from shared.persistence.unit_of_work import Transaction


class SqlProductQueries(SqlQueries):
    """SQL implementation of `ProductQueries`. Each call is its own transaction."""

    async def get(self, tenant_id: TenantId, product_id: ProductId) -> ProductRow:
        found = await self.get_many(tenant_id, [product_id])
        if not found:
            raise ProductNotFound
        return found[0]

    async def get_many(
        self, tenant_id: TenantId, product_ids: Sequence[ProductId]
    ) -> tuple[ProductRow, ...]:
        rows = await self._select(tenant_id, products.c.id.in_(product_ids))
        by_id = {row.id: row for row in rows}
        return tuple(by_id[wanted] for wanted in product_ids if wanted in by_id)

    async def has_made_to_order(self, tenant_id: TenantId) -> bool:
        found = select(products.c.id).where(
            products.c.tenant_id == tenant_id, products.c.active, products.c.lead_days > 0
        )
        return (await self._execute(tenant_id, found.limit(1))).first() is not None

    async def has_units_or_uncounted(self, tenant_id: TenantId) -> bool:
        found = select(variants.c.id).where(
            variants.c.tenant_id == tenant_id,
            or_(variants.c.unit != "", variants.c.pack_sku.is_not(None), variants.c.not_counted),
        )
        return (await self._execute(tenant_id, found.limit(1))).first() is not None

    async def list(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        category: str | None = None,
        active: bool | None = None,
        search: str | None = None,
        sold_out: bool = False,
        by_name: bool = False,
    ) -> Page[ProductRow]:
        paging = Paging(limit, cursor, id=UUID)
        where = [_after(paging.after["id"], by_name=by_name)] if paging.after else []
        where += map(_contains, (search or "").replace("\0", "").split())
        if sold_out:
            where.append(_has_variant(variants.c.active, SELLABLE == 0))
        if category is not None:
            where.append(products.c.category == category)
        if active is not None:
            where.append(products.c.active.is_(active))
        rows = await self._select(tenant_id, *where, limit=paging.fetch_limit, by_name=by_name)
        return paging.page(rows, lambda row: [row.id])

    async def _select(
        self,
        tenant_id: TenantId,
        *where: ColumnElement[bool],
        limit: int | None = None,
        by_name: bool = False,
    ) -> Sequence[ProductRow]:
        query = (
            select(*PRODUCT_COLUMNS)
            .where(products.c.tenant_id == tenant_id, *where)
            .order_by(*((products.c.name,) if by_name else ()), products.c.id)
            .limit(limit)
        )
        async with Transaction(self._database, tenant_id) as tx:
            rows = (await tx.connection.execute(query)).mappings().all()
            by_product = await variants_of(tx.connection, tenant_id, [row["id"] for row in rows])
        return [to_product_row(row, by_product[row["id"]]) for row in rows]


def _after(last_id: UUID, *, by_name: bool) -> ColumnElement[bool]:
    if not by_name:
        return products.c.id > last_id
    last = products.alias()
    name = select(last.c.name).where(last.c.id == last_id).scalar_subquery()
    return (products.c.name >= name) & ((products.c.name > name) | (products.c.id > last_id))


def _contains(word: str) -> ColumnElement[bool]:
    def has_word(*columns: ColumnElement[str]) -> ColumnElement[bool]:
        return or_(*(column.icontains(word, autoescape=True) for column in columns))

    return has_word(products.c.name, products.c.category, products.c.variant_words) | _has_variant(
        has_word(variants.c.sku, variants.c.name)
    )


def _has_variant(*where: ColumnElement[bool]) -> ColumnElement[bool]:
    return products.c.id.in_(select(variants.c.product_id).where(*where))


async def variants_of(
    connection: AsyncConnection,
    tenant_id: TenantId,
    product_ids: Sequence[UUID],
    *where: ColumnElement[bool],
) -> Mapping[UUID, Sequence[VariantRow]]:
    """Load the variants of several products, by product id and in display order."""
    found: defaultdict[UUID, list[VariantRow]] = defaultdict(list)
    if product_ids:
        query = (
            select_variants(tenant_id)
            .where(variants.c.product_id.in_(product_ids), *where)
            .add_columns(literal_column(pack_unit_sql("variants"), JSONB).label("pack_unit"))
            .order_by(variants.c.product_id, variants.c.position, variants.c.id)
        )
        for row in (await connection.execute(query)).mappings():
            found[row["product_id"]].append(to_variant_row(row))
    return found


def to_product_row(row: Mapping[Any, Any], sold_as: Sequence[VariantRow]) -> ProductRow:
    """Build a product's read model from its row and variants."""
    return from_row(
        ProductRow,
        row,
        variants=tuple(sold_as),
        option_groups=from_stored(tuple[OptionGroup, ...], row["option_groups"]),
        deposit=DepositRule(**row["deposit"]) if row["deposit"] else None,
        axes=from_stored(tuple[Axis, ...], row["axes"]),
    )


def to_variant_row(row: Mapping[Any, Any]) -> VariantRow:
    """Build a variant's read model from its row, which a search sends as JSON with floats."""
    on_hand = exact(row["on_hand"])
    reserved = exact(row["reserved"])
    until = row["sold_out_until"]
    return from_row(
        VariantRow,
        row,
        price=Price.of(row["price"], row["currency"]),
        on_hand=on_hand,
        reserved=reserved,
        low_stock_at=row["low_stock_at"] and exact(row["low_stock_at"]),
        stock=exact((row["sellable"] or 0) if row["pack_sku"] else on_hand - reserved),
        sold_out_today=row["sellable"] == 0 and not row["track_stock"],
        awaits_list=bool(until) and datetime.fromisoformat(str(until)) == UNTIL_OFFERED,
        customer=None,
        quantity_prices=to_quantity_prices(row),
        sale=to_sale(row),
        unit=to_unit(row),
        pack=to_pack(row),
        pack_unit=to_pack_unit(row.get("pack_unit")),
    )
