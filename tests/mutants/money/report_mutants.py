"""Faults of profit and best sellers: what came back, and what the goods cost."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

FACTS = f"{AGENT}/infrastructure/persistence/reports"
TESTS = "tests/integration/gateway/reports/test_profit.py"

PROFIT = (
    Mutant(
        name="earlier-refunds-forgotten",
        breaks="an order that is paid again counts the tax of units that were refunded",
        file=f"{FACTS}/order_facts.py",
        old="CASE WHEN s.at >= o.books_since",
        new="CASE WHEN s.at < o.books_since",
        tests=(f"{TESTS}::test_paying_again_after_a_reversal_remembers_earlier_refunds",),
        says='assert await shirts.total("charges", "net_tax") == (11_000,)',
    ),
    Mutant(
        name="released-units-take-the-new-cost",
        breaks="units that an order gives back lose their own cost",
        file=f"{AGENT}/infrastructure/persistence/catalogue/stock.py",
        old="if cost is not None and _differ(moved.cost, cost):",
        new="if cost is not None and cost == moved.cost:",
        tests=(f"{TESTS}::test_a_cancelled_order_gives_its_units_back_at_their_own_cost",),
        says="assert await shirts.cost() == 64_000",
    ),
    Mutant(
        name="return-counted-twice",
        breaks="a return and its refund both leave the best sellers",
        file=f"{FACTS}/return_facts.py",
        old="SELECT greatest(b.units, b.arrived),",
        new="SELECT b.units + b.arrived,",
        tests=(f"{TESTS}::test_a_return_and_its_refund_leave_the_best_sellers_once",),
        says='ranking("top-products", "units", "sales") == [(7, idr(700_000))]',
    ),
)
