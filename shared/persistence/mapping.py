"""Maps rows and JSON values to dataclasses and back, by field name.

In a row, only a field that the driver reads and writes as it is gets copied. Any other, such as an
enum, a tuple or a value object, is passed by name. Nothing falls back to a default.

A JSON column takes a dataclass as it is, and stores all its fields.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import fields
from datetime import date, datetime, timedelta
from decimal import Decimal
from functools import cache
from types import NoneType, UnionType
from typing import (
    Any,
    Final,
    Literal,
    NewType,
    TypeForm,
    Union,
    get_args,
    get_origin,
    get_type_hints,
)
from uuid import UUID

from pydantic import TypeAdapter
from sqlalchemy import Table

_SCALARS: Final = {str, bytes, bool, int, float, Decimal, UUID, date, datetime, timedelta, NoneType}
_CONTAINERS: Final = {Union, UnionType, list, dict, Sequence, Mapping}
_SET_BY_REPOSITORY: Final = ("tenant_id", "id", "version")
_adapter: Callable[[Any], TypeAdapter[Any]] = cache(TypeAdapter)


def from_row[T](cls: type[T], row: Mapping[Any, Any], /, **given: object) -> T:
    """Build a dataclass from ``given`` and, for every other field, the column of its name.

    Raises:
        KeyError: the row has no column for a field that is not given.
        TypeError: a field that needs a conversion is not given.
    """
    return cls(**{name: row[name] for name in _fields_to_read(cls, *given)}, **given)  # type: ignore[arg-type]


def to_row(
    source: object, table: Table, /, *, but: tuple[str, ...] = (), **given: object
) -> dict[str, Any]:
    """Return ``given`` and, for every other column, the dataclass's field of its name.

    It leaves out ``tenant_id``, ``id``, ``version`` and the columns in ``but``.

    Raises:
        TypeError: a column is not given, and it has no field or its field needs a conversion.
    """
    names = _columns_to_write(type(source), table, but, *given)  # type: ignore[arg-type]
    return {name: getattr(source, name) for name in names} | given


def from_stored[T](kind: TypeForm[T], stored: object) -> T:
    """Build a value from a JSON column. A missing key gives its field's default."""
    value: T = _adapter(kind).validate_python(stored)
    return value


def to_stored[T](kind: TypeForm[T], value: T, *, with_defaults: bool = False) -> Any:
    """Return JSON values, without the fields that have their default. A decimal becomes text."""
    return _adapter(kind).dump_python(
        value, mode="json", exclude_defaults=not with_defaults, warnings=False
    )


@cache
def _fields_to_read(cls: type, *given: str) -> tuple[str, ...]:
    return _copyable(cls, [each.name for each in fields(cls) if each.init], given)


@cache
def _columns_to_write(
    cls: type, table: Table, but: tuple[str, ...], *given: str
) -> tuple[str, ...]:
    names = [str(column.name) for column in table.c]
    return _copyable(cls, names, (*_SET_BY_REPOSITORY, *but, *given))


def _copyable(cls: type, names: Sequence[str], handled: Sequence[str]) -> tuple[str, ...]:
    types = get_type_hints(cls)
    rest = tuple(name for name in names if name not in handled)
    if missing := [name for name in rest if name not in types or not _is_plain(types[name])]:
        raise TypeError(f"{cls.__name__} needs an explicit value for {', '.join(missing)}")
    return rest


def _is_plain(annotation: Any) -> bool:
    if isinstance(annotation, NewType):
        return _is_plain(annotation.__supertype__)
    origin = get_origin(annotation)
    if origin in _CONTAINERS:
        return all(map(_is_plain, get_args(annotation)))
    return annotation in _SCALARS or annotation is Any or origin is Literal
