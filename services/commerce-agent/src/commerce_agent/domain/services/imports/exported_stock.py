"""The stock of an export that is imported again, which must not undo the sales made since."""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from commerce_agent.domain.value_objects.catalogue.stock import MovementKind


class StockMove(NamedTuple):
    at: datetime
    kind: str
    units: int


def moves_since(
    ledger: Sequence[StockMove], exported_at: datetime | None, count: int, on_hand: int
) -> Sequence[StockMove] | None:
    """Return the moves of a ledger, newest first, that followed an export; ``None`` if unknown.

    An export without a time is taken to be from when the stock last was its ``count``, if units
    have left since. A count of 0 brings no sold unit back, so it is believed.
    """
    if exported_at is not None:
        return [each for each in ledger if each.at > exported_at]
    has_fallen = False
    for length, move in enumerate(ledger if count else (), 1):
        on_hand, has_fallen = on_hand - move.units, has_fallen or move.units < 0
        if on_hand == count and has_fallen:
            return ledger[:length]
    return None


def stock_after(moves: Sequence[StockMove], count: int, on_hand: int) -> int:
    """Apply later moves to an export's count. Imports are left out, so that it can be repeated."""
    later = [each for each in moves if each.kind != MovementKind.IMPORTED]
    if count != on_hand - sum(each.units for each in moves):
        # An edited count may already include the goods that staff have added since.
        later = [each for each in later if each.units < 0 or each.kind == MovementKind.RETURNED]
    return max(0, count + sum(each.units for each in later))
