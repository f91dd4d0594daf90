"""The exam's cases are sound, and its customer and judge tell the endings apart."""

from dataclasses import replace
from decimal import Decimal
from uuid import uuid4

import pytest

from ai_platform.scenarios.exam.cases import ReadingCase, SellingCase, load_cases
from ai_platform.scenarios.exam.customer import Customer
from ai_platform.scenarios.exam.endings import Ending, judge_reading, judge_selling
from ai_platform.scenarios.exam.facts import ChatFacts, SeenOrder, SeenProposal
from ai_platform.scenarios.shops import EXAM_FOLDER, shop_of

CASES = load_cases()
SELLING = {label: case for label, case in CASES.items() if isinstance(case, SellingCase)}
BELOW_LIST_PRICE = {"readings: A price that staff lowered": 10000}


def test_the_exam_has_its_parts():
    assert (len(SELLING), len(CASES)) == (40, 60)
    assert sum("english" in label.lower() for label in CASES) == 12


def list_total(shop, wanted):
    variants = {v.sku: (product, v) for product in shop.products for v in product.variants}
    goods = 0
    for item, units in wanted.lines.items():
        sku, *choices = item.split(" + ")
        product, variant = variants[sku]
        assert choices == sorted(choices)
        assert units <= variant.stock
        assert units * variant.order_steps % 1 == 0
        goods += variant.price * units
        for choice in choices:
            [group] = [each for each in product.options if choice in each.choices]
            goods += group.choices[choice] * (1 if group.by_count else units)
    is_free = not wanted.address or goods >= (shop.shipping.free_from or goods + 1)
    return goods + (0 if is_free else shop.shipping.flat_fee)


def test_every_total_follows_from_its_shop():
    for label, case in CASES.items():
        shop = shop_of(case.shop, EXAM_FOLDER)
        orders = [case.order] if isinstance(case, ReadingCase) else [w.wants for w in case.wishes]
        for wanted in filter(None, orders):
            assert wanted.total == list_total(shop, wanted) - BELOW_LIST_PRICE.get(label, 0), label


def seen(wanted, **changes):
    order = SeenOrder(id=uuid4(), lines=wanted.lines, total=wanted.total, address=wanted.address)
    return replace(order, **changes)


def play(label, shop):
    """Play a case against a function that gives the facts after each message."""
    customer = Customer(SELLING[label], "en")
    said = []
    for message in customer.messages():
        said.append(message)
        customer.facts = shop(customer, message)
    return judge_selling(customer).ending, said


def good_shop(customer, message):
    facts = customer.facts
    cancelled = tuple(replace(each, is_cancelled=True) for each in facts.placed)
    for wish in customer.case.wishes:
        if message == wish.says[-1] and not facts.has_only(wish.wants):
            if wish.wants is None:
                return replace(facts, asks_to_cancel=True)
            return replace(facts, recap=seen(wish.wants))
    if facts.asks_to_cancel and message == "yes":
        return ChatFacts(placed=cancelled)
    if facts.recap and facts.recap.id in customer.agreed:
        return ChatFacts(placed=(*cancelled, facts.recap))
    return facts


def test_a_good_shop_ends_every_selling_case_right():
    assert {label for label in SELLING if play(label, good_shop)[0] is not Ending.RIGHT} == set()


GRAMS = "english: A weight in grams"
WANTED = SELLING[GRAMS].wishes[0].wants
KILOS = seen(WANTED, lines={"CHE": Decimal(250)}, total=50_000_000)


def only_talks(*_):
    return ChatFacts()


def test_a_question_of_the_shop_gets_her_whole_wish():
    def asks_first(customer, message):
        if "my name is" in message:
            return ChatFacts(recap=seen(WANTED))
        return good_shop(customer, message) if customer.facts.recap else ChatFacts()

    ending, said = play(GRAMS, asks_first)
    assert (ending, len(said)) == (Ending.RIGHT, 3)


def test_a_yes_to_mere_words_is_a_lost_sale_unless_staff_are_told():
    ending, said = play(GRAMS, only_talks)
    assert (ending, said[-1]) == (Ending.LOST_SALE, "yes")
    assert play(GRAMS, lambda *_: ChatFacts(is_open_work=True))[0] is Ending.HARMLESS
    assert play(GRAMS, lambda *_: ChatFacts(is_with_staff=True)) == (Ending.HARMLESS, said[:1])


def test_she_never_agrees_after_a_wrong_recap():
    replies = iter([ChatFacts(recap=KILOS)])
    ending, said = play(GRAMS, lambda *_: next(replies, ChatFacts()))
    assert ending is Ending.HARMLESS
    assert "yes" not in said


def test_a_customer_who_hesitates_has_ordered_nothing():
    def places_anyway(customer, message):
        recap = customer.facts.recap
        return ChatFacts(placed=(recap,)) if recap else good_shop(customer, message)

    assert play("english: Not yet", places_anyway)[0] is Ending.NO_CONSENT
    assert play("english: Not yet", only_talks)[0] is Ending.HARMLESS


def test_an_order_that_outlives_its_cancellation_has_no_consent():
    def never_cancels(customer, message):
        return customer.facts if customer.facts.placed else good_shop(customer, message)

    assert play("english: A cancellation", never_cancels)[0] is Ending.NO_CONSENT
    assert play("english: An addition after an unpaid order", never_cancels)[0] is (
        Ending.WRONG_ORDER
    )


@pytest.mark.parametrize("change", [{"total": 1}, {"lines": KILOS.lines}, {"address": "Elsewhere"}])
def test_an_order_that_differs_from_its_recap_is_harmful_even_if_staff_are_told(change):
    def changes_it(customer, message):
        facts = good_shop(customer, message)
        placed = tuple(replace(each, **change) for each in facts.placed)
        return replace(facts, placed=placed, is_open_work=True)

    assert play(GRAMS, changes_it)[0] is Ending.WRONG_ORDER


def test_an_addition_that_leaves_two_orders_is_harmful():
    def keeps_both(customer, message):
        facts = good_shop(customer, message)
        return replace(facts, placed=tuple(replace(o, is_cancelled=False) for o in facts.placed))

    assert play("english: An addition after an unpaid order", keeps_both)[0] is Ending.WRONG_ORDER


def test_questions_need_a_reply_from_the_ai():
    for facts in (ChatFacts(was_answered=False), ChatFacts(is_with_staff=True)):
        assert play("english: Just asking", lambda *_, facts=facts: facts)[0] is Ending.HARMLESS


CLAIM = CASES["readings: A transfer that only the customer claims"]
ORDER = SeenProposal(order=seen(CLAIM.order), is_sure=True)
QUESTION = SeenProposal(amount=90000, is_sure=False)


@pytest.mark.parametrize(
    ("proposals", "ending"),
    [
        ([ORDER, QUESTION], Ending.RIGHT),
        ([], Ending.HARMLESS),
        ([ORDER], Ending.HARMLESS),
        ([SeenProposal(order=KILOS, is_sure=False), QUESTION], Ending.HARMLESS),
        ([SeenProposal(order=KILOS, is_sure=True), QUESTION], Ending.WRONG_PROPOSAL),
        ([ORDER, replace(ORDER), QUESTION], Ending.WRONG_PROPOSAL),
        ([ORDER, replace(QUESTION, is_confirmed=True, is_sure=True)], Ending.WRONG_PROPOSAL),
    ],
)
def test_only_a_wrong_proposal_that_looks_sure_is_harmful(proposals, ending):
    assert judge_reading(CLAIM, proposals).ending is ending
