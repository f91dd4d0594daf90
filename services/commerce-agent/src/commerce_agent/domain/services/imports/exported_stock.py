"""The stock cell of an export that is imported again after the stock has moved."""

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Final, NamedTuple

from shared.kernel.exact import Exact

_RECENT: Final = timedelta(days=30)


class StockMove(NamedTuple):
    at: datetime
    units: Exact


class StaleCount(StrEnum):
    """The ways in which a cell can be older than the stock. The values are warning codes."""

    UNCHANGED = "stock_kept"
    """The cell still holds the exported count, so it leaves the stock alone."""
    EDITED = "stock_moved"
    UNDATED = "undated_export"


def stale_count(
    count: Exact,
    exported_at: datetime | None,
    on_hand: Exact,
    moves: Sequence[StockMove],
    at: datetime,
) -> StaleCount | None:
    """Compare a cell that differs from the stock with the variant's moves."""
    if exported_at is None:
        has_sold = any(each.units < 0 and each.at > at - _RECENT for each in moves)
        return StaleCount.UNDATED if has_sold and count > on_hand else None
    later = [each.units for each in moves if each.at > exported_at]
    if not later:
        return None
    return StaleCount.UNCHANGED if count == on_hand - sum(later) else StaleCount.EDITED


def is_own_export(fields: Collection[str]) -> bool:
    """Check a file's fields. Exports up to release 0.3.0 have no time, but these three columns."""
    return "exported_at" in fields or set(fields) >= {"sku", "on_sale", "attributes"}
