"""SQL storage for price lists: tables and repository."""

from collections.abc import Collection, Mapping
from typing import Any

from sqlalchemy import (
    CheckConstraint,
    Column,
    Index,
    Integer,
    RowMapping,
    Table,
    Text,
    UniqueConstraint,
    Uuid,
    delete,
    func,
    select,
)
from sqlalchemy.dialects.postgresql import insert as upsert

from commerce_agent.domain.entities.catalogue.errors import VariantNotFound
from commerce_agent.domain.entities.catalogue.price_list import (
    CustomerPrices,
    PriceList,
    PriceListNameTaken,
    PriceListNotFound,
)
from commerce_agent.domain.repositories.price_list_repository import PriceListOverview, SinglePrice
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.ids import CustomerId, PriceListId, VariantId
from commerce_agent.domain.value_objects.pricing import Percent
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.catalogue.values import UNIT_COLUMNS, to_unit
from commerce_agent.infrastructure.persistence.tables import products, variants
from shared.kernel.exact import Exact
from shared.kernel.money import Price
from shared.persistence.mapping import from_row
from shared.persistence.metadata import (
    EXACT,
    belongs_to,
    tenant_table,
    timestamp_column,
)

price_lists = tenant_table(
    "price_lists",
    Column("id", Uuid, primary_key=True),
    Column("name", Text, nullable=False),
    Column("basis_points", Integer, nullable=False),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    UniqueConstraint("tenant_id", "name"),
)

list_prices = tenant_table(
    "price_list_prices",
    Column("price_list_id", Uuid, primary_key=True),
    Column("variant_id", Uuid, primary_key=True),
    Column("price", EXACT, nullable=False),
    belongs_to(
        "price_lists", "price_list_id", ondelete="CASCADE", name="fk_price_list_prices_list"
    ),
    belongs_to("variants", "variant_id", ondelete="CASCADE", name="fk_price_list_prices_variant"),
    CheckConstraint("price >= 0", name="price"),
    Index("ix_price_list_prices_variant", "tenant_id", "variant_id"),
)

list_customers = tenant_table(
    "price_list_customers",
    Column("customer_id", Uuid, primary_key=True),
    Column("price_list_id", Uuid, nullable=False),
    belongs_to(
        "price_lists", "price_list_id", ondelete="CASCADE", name="fk_price_list_customers_list"
    ),
    belongs_to(
        "customers", "customer_id", ondelete="CASCADE", name="fk_price_list_customers_customer"
    ),
    Index("ix_price_list_customers_list", "tenant_id", "price_list_id"),
)
"""The list of each customer who has one."""


def _overwrite(table: Table, column: str) -> Any:
    """Build an insert that changes a column of an existing row, if it differs."""
    new = upsert(table)
    return new.on_conflict_do_update(
        index_elements=list(table.primary_key),
        set_={column: new.excluded[column]},
        where=table.c[column].is_distinct_from(new.excluded[column]),
    )


def _to_row(price_list: PriceList) -> Row:
    basis_points = price_list.percent_off.basis_points
    return {"name": price_list.name, "basis_points": basis_points}


def _to_price_list(row: RowMapping) -> PriceList:
    return from_row(PriceList, row, percent_off=Percent(row["basis_points"]))


class SqlPriceListRepository(OneRowRepository[PriceList]):
    """SQL implementation of `PriceListRepository`."""

    _mapping = AggregateMapping(
        table=price_lists,
        to_row=_to_row,
        from_row=_to_price_list,
        missing=PriceListNotFound,
        refusals={"uq_price_lists_tenant_id_name": PriceListNameTaken},
    )

    async def lock(self, list_id: PriceListId) -> PriceList:
        query = select(price_lists.c.id).where(*self._own(price_lists, id=list_id))
        await self._connection.execute(query.with_for_update(key_share=True))
        return await self.get(list_id)

    async def overviews(self) -> list[PriceListOverview]:
        counts = (
            select(func.count())
            .where(*self._own(table, price_list_id=price_lists.c.id))
            .scalar_subquery()
            .label(name)
            for name, table in (("customers", list_customers), ("prices", list_prices))
        )
        query = select(price_lists, *counts).where(*self._own(price_lists)).order_by("name")
        return [
            from_row(PriceListOverview, row, price_list=_to_price_list(row))
            for row in (await self._connection.execute(query)).mappings()
        ]

    async def single_prices(self, list_id: PriceListId) -> list[SinglePrice]:
        query = (
            select(
                *list_prices.c,
                *variants.c["product_id", "sku", "currency", *UNIT_COLUMNS],
                variants.c.price.label("regular_price"),
                func.trim(products.c.name + " " + variants.c.name).label("name"),
            )
            .select_from(list_prices.join(variants).join(products))
            .where(*self._own(list_prices, price_list_id=list_id))
            .order_by(products.c.name, products.c.id, variants.c.position)
        )
        return [
            from_row(
                SinglePrice,
                row,
                price=Price.of(row["price"], row["currency"]),
                regular_price=Price.of(row["regular_price"], row["currency"]),
                unit=to_unit(row),
            )
            for row in (await self._connection.execute(query)).mappings()
        ]

    async def lock_units(self, variant_ids: Collection[VariantId]) -> dict[VariantId, Unit]:
        query = (
            select(*variants.c["id", *UNIT_COLUMNS])
            .where(*self._own(variants), variants.c.id == func.any(list(variant_ids)))
            .order_by(variants.c.sku)  # the lock order that orders use
            .with_for_update(read=True, key_share=True)
        )
        rows = (await self._connection.execute(query)).mappings()
        units = {row["id"]: to_unit(row) for row in rows}
        if missing := set(variant_ids) - units.keys():
            raise VariantNotFound(variant_id=str(min(missing)))
        return units

    async def set_prices(
        self, list_id: PriceListId, prices: Mapping[VariantId, Exact | None]
    ) -> None:
        key = {"tenant_id": self._tenant_id, "price_list_id": list_id}
        if removed := [each for each, price in prices.items() if price is None]:
            await self._connection.execute(
                delete(list_prices).where(
                    *self._own(list_prices, price_list_id=list_id),
                    list_prices.c.variant_id == func.any(removed),
                )
            )
        rows = [key | {"variant_id": v, "price": p} for v, p in prices.items() if p is not None]
        if rows:
            await self._connection.execute(_overwrite(list_prices, "price"), rows)

    async def of_customer(self, customer_id: CustomerId) -> PriceList | None:
        list_id = select(list_customers.c.price_list_id).where(
            *self._own(list_customers, customer_id=customer_id)
        )
        return await self._first(price_lists.c.id == list_id.scalar_subquery())

    async def assign(self, customer_id: CustomerId, list_id: PriceListId | None) -> None:
        if list_id is None:
            assignment = self._own(list_customers, customer_id=customer_id)
            await self._connection.execute(delete(list_customers).where(*assignment))
            return
        row = {"tenant_id": self._tenant_id, "customer_id": customer_id, "price_list_id": list_id}
        await self._connection.execute(_overwrite(list_customers, "price_list_id"), row)

    async def prices_for(
        self, customer_id: CustomerId, variant_ids: Collection[VariantId]
    ) -> CustomerPrices:
        if (price_list := await self.of_customer(customer_id)) is None:
            return CustomerPrices()
        query = select(*list_prices.c["variant_id", "price"]).where(
            *self._own(list_prices, price_list_id=price_list.id),
            list_prices.c.variant_id == func.any(list(variant_ids)),
        )
        rows = await self._connection.execute(query)
        return CustomerPrices(price_list.percent_off, {row.variant_id: row.price for row in rows})

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None:
        price_list = await self.of_customer(source)
        if price_list is not None and await self.of_customer(target) is None:
            await self.assign(target, price_list.id)

    def _own(self, table: Table, **values: Any) -> list[Any]:
        wanted = {"tenant_id": self._tenant_id} | values
        return [table.c[name] == value for name, value in wanted.items()]
