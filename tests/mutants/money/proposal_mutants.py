"""Faults of accepting proposals."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

_QUESTIONS = "tests/integration/gateway/work/test_proposal_questions.py"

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
    Mutant(
        name="card-overlooks-other-debts",
        breaks="a card does not see money that paid another order of its customer",
        file=f"{AGENT}/application/services/conversations/recorded_proposals.py",
        old="return InBooks(similar=same.similar, order=order, debts=debts)",
        new="return InBooks(order=order, debts=debts)",
        tests=(f"{_QUESTIONS}::test_an_instalment_that_paid_another_debt_is_not_booked_again",),
        says="possible_duplicate",
    ),
    Mutant(
        name="one-receipt-hides-a-second-card",
        breaks="a receipt that staff entered for two cards is offered to only one",
        file=f"{AGENT}/domain/services/proposals/same_money.py",
        old="if sum(amounts) < receipt.balance.captured:",
        new="if not amounts:",
        tests=(f"{_QUESTIONS}::test_two_cards_that_she_entered_as_one_both_ask",),
        says="possible_duplicate",
    ),
    Mutant(
        name="program-accepts-a-question",
        breaks="a program that accepts every proposal books money that only a customer claims",
        file=f"{AGENT}/domain/entities/proposals/proposal.py",
        old="return content.is_question or content.order_id is None",
        new="return content.order_id is None",
        tests=(f"{_QUESTIONS}::test_a_program_meets_questions_only_if_it_asks_for_them",),
        says="== []",
    ),
)
