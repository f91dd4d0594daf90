"""Goods that a customer has asked for, and that are not yet in her basket."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.domain.value_objects.ids import ProductId
from shared.kernel.errors import Conflict


class LineOpen(Conflict):
    code = "line_open"
    message = "The customer has yet to choose some of the goods that they asked for."


@dataclass(frozen=True, slots=True)
class OpenLine:
    """A wish such as "besi 10", which lacks a choice or a quantity."""

    words: str
    candidates: tuple[ProductId, ...] = ()
    """The products that the words may mean."""


def still_open(lines: Sequence[OpenLine], added: ProductId) -> tuple[OpenLine, ...]:
    """Let an added product settle the first line that may mean it."""
    settled = next((line for line in lines if added in line.candidates), None)
    return tuple(line for line in lines if line is not settled)
