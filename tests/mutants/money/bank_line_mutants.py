"""Faults of the matcher: a line that pays the wrong order, or counts twice."""

from tests.mutants.mutant import Mutant

SOURCE = "services/commerce-agent/src/commerce_agent"
PAYING = f"{SOURCE}/domain/services/bank_lines/paying.py"
FIRST_BUTTON = (
    "tests/integration/gateway/bank_feeds/test_money_properties.py"
    "::test_the_first_button_counts_no_money_twice"
)
RANKING = f"{SOURCE}/domain/services/bank_lines/ranking.py"
COUNTING = f"{SOURCE}/domain/services/bank_lines/counting.py"
MATCHER = "tests/integration/commerce_agent/bank_lines/test_matcher.py"
SELF_BOOKING = "tests/integration/commerce_agent/bank_lines/test_self_booking.py"
LINKS = "tests/integration/commerce_agent/bank_lines/test_links.py"
PRIVATE = "tests/integration/gateway/bank_page/test_private_lines.py"
CANDIDATES = "tests/integration/gateway/bank_page/test_candidates.py"
WHOSE = "tests/integration/gateway/bank_page/test_whose_money.py"
RULES = "tests/unit/commerce_agent/domain/bank_lines/test_whose_money.py"
LINKING = f"{SOURCE}/domain/services/bank_lines/linking.py"
SEARCH = f"{SOURCE}/application/services/bank_lines/links/candidates.py"
ANY_ORDER = (
    "tests/unit/commerce_agent/domain/bank_lines/test_counting.py"
    "::test_readings_give_the_same_lines_in_any_order_and_when_repeated"
)

BANK_LINES = (
    Mutant(
        name="old-line-pays",
        breaks="a transfer from before the order pays it",
        file=PAYING,
        old="is_not_older(line, order.confirmed_at) or",
        new="True or",
        tests=(f"{MATCHER}::test_a_line_that_is_older_than_the_order_is_only_suggested",),
        says='== "confirmed"',
    ),
    Mutant(
        name="long-expired-order-paid",
        breaks="a transfer pays an order that expired more than a day ago",
        file=PAYING,
        old="return is_recent and ",
        new="return ",
        tests=(f"{SELF_BOOKING}::test_a_transfer_pays_an_order_for_a_day_after_its_expiry",),
        says="== standing",
    ),
    Mutant(
        name="qris-receipts-settled-twice",
        breaks="a second settlement is booked against the same receipts",
        file=f"{SOURCE}/domain/services/bank_lines/qris_settlements.py",
        old=" if total <= held",
        new="",
        tests=(f"{SELF_BOOKING}::test_receipts_are_settled_once",),
        says="assert await balances(shop)",
    ),
    Mutant(
        name="uncoded-amount-pays",
        breaks="an amount without a unique code pays an order",
        file=PAYING,
        old="        and line.whole_amount in coded_amounts(order)\n",
        new="",
        tests=(f"{MATCHER}::test_an_amount_without_a_code_is_only_suggested",),
        says="assert not line.is_explained",
    ),
    Mutant(
        name="first-of-two-orders-paid",
        breaks="a line pays one of two orders that await its amount",
        file=PAYING,
        old="len(awaiting) == 1 and",
        new="awaiting and",
        tests=(f"{MATCHER}::test_two_orders_with_one_amount_are_both_suggested",),
        says="assert set(await suggested(shop, line))",
    ),
    Mutant(
        name="settlement-pays",
        breaks="a QRIS settlement or a payout pays an order",
        file=PAYING,
        old=" and line.origin is None",
        new="",
        tests=(f"{MATCHER}::test_settlements_payouts_and_own_transfers_never_match",),
        says="text=text)).is_explained",
    ),
    Mutant(
        name="undone-line-matches-again",
        breaks="the matcher takes up a line that staff have undone",
        file=f"{SOURCE}/domain/entities/bank_line.py",
        old=" or self.is_held or self.is_private",
        new=" or self.is_private",
        tests=(f"{LINKS}::test_undoing_a_link_keeps_the_receipt_that_staff_recorded",),
        says="assert await linked(shop) == [[]]",
    ),
    Mutant(
        name="concurrent-receipt-missed",
        breaks="a receipt that staff record while the line arrives is not linked to it",
        file=f"{SOURCE}/application/services/bank_lines/matching/matcher.py",
        old=" and not await _has_receipt(uow, line)",
        new="",
        tests=(f"{LINKS}::test_a_line_that_arrives_during_the_approval_waits_and_is_linked",),
        says="== [[receipt]]",
    ),
    Mutant(
        name="open-order-before-receipt",
        breaks="a line's first button is not the receipt that already has its money",
        file=RANKING,
        old="for candidate in found:",
        new="for candidate in (each for each in found if not each.entries):",
        tests=(
            f"{CANDIDATES}::test_a_recorded_receipt_is_offered_first_corrected_once_and_restored",
        ),
        says="== 112",
    ),
    Mutant(
        name="recorded-amount-stays",
        breaks="a receipt is linked to a line of a near amount without being corrected",
        file=f"{SOURCE}/application/services/bank_lines/matching/acceptance.py",
        old="if total == candidate.recorded.exact:",
        new="if True:",
        tests=(FIRST_BUTTON,),
        says="held == world.holds",
    ),
    Mutant(
        name="private-credit-is-not-doubted",
        breaks="the household's money pays an order of the same price without a question",
        file=f"{SOURCE}/domain/services/bank_lines/actions.py",
        old="not (is_supported or candidate.is_instalment or is_identified(line, candidate))",
        new="False",
        tests=(FIRST_BUTTON,),
        says="held == world.holds",
    ),
    Mutant(
        name="rival-candidate-ignored",
        breaks="one tap pays one of two orders of the same price",
        file=RANKING,
        old="is_clear and ",
        new="",
        tests=(f"{RULES}::test_two_orders_that_a_line_fits_equally_open_a_choice",),
        says="is LineAction.CHOOSE",
    ),
    Mutant(
        name="line-links-past-a-rival",
        breaks="a line without a name vouches for a receipt while another customer owes as much",
        file=LINKING,
        old="        and not any(is_rival(line, candidate, other) for other in others)\n",
        new="",
        tests=(f"{WHOSE}::test_beside_an_equal_order_only_her_name_links",),
        says="is is_linked",
    ),
    Mutant(
        name="other-customers-name-ignored",
        breaks="a line with one customer's name vouches for another's receipt",
        file=RANKING,
        old="names_other=is_doubted(each)",
        new="names_other=False",
        tests=(f"{WHOSE}::test_a_line_that_names_any_other_customer_takes_a_choice",),
        says="assert not await bank.is_explained(line)",
    ),
    Mutant(
        name="line-misses-proposals",
        breaks="the money of a sale that is still a proposal is offered as private",
        file=SEARCH,
        old="if not (proposals and line.is_credit):",
        new="if True:",
        tests=(f"{WHOSE}::test_a_card_fits_by_its_stated_total_or_by_name",),
        says="assert address.endswith",
    ),
    Mutant(
        name="mistaken-payment-hidden",
        breaks="a buyer's line does not lead to the private money that paid her order",
        file=SEARCH,
        old="if not had_code:",
        new="if False:",
        tests=(f"{WHOSE}::test_her_own_line_leads_to_the_private_money_that_paid_her_order",),
        says='.endswith("/candidates")',
    ),
    Mutant(
        name="mistaken-link-ignored",
        breaks="her own line pays again in one tap, after private money was linked to her receipt",
        file=RANKING,
        old="    if other.paid_by:\n        return best.is_recorded\n",
        new="",
        tests=(f"{WHOSE}::test_her_own_line_asks_if_private_money_was_linked_to_her_instalment",),
        says='.endswith("/candidates")',
    ),
    Mutant(
        name="next-instalment-taken-for-the-last",
        breaks="a line is linked to a card's money that came hours before it",
        file=f"{SOURCE}/domain/services/bank_lines/matching.py",
        old="return is_dated_before or ",
        new="return ",
        tests=(f"{WHOSE}::test_a_line_after_her_earlier_instalment_may_be_the_next",),
        says="assert not await bank.is_explained(line)",
    ),
    Mutant(
        name="home-misses-new-order",
        breaks="Home keeps a line's old candidates after a new order",
        file=f"{SOURCE}/application/services/bank_lines/links/open_credits.py",
        old="if await uow.bank_matches.has_open_credits():",
        new="if False:",
        tests=(f"{PRIVATE}::test_a_credit_returns_for_a_new_order_but_not_for_a_rejected_one",),
        says="([line], True)",
    ),
    Mutant(
        name="equal-transfers-count-once",
        breaks="two equal transfers of a reading are taken for one stored line",
        file=COUNTING,
        old="                taken.add(same.id)\n",
        new="",
        tests=(ANY_ORDER,),
        says="== count",
    ),
    Mutant(
        name="pdf-sign-is-guessed",
        breaks="a PDF's lines get signs although the balances allow several choices",
        file=f"{SOURCE}/application/services/imports/statements/balances.py",
        old="is_proved = len(fitting) == 1",
        new="is_proved = True",
        tests=(
            "tests/unit/commerce_agent/statements/test_pdf.py"
            "::test_what_the_balances_do_not_prove_is_refused",
        ),
        says="DID NOT RAISE",
    ),
    Mutant(
        name="posted-line-counts-again",
        breaks="a pending line is added again when it gets its date",
        file=COUNTING,
        old="return _may_be_posted_as(pending, posted)",
        new="return False",
        tests=(ANY_ORDER,),
        says="== count",
    ),
    Mutant(
        name="private-line-links",
        breaks="an entry of the same amount takes a line that is not the shop's",
        file=f"{SOURCE}/domain/entities/bank_line.py",
        old=" or self.is_held or self.is_private)",
        new=" or self.is_held)",
        tests=(f"{RULES}::test_a_private_line_pays_and_links_nothing",),
        says="not pays(private",
    ),
    Mutant(
        name="rejected-order-returns",
        breaks="a private line comes back for the order that staff have just rejected",
        file=f"{SOURCE}/domain/services/bank_lines/actions.py",
        old=" and not candidate.subject_ids <= line.rejected_ids",
        new="",
        tests=(f"{PRIVATE}::test_a_credit_returns_for_a_new_order_but_not_for_a_rejected_one",),
        says="([], False)",
    ),
)
