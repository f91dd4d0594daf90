"""Rules for correcting a placed order in place, until it leaves the shop.

The corrected basket is priced on the order's own terms.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.basket import MAX_LINES
from commerce_agent.domain.entities.orders.errors import BadOrder, OrderIncomplete
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.delivery.places import keeps_region
from commerce_agent.domain.services.payments.rules import Obstacle, PaymentChoices
from commerce_agent.domain.services.pricing import ChargeKind, sum_of, total_before_payment
from commerce_agent.domain.value_objects.delivery import BadDelivery, Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import LineId
from commerce_agent.domain.value_objects.order_status import IN_PROGRESS_STATUSES, FulfilmentStatus
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.tenants.locale import Language
from shared.kernel.errors import Conflict, Detail, Invalid
from shared.kernel.exact import Tally, exact, json_number
from shared.kernel.money import Money


class OrderNotCorrectable(Conflict):
    """``data['reason']`` names the cause."""

    code = "order_not_correctable"
    message = "The order can no longer be corrected."


class NothingToCorrect(Invalid):
    code = "nothing_to_correct"
    message = "This would change nothing in the order."


def is_correctable(order: Order) -> bool:
    """Check that the order is placed, has not ended and is still in the shop."""
    return _obstacle(order) is None


def require_correctable(order: Order) -> None:
    """Raises `OrderNotCorrectable`."""
    if (obstacle := _obstacle(order)) is not None:
        reason, detail = obstacle
        raise OrderNotCorrectable(detail, reason=reason)


def require_repriceable(order: Order, after: Order) -> None:
    """Raise `OrderNotCorrectable` unless the order's money can follow its new total."""
    if order.proof_at is not None:
        raise OrderNotCorrectable(
            "A payment proof is waiting. Approve or reject it first.", reason="proof"
        )
    if order.status.is_paid and not order.paid:
        raise OrderNotCorrectable(
            "Nothing was paid for this order, so its total cannot change.", reason="free"
        )
    if after.total.amount <= sum(each.amount for each in order.refunds.done):
        raise OrderNotCorrectable(
            "Nothing would be left to pay for. Cancel or refund the order.", reason="free"
        )


def can_change_payment_method(order: Order) -> bool:
    """Check that the way to pay has been neither used, nor relied on for packing."""
    return not order.status.is_paid and order.fulfilment_status is FulfilmentStatus.UNFULFILLED


def require_payment_open(order: Order) -> None:
    """Raise `OrderNotCorrectable` unless `can_change_payment_method`."""
    if not can_change_payment_method(order):
        raise OrderNotCorrectable(
            "This needs another payment method, but the order is paid or being prepared.",
            reason="paid" if order.status.is_paid else "prepared",
        )


def require_cod_allowed(order: Order, after: Order, settings: PaymentSettings) -> None:
    """Raise `PaymentMethodUnavailable` if the correction breaks a COD rule that the order met."""

    def choices(each: Order) -> PaymentChoices:
        assert each.delivery is not None
        total = total_before_payment(each.subtotal, each.charges)
        return PaymentChoices.of(settings, each.delivery, total, has_provider=True)

    cod = PaymentMethod.COD
    if order.payment_method is after.payment_method is cod and after.total.amount > order.settled:
        old = choices(order).obstacle(cod)
        new = choices(after).obstacle(cod)
        is_further_over = new is Obstacle.OVER_LIMIT and after.total.amount > order.total.amount
        if new not in (None, old) or is_further_over:
            raise choices(after).unavailable_error(cod)


def is_asked_anew(order: Order, before: Order) -> bool:
    """Check whether a correction has outdated the link or the instructions to pay."""
    asked = {(each.total, each.deposit, each.payment_method) for each in (order, before)}
    return len(asked) > 1


def lapsed_discount(order: Order, after: Order) -> Money:
    """Return the sum of the discounts whose conditions the corrected copy no longer meets."""
    kinds = {ChargeKind.DISCOUNT}
    if any(each.kind is ChargeKind.SHIPPING for each in after.charges):
        kinds.add(ChargeKind.SHIPPING_DISCOUNT)
    kept = {(each.kind, each.label) for each in after.charges}
    lost = (e for e in order.charges if e.kind in kinds and (e.kind, e.label) not in kept)
    return Money(-sum(each.amount.amount for each in lost), order.currency)


def changed_parts(order: Order, after: Order) -> tuple[str, ...]:
    """Name what differs in a corrected copy, as the event ``order.corrected`` does."""
    old = _parts(order)
    new = _parts(after)
    return tuple(name for name in old if old[name] != new[name])


def _parts(order: Order) -> dict[str, object]:
    delivery = order.delivery
    assert delivery is not None
    return {
        "recipient": (delivery.recipient_name, delivery.recipient_phone),
        "address": (delivery.method, delivery.full_address, delivery.location),
        "time": delivery.scheduled_for,
        "items": order.lines,
        "shipping": (
            sum_of(order.charges, ChargeKind.SHIPPING),
            delivery.quote.code if delivery.quote else "",
        ),
        "note": order.note,
        "sender": (delivery.sender_name, delivery.sender_phone),
        "payment_method": order.payment_method,
    }


def changed_values(order: Order, after: Order) -> tuple[dict[str, Any], ...]:
    """List the old and new values that differ in a corrected copy, as the audit log keeps them."""
    old = _values(order, besides=after)
    new = _values(after, besides=order)
    return tuple({"field": k, "old": old[k], "new": new[k]} for k in old if old[k] != new[k])


def _values(order: Order, *, besides: Order) -> dict[str, Any]:
    delivery = order.delivery
    assert delivery is not None
    lines = (each for each in order.lines if each not in besides.lines)
    return {
        "recipient": f"{delivery.recipient_name} {delivery.recipient_phone}".strip(),
        "address": delivery.full_address,
        "location": delivery.location and delivery.location.url,
        "scheduled_at": delivery.scheduled_for and delivery.scheduled_for.isoformat(),
        "items": [_item_value(line) for line in lines],
        "courier": delivery.quote and delivery.quote.name,
        "shipping_fee": sum_of(order.charges, ChargeKind.SHIPPING),
        "note": order.note,
        "payment_method": order.payment_method and order.payment_method.value,
        "total": order.total.amount,
    }


def _item_value(line: OrderLine) -> dict[str, Any]:
    """Describe a line in whole units. One with a unit also has the parts, for other languages."""
    value = {
        "name": f"{line.unit.format(line.quantity, Language.ENGLISH)} × {line.label}",
        "price": line.unit.whole_price(line.unit_price).amount,
    }
    if not line.unit.name:
        return value
    unit = {"name": line.unit.name, "steps": line.unit.steps}
    return value | {"label": line.label, "quantity": json_number(line.quantity), "unit": unit}


def corrected_delivery(order: Order, request: CorrectionRequest) -> Delivery:
    """Return the order's delivery with the requested values. A new address drops the old pin.

    Raises `BadDelivery`, `BadText`, `BadPhone`.
    """
    assert order.delivery is not None
    method = request.method or order.delivery.method
    if method is DeliveryMethod.PICK_UP and (request.address or request.location):
        raise BadDelivery("This order is picked up, so it has no address.", field="address")
    names = ("recipient_name", "recipient_phone", "address", "location", "scheduled_for")
    given = {name: value for name in names if (value := getattr(request, name)) is not None}
    if method is not order.delivery.method:
        given = {"method": method, "address": "", "quote": None} | given
    if request.drops_time:
        given.setdefault("scheduled_for", None)
    delivery = replace(order.delivery, **given)
    if delivery.address != order.delivery.address:
        delivery = replace(delivery, location=request.location)
        if not (delivery.address and keeps_region(delivery.address, order.delivery)):
            delivery = delivery.without_region()

    # Staff who save the requested address as text also get the region that the customer chose.
    for each in filter(None, (request, order.waiting_request)):
        if (each.region_code or each.needs_region) and each.address == delivery.address:
            bare = delivery.without_region(needs_region=each.needs_region)
            return replace(bare, region_code=each.region_code, postal_code=each.postal_code)
    return delivery


def merged_lines(
    order: Order, wanted: Sequence[tuple[LineId | None, OrderLine]]
) -> tuple[OrderLine, ...]:
    """Join the wanted lines, each of which comes with the id of the line whose place it takes.

    Refunded units stay on their lines, and a pack keeps the count that the order has for it.

    Raises `OrderIncomplete`, `BadOrder`.
    """
    old = {each.id: each for each in order.lines}
    units: Tally[LineId] = Tally()
    for _, line in wanted:
        units[line.id] += line.quantity
    if not units.total():
        raise OrderIncomplete("An order needs an item. Cancel or refund it.", missing="lines")
    left = Tally({each.id: each.quantity for each in order.refunds.remaining(order.lines)})
    units.update({each.id: each.quantity - left[each.id] for each in order.lines})
    packs = order.priced_packs | {line.variant_id: line.pack for line in order.lines}
    lines: dict[LineId, OrderLine] = {}
    for position, line in wanted:
        if position is not None and units[position]:
            lines[position] = old[position]
        if line.id not in old and units[line.id]:
            lines.setdefault(line.id, replace(line, pack=packs.get(line.variant_id, line.pack)))
    if len(lines) > MAX_LINES:
        raise BadOrder(Detail("an order has at most %(limit)s lines", limit=MAX_LINES))
    return tuple(replace(line, quantity=exact(units[key])) for key, line in lines.items())


def _obstacle(order: Order) -> tuple[str, str] | None:
    if order.fulfilment_status.is_dispatched:
        return "shipped", Detail("The order has left the shop, or is ready for pick-up.")
    if order.status not in IN_PROGRESS_STATUSES or order.called_off or order.delivery is None:
        return "not_in_progress", Detail("Only a placed order that goes ahead can be corrected.")
    return None
