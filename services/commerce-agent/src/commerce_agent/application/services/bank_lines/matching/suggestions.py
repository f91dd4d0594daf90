"""The API's `suggestions` for a bank line: its candidates, and the orders that it nearly pays."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final, Self
from uuid import UUID

from commerce_agent.application.services.bank_lines.links.candidates import find_candidates
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.bank_lines.candidates import (
    PAID_BEFORE_ORDERING,
    SEARCHED_WITHIN,
    Candidate,
)
from commerce_agent.domain.services.bank_lines.matching import RecordedEntry
from commerce_agent.domain.services.payments.rules import max_unique_amount
from commerce_agent.domain.services.payments.unique_codes import MAY_STILL_BE_PAID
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

    @classmethod
    def of(cls, order: Order, due: int, *, is_exact: bool) -> Self:
        return cls(
            order_id=order.id,
            number=order.number,
            status=order.status,
            due=Money(due, order.currency),
            is_exact=is_exact,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Suggestions:
    candidates: Sequence[Candidate]
    orders: Sequence[OrderSuggestion]
    """Single orders that await the line's amount, or a little more."""
    entries: Sequence[RecordedEntry]
    """Single entries of exactly the line's amount."""

    @classmethod
    def of(cls, candidates: Sequence[Candidate], nearly_paid: Sequence[OrderSuggestion]) -> Self:
        singles = [each for each in candidates if each.can_be_accepted and not each.is_sum]
        singles.sort(key=lambda candidate: not candidate.is_exact)
        entries = [entry for each in singles if each.is_exact for entry in each.entries]
        orders = [
            OrderSuggestion.of(order, due.exact, is_exact=candidate.is_exact)
            for candidate in singles
            for order, due in candidate.dues.items()
            if due.exact >= candidate.amount and not candidate.is_earlier_total
        ]
        listed = {each.order_id for each in orders}
        orders += [each for each in nearly_paid if each.order_id not in listed]
        return cls(
            candidates=candidates,
            orders=orders[:_MAX_SUGGESTIONS],
            entries=entries[:_MAX_SUGGESTIONS],
        )


async def find_suggestions(uow: UnitOfWork, lines: Sequence[BankLine]) -> dict[UUID, Suggestions]:
    """Return each line's suggestions. An explained line has none."""
    candidates = await find_candidates(uow, lines)
    credits = [line for line in lines if line.is_credit and not line.is_explained]
    orders = await _read_slightly_larger(uow, credits)
    nearly_paid = {line.id: list(_nearly_paid(line, orders)) for line in credits}
    return {
        line.id: Suggestions.of(candidates[line.id], nearly_paid.get(line.id, ())) for line in lines
    }


async def _read_slightly_larger(uow: UnitOfWork, credits: Sequence[BankLine]) -> list[Order]:
    """Load the orders that await a transfer of a little more than a credit, the newest first."""
    if not credits:
        return []
    start = min(line.paid_at for line in credits) - SEARCHED_WITHIN
    end = max(line.paid_at for line in credits) + PAID_BEFORE_ORDERING
    ids = [
        order.id
        for order in await uow.bank_matches.open_orders(start=start, end=end)
        if order.needs_proof
        and any(_due_just_above(line, order.due_now, order.outstanding) for line in credits)
    ]
    orders = await uow.bank_matches.read_orders(ids)
    return sorted(orders, key=lambda order: order.confirmed_at or order.created_at, reverse=True)


def _nearly_paid(line: BankLine, orders: Sequence[Order]) -> Iterator[OrderSuggestion]:
    for order in orders:
        due = _due_just_above(line, order.due_now.amount, order.outstanding.amount)
        if due and _may_be_for(line, order):
            yield OrderSuggestion.of(order, due, is_exact=False)


def _due_just_above(line: BankLine, *dues: int) -> int | None:
    """Return the first amount that the line falls short of by no more than the largest code."""
    max_shortfall = max_unique_amount(line.currency)
    return next((due for due in dues if 0 < due - line.whole_amount <= max_shortfall), None)


def _may_be_for(line: BankLine, order: Order) -> bool:
    """Check that the order can be paid, and was open at about the line's time."""
    placed_at = order.confirmed_at or order.created_at
    if not order.is_payable or placed_at > line.paid_at + PAID_BEFORE_ORDERING:
        return False
    if order.status is OrderStatus.EXPIRED:
        return (order.expires_at or line.paid_at) > line.paid_at - MAY_STILL_BE_PAID
    return order.status is OrderStatus.CONFIRMED
