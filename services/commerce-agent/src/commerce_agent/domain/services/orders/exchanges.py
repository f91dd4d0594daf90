"""The prices of an exchange, and the draft of its replacement."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from fractions import Fraction
from math import ceil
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
from commerce_agent.domain.entities.orders.line import OrderLine, new_line
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.line_prices import Quantities, units_by_product
from commerce_agent.domain.services.catalogue.price_sheets import (
    PriceSheet,
    offer_on,
    options_for_sheet,
    price_lines,
)
from commerce_agent.domain.services.orders.price_terms import unit_discounts
from commerce_agent.domain.services.payments.deposit_terms import DepositTerms
from commerce_agent.domain.services.pricing import ChargeKind, PriceTerms, price_on, tax_charges
from commerce_agent.domain.services.refund_shares import with_rounding
from commerce_agent.domain.services.returns import credit_shares
from commerce_agent.domain.value_objects.catalogue.prices import Offer, PriceKind
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.domain.value_objects.orders.shipping_rule import MAX_FEE
from commerce_agent.domain.value_objects.orders.terms import KeptDiscount, UnitDiscount, price_after
from commerce_agent.domain.value_objects.pricing import (
    RefundItems,
    Share,
    StaffShippingFee,
    allocate,
)
from shared.kernel.exact import Exact, exact, with_decimals
from shared.kernel.money import Money, Price, divide_half_up


@dataclass(frozen=True, slots=True)
class ExchangePrices:
    """The prices of what can replace an order's units."""

    order: Order
    terms: PriceTerms
    today: PriceSheet
    """The prices of today, or once the exchange is approved, of that day."""
    products: Mapping[ProductId, Product]
    """The wanted ones."""
    lines: Sequence[ReturnLine]

    def unit_price(self, returned: ReturnLine, wanted: WantedItem) -> Exact:
        """Return a wanted item's price before discounts. Its own product keeps its options."""
        old = self.order.line(returned.line_id)
        surcharge = old.surcharge.amount if wanted.product_id == old.product_id else 0
        return self.price_of(old, wanted.product_id, wanted.variant_id).amount + surcharge

    def price_of(self, old: OrderLine, product_id: ProductId, variant_id: VariantId) -> Price:
        """Return what a variant costs this customer in exchange for a line, without options.

        A product of the order is priced on its terms, and another one on today's.
        """
        had = units_by_product(self.order.lines)[product_id]
        product = self.products[product_id]
        quantities = Quantities.of(self.order.lines)
        for returned in self.lines:
            if returned.wanted and returned.wanted.product_id == product_id:
                unit = product.variant(returned.wanted.variant_id).unit
                if (returned.product_id, returned.unit.key) != (product_id, unit.key):
                    quantities.add(product_id, unit, returned.quantity)

        def on(variant_id: VariantId, *sheets: PriceSheet) -> Offer:
            steps = quantities.steps(product_id, product.variant(variant_id).unit)
            return offer_on((*sheets, self.today), variant_id, steps) or old.offer

        new = on(variant_id, *(self.terms.sheets if had else ()))
        has_same_steps = product.variant(variant_id).unit.can_replace(old.unit)
        if product_id != old.product_id or not has_same_steps:
            return new.price
        own = old.offer.price
        is_rebuilt = self.terms.agreed is not None and not self.order.terms.kept_discounts
        if is_rebuilt and new.regular_price == old.list_price:  # its lower prices are unknown
            return own
        was_on_sale = new.kind is PriceKind.SALE and new.price.amount < own.amount
        is_same_today = on(variant_id).price == on(old.variant_id).price
        return own if is_same_today and not was_on_sale else new.price


class _Cost(NamedTuple):
    """A replacing line, with what it costs after discounts."""

    line: OrderLine
    goods: int
    credit: Share | None = None
    """In an even swap, the returned units' money. The line takes its tax too."""
    discounts: tuple[UnitDiscount, ...] = ()


def wanted_item(product: Product, variant_id: VariantId) -> WantedItem:
    """Name a variant, which `ExchangePrices` then prices. Raises `VariantNotFound`."""
    variant = product.variant(variant_id)
    return WantedItem(
        product_id=product.id,
        variant_id=variant.id,
        sku=variant.sku,
        name=f"{product.name} {variant.name}".strip(),
        unit_price=variant.price.amount,
        pack=variant.pack,
    )


def require_same_steps(line: OrderLine, quantity: Exact, wanted: Variant) -> None:
    """Raise `BadReturn` unless the returned quantity means the same for the wanted variant."""
    is_in_pieces = wanted.pack is not None or not wanted.unit.is_measured
    if not wanted.unit.can_replace(line.unit) or (is_in_pieces and with_decimals(quantity)):
        raise BadReturn(
            "The replacement is sold in another unit or step. Refund this item, and make a new"
            " order."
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
        refunded = with_rounding(order, RefundItems(shares=tuple(shares))).shares
        return ReturnAmounts(credit=sum(each.amount for each in refunded)), None
    draft = Order.start(
        tenant_id=order.tenant_id,
        customer_id=order.customer_id,
        currency=order.currency,
        at=at,
        is_test=order.is_test,
    )
    fee = None
    if shipping_fee:
        fee = StaffShippingFee(amount=shipping_fee, reason="Exchange", actor=actor)
    draft.become_exchange_of(order, credit=credit, fee=fee)
    costs = [
        _cost(prices, each, each.wanted, share)
        for each, share in zip(lines, shares, strict=True)
        if each.wanted
    ]
    terms = _replacement_terms(prices)
    _fill(draft, terms, costs)
    if approved and approved.credit == credit and approved.price != draft.total.amount:
        _fill(draft, terms, _costing(approved.price - shipping_fee, costs, terms))
    return ReturnAmounts(credit=credit, price=draft.total.amount, shipping_fee=shipping_fee), draft


def _cost(prices: ExchangePrices, returned: ReturnLine, wanted: WantedItem, credit: Share) -> _Cost:
    order = prices.order
    old = prices.order.line(returned.line_id)
    # Staff's price becomes a discount, so that units added by a correction do not get it.
    price = prices.unit_price(returned, wanted) if returned.priced_by else wanted.unit_price
    line = OrderLine(
        variant_id=wanted.variant_id,
        product_id=wanted.product_id,
        sku=wanted.sku,
        name=wanted.name,
        unit_price=Price.of(price, order.currency),
        quantity=returned.quantity,
        pack=wanted.pack,
        unit=prices.products[wanted.product_id].variant(wanted.variant_id).unit,
    )
    if line.product_id == old.product_id:
        line = replace(line, options=old.options, note=old.note)
    if returned.priced_by:
        return _Cost(
            line,
            replace(line, unit_price=Price.of(wanted.unit_price, order.currency)).amount.amount,
        )
    discounts = unit_discounts(order, old)
    left = price_after(discounts, line)
    if (line.unit_price, left) == (old.unit_price, price_after(discounts, old)):
        goods = credit.amount if order.included_charges else credit.net
        return _Cost(line, goods, credit, discounts)
    rate = 1 - left / Fraction(price) if price else Fraction(0)
    gross = Fraction(price * line.quantity) + line.counted_extras.amount
    off = divide_half_up(*(gross * rate).as_integer_ratio())
    return _Cost(line, line.amount.amount - off, None, discounts)


def _costing(amount: int, costs: Sequence[_Cost], terms: PriceTerms) -> list[_Cost]:
    """Spread an amount that contains its tax over the lines."""
    found = []
    for cost, part in zip(costs, allocate(amount, [e.goods or 1 for e in costs]), strict=True):
        service, tax = replace(terms.tax, included=True).service_and_tax(part)
        share = Share(item="", net=part - service - tax, service=service, tax=tax)
        found.append(_Cost(cost.line, part if terms.tax.included else share.net, share))
    return found


def _replacement_terms(prices: ExchangePrices) -> PriceTerms:
    """Give every variant of the wanted products its price in this exchange, for corrections."""
    order = prices.order
    own: dict[VariantId, Price] = {}
    today: dict[VariantId, Price] = {}
    for each in prices.lines:
        if each.wanted:
            old = order.line(each.line_id)
            product = prices.products[each.wanted.product_id]
            listed = [e.id for e in product.variants if e.id in prices.today.regular]
            today |= {key: prices.today.regular[key] for key in listed}
            if product.id in units_by_product(order.lines):
                own |= {key: prices.price_of(old, product.id, key) for key in listed}
    quote = order.delivery.quote if order.delivery else None
    return PriceTerms(
        sheets=(
            PriceSheet(regular=own, packs=order.priced_packs),
            replace(prices.today, regular=today),
        ),
        tax=prices.terms.tax,
        shipping_fee=0,
        shipping_label=quote.name if quote else "",
        deposit=DepositTerms(by_staff_only=True),
    )


def _fill(draft: Order, terms: PriceTerms, costs: Sequence[_Cost]) -> None:
    """Price the draft so that each line has its cost, and an even swap its credit's tax."""
    lines, kept = _merged(costs)
    listed = zip(lines, price_lines(lines, terms.sheets), strict=True)
    sheet = PriceSheet(
        regular={e.variant_id: e.list_price for e, on in listed if e.unit_price != on.unit_price},
        surcharges={
            each.product_id: tuple(
                option
                for line in lines
                if line.product_id == each.product_id
                for option in options_for_sheet(line, terms.sheets)
            )
            for each in lines
            if each.options
        },
    )
    terms = replace(terms, kept_discounts=kept, sheets=(sheet, *terms.sheets))
    bill = price_on(replace(terms, sheets=()), lines, draft.adjustments)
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
    draft.take_bill(bill, replace(terms, agreed=bill))


def _merged(costs: Sequence[_Cost]) -> tuple[list[OrderLine], tuple[KeptDiscount, ...]]:
    """Join lines with the same id at their highest price. What they cost less is a discount."""
    lines = []
    kept = []
    for key in dict.fromkeys(each.line.id for each in costs):
        same = [each for each in costs if each.line.id == key]
        price = Price.of(max(map(_price_to_cover, same)), same[0].line.unit_price.currency)
        line = replace(same[0].line, unit_price=price, quantity=0)
        for each in same:
            before = line.amount.amount if line.quantity else 0
            line = replace(line, quantity=exact(line.quantity + each.line.quantity))
            part = replace(line, quantity=each.line.quantity)
            off = max(line.amount.amount - before - each.goods, 0)
            kept.append(KeptDiscount(part, off, each.discounts))
        lines.append(line)
    return lines, tuple(kept)


def _price_to_cover(cost: _Cost) -> Exact:
    """Return a line's unit price, or a higher one if its amount is below what it must cost."""
    line = cost.line
    if cost.goods <= line.amount.amount:
        return line.unit_price.amount

    per_step = Fraction(cost.goods - line.counted_extras.amount) / Fraction(line.quantity)
    if line.is_in_whole_steps:  # so that its price gets no decimals
        return ceil(per_step)
    whole_price = Money(ceil(per_step * line.unit.steps), line.unit_price.currency)
    return line.unit.step_price(whole_price).amount
