"""SQL storage for returns."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from sqlalchemy import ColumnElement, insert, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.order_return import (
    ExchangeTerms,
    Return,
    ReturnAmounts,
    ReturnLine,
    ReturnNotFound,
)
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, ReturnId
from commerce_agent.infrastructure.persistence.base.identity_map import IdentityMap, Row
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.orders.costs import note_report_change
from commerce_agent.infrastructure.persistence.orders.delivery_times import read_delivery_times
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.returns.tables import returns
from shared.kernel.events import DomainEvent
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row, from_stored, to_row, to_stored


class SqlReturnRepository(TenantStore):
    """SQL repository for one tenant's returns, inside a transaction."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        self._identity_map: IdentityMap[Return] = IdentityMap(_to_row)

    async def order_of(self, return_id: ReturnId) -> OrderId:
        for each in await self._read(returns.c.id == return_id):
            return each.order_id
        raise ReturnNotFound

    async def get(self, return_id: ReturnId) -> Return:
        for each in await self._read(returns.c.id == return_id):
            return self._identity_map.load(each)
        raise ReturnNotFound

    async def of_order(self, order_id: OrderId) -> list[Return]:
        return list(map(self._identity_map.load, await self._read(returns.c.order_id == order_id)))

    async def of_customer(self, customer_id: CustomerId) -> list[Return]:
        ids = select(orders.c.id).filter_by(tenant_id=self._tenant_id, customer_id=customer_id)
        return await self._read(returns.c.order_id.in_(ids))

    async def delivered_at(self, order_id: OrderId) -> datetime | None:
        times = await read_delivery_times(self._connection, self._tenant_id, order_id)
        return max(times, default=None)

    def add(self, order_return: Return) -> None:
        self._identity_map.add(order_return)

    async def flush(self) -> list[DomainEvent]:
        for each in self._identity_map.new():
            row = _to_row(each) | {"tenant_id": self._tenant_id, "id": each.id}
            await self._connection.execute(insert(returns).values(row))
        for each, changes, _ in self._identity_map.changed():
            await self._write_changes(returns, each, changes)
            if "received_at" in changes and each.received_at is None:  # the trigger skips this
                await note_report_change(self._connection, self._tenant_id, each.order_id)
        return self._identity_map.settle()

    async def _read(self, where: ColumnElement[bool]) -> list[Return]:
        query = select(returns).where(returns.c.tenant_id == self._tenant_id, where)
        rows = await self._connection.execute(query.order_by(returns.c.created_at, returns.c.id))
        return [to_return(row) for row in rows.mappings()]


def _to_row(order_return: Return) -> Row:
    return to_row(
        order_return,
        returns,
        lines=order_return.lines,
        amounts=order_return.amounts,
        terms=to_stored(ExchangeTerms | None, order_return.terms),
    )


def to_return(row: Mapping[Any, Any]) -> Return:
    return from_row(
        Return,
        row,
        lines=from_stored(tuple[ReturnLine, ...], row["lines"]),
        amounts=row["amounts"] and ReturnAmounts(**row["amounts"]),
        terms=from_stored(ExchangeTerms | None, row["terms"]),
    )
