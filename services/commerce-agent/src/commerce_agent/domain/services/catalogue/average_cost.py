"""The moving average cost of a variant's stock."""

from decimal import Decimal

from shared.kernel.exact import Exact, exact
from shared.kernel.money import divide_half_up


def step_cost(value: Exact, quantity: Exact, *, steps: int) -> Exact:
    """Divide the value of some steps, so that a whole unit of ``steps`` costs a whole amount."""
    return exact(Decimal(divide_half_up(value * steps, quantity)) / steps)


def average_cost(
    available: Exact, cost: Exact | None, *, added: Exact, added_cost: Exact, steps: int
) -> Exact:
    """Return the cost of one step after some were added or taken out, in minor units.

    Reserved units have no weight, because their orders already have a cost. Stock of unknown cost
    takes that of the added units.
    """
    if cost is None or min(available, available + added) <= 0:
        return added_cost
    return step_cost(max(available * cost + added * added_cost, 0), available + added, steps=steps)


def average_with_packs(
    available: Exact,
    cost: Exact | None,
    *,
    packs: Exact,
    count: Exact,
    pack_cost: Exact,
    steps: int,
) -> Exact:
    """Do as `average_cost`, for the contents of packs that hold ``count`` steps each."""
    added_cost = step_cost(pack_cost, count, steps=steps)
    return average_cost(available, cost, added=packs * count, added_cost=added_cost, steps=steps)


def average_with_found(
    available: Exact, cost: Exact | None, *, found: Exact, value: int, steps: int
) -> Exact | None:
    """Return the cost of a stock that includes ``found`` steps, which were lost at ``value``."""
    if not value or cost is None or not available >= found > 0:
        return cost
    own = step_cost(value, found, steps=steps)
    return average_cost(available - found, cost, added=found, added_cost=own, steps=steps)


def costs_when_taken_again(
    available: Exact, cost: Exact, own: Exact, *, units: Exact, kept: Exact, steps: int
) -> tuple[Exact, Exact]:
    """Return the stock's cost and an order's, after the order takes units again.

    The ``kept`` ones leave at the order's ``own`` cost, and the others at the stock's.
    """
    cost = average_cost(available, cost, added=-kept, added_cost=own, steps=steps)
    if kept < units:
        own = average_cost(kept, own, added=units - kept, added_cost=cost, steps=steps)
    return cost, own
