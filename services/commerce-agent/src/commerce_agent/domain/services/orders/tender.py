"""The cash that a customer tenders at the counter, and the change. The books hold neither."""

from dataclasses import dataclass
from typing import Final

from shared.kernel.money import Money

_NOTES: Final = {"IDR": (10_000, 50_000, 100_000)}
_USUAL_NOTES: Final = (1_000, 5_000, 10_000)
"""In minor units, so 10, 50 and 100 of a currency with cents."""


@dataclass(frozen=True, slots=True)
class Tender:
    total: Money
    tendered: Money

    @classmethod
    def of(cls, total: Money, tendered: int | None) -> Tender | None:
        """Return ``None`` if no amount was entered, which means exact cash."""
        return None if tendered is None else cls(total, Money(tendered, total.currency))

    @property
    def change(self) -> Money:
        return Money(max(self.tendered.amount - self.total.amount, 0), self.total.currency)

    @property
    def missing(self) -> Money:
        return Money(max(self.total.amount - self.tendered.amount, 0), self.total.currency)


def likely_tenders(total: Money) -> list[Money]:
    """List the amounts above a total that whole banknotes make, the smallest first."""
    notes = _NOTES.get(total.currency, _USUAL_NOTES)
    rounded_up = {total.amount + -total.amount % note for note in notes}
    return [Money(amount, total.currency) for amount in sorted(rounded_up - {total.amount})]
