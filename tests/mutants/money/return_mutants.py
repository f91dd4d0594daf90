"""Faults of returns on unpaid orders."""

from tests.mutants.mutant import Mutant

AGENT = "services/commerce-agent/src/commerce_agent"
UNPAID = "tests/integration/commerce_agent/returns/test_unpaid_orders.py"

RETURNS = (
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
