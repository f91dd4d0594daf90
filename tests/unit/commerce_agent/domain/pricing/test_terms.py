"""Random baskets on random terms: the route to a basket does not change its price."""

from dataclasses import replace
from datetime import UTC, datetime
from decimal import Decimal
from types import SimpleNamespace

from hypothesis import given, settings
from hypothesis import strategies as st

from commerce_agent.domain.entities.catalogue.price_list import CustomerPrices
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.services.catalogue.line_prices import LowerPrices
from commerce_agent.domain.services.catalogue.price_sheets import PriceSheet
from commerce_agent.domain.services.orders.corrections import merged_lines
from commerce_agent.domain.services.orders.price_terms import has_terms, rebuilt_terms
from commerce_agent.domain.services.payments.deposit_terms import DepositTerms
from commerce_agent.domain.services.pricing import PriceTerms, price_on
from commerce_agent.domain.value_objects.catalogue.options import ChosenOption
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.domain.value_objects.payment_settings import CodRule, PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import (
    Adjustments,
    AppliedVoucher,
    Discount,
    Percent,
    TaxRule,
)
from shared.kernel.ids import new_id
from shared.kernel.json_codec import decode_json, encode_json
from shared.kernel.money import Money
from shared.persistence.mapping import from_stored, to_stored

AT = datetime(2026, 3, 1, tzinfo=UTC)
HOME = Delivery(method=DeliveryMethod.SHIPPING, address="Jl. Melati 5, Bandung")
SHIRT = new_id()
RICE = new_id()
UNITS = (NO_UNIT, NO_UNIT, Unit("kg", 20), Unit("kg", 4, 2), Unit("kg"), Unit("karung"))
UNIT_OF = {new_id(): unit for unit in UNITS}
PRODUCT_OF = {variant: RICE if unit.name else SHIRT for variant, unit in UNIT_OF.items()}
BAG = ChosenOption(group="Bungkus", choice="Plastik", surcharge=Money(333, "IDR"))
SACHET = ChosenOption(group="Saset", choice="Sambal", surcharge=Money(501, "IDR"), by_count=True)

amounts = st.integers(1, 200).map(lambda hundreds: hundreds * 100 + 7)
prices = amounts.map(lambda amount: Money(amount, "IDR"))
rates = st.builds(Percent, st.sampled_from([0, 333, 1100, 5000]))
variants = st.sampled_from(list(PRODUCT_OF))
weights = st.integers(1, 8_000).map(lambda grams: Decimal(grams) / 1000)
counts = st.integers(1, 8)
quantities = {
    variant: (counts | weights).map(unit.to_steps) if unit.is_measured else counts
    for variant, unit in UNIT_OF.items()
}
baskets = st.lists(variants, min_size=1, unique=True).flatmap(
    lambda chosen: st.fixed_dictionaries({variant: quantities[variant] for variant in chosen})
)
steps = st.tuples(st.builds(QuantityPrice, min_quantity=st.integers(2, 10), price=prices))
sheets = st.builds(
    PriceSheet,
    regular=st.fixed_dictionaries(
        {key: prices.map(unit.step_price) for key, unit in UNIT_OF.items()}
    ),
    surcharges=st.just({RICE: (BAG, SACHET)}),
    lower=st.builds(
        LowerPrices,
        st.dictionaries(variants, steps),
        st.builds(CustomerPrices, rates),
        st.dictionaries(variants, prices, max_size=1),
    ),
)
deposits = st.builds(DepositSettings, rule=st.just(DepositRule(percent=50)), min_total=amounts)
all_terms = st.builds(
    PriceTerms,
    sheets=st.tuples(sheets),
    tax=st.builds(
        TaxRule, name=st.just("PB 1"), rate=rates, service_rate=rates, included=st.booleans()
    ),
    payment_fee=amounts,
    payment_rate=rates,
    round_to=st.sampled_from([0, 500]),
    deposit=st.builds(DepositTerms, settings=deposits),
)
rules = st.builds(ShippingRule, flat_fee=amounts, free_from=st.integers(0, 99_000))
minimums = st.integers(0, 50_000)
discounts = (
    st.builds(Discount, percent_off=rates.filter(bool), max_discount=amounts, min_spend=minimums)
    | st.builds(Discount, amount_off=amounts, min_spend=minimums)
    | st.builds(Discount, free_shipping=st.just(True), min_spend=minimums)
)


def a_line(variant_id, quantity):
    """Return a line at a price of today, which no sheet has."""
    ids = {"variant_id": variant_id, "product_id": PRODUCT_OF[variant_id]}
    unit = UNIT_OF[variant_id]
    options = (BAG.for_line(2, unit), SACHET.for_line(3, unit)) if unit.name else ()
    return OrderLine(
        **ids,
        unit=unit,
        options=options,
        sku="K",
        name="Kaos",
        unit_price=Money(1, "IDR"),
        quantity=quantity,
    )


def placed(basket, terms, rule, discount):
    order = Order.start(tenant_id=new_id(), customer_id=new_id(), currency="IDR", at=AT)
    order.lines = tuple(a_line(*each) for each in basket.items())
    order.delivery = HOME
    order.adjust(Adjustments(voucher=AppliedVoucher(id=new_id(), code="HEMAT", discount=discount)))
    order.show(rule, at=AT, terms=terms)
    return order


def corrected(order, basket):
    terms = from_stored(PriceTerms, decode_json(encode_json(to_stored(PriceTerms, order.terms))))
    wanted = [(each.id, replace(each, quantity=0)) for each in order.lines]
    wanted += [(None, a_line(*each)) for each in basket.items()]
    after = replace(order)
    after.take_bill(price_on(terms, merged_lines(order, wanted), order.adjustments), terms)
    return after


def bill(order):
    return set(order.lines), order.charges, order.included_charges, order.deposit


@settings(max_examples=60, deadline=None)
@given(all_terms, rules, discounts, baskets, baskets)
def test_two_routes_to_a_basket_give_the_same_bill(terms, rule, discount, first, second):
    order = placed(first, terms, rule, discount)

    after = corrected(order, second)

    assert has_terms(after)
    assert bill(after) == bill(placed(second, terms, rule, discount))
    assert bill(corrected(after, first)) == bill(order)


@settings(max_examples=60, deadline=None)
@given(all_terms, rules, discounts, baskets, baskets, sheets, rules, rates)
def test_undoing_restores_the_bill_of_an_order_that_stored_no_terms(
    terms, rule, discount, first, second, today, new_rule, new_rate
):
    order = replace(placed(first, terms, rule, discount), payment_method=PaymentMethod.COD)
    shop = SimpleNamespace(
        selling=SimpleNamespace(shipping=new_rule),
        payment_settings=PaymentSettings(cod=CodRule(rate=new_rate), cash_rounding=100),
    )
    products = {
        product: SimpleNamespace(id=product, variants=(), deposit=None, lead_days=0)
        for product in PRODUCT_OF.values()
    }
    order.terms = rebuilt_terms(replace(order, terms=PriceTerms()), shop, today, products)

    assert has_terms(order)
    assert bill(corrected(corrected(order, second), first)) == bill(order)
