"""Faults of receipts and books: whose money it is, and on which day it counts."""

from tests.mutants.money.payment_mutants import AGENT, SERVICES
from tests.mutants.mutant import DID_NOT_RAISE, Mutant

TESTS = "tests/integration/commerce_agent/payments"
PARTS = f"{TESTS}/test_receipts.py"
DAYS = (
    f"{TESTS}/test_money_properties.py"
    "::test_money_stock_and_past_days_stay_right_whatever_happens[1]"
)
NEAR = (
    "tests/integration/commerce_agent/orders/test_near_amounts.py"
    "::test_each_change_of_a_near_amount_counts_on_its_own_day"
)
ANSWERS = "tests/integration/gateway/work/test_differences.py"

RECEIPTS = (
    Mutant(
        name="code-is-a-debt",
        breaks="a transfer without the unique code does not settle its order",
        file=f"{AGENT}/domain/services/payments/near_amounts.py",
        old="low=max(due - code, 1)",
        new="low=due",
        tests=(
            "tests/unit/commerce_agent/domain/payments/test_near_amounts.py"
            "::test_many_orders_lack_all_codes_but_are_rounded_up_once",
        ),
        says="assert (whole.low, whole.high) == (105_000, 107_000)",
    ),
    Mutant(
        name="change-is-booked",
        breaks="the change that a customer got back is booked as the shop's cash",
        file=f"{SERVICES}/payments/booking.py",
        old="max(amount.amount - difference.surplus, 0)",
        new="amount.amount",
        tests=(f"{ANSWERS}::test_a_card_takes_no_change_from_a_transfer",),
        says="== [(48_000, 0)]",
    ),
    Mutant(
        name="outdated-card-waives",
        breaks="a card waives a larger rest than it showed",
        file=f"{AGENT}/domain/services/proposals/plan_answers.py",
        old="chosen.due not in (None, difference.due.amount)",
        new="False",
        tests=(f"{ANSWERS}::test_an_outdated_card_waives_nothing",),
        says='assert "does not fit" in',
    ),
    Mutant(
        name="rounding-outlives-its-money",
        breaks="an order keeps the total of a near amount that was reversed",
        file=f"{SERVICES}/payments/applications.py",
        old="    undo_rounding(order)\n",
        new="",
        tests=(NEAR,),
        says="assert reopened.total == order.total",
    ),
    Mutant(
        name="part-pays-all",
        breaks="a down payment marks its order as paid",
        file=f"{SERVICES}/payments/applications.py",
        old="    if order.outstanding.amount:\n",
        new="    if not amount:\n",
        tests=(DAYS,),
        says="assert found == (sale.status, sale.stage, model.paid(sale)), sale",
    ),
    Mutant(
        name="money-of-another-customer",
        breaks="one customer's unapplied money pays another's order",
        file=f"{SERVICES}/payments/manual_payments.py",
        old="if not source.has_same_buyer(target):",
        new="if source.customer_id is None:",
        tests=(
            f"{PARTS}::test_stray_money_waits_with_a_ticket_until_it_pays_that_customers_orders",
        ),
        says=DID_NOT_RAISE,
    ),
    Mutant(
        name="deposit-always-kept",
        breaks="the shop keeps a cancelled order's money without being asked to",
        file=f"{SERVICES}/payments/endings.py",
        old="if order.paid and not wish.keep_deposit:",
        new="if order.paid < 0:",
        tests=(DAYS,),
        says="assert found == wanted, receipt",
    ),
    Mutant(
        name="owed-fee-untold",
        breaks="nobody hears that the fee of a fully refunded order is still owed",
        file=f"{SERVICES}/payments/outcomes.py",
        old="await leave_unapplied(uow, order, receipt)",
        new="pass",
        tests=(f"{PARTS}::test_the_fee_of_an_order_whose_items_are_all_refunded_gets_a_ticket",),
        says='assert await unsolved(shop) == ["unapplied"]',
    ),
    Mutant(
        name="reversal-backdated",
        breaks="a reversal changes the day of the sale instead of its own",
        file=f"{AGENT}/infrastructure/persistence/reports/order_facts.py",
        old="CASE s.ending WHEN 'reversed' THEN s.ended_at END",
        new="CASE s.ending WHEN 'reversed' THEN s.at END",
        tests=(DAYS,),
        says="assert days[day] == before[day], day",
    ),
    Mutant(
        name="return-hidden-by-refund",
        breaks="a return stays among the best sellers if other units were refunded before",
        file=f"{SERVICES}/payments/refunds.py",
        old="is_outside_returns=is_outside)",
        new="is_outside_returns=False)",
        tests=(
            "tests/integration/gateway/reports/test_profit.py"
            "::test_a_refunded_unit_and_another_that_comes_back_both_leave_the_best_sellers",
        ),
        says='ranking("top-products", "units", "sales") == [(5, idr(500_000))]',
    ),
)
