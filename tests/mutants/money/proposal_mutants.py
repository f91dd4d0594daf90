"""Faults of accepting proposals."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

PROPOSALS = (
    Mutant(
        name="proposal-doubles-a-sale",
        breaks="a proposal is accepted although staff have not seen a similar order",
        file=f"{AGENT}/application/services/proposals/service.py",
        old="if any(each.id not in acceptance.distinct_from for each in books.similar):",
        new="if False:",
        tests=(
            "tests/integration/gateway/work/test_proposals.py"
            "::test_staff_are_asked_about_a_similar_order",
        ),
        says="possible_duplicate",
    ),
)
