"""A proposed order as an order that staff make, and where its prices differ from the shop's."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum

from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.orders.recorded_sales import RecordedSale
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import ProposedLine, ProposedOrder
from commerce_agent.domain.services.orders.agreed_prices import is_usual_price, specially_priced
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.pricing import Adjustments
from shared.kernel import limits
from shared.kernel.money import Money, Price


class DifferenceKind(StrEnum):
    PRICE = "price"
    SHIPPING_FEE = "shipping_fee"
    GOODS_TOTAL = "goods_total"
    TOTAL = "total"


@dataclass(frozen=True, slots=True)
class Difference:
    """An amount from the chat beside code's. The order has a said price or fee, but no total."""

    kind: DifferenceKind
    said: Price
    computed: Price
    name: str = ""
    """The line's label, for a price."""
    unit: Unit = NO_UNIT
    """The line's unit. The prices are those of its step."""
    is_usual: bool = False
    """It is a price that the shop often gives, so staff need not look at it."""


def new_order(
    proposed: ProposedOrder,
    customer_id: CustomerId,
    *,
    actor: str,
    notify: bool = False,
    priced_at: datetime | None = None,
) -> NewOrder:
    """Return what `StaffOrderService` prices or places. Without ``notify``, it is silent."""
    deposit = proposed.deposit.amount if proposed.deposit else 0
    return NewOrder(
        customer_id=customer_id,
        items=_items(proposed.lines),
        delivery=proposed.delivery,
        note=proposed.note,
        replaces=proposed.replaces,
        voucher_code=proposed.voucher_code,
        payment_method=proposed.payment_method,
        deposit=DepositRule(amount=deposit) if deposit else None,
        recorded=RecordedSale(
            actor=actor,
            agreed_at=proposed.agreed_at,
            priced_at=priced_at,
            deal=proposed.deal,
            basket_id=proposed.basket_id,
        ),
        is_silent=not notify,
        on_credit=proposed.on_credit,
        pay_by=proposed.pay_by,
        is_handed_over=proposed.is_handed_over,
    )


def differences(
    proposed: ProposedOrder, order: Order, earlier: Sequence[Order] = ()
) -> list[Difference]:
    """Compare what was said with the catalogue, the usual fee and the priced order.

    ``earlier`` are the customer's recent orders.
    """
    found = [
        Difference(
            DifferenceKind.PRICE,
            line.unit_price,
            listed,
            line.label,
            line.unit,
            is_usual=is_usual_price(line, order, earlier),
        )
        for line, listed in specially_priced(order)
    ]
    amounts = (
        (DifferenceKind.SHIPPING_FEE, proposed.deal.shipping_fee, usual_fee(order)),
        (DifferenceKind.GOODS_TOTAL, proposed.deal.goods_total, order.goods_total),
        (DifferenceKind.TOTAL, proposed.stated_total, order.total),
    )
    for kind, said, computed in amounts:
        if said is not None and computed is not None and said != computed:
            found.append(Difference(kind, said, computed))
    return found


def usual_fee(order: Order) -> Money | None:
    """Return the shop's own fee for a recorded sale's parcel, if its address gives one."""
    if order.is_pick_up or order.terms.shipping_fee is None:
        return None
    return order.terms.shipping(order.subtotal, Adjustments()).amount


def _items(lines: Sequence[ProposedLine]) -> list[OrderItem]:
    """Convert the lines. A second price for one item, as for a free extra, needs its own note."""
    items = []
    first_prices: dict[object, Price | None] = {}
    for position, line in enumerate(lines, start=1):
        item = _item(line)
        key = (item.variant_id, frozenset(item.options), item.note)
        if first_prices.setdefault(key, item.agreed_price) != item.agreed_price:
            item = replace(item, note=f"#{position} {item.note}"[: limits.LINE_NOTE].strip())
        items.append(item)
    return items


def _item(line: ProposedLine) -> OrderItem:
    if line.product_id is None or line.variant_id is None:
        details = ", ".join(filter(None, (*(option.label for option in line.options), line.note)))
        name = f"{line.name} ({details})" if details else line.name
        return OrderItem(
            name=name[: limits.NAME], unit_price=line.agreed_price, quantity=line.quantity
        )
    return OrderItem(
        product_id=line.product_id,
        variant_id=line.variant_id,
        quantity=line.quantity,
        options=line.options,
        note=line.note,
        agreed_price=line.agreed_price,
    )
