"""The rule for how small a difference must be to change the bill as a rounding."""

from typing import Final

from commerce_agent.domain.services.payments.rules import max_unique_amount
from commerce_agent.domain.value_objects.pricing import Percent

_MAX_SHARE: Final = Percent(500)
_MAX_ROUND_STEPS: Final = 10


def max_distance(currency: str) -> int:
    """Return the largest difference that is only coins: Rp999, or 99 minor units."""
    return max_unique_amount(currency)


def is_coins(difference: int, currency: str) -> bool:
    """Check for a signed difference that is a rounding of any bill, and is one by default."""
    return abs(difference) <= max_distance(currency)


def is_rounding(difference: int, bill: int, currency: str) -> bool:
    """Check for coins, or for up to 5 % of a bill and at most Rp10.000.

    A bill of Rp48.000 can be rounded by Rp2.400 either way, and one of Rp5.000 by Rp999.
    """
    limit = min(_MAX_SHARE.of(bill), _MAX_ROUND_STEPS * (max_distance(currency) + 1))
    return is_coins(difference, currency) or abs(difference) <= limit
