"""Localized texts about lower prices, minimum quantities and the ready day."""

from collections.abc import Iterator
from typing import Final

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.customer_texts.delivery import day_text
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit, Units
from commerce_agent.domain.value_objects.order_status import OrderStatus

_IN_PROGRESS: Final = (
    OrderStatus.DRAFT,
    OrderStatus.CONFIRMED,
    OrderStatus.PAID,
    OrderStatus.PROCESSING,
)
_TEXTS: Final = {
    "id": {
        "quantity": "Harga grosir {price} (normal {regular})",
        "price_list": "Harga reseller {price} (normal {regular})",
        "sale": "Harga promo {price} (normal {regular})",
        "ready_on": "Siap pada: {day}",
        "minimum": "⚠️ Minimal pesanan {name} adalah {minimum}, di keranjang baru ada {quantity}."
        " Mau tambah {missing} lagi?",
    },
    "en": {
        "quantity": "Quantity price {price}{each} (normally {regular})",
        "price_list": "Reseller price {price}{each} (normally {regular})",
        "sale": "Sale price {price}{each} (normally {regular})",
        "ready_on": "Ready on: {day}",
        "minimum": "⚠️ The minimum order for {name} is {minimum}, and your basket has {quantity}."
        " Would you like to add {missing} more?",
    },
}


def lower_price_text(line: OrderLine, language: str) -> str:
    """Name the sale, quantity or reseller price of a line that has one."""
    return _words(language)[line.price_kind].format(
        price=line.unit.format_price(line.unit_price, language),
        each="" if line.unit.name else " each",
        regular=line.unit.format_price(line.regular_unit_price, language),
    )


def ready_lines(order: Order, language: str) -> Iterator[str]:
    """Yield the ready day, as long as the customer waits for it and has chosen no time."""
    if order.delivery and order.delivery.scheduled_for:
        return
    if order.ready and order.status in _IN_PROGRESS and not order.fulfilment_status.is_dispatched:
        yield _words(language)["ready_on"].format(day=day_text(order.ready.day, language))


def minimum_text(
    language: str, *, name: str, minimum: int, quantity: Units, unit: Unit = NO_UNIT
) -> str:
    needed = unit.to_steps(minimum)
    ordered = unit.to_steps(quantity)
    return _words(language)["minimum"].format(
        name=name,
        minimum=unit.format(needed, language),
        quantity=unit.format(ordered, language),
        missing=unit.format(needed - ordered, language),
    )


def _words(language: str) -> dict[str, str]:
    return _TEXTS.get(language, _TEXTS["id"])
