"""Money as integers in the minor units that payment providers count."""

from dataclasses import dataclass
from typing import overload

from shared.kernel.errors import Detail, Invalid
from shared.kernel.exact import Exact, exact, nearest


class CurrencyMismatch(Invalid):
    code = "currency_mismatch"
    message = "Amounts in different currencies cannot be added."


@dataclass(frozen=True, slots=True, eq=False)
class Price:
    """The price or cost of one item or step, in minor units. That of a step can have decimals."""

    amount: Exact
    currency: str

    @staticmethod
    def of(amount: Exact | float, currency: str) -> Price:
        """Return a price, which is `Money` if it is whole."""
        value = exact(amount)
        return Money(value, currency) if isinstance(value, int) else Price(value, currency)

    def rounded(self) -> Money:
        return Money(nearest(self.amount), self.currency)

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Price):
            return NotImplemented
        return self.amount == other.amount and self.currency == other.currency

    def __hash__(self) -> int:
        return hash((self.amount, self.currency))

    @overload
    def __add__(self: Money, other: Money) -> Money: ...  # type: ignore[misc]
    @overload
    def __add__(self, other: Price) -> Price: ...
    def __add__(self, other: Price) -> Price:
        if other.currency != self.currency:
            raise CurrencyMismatch(
                Detail(
                    "Cannot add amounts in %(currency)s and %(other)s",
                    currency=self.currency,
                    other=other.currency,
                )
            )
        return Price.of(self.amount + other.amount, self.currency)

    @overload
    def __mul__(self: Money, quantity: int) -> Money: ...  # type: ignore[misc]
    @overload
    def __mul__(self, quantity: Exact) -> Price: ...
    def __mul__(self, quantity: Exact) -> Price:
        return Price.of(self.amount * quantity, self.currency)


@dataclass(frozen=True, slots=True, eq=False)
class Money(Price):
    """An amount in minor units of its currency; never a float. IDR has no minor unit: rupiah."""

    amount: int


def divide_half_up(dividend: Exact, divisor: Exact) -> int:
    """Divide non-negative numbers, rounding a half up."""
    return int((2 * dividend + divisor) // (2 * divisor))
