"""Faults of expenses: a charge that counts after its booking has ended."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

TESTS = "tests/integration/gateway/expenses/test_expenses.py"

EXPENSES = (
    Mutant(
        name="cancelled-booking-costs",
        breaks="a cancelled booking keeps its charge",
        file=f"{AGENT}/domain/entities/shipment.py",
        old="(*UNCONFIRMED_STATUSES, _S.CANCELLED, _S.FAILED)",
        new="(*UNCONFIRMED_STATUSES, _S.FAILED)",
        tests=(f"{TESTS}::test_a_bookings_charge_follows_its_price_and_ends_with_it",),
        says="== [26_000, -6_000, -20_000]",
    ),
)
