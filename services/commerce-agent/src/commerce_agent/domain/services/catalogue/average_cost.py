"""The moving average cost of a variant's stock."""

from commerce_agent.domain.value_objects.pricing import divide_half_up


def average_cost(available: int, cost: int | None, *, added: int, added_cost: int) -> int:
    """Return the cost of one unit after units were added or taken out, in minor units.

    Reserved units have no weight, because their orders already have a cost. Stock of unknown cost
    takes that of the added units.
    """
    if cost is None or min(available, available + added) <= 0:
        return added_cost
    return divide_half_up(max(available * cost + added * added_cost, 0), available + added)
