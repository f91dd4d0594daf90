"""Prices that are probably typing errors."""

from enum import StrEnum

from shared.kernel.money import Money

_LOWEST_USUAL = {"IDR": 500, "VND": 1000}
"""In minor units, for the currencies whose users often leave out the thousands."""
_LOWEST_USUAL_ELSEWHERE = 10
_LARGE_FACTOR = 2


class PriceWarning(StrEnum):
    ZERO = "zero"
    TINY = "tiny"
    LARGE_CHANGE = "large_change"
    """To less than half of the old price, or to more than double."""
    ABOVE_PRICE = "above_price"
    """A cost of more than double the price, as when a delivery's total is typed for one unit."""


def price_warning(price: Money, old: Money | None = None) -> PriceWarning | None:
    """Return why a person should check a new price.

    A price that stays as it is raises no doubt, and neither does the correction of a tiny one.
    """
    if price == old:
        return None
    if price.amount == 0:
        return PriceWarning.ZERO
    if _is_tiny(price):
        return PriceWarning.TINY
    if old is None or _is_tiny(old):
        return None
    lower, higher = sorted((price.amount, old.amount))
    return PriceWarning.LARGE_CHANGE if higher > lower * _LARGE_FACTOR else None


def cost_warning(cost: Money, old: Money | None, price: Money) -> PriceWarning | None:
    """Return why a person should check a new cost. The rule is that of a price."""
    is_above_price = cost != old and cost.amount > price.amount * _LARGE_FACTOR > 0
    return price_warning(cost, old) or (PriceWarning.ABOVE_PRICE if is_above_price else None)


def _is_tiny(price: Money) -> bool:
    return price.amount < _LOWEST_USUAL.get(price.currency, _LOWEST_USUAL_ELSEWHERE)
