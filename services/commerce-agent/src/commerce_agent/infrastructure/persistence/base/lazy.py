"""Lazily created repositories. A unit of work has about thirty and usually needs one or two."""

from collections.abc import Callable
from functools import cache
from typing import Any, Protocol, cast

from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.infrastructure.persistence.base.visibility import VisibilityFilter
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction


class Unit(Protocol):
    tx: Transaction
    visibility: VisibilityFilter
    stores: dict[str, Any]
    """The stores created so far in this transaction, by attribute name."""


class LazyStore[S]:
    """A descriptor that creates a unit of work's store on first access."""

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


@cache
def store_names(unit: type) -> tuple[str, ...]:
    """Return the names of a unit of work's stores as declared, those of its base classes first."""
    members = {name: each for base in reversed(unit.__mro__) for name, each in vars(base).items()}
    return tuple(name for name, each in members.items() if isinstance(each, LazyStore))


def lazy_store[S](make: Callable[[Unit], S]) -> S:
    """Declare a `LazyStore`. It is typed as the store, so that mypy compares that with its port."""
    return cast(S, LazyStore(make))


def tenant_store[S](kind: Callable[[AsyncConnection, TenantId], S]) -> S:
    """Declare a lazy store over all of the tenant's rows."""
    return lazy_store(lambda unit: kind(unit.tx.connection, unit.tx.tenant_id))


def viewer_store[S](
    kind: Callable[[AsyncConnection, TenantId, VisibilityFilter], S],
) -> S:
    """Declare a lazy store that applies the unit of work's visibility filter."""
    return lazy_store(lambda unit: kind(unit.tx.connection, unit.tx.tenant_id, unit.visibility))
