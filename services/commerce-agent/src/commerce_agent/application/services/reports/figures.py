"""The types that all reports share: amounts, rankings and series.

The rows are in the ``*_rows`` modules. A field's ``description`` there defines its figure, and is
shown in OpenAPI.
"""

from collections import Counter
from dataclasses import dataclass
from decimal import Decimal
from typing import Final, Self, TypeAlias

from commerce_agent.domain.services.text.money_format import in_major_units
from commerce_agent.domain.value_objects.reports.period import Period
from shared.kernel.money import Money

Sums: TypeAlias = Counter[tuple[str, str]]
"""Values by metric and key."""


@dataclass(frozen=True, slots=True)
class Amount:
    """Minor units of a currency. Revenue is negative on a day with more refunds than sales."""

    amount: int
    currency: str

    @property
    def in_major_units(self) -> Decimal:
        size = Decimal(in_major_units(Money(abs(self.amount), self.currency)))
        return -size if self.amount < 0 else size


@dataclass(frozen=True, slots=True)
class Dollars:
    """An exact cost in US dollars."""

    amount: Decimal
    currency: str = "USD"

    @classmethod
    def of_nanos(cls, nanos: int) -> Self:
        return cls(Decimal(f"{Decimal(nanos).scaleb(-9).normalize():f}"))


@dataclass(frozen=True, slots=True, kw_only=True)
class Ranking[Row]:
    """A report that lists the largest entries of a period."""

    period: Period
    rows: tuple[Row, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Series[Row](Ranking[Row]):
    """A report with a row for each day, week or month, and one for the whole period."""

    total: Row


ZERO: Final = Amount(0, "")
"""The default of fields that were added after a release."""


def share(part: int, whole: int) -> float | None:
    """Return the ratio to four decimals, or ``None`` if ``whole`` is zero."""
    return round(part / whole, 4) if whole else None
