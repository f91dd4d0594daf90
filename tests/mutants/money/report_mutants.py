"""Faults of profit and best sellers: what came back, and what the goods cost."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

FACTS = f"{AGENT}/infrastructure/persistence/reports"
TESTS = "tests/integration/gateway/reports/test_profit.py"
LOSSES = "tests/integration/gateway/reports/test_losses.py"
EXCHANGES = "tests/integration/gateway/returns/test_exchange_prices.py"
EXPENSES = "tests/integration/gateway/expenses/test_expenses.py"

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
    Mutant(
        name="best-sellers-before-discounts",
        breaks="best sellers count their list price",
        file=f"{FACTS}/return_facts.py",
        old="CASE WHEN discount.amount = 0 OR",
        new="CASE WHEN discount.amount <= 0 OR",
        tests=(f"{TESTS}::test_best_sellers_count_their_price_after_discounts",),
        says='ranking("top-products", "units", "sales") == [(2, idr(100_000))]',
    ),
    Mutant(
        name="waived-exchange-stays-sold",
        breaks="a waived sale earns more once it has come back",
        file=f"{FACTS}/return_facts.py",
        old="WHEN r.replacement_id IS NULL THEN r.ended_at END",
        new="END",
        tests=(
            f"{TESTS}::test_a_waived_exchange_without_a_replacement_takes_back_its_sales_when_it_ends",
        ),
        says="assert await shirts.profits() == (0, 0)",
    ),
    Mutant(
        name="unpaid-profit-with-tax",
        breaks="the profit that waits includes the tax",
        file=f"{FACTS}/profit_facts.py",
        old="sum(o.total - billed.tax - back.income",
        new="sum(o.total - back.income",
        tests=(f"{TESTS}::test_sales_that_wait_for_payment_are_lines_of_their_own",),
        says="assert await unpaid(shirts) == {",
    ),
    Mutant(
        name="every-count-is-a-loss",
        breaks="marking sold out lowers the profit",
        file=f"{AGENT}/infrastructure/persistence/catalogue/movements.py",
        old="if cause.reason is CountReason.STOCKTAKE:",
        new="if cause.kind is MovementKind.COUNTED:",
        tests=(f"{LOSSES}::test_other_changes_of_the_count_lose_nothing",),
        says="assert await lost(shirts) == 0",
    ),
    Mutant(
        name="more-found-than-lost",
        breaks="units that were never lost are offered as found",
        file=f"{AGENT}/infrastructure/persistence/catalogue/stock_losses.py",
        old="-func.least(MOVEMENT.on_hand, _STILL_LOST)",
        new="-MOVEMENT.on_hand",
        tests=(f"{LOSSES}::test_a_surplus_is_not_asked_about_once_all_lost_units_are_found",),
        says="== []",
    ),
    Mutant(
        name="lost-parcel-costs-nothing",
        breaks="the goods of a lost parcel do not lower the profit",
        file=f"{AGENT}/application/services/payments/endings.py",
        old="    credit_lost_units(order, at=at)\n",
        new="",
        tests=(f"{LOSSES}::test_a_lost_cod_parcel_ends_without_restocking",),
        says="== (120_000, -120_000)",
    ),
    Mutant(
        name="postage-counted-twice",
        breaks="an order gets postage beside its expense for shipping",
        file=f"{AGENT}/application/services/orders/postage.py",
        old="    if obstacle := await _obstacle(uow, order):",
        new="    if obstacle := None:",
        tests=(f"{EXPENSES}::test_a_booked_order_takes_no_postage",),
        says='assert refused.json().get("code") == "postage_not_due"',
    ),
    Mutant(
        name="reopened-exchange-loses-its-terms",
        breaks="a reversed refund leaves an exchange without its shipping fee",
        file=f"{AGENT}/domain/entities/order_return.py",
        old="        if self.is_exchange:\n            self.terms =",
        new="        if not self.is_exchange:\n            self.terms =",
        tests=(
            f"{EXCHANGES}::test_an_exchange_keeps_its_shipping_fee_when_its_refund_is_reversed",
        ),
        says='assert reopened["amounts"] == approved["amounts"]',
    ),
    Mutant(
        name="size-on-sale-at-the-agreed-price",
        breaks="a replacement that is corrected to a size on sale keeps the regular price",
        file=f"{AGENT}/domain/services/pricing.py",
        old="if offered(line) < min(offered(old), old.offer.price.amount):",
        new="if offered(line) < 0:",
        tests=(
            f"{EXCHANGES}::test_a_replacement_corrected_to_a_size_on_sale_costs_as_a_direct_exchange",
        ),
        says="assert await corrected(dresses, new, there) == price",
    ),
)
