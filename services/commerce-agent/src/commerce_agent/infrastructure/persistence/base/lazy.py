"""The stores of a unit of work, each made when it is first asked for: most units use one or two of
nearly thirty, and a turn opens five units."""

from collections.abc import Callable
from typing import Any, Generic, Protocol, TypeVar

from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction

S = TypeVar("S")


class Unit(Protocol):
    tx: Transaction
    seen: VisibilityFilter
    stores: dict[str, Any]
    """Those that were asked for in this transaction, by their names."""


class LazyStore(Generic[S]):
    """An attribute of a unit's class."""

    def __init__(self, make: Callable[[Unit], S]) -> None:
        self._make = make

    def __set_name__(self, owner: type, name: str) -> None:
        self._name = name

    def __get__(self, unit: Unit, owner: type | None = None) -> S:
        if self._name not in unit.stores:
            unit.stores[self._name] = self._make(unit)
        store: S = unit.stores[self._name]
        return store

    def __set__(self, unit: Unit, store: S) -> None:
        unit.stores[self._name] = store


def tenant_store(kind: Callable[[AsyncConnection, TenantId], S]) -> LazyStore[S]:
    """A store of all that the tenant has."""
    return LazyStore(lambda unit: kind(unit.tx.connection, unit.tx.tenant_id))


def viewer_store(kind: Callable[[AsyncConnection, TenantId, VisibilityFilter], S]) -> LazyStore[S]:
    """A store of what the unit sees of it."""
    return LazyStore(lambda unit: kind(unit.tx.connection, unit.tx.tenant_id, unit.seen))
