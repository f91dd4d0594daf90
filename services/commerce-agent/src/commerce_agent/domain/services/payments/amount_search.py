"""The search for what an amount pays: one item or a sum of several, exactly or nearly.

Proofs, bank lines and recorded receipts are all matched by it.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import accumulate, chain, combinations, product
from typing import Final

from commerce_agent.domain.services.payments.near_amounts import NearRange, near_sum
from shared.kernel import limits

_NEIGHBOURS: Final = 6
"""Any of this many consecutive items can form a sum. A wider sum leaves no item out."""


@dataclass(frozen=True, slots=True, eq=False)
class Fit[T]:
    """An amount, and the items that it pays."""

    amount: int
    parts: Mapping[T, int]
    """The amount due for each item."""

    @property
    def is_exact(self) -> bool:
        return self.amount == sum(self.parts.values())


def find_fits[T](
    amounts: Sequence[int], asked: Mapping[T, Sequence[NearRange]]
) -> Iterator[Fit[T]]:
    """Yield the ways in which each of the sorted ``amounts`` pays items of one payer.

    ``asked`` has each item's alternatives, such as a deposit and a total. Fewer items come first,
    then earlier ones.
    """
    items = [item for item, ranges in asked.items() if ranges]
    alternatives = [asked[item] for item in items]
    least = sorted(min(part.low for part in ranges) for ranges in alternatives)
    max_size = bisect_right(list(accumulate(least)), amounts[-1])
    max_size = min(max_size, limits.PAID_ORDERS)
    groups = chain(
        _small_groups(len(items), max_size),
        _long_runs([ranges[0] for ranges in alternatives], amounts, max_size),
    )
    for group in groups:
        choices = [alternatives[index] for index in group]
        if len(group) > _NEIGHBOURS:
            choices = [ranges[:1] for ranges in choices]
        for chosen in product(*choices):
            whole = near_sum(chosen)
            for amount in _between(amounts, whole.low, whole.high):
                parts = zip(group, chosen, strict=True)
                yield Fit(amount, {items[index]: part.exact for index, part in parts})


def _small_groups(count: int, max_size: int) -> Iterator[Sequence[int]]:
    """Yield the indexes of each item, and of each choice among neighbours."""
    for size in range(1, min(max_size, _NEIGHBOURS) + 1):
        for first in range(count - size + 1):
            following = range(first + 1, min(first + _NEIGHBOURS, count))
            for others in combinations(following, size - 1):
                yield (first, *others)


def _long_runs(
    ranges: Sequence[NearRange], amounts: Sequence[int], max_size: int
) -> Iterator[Sequence[int]]:
    """Yield the indexes of the longer runs of items whose sum may be one of the amounts."""
    lows = [0, *accumulate(each.low for each in ranges)]
    highs = [0, *accumulate(each.high for each in ranges)]
    for size in range(_NEIGHBOURS + 1, max_size + 1):
        for first in range(len(ranges) - size + 1):
            end = first + size
            if _between(amounts, lows[end] - lows[first], highs[end] - highs[first]):
                yield range(first, end)


def _between(amounts: Sequence[int], low: int, high: int) -> Sequence[int]:
    return amounts[bisect_left(amounts, low) : bisect_right(amounts, high)]
