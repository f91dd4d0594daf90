"""Percentages of money, and the one rounding rule for them."""

from dataclasses import dataclass
from decimal import Decimal

from shared.kernel.errors import Invalid

WHOLE = 10_000
"""100% in basis points."""


class BadPercent(Invalid):
    code = "bad_percent"
    message = "A percentage must be between 0 and 100, with at most two decimals."


@dataclass(frozen=True, slots=True)
class Percent:
    """A percentage from 0 to 100, in hundredths of a percent. Raises `BadPercent`."""

    basis_points: int = 0

    def __post_init__(self) -> None:
        if not 0 <= self.basis_points <= WHOLE:
            raise BadPercent

    @classmethod
    def parse(cls, number: Decimal | float) -> "Percent":
        """Convert a number such as ``12.5``. Raises `BadPercent`."""
        exact = Decimal(str(number))
        if not exact.is_finite() or not 0 <= exact <= 100 or exact != round(exact, 2):
            raise BadPercent
        return cls(int(exact * 100))

    @property
    def number(self) -> float:
        """The percentage as people write it, for display only."""
        return self.basis_points / 100

    def of(self, amount: int) -> int:
        """Return this share of an amount in minor units, rounded half up."""
        return divide_half_up(amount * self.basis_points, WHOLE)

    def base_of(self, gross: int) -> int:
        """Return what is left of ``gross`` without this surcharge, which is rounded half up."""
        return gross - divide_half_up(gross * self.basis_points, WHOLE + self.basis_points)

    def __bool__(self) -> bool:
        return self.basis_points > 0

    def __str__(self) -> str:
        return f"{self.number:g}%"


def divide_half_up(dividend: int, divisor: int) -> int:
    """Divide non-negative integers, rounding a half up."""
    return (2 * dividend + divisor) // (2 * divisor)
