"""Reads a `RecapContent` from an order."""

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.orders.recap_content import RecapContent, RecapLine
from commerce_agent.domain.value_objects.orders.selling import Recap


def recap_content(order: Order) -> RecapContent:
    """Describe an order's recap. Call it after `Order.show`."""
    delivery = order.delivery
    assert delivery is not None
    place = (delivery.method, delivery.address, delivery.location, delivery.region)
    courier = delivery.quote.code if delivery.quote else ""
    time = delivery.scheduled_for and delivery.scheduled_for.timestamp()
    ready_day = order.ready and order.ready.day
    recipient = (delivery.recipient_name, delivery.recipient_phone)
    sender = (delivery.sender_name, delivery.sender_phone)
    parcel_names = () if order.is_pick_up else (*recipient, *sender)
    charges = (f"{charge.kind} {charge.label} {charge.amount.amount}" for charge in order.charges)

    return RecapContent(
        lines=tuple(
            RecapLine(
                line.id, "" if line.is_custom else line.name, line.quantity, line.amount.amount
            )
            for line in order.lines
        ),
        delivery=_digest(
            order.id,
            order.replaces,
            *place,
            *parcel_names,
            courier,
            time or ready_day,
            *order.pack_contents,
        ),
        details=_digest(order.id, *recipient, *sender, order.note),
        has_note=bool(order.note),
        charges=_digest(*charges),
        payment_method=order.payment_method,
        total=order.total.amount,
        deposit=order.deposit,
    )


def _digest(*values: object) -> str:
    return Recap.of("\0".join(map(str, values))).digest[:16]
