"""The prices of an exchange, and the draft of its replacement."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from fractions import Fraction
from typing import NamedTuple

from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.order_return import (
    BadReturn,
    ReturnAmounts,
    ReturnLine,
    WantedItem,
)
from commerce_agent.domain.entities.orders.errors import NotForSale
from commerce_agent.domain.entities.orders.line import OrderLine, new_line, with_price
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.line_prices import units_by_product
from commerce_agent.domain.services.catalogue.price_sheets import PriceSheet, price_lines
from commerce_agent.domain.services.orders.price_terms import kept_discount
from commerce_agent.domain.services.payments.deposit_terms import DepositTerms
from commerce_agent.domain.services.pricing import (
    MAX_FEE,
    ChargeKind,
    PriceTerms,
    price_on,
    tax_charges,
)
from commerce_agent.domain.services.returns import credit_shares
from commerce_agent.domain.value_objects.ids import LineId, ProductId, VariantId
from commerce_agent.domain.value_objects.pricing import (
    Adjustments,
    Share,
    StaffShippingFee,
    allocate,
    divide_half_up,
)
from shared.kernel.money import Money


@dataclass(frozen=True, slots=True)
class ExchangePrices:
    """The prices of what can replace an order's units."""

    order: Order
    terms: PriceTerms
    products: Mapping[ProductId, Product]
    """The order's products and the wanted ones."""

    def wanted(self, line: OrderLine, product: Product, variant_id: VariantId) -> WantedItem:
        """Price the variant that replaces a line's units. Raises `VariantNotFound`."""
        variant = product.variant(variant_id)
        surcharge = line.surcharge.amount if product.id == line.product_id else 0
        return WantedItem(
            product_id=product.id,
            variant_id=variant.id,
            sku=variant.sku,
            name=f"{product.name} {variant.name}".strip(),
            unit_price=self.price_of(line, product, variant).amount + surcharge,
        )

    def price_of(self, line: OrderLine, product: Product, variant: Variant) -> Money:
        """Return a variant's price in exchange for a line, without options and discounts.

        It has the line's own if their list prices were or are the same. Otherwise a product of the
        order has its price at the order's quantity, and another one its list price.
        """
        listed = price = variant.price
        if units := units_by_product(self.order.lines)[product.id]:
            plain = replace(line, product_id=product.id, variant_id=variant.id, quantity=units)
            plain = with_price(plain, price, ())
            [priced] = price_lines([plain], self.terms.sheets)
            listed, price = priced.list_price, priced.unit_price
        today = self.products[line.product_id].variant(line.variant_id).price
        is_same = listed == line.list_price or variant.price == today
        return line.unit_price + line.surcharge * -1 if is_same else price


class _Cost(NamedTuple):
    """A replacing line, with what it costs after discounts."""

    line: OrderLine
    goods: int
    credit: Share | None = None
    """In an even swap, the returned units' money. The line takes its tax too."""


def require_for_sale(line: OrderLine, product: Product, variant_id: VariantId) -> None:
    """Raises `NotForSale`, and `OptionRequired` for another product that needs a choice."""
    if product.id != line.product_id:
        new_line(product, variant_id, 1)
    elif not (product.active and product.variant(variant_id).active):
        raise NotForSale


def price_return(
    order: Order,
    lines: Sequence[ReturnLine],
    prices: ExchangePrices | None,
    *,
    shipping_fee: int,
    approved: ReturnAmounts | None = None,
    actor: str,
    at: datetime,
) -> tuple[ReturnAmounts, Order | None]:
    """Calculate a return's amounts, and with ``prices`` draft the replacement that it wants.

    While the credit is as ``approved``, so is the price, even one by an earlier release's rules.

    Raises:
        BadReturn: the shipping fee is out of range, or nothing is shipped.
        OrderTooLarge: the replacement would exceed the limit of an order.
    """
    shares = credit_shares(order, lines)
    credit = sum(each.amount for each in shares)
    if not 0 <= shipping_fee <= MAX_FEE:
        raise BadReturn("The shipping fee must be between 0 and one billion.", field="shipping_fee")
    if shipping_fee and (order.is_pick_up or prices is None):
        raise BadReturn("Only a replacement that is shipped has a fee.", field="shipping_fee")
    if prices is None or order.delivery is None:
        return ReturnAmounts(credit=credit), None
    draft = Order.start(
        tenant_id=order.tenant_id,
        customer_id=order.customer_id,
        currency=order.currency,
        at=at,
        is_test=order.is_test,
    )
    draft.delivery = replace(order.delivery, scheduled_for=None)
    draft.adjustments = Adjustments(exchange_of=order.number or "", carried=credit)
    if shipping_fee:
        fee = StaffShippingFee(amount=shipping_fee, reason="Exchange", actor=actor)
        draft.adjustments = replace(draft.adjustments, shipping_fee=fee)
        if quote := draft.delivery.quote:  # it still names the service to book
            draft.delivery = replace(draft.delivery, quote=replace(quote, fee=shipping_fee))
    costs = [
        _cost(order, each, each.wanted, share)
        for each, share in zip(lines, shares, strict=True)
        if each.wanted
    ]
    terms = _replacement_terms(prices, lines)
    _fill(draft, terms, costs)
    if approved and approved.credit == credit and approved.price != draft.total.amount:
        _fill(draft, terms, _costing(approved.price - shipping_fee, costs, terms))
    return ReturnAmounts(credit=credit, price=draft.total.amount, shipping_fee=shipping_fee), draft


def _cost(order: Order, returned: ReturnLine, wanted: WantedItem, credit: Share) -> _Cost:
    old, kept = order.line(returned.line_id), kept_discount(order)
    line = OrderLine(
        variant_id=wanted.variant_id,
        product_id=wanted.product_id,
        sku=wanted.sku,
        name=wanted.name,
        unit_price=Money(wanted.unit_price, order.currency),
        quantity=returned.quantity,
    )
    if line.product_id == old.product_id:
        line = replace(line, options=old.options, note=old.note)
    if returned.priced_by:
        return _Cost(line, line.amount.amount)
    has_same_rate = kept.rate_of(line.product_id) == kept.rate_of(old.product_id)
    if line.unit_price == old.unit_price and has_same_rate:
        return _Cost(line, credit.amount if order.included_charges else credit.net, credit)
    return _Cost(line, line.amount.amount - divide_half_up(*kept.off(line).as_integer_ratio()))


def _costing(amount: int, costs: Sequence[_Cost], terms: PriceTerms) -> list[_Cost]:
    """Spread an amount that contains its tax over the lines."""
    found = []
    for cost, part in zip(costs, allocate(amount, [e.goods or 1 for e in costs]), strict=True):
        service, tax = replace(terms.tax, included=True).service_and_tax(part)
        share = Share(item="", net=part - service - tax, service=service, tax=tax)
        found.append(_Cost(cost.line, part if terms.tax.included else share.net, share))
    return found


def _replacement_terms(prices: ExchangePrices, lines: Sequence[ReturnLine]) -> PriceTerms:
    """Give every variant of the wanted products its price in this exchange, for corrections."""
    order, regular = prices.order, dict[VariantId, Money]()
    for each in lines:
        if each.wanted:
            old, product = order.line(each.line_id), prices.products[each.wanted.product_id]
            regular |= {e.id: prices.price_of(old, product, e) for e in product.variants}
    quote = order.delivery.quote if order.delivery else None
    return PriceTerms(
        sheets=(PriceSheet(regular=regular),),
        tax=prices.terms.tax,
        shipping_fee=0,
        shipping_label=quote.name if quote else "",
        deposit=DepositTerms(by_staff_only=True),
        kept_discount=kept_discount(order),
    )


def _fill(draft: Order, terms: PriceTerms, costs: Sequence[_Cost]) -> None:
    """Price the draft so that each line has its cost, and an even swap its credit's tax."""
    assert terms.kept_discount is not None
    lines, rates = _merged(costs)
    [sheet] = terms.sheets
    sheet = PriceSheet(
        regular={**sheet.regular, **{each.variant_id: each.list_price for each in lines}},
        surcharges={
            each.product_id: tuple(
                o for e in lines if e.product_id == each.product_id for o in e.options
            )
            for each in lines
            if each.options
        },
    )
    terms = replace(terms, kept_discount=replace(terms.kept_discount, by_line=rates), sheets=())
    bill = price_on(terms, lines, draft.adjustments)
    service, tax = terms.tax.service_and_tax(sum(e.goods for e in costs if e.credit is None))
    service += sum(each.credit.service for each in costs if each.credit)
    tax += sum(each.credit.tax for each in costs if each.credit)
    taxes = tax_charges(terms.tax, (service, tax), draft.currency)
    untaxed = tuple(e for e in bill.charges if e.kind not in (ChargeKind.SERVICE, ChargeKind.TAX))
    bill = (
        replace(bill, included=taxes)
        if terms.tax.included
        else replace(bill, charges=untaxed + taxes)
    )
    draft.take_bill(bill, replace(terms, sheets=(sheet,), agreed=bill))


def _merged(costs: Sequence[_Cost]) -> tuple[list[OrderLine], dict[LineId, Fraction]]:
    """Join lines with the same id at their highest price, and give each its rate of discount."""
    lines, rates = [], {}
    for key in dict.fromkeys(each.line.id for each in costs):
        same = [each for each in costs if each.line.id == key]
        units, goods = sum(each.line.quantity for each in same), sum(each.goods for each in same)
        price = max(-(-goods // units), *(each.line.unit_price.amount for each in same))
        line = same[0].line
        lines.append(
            replace(line, quantity=units, unit_price=replace(line.unit_price, amount=price))
        )
        rates[key] = 1 - Fraction(goods, price * units) if price else Fraction(0)
    return lines, rates
