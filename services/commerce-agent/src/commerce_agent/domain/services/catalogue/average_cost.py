"""The moving average cost of a variant's stock."""

from shared.kernel.money import divide_half_up


def average_cost(available: int, cost: int | None, *, added: int, added_cost: int) -> int:
    """Return the cost of one unit after units were added or taken out, in minor units.

    Reserved units have no weight, because their orders already have a cost. Stock of unknown cost
    takes that of the added units.
    """
    if cost is None or min(available, available + added) <= 0:
        return added_cost
    return divide_half_up(max(available * cost + added * added_cost, 0), available + added)


def average_with_packs(
    available: int, cost: int | None, *, packs: int, count: int, pack_cost: int
) -> int:
    """Do as `average_cost`, for the contents of packs that hold ``count`` units each."""
    added_cost = divide_half_up(pack_cost, count)
    return average_cost(available, cost, added=packs * count, added_cost=added_cost)
