"""Results of order tools: data for the model, facts for the reply check, text for the customer."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any, Final
from zoneinfo import ZoneInfo

from commerce_agent.application.agent_tools.basket_lines import line_details
from commerce_agent.application.agent_tools.context import (
    AgentContext,
    ToolOutcome,
    as_result,
    error_result,
)
from commerce_agent.application.agent_tools.customer_orders import MAX_PLACED
from commerce_agent.application.agent_tools.deals.data import deal_data
from commerce_agent.application.agent_tools.products.quantities import unit_data
from commerce_agent.application.agent_tools.vouchers import discount_facts
from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.ports.turns.actions import ASKS_PAYMENT, CORRECTED, CallOutcome
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.services.orders.order_service import OrderPreview
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import BelowMinimum
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.customer_texts.approvals import approval_line
from commerce_agent.domain.services.customer_texts.delivery import last_address_text, time_text
from commerce_agent.domain.services.customer_texts.order_requests import goes_ahead_text
from commerce_agent.domain.services.customer_texts.orders import (
    basket_text,
    cancelled_text,
    corrected_text,
    fee_text,
    order_text,
    orders_text,
    placed_text,
    recap_buttons,
    recap_text,
    without_zone_name,
)
from commerce_agent.domain.services.customer_texts.payment_methods import (
    agreed_delivery_time,
    offers_other_methods,
    refusal_text,
)
from commerce_agent.domain.services.customer_texts.prices import minimum_text
from commerce_agent.domain.services.customer_texts.vouchers import voucher_notice
from commerce_agent.domain.services.delivery.routes import free_shipping_from
from commerce_agent.domain.services.orders.changes import has_same_goods
from commerce_agent.domain.services.orders.corrections import is_asked_anew
from commerce_agent.domain.services.orders.recap_content import recap_content
from commerce_agent.domain.services.payments.deposits import dues_of
from commerce_agent.domain.services.payments.rules import PaymentOffer
from commerce_agent.domain.services.pricing import ChargeKind, sum_of, until_free_shipping
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import (
    STAFF_NOTIFIED,
    AmountFact,
    AmountRole,
    Block,
    Fact,
    FactKind,
    LineFact,
    OrderFact,
    TurnFacts,
)
from shared.kernel.errors import DomainError
from shared.kernel.exact import nearest
from shared.kernel.money import Money

CURRENT_ORDERS: Final = "current_orders"
"""The name of the executor. The reply check calls it; it is not a tool."""

_MAX_ORDERS: Final = 5
_MAX_ITEMS: Final = 8
_CURRENT_FOR: Final = timedelta(days=2)
_AWAITS_APPROVAL: Final = (
    "Not placed yet: they said yes, and staff must approve it because it is not prepaid. Code tells"
    " them the decision. Ask for no other yes."
)
_NEEDS_PREPAYMENT: Final = (
    "Staff declined it without prepayment. If they will prepay: update_basket."
)
_ROLES: Final = {role.value: role for role in AmountRole} | {
    "shipping_discount": AmountRole.DISCOUNT
}


def order_fact(order: Order) -> OrderFact:
    """Describe an order for the reply check. A reversed payment counts as a cancellation."""
    return OrderFact(
        id=str(order.id),
        status=OrderStatus.CANCELLED if order.is_reversed else order.customer_status,
        number=order.number or "",
        lines=tuple(map(_line_fact, order.lines)),
        amounts=tuple(_amounts(order)),
        tracking=order.tracking,
        unpaid_progress=order.unpaid_progress,
        part_paid=order.gross_paid if order.is_part_paid and not order.is_paid_by_customer else 0,
    )


def _line_fact(line: OrderLine) -> LineFact:
    unit = line.unit
    price = unit.whole_price(line.unit_price).amount
    return LineFact(
        line.name, unit.to_number(line.quantity), price, nearest(line.saving * unit.steps), unit
    )


def _parts(order: Order) -> dict[str, int]:
    """Return the amounts of an open order that is not paid all at once, by name."""
    paid, now, rest = dues_of(order)
    if order.awaits_remittance or not (order.amount_due.amount and (order.deposit or paid)):
        return {}
    parts = {"deposit": order.deposit, "paid_so_far": paid, "still_due": rest}
    if order.deposit > paid:
        parts["rest_after_deposit"] = order.total.amount - order.deposit
        parts["due_now"] = now
    return {name: amount for name, amount in parts.items() if amount > 0}


def _amounts(order: Order) -> Iterator[AmountFact]:
    """Yield an order's computed amounts. A charge has the role of the same name as its kind."""
    yield AmountFact(AmountRole.SUBTOTAL, order.subtotal.amount)
    yield AmountFact(AmountRole.TOTAL, order.total.amount)
    for part in _parts(order).values():  # a reply may call any of them the amount to pay
        yield AmountFact(AmountRole.TOTAL, part)
    surcharges = {
        option.whole_surcharge(line.unit).amount for line in order.lines for option in line.options
    }
    yield from (AmountFact(AmountRole.OTHER, each) for each in sorted(surcharges) if each)
    for charge in (*order.charges, *order.included_charges):
        yield AmountFact(_ROLES.get(charge.kind, AmountRole.OTHER), abs(charge.amount.amount))
    if sum_of(order.charges, ChargeKind.SHIPPING_DISCOUNT):
        to_pay = sum_of(order.charges, ChargeKind.SHIPPING, ChargeKind.SHIPPING_DISCOUNT)
        yield AmountFact(AmountRole.SHIPPING, to_pay)


@dataclass(frozen=True, slots=True)
class CurrentOrders:
    """Reads the orders that a reply can mean without a lookup: unpaid ones and a recent last one.

    Older orders are left out, so that last month's payment does not confirm today's transfer.
    """

    orders: OrderQueries

    async def __call__(self, context: AgentContext) -> ToolOutcome:
        page = await self.orders.list(
            context.tenant_id, customer_id=context.customer_id, limit=_MAX_ORDERS
        )
        orders = [each for each in page.data if each.lines]
        current = (
            each
            for each in orders
            if each.status is OrderStatus.CONFIRMED
            or (
                each is orders[0]
                and context.now - (each.confirmed_at or context.now) < _CURRENT_FOR
            )
        )
        return ToolOutcome(result="", known=TurnFacts(orders=tuple(map(order_fact, current))))


BASKET_BLOCK = "order"
"""The name of the basket's block. Its contents, recap and removal replace each other."""
NEEDS_DELIVERY: Final = "needs_delivery"
"""The detail of a basket whose block does not ask for the delivery that it lacks."""
HAS_OPEN_LINES: Final = "has_open_lines"
"""The detail of a basket about whose open lines the reply must ask."""
LEFT_OUT: Final = "left_out"
"""The name of the block that lists the goods which a filled basket lacks."""
SHIPPING_BLOCK: Final = "shipping"
NO_ESTIMATE: Final = Block(name=SHIPPING_BLOCK, text="")
"""Withdraws an estimate made earlier in this turn, whose fee may not be the order's."""


def basket(context: AgentContext, order: Order) -> ToolOutcome:
    """Build the result of a change to the basket."""
    outcome = _outcome(
        context,
        {"order": order_data(context, order)},
        [order],
        Block(name=BASKET_BLOCK, text=_basket_text(context, order) if order.lines else ""),
        state=ConversationState.ORDERING if order.lines else ConversationState.BROWSING,
    )
    if order.open_lines:
        return replace(outcome, details={HAS_OPEN_LINES: True})
    if order.lines and not (order.delivery or context.last_delivery):
        return replace(outcome, details={NEEDS_DELIVERY: True})
    return outcome


def recap(
    context: AgentContext, shown: OrderPreview, *, has_chosen_method: bool = False
) -> ToolOutcome:
    """Build the result that asks the customer to confirm the order."""
    order = shown.order
    if shown.corrected is not None:
        return corrected(context, shown.corrected.before, shown.corrected.order, shown)
    if order.awaits_approval:
        return _waiting_for_approval(context, order)
    repriced = [
        {
            "name": change.line.name,
            "was": change.line.unit.format_price(change.line.unit_price, context.language),
            "now": change.line.unit.format_price(change.price, context.language),
        }
        for change in shown.repriced
    ]
    question = shown.question
    last = context.last_recap
    since = last.content if last and last.order_id == order.id else None
    # another delivery can allow other methods
    keeps_method = since is not None and since.delivery == recap_content(order).delivery
    offer = _payment_offer(context, shown, has_chosen=has_chosen_method or keeps_method)
    others = (each for each in context.placed_lately if each.id != order.replaces)
    same_as = next((each.number for each in others if has_same_goods(each, order)), None)
    text = recap_text(order, shown.repriced, context.language, offer, since=since, same_as=same_as)
    outcome = _outcome(
        context,
        {
            "order": order_data(context, order),
            "asks": True,
            **_payment_data(shown),
            **({"confirmed": False, "repriced": repriced} if repriced else {}),
        },
        [order],
        Block(
            name=BASKET_BLOCK,
            text=text,
            question=question,
            choices=recap_buttons(question, context.language),
        ),
        state=ConversationState.CHECKOUT,
    )
    return replace(outcome, blocks=(*outcome.blocks, NO_ESTIMATE), kind=CallOutcome.SHOWED_RECAP)


def _payment_offer(
    context: AgentContext, shown: OrderPreview, *, has_chosen: bool
) -> PaymentOffer | None:
    """Leave out the other methods once she has chosen or read them, unless hers was refused."""
    if shown.payment is None or shown.payment.refused:
        return shown.payment
    was_offered = any(offers_other_methods(e.text) for e in context.history if e.by == "ai")
    return None if has_chosen or was_offered else shown.payment


def _payment_data(shown: OrderPreview) -> dict[str, Any]:
    """Tell the model why the wanted payment method was replaced. The block tells the customer."""
    refused = shown.payment.refused if shown.payment else None
    return {"payment_refused": ": ".join(refused)} if refused else {}


def recap_after_error(
    context: AgentContext, error: DomainError, shown: OrderPreview
) -> ToolOutcome:
    """Build the result of a rejected confirmation, with a recap that asks again."""
    outcome = recap(context, shown)
    rejection = error_result(error.code, error.detail, block=outcome.blocks[0].mark)
    return replace(outcome, result=rejection)


def placed(context: AgentContext, order: Order) -> ToolOutcome:
    """Build the result of a yes: the order is confirmed, or waits for staff."""
    if order.awaits_approval:
        return _waiting_for_approval(context, order)
    text = placed_text(
        order,
        context.language,
        timezone=context.timezone,
        now=context.now,
        shop_address=context.shop_address,
    )
    outcome = _outcome(
        context,
        {"confirmed": True, "order": order.number, **({"note": order.note} if order.note else {})},
        [order],
        Block(name=str(order.number), text=text),
        state=ConversationState.COMPLETED if order.status.is_paid else ConversationState.PAYMENT,
    )
    # The empty block removes a recap made earlier in this turn.
    blocks = (*outcome.blocks, Block(name=BASKET_BLOCK, text=""))
    return replace(outcome, blocks=blocks, kind=CallOutcome.PLACED)


def corrected(
    context: AgentContext, before: Order, order: Order, shown: OrderPreview | None = None
) -> ToolOutcome:
    """Build the result of a correction that has been made, or that changed nothing.

    ``shown`` is its basket, which knows a voucher or a way to pay that was refused.
    """
    language = context.language
    told = unsent_correction(context, order)
    is_changed = order.corrected_at != before.corrected_at or order.recap != before.recap
    if is_changed:  # a second block of this turn takes the place of the first, so it says all
        text = corrected_text(order, None if told else before, language)
    else:
        text = told.text if told else order_text(order, language)
    warnings = [voucher_notice(shown.order, language)] if shown else []
    if before.waiting_request and before.waiting_request.cancels and not order.waiting_request:
        warnings.append(goes_ahead_text(language))
    if shown and shown.payment:
        warnings.append(refusal_text(shown.payment, order.currency, language))
    text = "\n".join((*(each for each in warnings if each and each not in text), text))
    block = Block(name=f"changed {order.number}", text=text)

    data = {"changed": is_changed, "order": order_data(context, order)}
    is_unpaid = order.status is OrderStatus.CONFIRMED
    state = ConversationState.PAYMENT if is_unpaid else ConversationState.COMPLETED
    outcome = _outcome(context, data | (_payment_data(shown) if shown else {}), [order], block)
    # The empty blocks remove this turn's recap, and its instructions for the old amount.
    is_due_anew = is_unpaid and is_asked_anew(order, before) and not order.collect_later
    outdated = [BASKET_BLOCK, f"payment {order.number}"] if is_due_anew else [BASKET_BLOCK]
    asks_payment = is_due_anew and order.proof_at is None  # or she might pay twice
    return replace(
        outcome,
        state=state,
        blocks=(block, *(Block(name=each, text="") for each in outdated)),
        details={CORRECTED: order.number, ASKS_PAYMENT: asks_payment},
    )


def _waiting_for_approval(context: AgentContext, order: Order) -> ToolOutcome:
    """Build an error result, so that no reply is sent that was written for a placed order."""
    block = Block(name=BASKET_BLOCK, text=approval_line(order, context.language))
    outcome = _outcome(context, {}, [order], block, state=ConversationState.ORDERING)
    result = error_result("approval_waiting", _AWAITS_APPROVAL, block=block.mark)
    return replace(outcome, result=result, kind=CallOutcome.ASKED_STAFF)


def unsent_confirmation(context: AgentContext, order: Order) -> Block | None:
    """Return the block that confirms an unpaid order in this turn's reply, if there is one."""
    owed = (each for each in context.blocks if each.name == order.number and each.is_owed)
    is_waiting = order.status is OrderStatus.CONFIRMED and not order.called_off
    return next(owed, None) if is_waiting else None


def unsent_correction(context: AgentContext, order: Order) -> Block | None:
    """Return the block that states the order's correction in this turn's reply, if there is one."""
    return next((each for each in context.blocks if each.name == f"changed {order.number}"), None)


def cancelled(context: AgentContext, order: Order) -> ToolOutcome:
    outcome = _outcome(
        context,
        {"cancelled": order.status is OrderStatus.CANCELLED, "order": order.number},
        [order],
        Block(name=order.number or BASKET_BLOCK, text=cancelled_text(order, context.language)),
        state=ConversationState.BROWSING,
    )
    return replace(outcome, kind=CallOutcome.CANCELLED) if order.number else outcome


def insufficient_stock(order: Order, error: OutOfStock) -> ToolOutcome:
    """Build the result of a confirmation that failed for lack of stock."""
    names = (line.name for line in order.lines if line.sku == error.data["sku"])
    data = {"name": next(names, "")} | error.data
    shown = {key: value for key, value in data.items() if key not in ("sku", "wanted")}
    return ToolOutcome(
        result=error_result(error.code, error.detail, **shown),
        facts=(Fact(FactKind.NUMBER, str(data["available"])),),
        blocks=(Block(name=BASKET_BLOCK, text=""),),  # withdraws this turn's recap
    )


def below_minimum(context: AgentContext, order: Order, error: BelowMinimum) -> ToolOutcome:
    """Build the result that asks the customer for more of a product, in place of the recap."""
    data: dict[str, Any] = error.data | {"quantity": error.unit.to_number(error.steps)}
    question = minimum_text(context.language, unit=error.unit, **data)
    block = Block(name=BASKET_BLOCK, text=f"{basket_text(order, context.language)}\n\n{question}")
    outcome = _outcome(context, {}, [order], block, state=ConversationState.ORDERING)
    advice = "The block asks the customer to add more. Call update_basket again after that."
    return replace(outcome, result=error_result(error.code, advice, block=block.mark, **data))


def one_order(context: AgentContext, order: Order) -> ToolOutcome:
    """Build the result of an order lookup.

    The customer sees the block only if the model includes it. Looking up a basket enables the tools
    that change it.
    """
    state = None
    if order.is_open:
        if context.state is not ConversationState.CHECKOUT:
            state = ConversationState.ORDERING
        block = Block(name=BASKET_BLOCK, text=basket_text(order, context.language), is_owed=False)
    else:
        text = order_text(order, context.language, is_brief=True)
        status = Block(name=str(order.number), text=text, is_owed=False)
        block = unsent_confirmation(context, order) or status
    return _outcome(context, {"order": order_data(context, order)}, [order], block, state=state)


def several_orders(context: AgentContext, orders: Sequence[Order]) -> ToolOutcome:
    rows = [
        order_summary(context, order) | {"ordered_at": order.created_at.date().isoformat()}
        for order in orders
    ]
    block = Block(name="orders", text=orders_text(orders, context.language), is_owed=False)
    older = {"unlisted": "older orders, if any"} if len(orders) >= MAX_PLACED else {}
    return _outcome(context, {"orders": rows} | older, orders, block)


def _basket_text(context: AgentContext, order: Order) -> str:
    """Format the basket. Until it has a destination, offer the customer's last address."""
    text = basket_text(order, context.language)
    if order.delivery is None and context.last_delivery is not None and not order.open_lines:
        return f"{text}\n\n{last_address_text(context.last_delivery, context.language)}"
    return text


def _outcome(
    context: AgentContext,
    data: dict[str, Any],
    orders: Sequence[Order],
    block: Block,
    *,
    state: ConversationState | None = None,
) -> ToolOutcome:
    for order in orders:
        if order.number:
            context.handles.show_order(order.id, order.number)
        if order.replaces is not None:
            context.handles.show_order(order.replaces, order.replaces_number)
    known = TurnFacts(orders=tuple(map(order_fact, orders)))
    facts = [fact for order in orders for fact in discount_facts(order)]
    if any(order.awaits_approval for order in orders):
        facts.append(STAFF_NOTIFIED)
    return ToolOutcome(
        result=as_result(data | ({"block": block.mark} if block.text else {})),
        facts=tuple(facts),
        known=known,
        handles=context.handles.take_new(),
        state=state,
        blocks=(block,),
    )


def _until_free_shipping(context: AgentContext, order: Order) -> Money | None:
    """Return how much an open basket lacks for free shipping, or ``None`` if not applicable."""
    if order.is_pick_up or not (order.is_open and order.lines):
        return None
    threshold = free_shipping_from(order.delivery, context.delivery, context.shipping)
    rule = replace(context.shipping, free_from=threshold)
    return until_free_shipping(order.subtotal, rule, has_zones=context.delivery.has_fees)


def order_data(context: AgentContext, order: Order) -> dict[str, Any]:
    """Describe a basket or an order for the model."""
    card: dict[str, Any] = {
        "lines": [_line(context, line) | line_details(order, line) for line in order.lines]
    }
    if order.replaces_number:
        card["changes_order" if order.is_correction else "replaces"] = order.replaces_number
    if order.open_lines:
        card["open"] = [line.words for line in order.open_lines]
    if order.number:
        card |= {"number": order.number, "status": order.customer_status.value}
    if order.ready is not None:
        card["ready_on"] = order.ready.day.isoformat()
    if order.payment_method is not None:
        card["payment"] = order.payment_method.value
    for name, amount in _parts(order).items():
        card[name] = format_money(Money(amount, order.currency), context.language)
    if order.pays_rest_on_delivery and _parts(order):
        card["rest_is_paid"] = f"in cash {agreed_delivery_time(order, 'en')}"
    elif order.owes_rest and order.due_at is not None:
        card["due_on"] = order.due_at.astimezone(ZoneInfo(context.timezone)).date().isoformat()
    if order.runs_unpaid:
        card |= {"paid": order.is_paid_by_customer, "fulfilment": order.fulfilment_status.value}
    if order.proof_at is not None:
        card["proof"] = "waiting for staff"
    if order.tracking:
        card["tracking"] = order.tracking
    card["subtotal"] = format_money(order.subtotal, context.language)
    if order.shown is not None or order.charges:
        card["fees"] = [
            {
                "name": fee_text(without_zone_name(order, charge), context.language),
                "amount": format_money(charge.amount, context.language),
            }
            for charge in order.charges
        ]
    if order.shown is not None:
        card["total"] = format_money(order.total, context.language)
        if note := voucher_notice(order, "en"):
            card["voucher_not_applied"] = note
    if voucher := order.adjustments.voucher:
        card["voucher"] = voucher.code
    card |= deal_data(context, order) | _approval_data(order)
    if (shortfall := _until_free_shipping(context, order)) is not None:
        card["until_free_shipping"] = (
            format_money(shortfall, context.language) if shortfall.amount else 0
        )
    if order.delivery is not None:
        card["delivery"] = delivery_data(context, order.delivery)
    if order.note:
        card["note"] = order.note
    return card


def _approval_data(order: Order) -> dict[str, str]:
    if order.awaits_approval:
        return {"approval": _AWAITS_APPROVAL}
    return {"approval": _NEEDS_PREPAYMENT} if order.is_open and order.needs_prepayment else {}


def with_rest(items: list[str], total: int) -> list[str]:
    """End a list of the first lines with the number of those that it lacks."""
    return [*items, f"… and {total - len(items)} more"] if total > len(items) else items


def order_summary(context: AgentContext, order: Order) -> dict[str, Any]:
    """Describe an order in a list."""
    items = [
        f"{line.unit.format(line.quantity, context.language)} x {line.name}"
        for line in order.lines[:_MAX_ITEMS]
    ]
    return {
        "number": order.number,
        "status": order_fact(order).status.value,
        "items": with_rest(items, len(order.lines)),
        "total": format_money(order.total, context.language),
        **({"payment": order.payment_method.value} if order.payment_method else {}),
    }


def delivery_data(context: AgentContext, delivery: Delivery) -> dict[str, Any]:
    data = {
        "method": delivery.method.value,
        "address": delivery.address,
        "region": delivery.region,
        "recipient": delivery.recipient_name,
        "sender": delivery.sender_name,
        "courier": delivery.quote and delivery.quote.courier and delivery.quote.name,
        "time": delivery.scheduled_for and time_text(delivery.scheduled_for, context.language),
    }
    return {name: value for name, value in data.items() if value}


def _line(context: AgentContext, line: OrderLine) -> dict[str, Any]:
    _, codes = context.handles.show(line.product_id, [line.variant_id])
    regular = line.unit.format_price(line.regular_unit_price, context.language)
    return {
        "product": codes[line.variant_id],
        "name": line.name,
        "quantity": line.unit.to_number(line.quantity),
        **unit_data(line.unit),
        "price": line.unit.format_price(line.unit_price, context.language),
        **({"price_kind": line.price_kind.value, "regular_price": regular} if line.saving else {}),
        "amount": format_money(line.amount, context.language),
    }
