"""A cheap dataclass decorator for values that are created for every job."""

from dataclasses import dataclass, field
from typing import dataclass_transform


@dataclass_transform(kw_only_default=True, frozen_default=True, field_specifiers=(field,))
def record[T](kind: type[T]) -> type[T]:
    """Make a dataclass that is frozen only for the type checker.

    Freezing at run time makes construction several times slower.
    """
    return dataclass(slots=True, kw_only=True, unsafe_hash=True)(kind)
