"""Numbers that may have decimals, and their form in fields that were released as integers."""

from collections import Counter
from decimal import ROUND_HALF_UP, Decimal
from typing import TYPE_CHECKING, TypeAlias

Exact: TypeAlias = int | Decimal
"""A number of steps or minor units. It is never a float."""


if TYPE_CHECKING:

    class Tally[K](dict[K, Exact]):
        """A ``Counter`` whose counts may have decimals. Its stubs allow only integers."""

        def __add__(self, other: Tally[K]) -> Tally[K]: ...
        def __sub__(self, other: Tally[K]) -> Tally[K]: ...
        def __or__(self, other: Tally[K]) -> Tally[K]: ...  # type: ignore[override]
        def __and__(self, other: Tally[K]) -> Tally[K]: ...
        def __pos__(self) -> Tally[K]: ...
        def total(self) -> Exact: ...

else:
    Tally = Counter


def exact(number: Exact | float) -> Exact:
    """Return a whole number as an ``int``, and another as a ``Decimal`` without final zeros."""
    if isinstance(number, int):
        return number
    whole = int(number)
    return whole if whole == number else Decimal(str(number)).normalize()


def nearest(number: Exact) -> int:
    """Round to a whole number, and a half away from zero, as PostgreSQL does."""
    return number if isinstance(number, int) else int(number.to_integral_value(ROUND_HALF_UP))


def nearest_count(number: Exact) -> int:
    """Round like `nearest`, but never a positive number to 0, which would mean "none"."""
    return max(nearest(number), 1) if number > 0 else nearest(number)


def rounds_to(number: Exact, whole: Exact | None, *, least: int = 0) -> bool:
    """Check whether a rounded field, which is 0 or at least ``least``, shows a number as ``whole``.

    A program that sends that field back means the number itself: 25 keeps 24.76, and 24 is 24.
    """
    return (max(nearest(number), least) if number else 0) == whole


def with_decimals(number: Exact) -> Decimal | None:
    """Return the number if it is not whole."""
    value = exact(number)
    return None if isinstance(value, int) else value


def json_number(number: Exact) -> int | float:
    """Return a number for JSON. A float keeps its digits, of which there are at most 15."""
    value = exact(number)
    return value if isinstance(value, int) else float(value)
