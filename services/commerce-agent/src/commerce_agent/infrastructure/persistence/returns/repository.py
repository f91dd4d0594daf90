"""SQL storage for returns."""

from collections.abc import Mapping
from dataclasses import asdict
from datetime import datetime
from typing import Any, Final
from uuid import UUID

from pydantic import TypeAdapter
from sqlalchemy import ColumnElement, insert, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.order_return import (
    ExchangeTerms,
    Return,
    ReturnAmounts,
    ReturnLine,
    ReturnNotFound,
    ReturnReason,
    ReturnStatus,
    WantedItem,
)
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, ReturnId
from commerce_agent.infrastructure.persistence.base.identity_map import IdentityMap, Row
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.orders.costs import note_report_change
from commerce_agent.infrastructure.persistence.orders.delivery_times import read_delivery_times
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.returns.tables import returns
from shared.kernel.events import DomainEvent
from shared.kernel.exact import exact
from shared.kernel.ids import TenantId
from shared.kernel.json_codec import decode_json
from shared.persistence.database import to_json
from shared.persistence.mapping import from_row, to_row

_WANTED: TypeAdapter[WantedItem | None] = TypeAdapter(WantedItem | None)
_TERMS: Final = TypeAdapter[ExchangeTerms | None](ExchangeTerms | None)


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
        status=order_return.status.value,
        lines=[_line_row(line) for line in order_return.lines],
        photo_ids=list(order_return.photo_ids),
        amounts=_amounts_row(order_return.amounts) if order_return.amounts else None,
        terms=_TERMS.dump_python(order_return.terms, mode="json", exclude_defaults=True),
    )


def _line_row(line: ReturnLine) -> Row:
    """Leave out an empty ``unit`` and ``pack``. Release 0.5.0 fails on the key ``pack``.

    ``order_steps`` stands beside the unit, because release 0.6.0 fails on it inside.
    """
    row: Row = decode_json(to_json(line))
    if order_steps := row["unit"].pop("order_steps"):
        row["order_steps"] = order_steps
    if line.unit == NO_UNIT:
        del row["unit"]
    return row | {"wanted": _WANTED.dump_python(line.wanted, mode="json", exclude_defaults=True)}


def _amounts_row(amounts: ReturnAmounts) -> Row:
    """Leave out an empty ``deducted``, which release 0.3.0 cannot read."""
    return {name: value for name, value in asdict(amounts).items() if value or name != "deducted"}


def to_return(row: Mapping[Any, Any]) -> Return:
    return from_row(
        Return,
        row,
        status=ReturnStatus(row["status"]),
        lines=tuple(_to_line(_with_ids(each)) for each in row["lines"]),
        photo_ids=tuple(row["photo_ids"]),
        amounts=row["amounts"] and ReturnAmounts(**row["amounts"]),
        terms=_TERMS.validate_python(row["terms"]),
    )


def _to_line(row: Row) -> ReturnLine:
    wanted = _WANTED.validate_python(row["wanted"])
    unit = Unit(**row.get("unit", {}), order_steps=row.get("order_steps"))
    row = {"priced_by": "", **row}  # release 0.3.0 did not store it
    return from_row(
        ReturnLine,
        row,
        reason=ReturnReason(row["reason"]),
        wanted=wanted,
        unit=unit,
        quantity=exact(row["quantity"]),
        restocked=exact(row["restocked"]),
    )


def _with_ids(row: Row) -> Row:
    return {name: UUID(value) if name.endswith("_id") else value for name, value in row.items()}
