"""Maps rows and JSON values to dataclasses and back, by field name.

In a row, an enum is stored as its value, and a tuple or frozen set as an array. Any other field
that the driver cannot read and write, such as a value object, is passed by name. Nothing falls back
to a default.

A JSON column takes a dataclass as it is, and stores all its fields.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import fields
from datetime import date, datetime, timedelta
from decimal import Decimal
from enum import Enum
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
    for name, read in _fields_to_read(cls, *given):  # type: ignore[arg-type]
        given[name] = read(row[name]) if read else row[name]
    return cls(**given)


def to_row(
    source: object, table: Table, /, *, but: tuple[str, ...] = (), **given: object
) -> dict[str, Any]:
    """Return ``given`` and, for every other column, the dataclass's field of its name.

    It leaves out ``tenant_id``, ``id``, ``version`` and the columns in ``but``.

    Raises:
        TypeError: a column is not given, and it has no field or its field needs a conversion.
    """
    row = {}
    for name, is_converted in _columns_to_write(type(source), table, but, *given):  # type: ignore[arg-type]
        value = getattr(source, name)
        row[name] = _to_column(value) if is_converted else value
    return row | given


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
def _fields_to_read(cls: type, *given: str) -> list[tuple[str, Callable[[Any], Any] | None]]:
    types = _copyable(cls, [each.name for each in fields(cls) if each.init], given)
    return [
        (name, None if _is_plain(kind) else _adapter(kind).validator.validate_python)
        for name, kind in types.items()
    ]


@cache
def _columns_to_write(
    cls: type, table: Table, but: tuple[str, ...], *given: str
) -> list[tuple[str, bool]]:
    names = [str(column.name) for column in table.c]
    types = _copyable(cls, names, (*_SET_BY_REPOSITORY, *but, *given))
    return [(name, not _is_plain(kind)) for name, kind in types.items()]


def _copyable(cls: type, names: Sequence[str], handled: Sequence[str]) -> dict[str, Any]:
    """Return the type of each field that is not handled."""
    types = get_type_hints(cls)
    rest = [name for name in names if name not in handled]
    if missing := [name for name in rest if name not in types or not _is_copyable(types[name])]:
        raise TypeError(f"{cls.__name__} needs an explicit value for {', '.join(missing)}")
    return {name: types[name] for name in rest}


def _to_column(value: Any) -> Any:
    if isinstance(value, tuple):
        return list(map(_to_column, value))
    if isinstance(value, frozenset):
        return sorted(map(_to_column, value))
    return value.value if isinstance(value, Enum) else value


def _is_copyable(annotation: Any) -> bool:
    if get_origin(annotation) in (Union, tuple, frozenset):
        return all(each is ... or _is_copyable(each) for each in get_args(annotation))
    return _is_plain(annotation) or (isinstance(annotation, type) and issubclass(annotation, Enum))


def _is_plain(annotation: Any) -> bool:
    if isinstance(annotation, NewType):
        return _is_plain(annotation.__supertype__)
    origin = get_origin(annotation)
    if origin in _CONTAINERS:
        return all(map(_is_plain, get_args(annotation)))
    return annotation in _SCALARS or annotation is Any or origin is Literal
