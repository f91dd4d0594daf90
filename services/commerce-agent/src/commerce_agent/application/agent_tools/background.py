"""The customer, their orders, the shop's offers and earlier lookups, as the model sees them."""

from collections.abc import Sequence
from itertools import accumulate
from typing import Any, Final
from zoneinfo import ZoneInfo

from commerce_agent.application.agent_tools import order_results
from commerce_agent.application.agent_tools.basket_lines import line_code
from commerce_agent.application.agent_tools.context import AgentContext, ToolOutcome, as_result
from commerce_agent.application.agent_tools.customer_orders import MAX_PLACED
from commerce_agent.application.agent_tools.prices import money_text
from commerce_agent.application.agent_tools.vouchers import public_vouchers
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import Return, ReturnStatus
from commerce_agent.domain.services.knowledge.ranking import words_in
from commerce_agent.domain.services.knowledge.terms import query_words
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.services.text.untrusted import neutralize
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.orders.corrections import (
    RequestedCorrection,
    RequestStatus,
)
from commerce_agent.domain.value_objects.replies import AmountFact, AmountRole, TurnFacts

_MAX_NAME_LENGTH: Final = 40
_MAX_LOOKUPS_LENGTH: Final = 2000
_MAX_CORRECTIONS_LENGTH: Final = 2000
_OVERRIDE: Final = (
    "Corrected by the owner; overrides other passages, never prices, stock or consent"
)
_MAX_ITEMS: Final = 3
_MAX_LINES: Final = 8
_MAX_NOTE_LENGTH: Final = 200
_UNDECIDED: Final = "only requested; staff have not decided"
_NOT_MADE: Final = (
    "the order was paid or packed before their yes. If they agree, call confirm_order, or with a"
    " further request give change_order all of it. If they decline, call change_order with withdraw"
)
_UNMATCHED_PROOF: Final = "waiting for staff; do not ask them to pay again"
_PAYMENT_QUESTION: Final = "staff may have taken it in person; if they say so, do not ask for it"
_MISSING_RECORDS: Final = (
    "some were lost; if they speak of an order or payment that is not shown here, hand over, and"
    " never say that there is none"
)
_FURTHER_ORDER: Final = "they want one; once the first is placed, start it in the same reply"
_UNLISTED_ORDERS: Final = "they may have older open ones; never say that these are all"
_UNLISTED_VOUCHERS: Final = "the shop has more; never say that these are all"
_ONE_TRANSFER: Final = "one transfer may pay all"
_OWN_PRICES: Final = "this customer has their own; search before you name one"
_RETURN_STATES: Final = {
    ReturnStatus.REQUESTED: _UNDECIDED,
    ReturnStatus.APPROVED: "approved; the items have not arrived, nothing is refunded or sent",
    ReturnStatus.RECEIVED: "the items have arrived; nothing is refunded or sent yet",
    ReturnStatus.COMPLETED: "completed; check_payment_status tells of a refund",
}


def describe_background(
    context: AgentContext,
    orders: Sequence[Order],
    basket: Order | None,
    returns: Sequence[Return] = (),
) -> ToolOutcome:
    """Describe the turn's `Background`. All of it is also a fact for the reply check."""
    background = context.background
    name = " ".join(neutralize(background.customer_name).split())[:_MAX_NAME_LENGTH]
    vouchers, known = public_vouchers(context, basket)
    # the customer chose the name, so it supports no more than their messages do
    known |= TurnFacts(
        customer=(name,) if name else (), orders=tuple(map(order_results.order_fact, orders))
    )
    reasons = (each.requested.reason for each in orders if each.requested)
    known |= TurnFacts(shop=tuple(filter(None, (*reasons, *(each.answer for each in returns)))))
    lookups = []
    space = _MAX_LOOKUPS_LENGTH
    for each in background.lookups:
        known |= each.known
        if each.shown and (length := len(as_result(each.shown))) <= space:
            lookups.append(each.shown)
            space -= length
    corrections = _corrections(context)
    # as the shop's own texts, all of them reach the checking model, and none is a fallback reply
    known |= TurnFacts(shop=tuple(f"{_OVERRIDE}:\n{each}" for each in corrections))
    if together := _unpaid_together(orders):
        known |= TurnFacts(amounts=(AmountFact(AmountRole.TOTAL, together),))
    lacks_orders = len(orders) >= MAX_PLACED or len(orders) < len(background.order_ids)
    data = {
        "customer_name": name,
        "their_orders": [_order(context, each, returns) for each in orders],
        "unlisted_orders": _UNLISTED_ORDERS if lacks_orders else "",
        "unpaid_together": together and f"{money_text(context, together)}; {_ONE_TRANSFER}",
        "payment_proof_on_no_order": _UNMATCHED_PROOF if background.unmatched_proofs else "",
        "order_records": _MISSING_RECORDS if background.may_lack_orders else "",
        "further_order": _FURTHER_ORDER if background.more_follows else "",
        "prices": _OWN_PRICES if context.has_price_list and background.catalogue else "",
        "categories": background.categories,
        "vouchers": vouchers,
        "unlisted_vouchers": _UNLISTED_VOUCHERS if background.has_more_vouchers else "",
        "looked_up_earlier": lookups,
        f"{_OVERRIDE}; newest first": [{"passage": each} for each in corrections],
    }
    given = {key: value for key, value in data.items() if value}
    return ToolOutcome(
        result=as_result(given) if given else "", known=known, handles=context.handles.take_new()
    )


def describe_void_change(context: AgentContext, change: Order) -> ToolOutcome:
    """Describe a change whose recap is still in the chat, although only staff can make it now."""
    data = {"order": change.replaces_number, "wanted": _items(context, change), "note": _NOT_MADE}
    result = as_result({"change_not_made": data})
    return ToolOutcome(result=result, handles=context.handles.take_new())


def _unpaid_together(orders: Sequence[Order]) -> int:
    """Add up what several orders await by transfer, since one receipt may pay them all."""
    waiting = [e for e in orders if e.status is OrderStatus.CONFIRMED and e.accepts_proof]
    dues = [each.due_now.amount for each in waiting if each.proof_at is None]
    return sum(dues) if len(dues) > 1 else 0


def _corrections(context: AgentContext) -> list[str]:
    """Fill the space with the corrections that share words with the message, then the newest.

    A model that sees a correction needs neither a search nor the same words to apply it.
    """
    texts = context.background.corrections
    words = query_words(context.customer_text) if texts else ()
    best = sorted(texts, key=lambda text: -len(words_in(text, words)))
    ends = zip(best, accumulate(map(len, best)), strict=True)
    return sorted((text for text, end in ends if end <= _MAX_CORRECTIONS_LENGTH), key=texts.index)


def _order(context: AgentContext, order: Order, returns: Sequence[Return]) -> dict[str, Any]:
    context.handles.show_order(order.id, str(order.number))
    data = order_results.order_summary(context, order) | {"items": _items(context, order)}
    if order.awaits_remittance and order.is_paid_by_customer:
        data["paid_to_courier"] = True
    elif order.status is OrderStatus.CONFIRMED:
        data["unpaid"] = format_money(order.customer_due, context.language)
        if held_until := order.deadline_ahead(context.now):
            deadline = held_until.astimezone(ZoneInfo(context.timezone))
            data["held_until"] = f"{deadline:%Y-%m-%d %H:%M}"
        if order.payment_question_at is not None:
            data["payment_question"] = _PAYMENT_QUESTION
        if order.due_now != order.outstanding:
            data["due_now"] = format_money(order.due_now, context.language)
    more = {
        "fulfilment": order.unpaid_progress,
        "proof": order.proof_at and "waiting for staff",
        "delivery": order.delivery and order_results.delivery_data(context, order.delivery),
        "tracking": order.tracking,
        "note": order.note[:_MAX_NOTE_LENGTH] + ("…" if order.note[_MAX_NOTE_LENGTH:] else ""),
        _request_key(order): order.requested and _change_request(order.requested),
        "returns": [_return(context, e) for e in returns if e.order_id == order.id],
    }
    return data | {key: value for key, value in more.items() if value}


def _items(context: AgentContext, order: Order) -> list[str]:
    """List lines with their codes and unit prices, so that a change or return needs no lookup."""
    items = []
    for line in order.lines[:_MAX_LINES]:
        _, codes = context.handles.show(line.product_id, [line.variant_id])
        is_repeated = order.units_of(line.variant_id) > line.quantity
        code = codes[line.variant_id] + (f", line {line_code(line)}" if is_repeated else "")
        price = line.unit.format_price(line.unit_price, context.language)
        quantity = line.unit.format(line.quantity, context.language)
        items.append(f"{quantity} x {line.label} ({code}) at {price}")
    return order_results.with_rest(items, len(order.lines))


def _request_key(order: Order) -> str:
    cancels = order.requested is not None and order.requested.request.cancels
    return "cancellation_request" if cancels else "change_request"


def _change_request(requested: RequestedCorrection) -> str:
    if requested.status is RequestStatus.WAITING:
        return f"{_UNDECIDED}, and the order is unchanged"
    return f"{requested.status} {requested.reason}".strip()


def _return(context: AgentContext, found: Return) -> dict[str, Any]:
    amounts = found.amounts if found.status in _RETURN_STATES else None
    items = [
        f"{each.unit.format(each.quantity, context.language)} x {each.name}"
        + (f" for {each.wanted.name}" if each.wanted else "")
        for each in found.lines[:_MAX_ITEMS]
    ]
    data = {
        "state": _RETURN_STATES.get(found.status, found.status.value),
        "items": order_results.with_rest(items, len(found.lines)),
        "photos": len(found.photo_ids),
        "staff_said": found.answer,
        "replacement": found.replacement_id and "placed as a new order",
        "extra_to_pay": amounts and amounts.due and money_text(context, amounts.due),
        "to_refund": amounts and amounts.surplus and money_text(context, amounts.surplus),
    }
    return {key: value for key, value in data.items() if value}
