"""How far money may differ from what was asked for. It imports no product code."""

from typing import NamedTuple

ROUND = 1_000


class Leeway(NamedTuple):
    """How much an amount may lack, and how much may be added to it."""

    down: int
    up: int


def to_round(amount):
    return -amount % ROUND


def leeway_of(amount, code):
    return Leeway(min(code, amount - 1), to_round(amount))


def of_transfer(leeways, amount, method):
    """One transfer may lack every code, but is rounded up once. Cash gets change instead."""
    ups = [leeway.up for leeway in leeways]
    up = max(*ups, min(to_round(amount), sum(ups)))
    return Leeway(sum(leeway.down for leeway in leeways), 0 if method == "cash" else up)


def spread(difference, leeways):
    """Return each order's part of a difference. The first takes as much as it may."""
    parts = {}
    for sale, leeway in leeways.items():
        parts[sale] = max(min(difference, leeway.up), -leeway.down)
        difference -= parts[sale]
    assert difference == 0
    return parts
