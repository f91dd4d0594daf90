"""Faults in the terms on which orders are corrected and exchanged."""

from tests.mutants.mutant import Mutant

AGENT = "services/commerce-agent/src/commerce_agent"
TERMS = "tests/integration/gateway/corrections/test_order_terms.py"
EXCHANGES = "tests/integration/gateway/returns/test_exchange_prices.py"

PRICING = (
    Mutant(
        name="correction-at-todays-prices",
        breaks="a correction takes today's quantity prices in place of the order's",
        file=f"{AGENT}/application/services/pricing/order_terms.py",
        old="if not has_terms(order):",
        new="if has_terms(order):",
        tests=(f"{TERMS}::test_the_quantity_prices_of_then_follow_in_both_directions",),
        says="assert total(await corrected(clothes, order, 12)) == 600_000",
    ),
    Mutant(
        name="replacement-loses-discount",
        breaks="a corrected replacement loses the percentage of its original",
        file=f"{AGENT}/domain/value_objects/orders/terms.py",
        old="each.amount * price * units)",
        new="each.amount * price * units * (units > 1))",
        tests=(
            f"{EXCHANGES}::test_a_replacement_keeps_its_percentage_when_corrected_and_exchanged_again",
        ),
        says='assert done["order"]["total"] == idr(80_000)',
    ),
    Mutant(
        name="flat-discount-grows",
        breaks="a flat or capped discount becomes an unlimited percentage in an exchange",
        file=f"{AGENT}/domain/services/orders/price_terms.py",
        old="limit * part if limit else None",
        new="None",
        tests=(f"{EXCHANGES}::test_a_discount_grows_only_as_far_as_it_would_on_the_order",),
        says="assert await price_for(dresses, order, wanted) == price",
    ),
)
