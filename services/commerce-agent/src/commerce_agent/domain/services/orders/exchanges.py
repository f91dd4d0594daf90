"""The prices of an exchange, and the draft of its replacement."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import (
    BadReturn,
    ReturnAmounts,
    ReturnLine,
    WantedItem,
)
from commerce_agent.domain.entities.orders.errors import NotForSale
from commerce_agent.domain.entities.orders.line import OrderLine, new_line
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.pricing import (
    MAX_FEE,
    Charge,
    ChargeKind,
    PriceTerms,
    ShippingRule,
    price,
)
from commerce_agent.domain.services.returns import credit_shares
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.domain.value_objects.pricing import (
    Adjustments,
    Discount,
    Share,
    StaffDiscount,
    StaffShippingFee,
    TaxRule,
)
from shared.kernel.money import Money

_REASON = "Exchange"


def wanted_item(line: OrderLine, product: Product, variant_id: VariantId) -> WantedItem:
    """Price the variant that replaces a line's units. Raises `VariantNotFound`.

    Another variant of the same product keeps the agreed price, plus the difference between their
    list prices. Another product has its list price.
    """
    variant = product.variant(variant_id)
    unit_price = variant.price.amount
    if product.id == line.product_id:
        is_as_listed_then = variant.price + line.surcharge == line.regular_unit_price
        more = unit_price - product.variant(line.variant_id).price.amount
        unit_price = line.unit_price.amount + (0 if is_as_listed_then else more)
        unit_price = max(unit_price, line.surcharge.amount)
    return WantedItem(
        product_id=product.id,
        variant_id=variant.id,
        sku=variant.sku,
        name=f"{product.name} {variant.name}".strip(),
        unit_price=unit_price,
    )


def require_for_sale(line: OrderLine, product: Product, variant_id: VariantId) -> None:
    """Raises `NotForSale`, and `OptionRequired` for another product that needs a choice."""
    if product.id != line.product_id:
        new_line(product, variant_id, 1)
    elif not (product.active and product.variant(variant_id).active):
        raise NotForSale


def price_return(
    order: Order,
    lines: Sequence[ReturnLine],
    *,
    shipping_fee: int,
    tax: TaxRule,
    actor: str,
    at: datetime,
) -> tuple[ReturnAmounts, Order | None]:
    """Calculate a return's amounts, and draft its replacement if a line wants one.

    Units that stay within their product keep their part of the order's discounts, so that a swap at
    the same list price costs exactly its credit.

    Raises:
        BadReturn: the shipping fee is out of range, or nothing is shipped.
    """
    shares = credit_shares(order, lines)
    credit = sum(each.amount for each in shares)
    exchanged = [(each, share) for each, share in zip(lines, shares, strict=True) if each.wanted]
    if not 0 <= shipping_fee <= MAX_FEE:
        raise BadReturn("The shipping fee must be between 0 and one billion.", field="shipping_fee")
    if shipping_fee and (order.is_pick_up or not exchanged):
        raise BadReturn("Only a replacement that is shipped has a fee.", field="shipping_fee")
    if not exchanged or order.delivery is None:
        return ReturnAmounts(credit=credit), None
    swaps = [
        (replace(order.line(each.line_id), quantity=each.quantity), share)
        for each, share in exchanged
        if each.wanted and each.wanted.product_id == each.product_id
    ]
    discount, rounding = _kept_terms(swaps, tax, actor)
    wanted = [_replacing_line(order, each, each.wanted) for each in lines if each.wanted]
    draft = Order.start(
        tenant_id=order.tenant_id,
        customer_id=order.customer_id,
        currency=order.currency,
        at=at,
        is_test=order.is_test,
    )
    draft.lines, draft.delivery = _merged(wanted), replace(order.delivery, scheduled_for=None)
    discount += draft.subtotal.amount - sum(each.amount.amount for each in wanted)
    draft.adjustments = replace(
        _discounted(discount, actor),
        shipping_fee=StaffShippingFee(amount=shipping_fee, reason=_REASON, actor=actor),
        exchange_of=order.number or "",
        carried=credit,
    )
    if (quote := draft.delivery.quote) and shipping_fee:  # it still names the service to book
        draft.delivery = replace(draft.delivery, quote=replace(quote, fee=shipping_fee))
    bill = draft.bill(
        ShippingRule(), PriceTerms(tax=tax, shipping_label=quote.name if quote else "")
    )
    draft.charges, draft.included_charges = bill.charges, bill.included
    if rounding := max(rounding, -draft.total.amount):
        draft.charges += (Charge(ChargeKind.ROUNDING, Money(rounding, order.currency)),)
    return ReturnAmounts(credit=credit, price=draft.total.amount, shipping_fee=shipping_fee), draft


def _kept_terms(
    swaps: Sequence[tuple[OrderLine, Share]], tax: TaxRule, actor: str
) -> tuple[int, int]:
    """Return the discount and the rounding with which these lines cost what was paid for them."""
    if not swaps:
        return 0, 0
    lines, paid = [line for line, _ in swaps], sum(share.amount for _, share in swaps)
    goods = paid if tax.included else sum(share.net for _, share in swaps)
    discount = sum(each.amount.amount for each in lines) - goods
    bill = price(lines, PICK_UP, ShippingRule(), _discounted(discount, actor), PriceTerms(tax=tax))
    return discount, paid - bill.total.amount


def _discounted(amount: int, actor: str) -> Adjustments:
    if not amount:
        return Adjustments()
    given = StaffDiscount(discount=Discount(amount_off=amount), reason=_REASON, actor=actor)
    return Adjustments(discount=given)


def _replacing_line(order: Order, returned: ReturnLine, wanted: WantedItem) -> OrderLine:
    line = OrderLine(
        variant_id=wanted.variant_id,
        product_id=wanted.product_id,
        sku=wanted.sku,
        name=wanted.name,
        unit_price=Money(wanted.unit_price, order.currency),
        quantity=returned.quantity,
    )
    old = order.line(returned.line_id)
    is_same_product = old.product_id == line.product_id
    return replace(line, options=old.options, note=old.note) if is_same_product else line


def _merged(lines: Sequence[OrderLine]) -> tuple[OrderLine, ...]:
    """Join lines that have the same id, at the highest of their prices."""
    groups = {line.id: [each for each in lines if each.id == line.id] for line in lines}
    return tuple(
        replace(
            max(same, key=lambda e: e.unit_price.amount), quantity=sum(e.quantity for e in same)
        )
        for same in groups.values()
    )
