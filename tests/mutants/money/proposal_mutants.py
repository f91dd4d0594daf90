"""Faults of accepting proposals."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

_QUESTIONS = "tests/integration/gateway/work/test_proposal_questions.py"
_WHOSE = "tests/integration/gateway/work/test_whose_payment.py"
_FILES = "tests/integration/commerce_agent/proposals/test_posts_and_files.py"
_ANY_ORDER = (
    "tests/integration/gateway/bank_feeds/test_money_properties.py"
    "::test_cards_lines_and_cash_count_once_in_any_order"
)

_FURTHER = "tests/integration/gateway/work/test_further_cards.py"

PROPOSALS = (
    Mutant(
        name="question-is-a-line",
        breaks="the evening's one tap books money that only the customer claims",
        file="services/gateway/src/gateway/interface/console/proposals/lines.py",
        old="if asked or card.sources",
        new="if card.sources",
        tests=(
            "tests/integration/gateway/work/test_evening_lines.py"
            "::test_a_payment_that_asks_is_never_recorded_with_the_rest",
        ),
        says="assert",
    ),
    Mutant(
        name="reversed-expense-still-pays-supplier",
        breaks="a debt to a supplier stays paid after its expense is reversed",
        file=f"{AGENT}/application/services/money_accounts/expenses.py",
        old="    await uow.supplier_debts.void(wrong.id)\n",
        new="",
        tests=(f"{_FURTHER}::test_a_debt_is_entered_and_paid_by_hand",),
        says="assert",
    ),
    Mutant(
        name="purchase-money-pays-old-debt-too",
        breaks="money for a purchase that is paid at once also lowers the earlier debt",
        file=f"{AGENT}/application/services/proposals/expenses.py",
        old="for_debt = money if is_owed else money - purchase.amount",
        new="for_debt = money",
        tests=(f"{_FURTHER}::test_her_money_pays_the_purchase_and_then_her_debt",),
        says="assert",
    ),
    Mutant(
        name="photo-grants-a-claim",
        breaks="the shop's photo backs a price that only the customer names",
        file=f"{AGENT}/domain/services/proposals/terms.py",
        old="if is_pictured and (is_no_less or not of_customer(naming)):",
        new="if is_pictured:",
        tests=(f"{_FILES}::test_her_photo_does_not_grant_the_customers_price",),
        says="assert",
    ),
    Mutant(
        name="hidden-chat-is-transcribed",
        breaks="a voice note of a one-sided chat reaches the transcriber",
        file=f"{AGENT}/application/services/inbound/voice_notes.py",
        old="note and await may_reach_model(uow, conversation)",
        new="note",
        tests=(f"{_FILES}::test_files_of_a_one_sided_chat_wait_for_its_first_reading",),
        says="assert",
    ),
    Mutant(
        name="spoken-code-is-stored",
        breaks="a one-time code stays in a transcript",
        file=f"{AGENT}/application/services/inbound/voice_notes.py",
        old='mask_codes(transcript["text"])',
        new='transcript["text"]',
        tests=(f"{_FILES}::test_a_spoken_code_is_masked",),
        says="assert",
    ),
    Mutant(
        name="proposal-doubles-a-sale",
        breaks="a proposal is accepted although staff have not seen a similar order",
        file=f"{AGENT}/application/services/proposals/acceptance.py",
        old="if any(key not in acceptance.distinct_from for key in books.similar_ids):",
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
        old="return InBooks(similar=same.similar, same=same.same, order=order, debts=debts)",
        new="return InBooks(order=order, debts=debts)",
        tests=(f"{_QUESTIONS}::test_an_instalment_that_paid_another_debt_is_not_booked_again",),
        says="possible_duplicate",
    ),
    Mutant(
        name="one-receipt-hides-a-second-card",
        breaks="a receipt that staff entered for two cards is offered to only one",
        file=f"{AGENT}/domain/services/proposals/same_money.py",
        old="return receipt.balance.captured - sum(amounts)",
        new="return 0 if amounts else receipt.balance.captured",
        tests=(f"{_QUESTIONS}::test_two_cards_that_she_entered_as_one_both_ask",),
        says="possible_duplicate",
    ),
    Mutant(
        name="card-overlooks-booked-money",
        breaks="a card books money again that a line or the customer's page has booked",
        file=f"{AGENT}/application/services/conversations/recorded_proposals.py",
        old="find_same_money(proposal, receipts, tenant, decided)",
        new="find_same_money(proposal, [], tenant, decided)",
        tests=(_ANY_ORDER,),
        says="counted twice, or for the wrong customer",
    ),
    Mutant(
        name="claim-is-not-asked-about",
        breaks="the first button books money that only a customer claims",
        file=f"{AGENT}/domain/entities/proposals/content.py",
        old="return self.basis is not PaymentBasis.STAFF or self.is_called_off",
        new="return self.is_called_off",
        tests=(_ANY_ORDER,),
        says="counted twice, or for the wrong customer",
    ),
    Mutant(
        name="card-overlooks-the-shop",
        breaks="a son's cash for his mother's tab counts twice",
        file=f"{AGENT}/application/services/proposals/targets.py",
        old="if claim is OwnClaim.FULL or await",
        new="if True or await",
        tests=(f"{_WHOSE}::test_an_amount_that_she_types_is_searched_too",),
        says="SAME in",
    ),
    Mutant(
        name="false-claim-hides-booked-money",
        breaks="a receipt that closed a false claim is booked again by its own card",
        file=f"{AGENT}/domain/services/proposals/same_money.py",
        old="may_confirm or decided.was_recorded_elsewhere",
        new="may_confirm",
        tests=(f"{_QUESTIONS}::test_a_false_claim_does_not_hide_booked_money_from_its_own_card",),
        says="possible_duplicate",
    ),
    Mutant(
        name="program-accepts-a-question",
        breaks="a program that accepts every proposal books money that only a customer claims",
        file=f"{AGENT}/application/services/proposals/service.py",
        old="if not acceptance.saw_card:",
        new="if False:",
        tests=(f"{_QUESTIONS}::test_a_program_must_answer_whether_claimed_money_came",),
        says='== "proposal_asks"',
    ),
)
