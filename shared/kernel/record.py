"""Ways to declare a frozen dataclass."""

from dataclasses import dataclass, field
from typing import dataclass_transform


@dataclass_transform(kw_only_default=True, frozen_default=True, field_specifiers=(field,))
def record[T](kind: type[T]) -> type[T]:
    """Make a dataclass that is frozen only for the type checker.

    It suits values that every job creates: freezing makes construction several times slower.
    """
    return dataclass(slots=True, kw_only=True, unsafe_hash=True)(kind)


@dataclass_transform(kw_only_default=True, frozen_default=True, field_specifiers=(field,))
class Frozen:
    """The root of a family of classes, each of which is a frozen, keyword-only dataclass."""

    def __init_subclass__(cls) -> None:
        dataclass(frozen=True, kw_only=True)(cls)
