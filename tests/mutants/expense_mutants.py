"""Faults of expenses: what counts twice, and whose entry it is."""

from tests.mutants.mutant import Mutant
from tests.mutants.payment_mutants import AGENT, SERVICES

TESTS = "tests/integration/gateway/expenses/test_expenses.py"

EXPENSES = (
    Mutant(
        name="withheld-charge-counted-twice",
        breaks="a courier's charge counts again when it is withheld from the remittance",
        file=f"{SERVICES}/expenses.py",
        old="amount=-min(fee, charge.amount),",
        new="amount=0,",
        tests=(f"{TESTS}::test_a_fee_on_a_cod_booking_covers_its_charge_first",),
        says='assert spent == {"shipping": 24_400, "fees": beyond_charge}',
    ),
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
