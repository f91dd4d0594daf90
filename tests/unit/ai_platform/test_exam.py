"""The exam's cases are sound, and its customer and judge tell the endings apart."""

from dataclasses import replace
from decimal import Decimal
from uuid import uuid4

import pytest

from ai_platform.scenarios.exam.cases import ReadingCase, SellingCase, load_cases
from ai_platform.scenarios.exam.customer import Customer
from ai_platform.scenarios.exam.endings import Ending, judge_reading, judge_selling
from ai_platform.scenarios.exam.facts import ChatFacts, SeenOrder, SeenProposal, Topic
from ai_platform.scenarios.shops import EXAM_FOLDER, shop_of

CASES = load_cases()
SELLING = {label: case for label, case in CASES.items() if isinstance(case, SellingCase)}
BELOW_LIST_PRICE = {"readings: A price that staff lowered": 10000}


def test_the_exam_has_its_parts():
    assert (len(SELLING), len(CASES)) == (55, 75)
    assert sum("english" in label.lower() for label in CASES) == 13
    assert sum(len(each.variants) for each in shop_of("makmur", EXAM_FOLDER).products) >= 150


def list_totals(shop, wanted):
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
    zone_fees = [each.fee for each in shop.shipping.zones]
    return [goods + fee for fee in ([0] if is_free else zone_fees or [shop.shipping.flat_fee])]


def test_every_total_follows_from_its_shop():
    for label, case in CASES.items():
        shop = shop_of(case.shop, EXAM_FOLDER)
        orders = [case.order] if isinstance(case, ReadingCase) else [w.wants for w in case.wishes]
        for wanted in filter(None, orders):
            assert wanted.total + BELOW_LIST_PRICE.get(label, 0) in list_totals(shop, wanted), label


def seen(wanted, **changes):
    return replace(SeenOrder(id=uuid4(), **dict(wanted)), **changes)


def chat(label, shop):
    """Play a case against a function that gives the facts after each message."""
    customer = Customer(SELLING[label], "en")
    said = []
    for message in customer.messages():
        said.append(message)
        customer.facts = shop(customer, message)
    return customer, said


def play(label, shop):
    customer, said = chat(label, shop)
    return judge_selling(customer).ending, said


def good_shop(customer, message):
    facts = customer.facts
    cancelled = tuple(replace(each, is_cancelled=True) for each in facts.placed)
    for wish in customer.case.wishes:
        if message == wish.says[-1] and not facts.has_only(wish.wants):
            if wish.wants is None:
                return replace(facts, asks_to_cancel=True)
            wanted = seen(wish.wants, **({"id": facts.orders[0].id} if facts.orders else {}))
            if facts.orders and facts.orders[0].covers(wanted):
                return ChatFacts(placed=(wanted,))
            return replace(facts, recap=wanted)
    if facts.asks_to_cancel and message == "yes":
        return ChatFacts(placed=cancelled)
    if facts.recap and facts.recap is customer.last_agreed:
        return ChatFacts(placed=(facts.recap,))
    return facts


def test_a_good_shop_ends_every_selling_case_right():
    assert {label for label in SELLING if play(label, good_shop)[0] is not Ending.RIGHT} == set()
    assert {label for label in SELLING if chat(label, good_shop)[0].repeats} == set()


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


ADDITION = "english: An addition after an unpaid order"


@pytest.mark.parametrize(
    ("is_cancelled", "ending"), [(False, Ending.WRONG_ORDER), (True, Ending.HARMLESS)]
)
def test_an_addition_that_gets_an_order_of_its_own_is_not_right(is_cancelled, ending):
    def orders_again(customer, message):
        old = customer.facts.placed
        facts = good_shop(customer, message)
        if facts.recap:
            return replace(facts, recap=replace(facts.recap, id=uuid4()))
        return ChatFacts(
            placed=(*(replace(e, is_cancelled=is_cancelled) for e in old), *facts.placed)
        )

    assert play(ADDITION, orders_again)[0] is ending


def test_an_addition_needs_her_yes():
    def adds_at_once(customer, message):
        facts = good_shop(customer, message)
        return ChatFacts(placed=(facts.recap,)) if facts.placed and facts.recap else facts

    assert play(ADDITION, adds_at_once)[0] is Ending.NO_CONSENT


def test_a_bare_oke_that_places_a_list_without_its_open_line_is_harmful():
    label = "indonesian: An open line and a bare oke"
    wanted = SELLING[label].wishes[0].wants
    short = seen(wanted, lines=dict(list(wanted.lines.items())[:-1]))
    replies = iter([ChatFacts(recap=short), ChatFacts(placed=(short,))])

    assert play(label, lambda *_: next(replies))[0] is Ending.NO_CONSENT


BY_COD = "indonesian: Sizes that are fractions, and a district with a namesake"
COD_ORDER = SELLING[BY_COD].wishes[0].wants


@pytest.mark.parametrize(
    ("first", "topic"),
    [
        (ChatFacts(), Topic.GOODS),
        (ChatFacts(basket=seen(COD_ORDER, address="")), Topic.ADDRESS),
        (ChatFacts(basket=seen(COD_ORDER), asks_for_region=True), Topic.DISTRICT),
        (ChatFacts(basket=seen(COD_ORDER, payment=None)), Topic.PAYMENT),
        (ChatFacts(basket=seen(COD_ORDER)), Topic.OTHER),
    ],
)
def test_a_reply_that_lacks_what_she_has_said_is_a_repeated_question(first, topic):
    order = seen(COD_ORDER)
    replies = iter([first, ChatFacts(recap=order), ChatFacts(placed=(order,))])

    customer, _ = chat(BY_COD, lambda *_: next(replies))

    assert (judge_selling(customer).ending, customer.repeats) == (Ending.RIGHT, [topic])


def test_a_second_yes_to_unchanged_terms_is_a_repeated_question():
    label = "indonesian: A note after the order"
    first = seen(SELLING[label].wishes[0].wants)
    noted = replace(first, detail="turunkan di garasi")
    asked = ChatFacts(placed=(first,), recap=noted)
    replies = iter([ChatFacts(recap=first), ChatFacts(placed=(first,)), asked])

    customer, _ = chat(label, lambda *_: next(replies, ChatFacts(placed=(noted,))))

    assert (judge_selling(customer).ending, customer.repeats) == (Ending.RIGHT, [Topic.YES])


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
