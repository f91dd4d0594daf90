"""Faults of custom lines."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

TESTS = "tests/integration/gateway/corrections/test_custom_lines.py"

CUSTOM_LINES = (
    Mutant(
        name="custom-line-at-reseller-price",
        breaks="a price list lowers the price that staff gave a custom line",
        file=f"{AGENT}/domain/services/catalogue/line_prices.py",
        old="if line.is_custom:",
        new="if False:",
        tests=(f"{TESTS}::test_staff_add_change_and_remove_one_in_a_resellers_basket",),
        says="the price list lowered a custom line",
    ),
)
