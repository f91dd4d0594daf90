"""Rules for changing a placed order.

A change is a draft that names the order in ``replaces``. Confirming it corrects that order in
place. Only if the order has expired meanwhile is the draft placed as a new one.
"""

from dataclasses import replace
from datetime import datetime

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import OrderNotChangeable
from commerce_agent.domain.services.catalogue.option_choice import requests_for
from commerce_agent.domain.services.payments.rules import for_delivery
from commerce_agent.domain.services.pricing import discounts
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus, OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Adjustments
from shared.kernel.errors import Detail
from shared.kernel.exact import Tally


def is_changeable(order: Order) -> bool:
    return _obstacle(order) is None


def require_changeable(order: Order) -> None:
    """Raise `OrderNotChangeable` unless the order is placed, unpaid and not yet worked on."""
    if (obstacle := _obstacle(order)) is not None:
        reason, detail = obstacle
        raise OrderNotChangeable(detail, reason=reason)


def has_lapsed(order: Order) -> bool:
    """Check whether an order ended and no proof can revive it."""
    return is_abandoned(order) or order.status is OrderStatus.CANCELLED


def is_abandoned(order: Order) -> bool:
    """Check whether an order has expired without a proof. Its change becomes a new order."""
    return order.status is OrderStatus.EXPIRED and order.proof_at is None


def is_void(change: Order, original: Order) -> bool:
    """Check whether a begun change can no longer be made.

    Its order was paid, packed, corrected or cancelled. The customer's own change is also void after
    a part payment.
    """
    is_being_cancelled = original.called_off and original.status is OrderStatus.CONFIRMED
    if not (is_changeable(original) or is_abandoned(original) or is_being_cancelled):
        return True
    needs_staff = original.paid > 0 and is_changeable(original) and not change.is_staff_change
    return needs_staff or (change.is_correction and is_outdated(change, original))


def is_outdated(change: Order, original: Order) -> bool:
    """Check whether an order has been corrected since a change copied it."""
    return original.corrected_at is not None and original.corrected_at > change.created_at


def require_unpaid(order: Order) -> None:
    """Raise `OrderNotChangeable` if the order has money, so that only staff may change it."""
    if order.paid:
        raise money_received()


def money_received() -> OrderNotChangeable:
    """Build the refusal to change an order that has money."""
    detail = "Money has arrived for this order. Staff have to settle it first."
    return OrderNotChangeable(detail, reason="money_received")


def require_not_void(change: Order, original: Order) -> None:
    """Raise `OrderNotChangeable` if a begun change `is_void`."""
    if is_void(change, original):
        require_changeable(original)
        if not change.is_staff_change:
            require_unpaid(original)
        raise OrderNotChangeable("The order has been corrected since.", reason="corrected")


def needs_yes(change: Order, original: Order, chosen: PaymentMethod | None = None) -> bool:
    """Check whether a priced correction makes the customer pay more, or gives her other goods.

    It also needs a yes to withdraw her request to cancel, and for a new way to pay other than the
    one that she has just ``chosen``.
    """
    assert change.delivery is not None
    hers = (original.payment_method, chosen or original.payment_method)
    if change.payment_method not in {for_delivery(each, change.delivery) for each in hers}:
        return True
    if original.waiting_request and original.waiting_request.cancels:
        return True
    is_dearer = change.total.amount > original.total.amount
    is_more_due = change.due_now.amount > original.due_now.amount
    had = _units(original)
    has_other_goods = any(units > had[goods] for goods, units in _units(change).items())
    return is_dearer or is_more_due or has_other_goods


def _units(order: Order) -> Tally[object]:
    """Count the units of each variant with its options, whatever the lines' notes say."""
    units: Tally[object] = Tally()
    for line in order.lines:
        units[line.variant_id, frozenset(requests_for(line.options))] += line.quantity
    return units


def start_change(original: Order, *, at: datetime) -> Order:
    """Copy an order to a draft that changes it. Raises `OrderNotChangeable`."""
    require_changeable(original)
    draft = Order.start(
        tenant_id=original.tenant_id,
        customer_id=original.customer_id,
        currency=original.currency,
        at=at,
        is_test=original.is_test,
    )
    draft.copy_basket_of(original)
    link_change(draft, original)
    return draft


def link_change(draft: Order, original: Order) -> None:
    """Make a draft change an order, with its delivery, payment method and discounts."""
    draft.become_change_of(original)
    draft.adjust(_carried_adjustments(original))


def is_copy(draft: Order, original: Order) -> bool:
    """Check whether a draft is a mere copy of an order that still stands."""
    has_same_terms = (
        draft.payment_method is original.payment_method
        and draft.adjustments == _carried_adjustments(original)
        and draft.waiting_deal is None
    )
    return is_changeable(original) and has_same_terms and has_same_content(draft, original)


def has_own_adjustments(change: Order, original: Order) -> bool:
    """Check whether a change has a voucher, or terms from staff, other than its order's."""
    own = _as_agreed(_with_present_day(change, original))
    carried = replace(_carried_adjustments(original), credit=original.adjustments.credit)
    return own not in map(_as_agreed, (original.adjustments, carried))


def _as_agreed(adjustments: Adjustments) -> Adjustments:
    """Leave out what a deposit deal notes as its order is placed and paid."""
    if (deal := adjustments.deposit_deal) is None:
        return adjustments
    deal = replace(deal, deposit_method=None, rest_due_at=None, has_credit=False)
    return replace(adjustments, deposit_deal=deal)


def _with_present_day(change: Order, original: Order) -> Adjustments:
    """Return a change's adjustments, with its order's day to pay instead of a copy of it.

    Staff may have moved that day since the change began.
    """
    adjustments = change.adjustments
    copied = adjustments.credit
    if copied is None or _has_own_day(change, original):
        return adjustments
    present = original.adjustments.credit
    if present is None:  # a new day for an order that is collected later drops its credit
        return replace(adjustments, credit=None) if original.collect_later else adjustments
    deal = adjustments.deposit_deal
    if deal and (present_deal := original.adjustments.deposit_deal):
        deal = replace(deal, rest_due_at=present_deal.rest_due_at)
    return replace(adjustments, credit=replace(copied, pay_on=present.pay_on), deposit_deal=deal)


def _has_own_day(change: Order, original: Order) -> bool:
    """Check whether a change has its day to pay from a deal that was proposed on it."""
    credit = change.adjustments.credit
    if not (credit and change.deal and change.deal.proposed_at >= change.created_at):
        return False
    if deposit_deal := change.adjustments.deposit_deal:
        return deposit_deal.rest_due_at is None  # approving a day clears the copied one
    is_copied = original.deal is not None and original.deal.terms.pay_on == credit.pay_on
    return change.deal.terms.pay_on == credit.pay_on or not is_copied


def adjustments_after(change: Order, original: Order) -> Adjustments:
    """Return a correction's adjustments without the carried limits that its bill does not need.

    Those limits are for the customer's change, and must not bind staff's next correction.
    """
    adjustments = _with_present_day(change, original)
    given = original.adjustments.discount
    bounded = _carried_adjustments(original).discount
    if given is None or adjustments.discount != bounded:
        return adjustments
    candidates = [given]
    if bounded is not None:
        capped = replace(bounded.discount, min_spend=given.discount.min_spend)
        candidates.append(replace(given, discount=capped))
    billed = discounts(change.lines, adjustments)
    looser = (replace(adjustments, discount=each) for each in candidates)
    return next((each for each in looser if discounts(change.lines, each) == billed), adjustments)


def has_same_content(one: Order, other: Order) -> bool:
    """Compare the goods, the note and the delivery, whatever they cost."""
    return _content(one) == _content(other)


def has_same_goods(one: Order, other: Order) -> bool:
    return _goods(one) == _goods(other)


def _goods(order: Order) -> set[object]:
    return {(line.id, line.quantity) for line in order.lines}


def _content(order: Order) -> tuple[object, ...]:
    return _goods(order), order.note, order.delivery and replace(order.delivery, quote=None)


def _carried_adjustments(order: Order) -> Adjustments:
    """Keep a staff discount from growing with the order, or from covering a smaller one."""
    adjustments = replace(order.adjustments, credit=order.agreed_credit, carried=0)
    if deal := adjustments.deposit_deal:  # a paid deposit makes the change cash or COD again
        adjustments = replace(adjustments, deposit_deal=replace(deal, deposit_method=None))
    given = order.adjustments.discount
    if given is None:
        return adjustments
    before = discounts(order.lines, replace(adjustments, discount=None))
    granted = sum(each.amount.amount for each in before) - sum(
        each.amount.amount for each in discounts(order.lines, adjustments)
    )
    if not granted:
        return replace(adjustments, discount=None)
    bounded = replace(given.discount, min_spend=order.subtotal.amount)
    if bounded.percent_off is not None:
        bounded = replace(bounded, max_discount=granted)
    return replace(adjustments, discount=replace(given, discount=bounded))


def _obstacle(order: Order) -> tuple[str, str] | None:
    if order.status.is_paid:
        return "paid", Detail("The order is paid and cannot be changed.")
    if order.proof_at is not None and order.status is OrderStatus.EXPIRED:
        return "proof", Detail(
            "The order cannot be changed while its payment proof is being checked."
        )
    if order.status is not OrderStatus.CONFIRMED or order.called_off is not None:
        return "not_awaiting_payment", Detail("Only an order that awaits payment can be changed.")
    if order.refunds.remaining(order.lines) != order.lines:  # a copy has the refunded items too
        return "corrected", Detail("This order has been corrected. Correct it again instead.")
    if order.adjustments.exchange_of:
        return "money_received", Detail("The replacement of an exchange can only be corrected.")
    if order.fulfilment_status is not FulfilmentStatus.UNFULFILLED:
        return "prepared", Detail("The shop has started on this order, so it cannot be changed.")
    return None
