"""Faults in the terms on which orders are corrected and exchanged."""

from tests.mutants.mutant import Mutant

AGENT = "services/commerce-agent/src/commerce_agent"
TERMS = "tests/integration/gateway/corrections/test_order_terms.py"
EXCHANGES = "tests/integration/gateway/returns/test_exchange_prices.py"

PRICING = (
    Mutant(
        name="correction-at-todays-prices",
        breaks="a correction takes today's quantity prices in place of the order's",
        file=f"{AGENT}/application/services/order_terms.py",
        old="if not has_terms(order):",
        new="if has_terms(order):",
        tests=(f"{TERMS}::test_the_quantity_prices_of_then_follow_in_both_directions",),
        says="assert total(await corrected(clothes, order, 12)) == 600_000",
    ),
    Mutant(
        name="replacement-loses-discount",
        breaks="a corrected replacement loses the percentage of its original",
        file=f"{AGENT}/domain/value_objects/orders/terms.py",
        old="self.by_line.get(line.id, self.rate_of(line.product_id))",
        new="(self.rate if line.quantity > 1 else Fraction(0))",
        tests=(
            f"{EXCHANGES}::test_a_replacement_keeps_its_percentage_when_corrected_and_exchanged_again",
        ),
        says='assert done["order"]["total"] == idr(80_000)',
    ),
)
