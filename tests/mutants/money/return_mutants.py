"""Faults of returns on unpaid orders."""

from tests.mutants.mutant import Mutant

AGENT = "services/commerce-agent/src/commerce_agent"
UNPAID = "tests/integration/commerce_agent/returns/test_unpaid_orders.py"
COUNTER = "tests/integration/gateway/recorded_sales/test_counter_returns.py"

RETURNS = (
    Mutant(
        name="counter-return-ignores-shown-payout",
        breaks="a stale sheet books another refund than the one that staff handed over",
        file=f"{AGENT}/application/services/returns/counter_returns.py",
        old="expected_payout not in (None, made.amounts.surplus)",
        new="expected_payout not in (None, expected_payout)",
        tests=(f"{COUNTER}::test_a_refused_sheet_changes_nothing",),
        says="assert response.status_code == status",
    ),
    Mutant(
        name="tab-sends-messages",
        breaks="a regular gets messages about a sale on a tab",
        file=f"{AGENT}/application/services/orders/new_order.py",
        old="is_silent=True,",
        new="is_silent=False,",
        tests=(f"{COUNTER}::test_a_return_lowers_a_tab_first",),
        says="await stall.news()) == (before, [])",
    ),
    Mutant(
        name="return-leaves-debt",
        breaks="an unpaid order keeps asking for units that have come back",
        file=f"{AGENT}/domain/services/orders/return_credits.py",
        old="if each.status is ReturnStatus.RECEIVED and not each.is_exchange:",
        new="if each.status is ReturnStatus.RECEIVED and each.is_exchange:",
        tests=(f"{UNPAID}::test_a_return_lowers_the_debt_on_arrival_and_pays_nothing_out",),
        says='assert await standing(shop, order) == ("confirmed", rest)',
    ),
)
