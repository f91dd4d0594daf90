"""An estimate of what a model costs a shop. ``docs/performance.md`` gives the method."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from commerce_agent.domain.value_objects.reports.cost_rates import CostRates
from llm_worker.domain.value_objects.prices import Prices, TokenUsage
from shared.kernel.money import Money

_ORDER_CHAT: Final = TokenUsage(input=26_000, output=2_000)
"""A chat that ends in an order. ``order-cost`` measured the input, and the output is assumed."""
_MESSAGES_PER_CHAT: Final = 3


def cost_of_100_chats(prices: Prices, rates: CostRates) -> Money | None:
    return cost_of_messages([(prices, 100 * _MESSAGES_PER_CHAT)], rates)


def cost_of_messages(counts: Sequence[tuple[Prices, int]], rates: CostRates) -> Money | None:
    """Estimate to two significant digits. ``None`` if a price or the dollar rate is unknown."""
    nanos = sum(count * prices.cost_nanos(_ORDER_CHAT) for prices, count in counts)
    cost = rates.from_nanos(nanos // _MESSAGES_PER_CHAT)
    if cost is None or not all(prices.is_known for prices, _ in counts):
        return None
    return replace(cost, amount=round(cost.amount, 2 - len(str(cost.amount))))
