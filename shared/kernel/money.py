"""Money as integers in the minor units that payment providers count."""

from dataclasses import dataclass

from shared.kernel.errors import Detail, Invalid


class CurrencyMismatch(Invalid):
    code = "currency_mismatch"
    message = "Amounts in different currencies cannot be added."


@dataclass(frozen=True, slots=True, order=False)
class Money:
    """An amount in minor units of its currency; never a float. IDR has no minor unit: rupiah."""

    amount: int
    currency: str

    def __add__(self, other: "Money") -> "Money":
        if other.currency != self.currency:
            raise CurrencyMismatch(
                Detail(
                    "Cannot add amounts in %(currency)s and %(other)s",
                    currency=self.currency,
                    other=other.currency,
                )
            )
        return Money(self.amount + other.amount, self.currency)

    def __mul__(self, quantity: int) -> "Money":
        return Money(self.amount * quantity, self.currency)


def divide_half_up(dividend: int, divisor: int) -> int:
    """Divide non-negative integers, rounding a half up."""
    return (2 * dividend + divisor) // (2 * divisor)
