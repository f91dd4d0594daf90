"""Rows of models, templates and agents that break a rule of their entity.

Operators insert such rows in SQL, and a newer release may have written them. One of them must not
break a list that every shop reads, so lists leave it out and ``ai-platform doctor`` names it.
"""

from collections.abc import Callable, Iterable
from typing import NamedTuple

import structlog

from llm_worker.domain.entities.llm_config import KeyNotAllowed
from shared.kernel.errors import Invalid

log = structlog.get_logger()


class InvalidRow(NamedTuple):
    table: str
    name: str
    reason: str


class Loaded[Entity](NamedTuple):
    valid: list[Entity]
    invalid: list[InvalidRow]


def load_rows[Entity, Row](
    table: str, named: Iterable[tuple[str, Row]], entity: Callable[[Row], Entity]
) -> Loaded[Entity]:
    """Build an entity of each named row, and set the invalid rows aside."""
    loaded: Loaded[Entity] = Loaded([], [])
    for name, row in named:
        try:
            loaded.valid.append(entity(row))
        except (Invalid, KeyNotAllowed) as error:
            loaded.invalid.append(InvalidRow(table, name, error.detail))
            log.warning("invalid_row_skipped", table=table, row=name, code=error.code)
    return loaded
