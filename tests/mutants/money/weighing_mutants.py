"""Faults of weighed lines and their costs, of kept totals, and of totals before a correction."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

TESTS = "tests/integration/gateway/corrections/test_kept_totals.py"
OPTIONS = f"{AGENT}/domain/value_objects/catalogue/options.py"
LINES = "tests/unit/commerce_agent/domain/pricing/test_totals.py"
COSTS = "tests/integration/gateway/catalogue/test_weighed_costs.py"

WEIGHING = (
    Mutant(
        name="line-rounded-twice",
        breaks="the price of a step is rounded before it is multiplied by the weight",
        file=OPTIONS,
        old="amount = unit_price * quantity",
        new="amount = unit_price.rounded() * quantity",
        tests=(f"{LINES}::test_a_weighed_line_is_rounded_once",),
        says="assert line.amount.amount == floor(",
    ),
    Mutant(
        name="average-cost-of-a-step",
        breaks="the average cost is rounded for a gram, so small deliveries never move it",
        file=f"{AGENT}/domain/services/catalogue/average_cost.py",
        old="exact(Decimal(divide_half_up(value * steps, quantity)) / steps)",
        new="divide_half_up(value, quantity)",
        tests=(f"{COSTS}::test_goods_that_are_sold_by_the_gram_have_the_average_cost_of_a_kilo",),
        says='{"exact_amount": 25.612}',
    ),
    Mutant(
        name="sachet-charged-by-the-kilo",
        breaks="an option that is charged by its count is multiplied by the weight",
        file=OPTIONS,
        old="by_count = self.by_count and unit.is_measured",
        new="by_count = False",
        tests=(f"{COSTS}::test_a_sachet_is_charged_by_its_count",),
        says="== idr(37_736)",
    ),
    Mutant(
        name="rounding-outlives-its-weight",
        breaks="an order keeps the rounding of goods that it no longer has",
        file=f"{AGENT}/domain/services/orders/weighing.py",
        old="return replace(terms, kept_total=None)",
        new="return terms",
        tests=(f"{TESTS}::test_the_rounding_stays_until_its_own_line_changes",),
        says="== [164_000, 404_000, 380_000]",
    ),
    Mutant(
        name="earlier-total-waives-any-rest",
        breaks="an earlier total pays an order in full, however much dearer it has become",
        file=f"{AGENT}/domain/services/payments/near_amounts.py",
        old="if gets_change or not is_coins(difference, order.currency):",
        new="if gets_change:",
        tests=(f"{TESTS}::test_a_line_that_came_before_the_correction_keeps_its_order",),
        says='== ("confirmed", 140_000, 5_600)',
    ),
)
