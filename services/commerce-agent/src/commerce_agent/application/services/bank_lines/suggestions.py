"""A bank line's candidates as the API's `suggestions` list them."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final, Self

from commerce_agent.domain.services.bank_lines.candidates import Candidate
from commerce_agent.domain.services.bank_lines.matching import RecordedEntry
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from shared.kernel.money import Money

_MAX_SUGGESTIONS: Final = 5


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderSuggestion:
    order_id: OrderId
    number: str | None
    status: OrderStatus
    due: Money
    is_exact: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Suggestions:
    candidates: Sequence[Candidate]
    orders: Sequence[OrderSuggestion]
    """Single orders that await the line's amount, with or without a unique code."""
    entries: Sequence[RecordedEntry]
    """Single entries of exactly the line's amount."""

    @classmethod
    def of(cls, candidates: Sequence[Candidate]) -> Self:
        singles = [each for each in candidates if each.can_be_accepted and not each.is_sum]
        singles.sort(key=lambda candidate: not candidate.is_exact)
        entries = [entry for each in singles if each.is_exact for entry in each.entries]
        orders = [
            OrderSuggestion(
                order_id=order.id,
                number=order.number,
                status=order.status,
                due=Money(due.exact, order.currency),
                is_exact=candidate.is_exact,
            )
            for candidate in singles
            for order, due in candidate.dues.items()
            if due.exact >= candidate.amount
        ]
        return cls(
            candidates=candidates,
            orders=orders[:_MAX_SUGGESTIONS],
            entries=entries[:_MAX_SUGGESTIONS],
        )
