"""The price of a model's tokens, and the cost of a call."""

from dataclasses import dataclass
from decimal import ROUND_CEILING, Decimal

_FREE = Decimal(0)
_NANOS_PER_TOKEN = 1000
"""Billionths of a dollar for one token where a million of them cost one dollar."""


@dataclass(frozen=True, slots=True)
class TokenUsage:
    """The tokens of one call."""

    input: int = 0
    """The whole prompt, including what was read from or written to the provider's cache."""
    output: int = 0
    cache_read: int = 0
    cache_write: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Prices:
    """US dollars per million tokens; ``None`` where a price is unknown."""

    input: Decimal | None = None
    output: Decimal | None = None
    cache_read: Decimal | None = None
    cache_write: Decimal | None = None

    @property
    def is_known(self) -> bool:
        return self.input is not None and self.output is not None

    def over(self, listed: Prices) -> Prices:
        """Fill the gaps in these prices from a price list.

        An own input price is that of the whole prompt: the list's cache prices do not apply to it.
        """
        cache = listed if self.input is None else self
        return Prices(
            input=_first(self.input, listed.input),
            output=_first(self.output, listed.output),
            cache_read=_first(self.cache_read, cache.cache_read),
            cache_write=_first(self.cache_write, cache.cache_write),
        )

    def cost_nanos(self, usage: TokenUsage) -> int:
        """Return the cost in billionths of a US dollar, rounded up.

        Cached tokens without a price of their own cost as much as other input. An unknown price
        counts as 0.
        """
        parts = (
            (usage.input - usage.cache_read - usage.cache_write, self.input),
            (usage.cache_read, _first(self.cache_read, self.input)),
            (usage.cache_write, _first(self.cache_write, self.input)),
            (usage.output, self.output),
        )
        cost = sum((tokens * price for tokens, price in parts if tokens and price), _FREE)
        return int((cost * _NANOS_PER_TOKEN).to_integral_value(ROUND_CEILING))


def _first(price: Decimal | None, otherwise: Decimal | None) -> Decimal | None:
    return otherwise if price is None else price
