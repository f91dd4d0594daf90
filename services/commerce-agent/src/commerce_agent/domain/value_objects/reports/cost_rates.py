"""The prices of a US dollar and of a charged WhatsApp message in a shop's currency."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from typing import Final, Self, TypeAlias

from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from shared.kernel.errors import Invalid
from shared.kernel.money import Money

USD: Final = "usd"
MESSAGE_CATEGORIES: Final = ("service", "utility", "marketing", "authentication")
RATE_NAMES: Final = (USD, *MESSAGE_CATEGORIES)

EarlierRates: TypeAlias = Mapping[str, Mapping[str, str]]
"""The replaced rates, each under the ISO date of the first day on which they no longer applied."""

_ESTIMATES: Final = {
    # Indonesian resellers' prices of December 2026, before tax
    "IDR": {USD: 17_000, "service": 357, "utility": 357, "marketing": 586, "authentication": 357},
    "USD": {USD: 1},
}
_MAX_RATE: Final = 10_000_000
_DECIMALS: Final = 6


class BadRate(Invalid):
    code = "bad_rate"
    message = "A rate must be above zero and at most 10 million, with up to six decimals."


@dataclass(frozen=True, slots=True)
class CostRates:
    """Rates in major units, such as rupiah or euros. Raises `BadRate`.

    A conversion returns ``None`` if it needs a rate that is neither entered nor estimated.
    """

    currency: str
    entered: Mapping[str, Decimal] = field(default_factory=dict)
    """The owner's own rates, by `RATE_NAMES`."""

    def __post_init__(self) -> None:
        for name, rate in self.entered.items():
            if not (rate.is_finite() and 0 < rate <= _MAX_RATE and rate == round(rate, _DECIMALS)):
                raise BadRate(field=name)

    @classmethod
    def from_json(cls, currency: str, stored: Mapping[str, str]) -> Self:
        return cls(currency, {name: Decimal(rate) for name, rate in stored.items()})

    def to_json(self) -> dict[str, str]:
        return {name: f"{rate.normalize():f}" for name, rate in self.entered.items()}

    def estimate(self, name: str) -> Decimal | None:
        """Return the rate that applies while the owner has entered none."""
        rate = _ESTIMATES.get(self.currency, {}).get(name)
        return None if rate is None else Decimal(rate)

    def rate(self, name: str) -> Decimal | None:
        return self.entered.get(name) or self.estimate(name)

    def from_nanos(self, nanos: int) -> Money | None:
        """Convert billionths of a US dollar, in which models' costs are kept."""
        return self.cost({USD: Decimal(nanos).scaleb(-9)})

    def to_nanos(self, amount: Money) -> int | None:
        if (rate := self.rate(USD)) is None:
            return None
        return round(Decimal(amount.amount).scaleb(9 - minor_digits(self.currency)) / rate)

    def cost(self, quantities: Mapping[str, int | Decimal]) -> Money | None:
        """Return `exact_cost` rounded to the minor unit."""
        if (total := self.exact_cost(quantities)) is None:
            return None
        minor_units = total.scaleb(minor_digits(self.currency)).to_integral_value(ROUND_HALF_UP)
        return Money(int(minor_units), self.currency)

    def exact_cost(self, quantities: Mapping[str, int | Decimal]) -> Decimal | None:
        """Price quantities by rate name, such as ``{"marketing": 250}``, in major units."""
        total = Decimal(0)
        for name, quantity in quantities.items():
            if (rate := self.rate(name)) is not None:
                total += rate * quantity
            elif quantity:
                return None
        return total


def rates_on(day: date, current: CostRates, earlier: EarlierRates) -> CostRates:
    """Return the rates of a day. One that the shop lacked is the first that it entered later."""
    ends = sorted(end for end in earlier if end > day.isoformat())
    since = [*(CostRates.from_json(current.currency, earlier[end]) for end in ends), current]
    rates: dict[str, Decimal] = {}
    for each in reversed(since):
        rates |= {name: rate for name in RATE_NAMES if (rate := each.rate(name))}
    return CostRates(current.currency, rates)
