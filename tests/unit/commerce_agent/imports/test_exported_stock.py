"""The stock that an export sets when it is imported again."""

from datetime import UTC, datetime, timedelta

import pytest

from commerce_agent.domain.services.imports.exported_stock import (
    StockMove,
    moves_since,
    stock_after,
)

EXPORT = datetime(2026, 3, 1, tzinfo=UTC)


@pytest.mark.parametrize(
    ("since", "count", "dated", "undated"),
    [
        ([("consumed", -1)], 5, 4, 4),
        ([("consumed", -1), ("received", 10)], 5, 14, 14),
        ([("consumed", -1), ("imported", 46)], 5, 4, 4),
        ([("consumed", -1), ("received", 10)], 15, 14, 15),
        ([("consumed", -2), ("returned", 1)], 20, 19, 20),
        ([("consumed", -1)], 0, 0, 0),
        ([], 9, 9, 5),
    ],
)
def test_later_moves_are_applied_to_the_count(since, count, dated, undated):
    """The stock was 9, and 5 at the export."""
    moves = [("counted", 9), ("consumed", -4), *since]
    ledger = [StockMove(EXPORT + timedelta(days=n), *each) for n, each in enumerate(moves, -1)]
    on_hand = sum(each.units for each in ledger)

    def imported(exported_at):
        later = moves_since(ledger[::-1], exported_at, count, on_hand)
        return count if later is None else stock_after(later, count, on_hand)

    assert (imported(EXPORT), imported(None)) == (dated, undated)
