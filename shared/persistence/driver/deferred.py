"""Deferred writes: statements without a result, sent as part of a later statement.

`AutoBeginConnection` sends them before the transaction's next statement, so every read sees them.
Those still waiting at the end go with `Transaction`'s closing statement and cost no round trip.
"""

import re
from collections.abc import Sequence
from functools import lru_cache
from typing import Any, NamedTuple

_PARAMETER = re.compile(r"\$(\d+)")


class DeferredWrite(NamedTuple):
    """An ``INSERT`` or ``UPDATE`` of ``table``, with positional arguments."""

    table: str
    sql: str
    arguments: Sequence[Any]


def combine(
    writes: Sequence[DeferredWrite], sql: str = "SELECT", arguments: Sequence[Any] = ()
) -> tuple[str, list[Any]]:
    """Return a statement and its arguments, with the writes added as common table expressions."""
    shapes = tuple((write.sql, len(write.arguments)) for write in writes)
    combined = [*arguments, *(value for write in writes for value in write.arguments)]
    return _combined_sql(shapes, sql, len(arguments)), combined


@lru_cache(maxsize=256)
def _combined_sql(writes: tuple[tuple[str, int], ...], sql: str, offset: int) -> str:
    parts = []
    for number, (write, size) in enumerate(writes):
        parts.append(f"deferred_{number} AS ({_renumbered(write, offset)})")
        offset += size
    rest = f", {sql.removeprefix('WITH')}" if sql.startswith("WITH") else f" {sql}"
    return f"WITH {', '.join(parts)}{rest}" if parts else sql


def _renumbered(sql: str, offset: int) -> str:
    return _PARAMETER.sub(lambda found: f"${int(found[1]) + offset}", sql)
