"""Values that are made for every job, and so have to be cheap."""

from dataclasses import dataclass, field
from typing import TypeVar, dataclass_transform

T = TypeVar("T")


@dataclass_transform(kw_only_default=True, frozen_default=True, field_specifiers=(field,))
def record(kind: type[T]) -> type[T]:
    """A dataclass that is frozen for the type checker alone: to freeze fields at run time makes
    each cost several times as much, which was a twentieth of gateway and worker."""
    return dataclass(slots=True, kw_only=True, unsafe_hash=True)(kind)
