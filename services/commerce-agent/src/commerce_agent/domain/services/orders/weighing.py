"""Keeps an order's total, as a rounding, when weighing or measuring changes it by little."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.payments.rounding import is_coins, is_rounding
from commerce_agent.domain.services.pricing import PriceTerms, price_on
from commerce_agent.domain.value_objects.ids import LineId
from commerce_agent.domain.value_objects.orders.terms import KeptTotal
from commerce_agent.domain.value_objects.pricing import Adjustments, Discount
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepOffer:
    """The offer to keep an order's total after a weighing."""

    total: Money
    weighed_total: Money
    """The total if the offer is declined."""
    kept: KeptTotal
    is_default: bool
    """True if it is taken unless staff decline it."""


def without_outdated_rounding(
    terms: PriceTerms, old: Sequence[OrderLine], new: Sequence[OrderLine]
) -> PriceTerms:
    """Drop a kept total once a line that it was kept for has another quantity, or is gone."""
    if terms.kept_total and terms.kept_total.line_ids & _changed_ids(old, new):
        return replace(terms, kept_total=None)
    return terms


def with_kept_discounts(order: Order, lines: Sequence[OrderLine]) -> Adjustments:
    """Lower the minimum of each discount that a slightly lower weight would end."""
    adjustments = order.adjustments
    if not _is_slightly_lighter(order, lines):
        return adjustments

    def lowered(discount: Discount) -> Discount:
        if not discount.is_earned_by(order.lines):
            return discount
        return replace(discount, min_spend=min(discount.min_spend, discount.spend(lines)))

    voucher = adjustments.voucher
    given = adjustments.discount
    return replace(
        adjustments,
        voucher=voucher and replace(voucher, discount=lowered(voucher.discount)),
        discount=given and replace(given, discount=lowered(given.discount)),
    )


def find_keep_offer(order: Order, after: Order, *, unapplied: int = 0) -> KeepOffer | None:
    """Return the offer for a corrected copy whose goods differ only in weight, and by little.

    The limit is on the whole total, so a higher shipping fee counts towards it.
    ``unapplied`` is the money of the order's receipts that would pay a higher total, such as what
    a mistyped weight took off it.
    """
    line_ids = _changed_ids(order.lines, after.lines)
    if not (_is_weighing(order.lines, after.lines) and order.total.amount and after.total.amount):
        return None

    if standing := after.terms.kept_total:
        line_ids |= standing.line_ids
    exact = price_on(replace(after.terms, kept_total=None), after.lines, after.adjustments)
    exact_total = exact.total.amount
    excused = exact_total - order.total.amount if _costs_more_for_less(order, after) else 0
    paid = order.settled + unapplied
    keepable = (
        told
        for told in _told_totals(order, paid)
        if abs(told - exact_total) <= excused or _rounds_to(order, line_ids, told, exact_total)
    )
    total = next(keepable, None)
    if total is None or total == after.total.amount:
        return None

    kept = KeptTotal(
        rounding=total - exact_total,
        line_ids=line_ids,
        deposit=order.deposit,
        weighed_deposit=exact.deposit,
    )
    return KeepOffer(
        total=Money(total, order.currency),
        weighed_total=after.total,
        kept=kept,
        is_default=_is_default(order, after, total, paid),
    )


def _changed_ids(old: Sequence[OrderLine], new: Sequence[OrderLine]) -> frozenset[LineId]:
    """Return the lines that were added or removed, or have another quantity."""
    before = {(line.id, line.quantity) for line in old}
    after = {(line.id, line.quantity) for line in new}
    return frozenset(line_id for line_id, _ in before ^ after)


def _weighed_ids(lines: Sequence[OrderLine]) -> set[LineId]:
    return {line.id for line in lines if line.unit.is_measured}


def _is_weighing(old: Sequence[OrderLine], new: Sequence[OrderLine]) -> bool:
    line_ids = _changed_ids(old, new)
    return bool(line_ids) and line_ids <= _weighed_ids(old) & _weighed_ids(new)


def _is_slightly_lighter(order: Order, lines: Sequence[OrderLine]) -> bool:
    """Check for a weighing that takes little off the goods, at the prices that they had."""
    if not _is_weighing(order.lines, lines) or _goods(order.lines) != _goods(lines):
        return False
    weighed = {line.id: line.quantity for line in lines}
    goods = sum(replace(line, quantity=weighed[line.id]).amount.amount for line in order.lines)
    less = order.subtotal.amount - goods
    weighed_goods = _amount_of(order, _changed_ids(order.lines, lines))
    return less > 0 and is_rounding(less, weighed_goods, order.currency)


def _costs_more_for_less(order: Order, after: Order) -> bool:
    """Check whether a few grams less have ended a quantity price, a discount or free shipping."""
    is_dearer = after.total.amount > order.total.amount
    is_sent_alike = _shipping(order) == _shipping(after)
    return is_dearer and is_sent_alike and _is_slightly_lighter(order, after.lines)


def _goods(lines: Sequence[OrderLine]) -> dict[LineId, tuple[object, ...]]:
    return {line.id: (line.variant_id, line.options) for line in lines}


def _shipping(order: Order) -> tuple[object, ...]:
    """Return the choices of staff that set the shipping fee."""
    delivery = order.delivery
    if delivery is None:
        return ()
    service = delivery.quote and delivery.quote.code
    return delivery.full_address, delivery.location, service, order.adjustments.shipping_fee


def _amount_of(order: Order, line_ids: frozenset[LineId]) -> int:
    return sum(line.amount.amount for line in order.lines if line.id in line_ids)


def _rounds_to(order: Order, line_ids: frozenset[LineId], told: int, exact: int) -> bool:
    """Measure a rounding against what the weighed lines cost when the total was ``told``."""
    goods = _amount_of(order, line_ids) + told - order.total.amount
    return is_rounding(told - exact, max(goods, 0), order.currency)


def _told_totals(order: Order, paid: int) -> list[int]:
    """Return the totals that can be kept: earlier ones that are paid, then the present one."""
    earlier = {earlier.total for earlier in order.terms.earlier_totals}
    covered = [total for total in earlier if order.settled <= total <= paid]
    return [*sorted(covered, reverse=True), order.total.amount]


def _is_default(order: Order, after: Order, total: int, paid: int) -> bool:
    """Keep what is paid or differs by coins, unless the weighing undoes an earlier correction."""
    if _was_total(order, after.total.amount):
        return False
    is_paid = paid >= total or order.proof_at is not None
    is_small = is_coins(total - after.total.amount, order.currency)
    return is_paid or is_small or _costs_more_for_less(order, after)


def _was_total(order: Order, amount: int) -> bool:
    return any(earlier.total == amount for earlier in order.terms.earlier_totals)
