"""Whose words a payment or a term rests on, if the model believes the customer.

In a chat, ">" starts a message of staff, and "~" one that the model does not quote.
"""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from commerce_agent.domain.entities.proposals.content import (
    PaymentBasis,
    ProposedLine,
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.proposals.evidence import Unfounded
from commerce_agent.domain.services.proposals.payments import weigh_payment
from commerce_agent.domain.services.proposals.rests import with_old_debt, with_payday
from commerce_agent.domain.services.proposals.terms import TermsCheck
from commerce_agent.domain.services.proposals.transcript import TranscriptLine
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.orders.deals import DealTerms
from shared.kernel.ids import new_id
from shared.kernel.money import Money

START = datetime(2027, 1, 4, 3, tzinfo=UTC)
ABON = ProposedLine(name="Abon Sapi", quantity=2)
SALE = ProposedOrder(lines=(ABON,), delivery=PICK_UP, agreed_at=START)
INSTALMENT = ProposedPayment(
    order_id=None,
    amount=Money(100_000, "IDR"),
    method=None,
    paid_at=START,
    paid_before=Money(0, "IDR"),
)


def rp(amount):
    return Money(amount, "IDR")


def parse(chat):
    transcript, quoted = [], []
    for minute, text in enumerate(chat.split(" | ")):
        line = TranscriptLine(
            id=new_id(),
            by="staff" if text.lstrip("~").startswith(">") else "customer",
            text=text.lstrip("~> "),
            at=START + timedelta(minutes=minute),
            has_file="[picture]" in text,
        )
        transcript.append(line)
        if not text.startswith("~"):
            quoted.append(line)
    return quoted, transcript


def weigh(quoted, transcript, basis=PaymentBasis.STAFF):
    order = Proposal.create(
        tenant_id=new_id(),
        conversation_id=new_id(),
        content=SALE,
        quoted_ids=tuple(line.id for line in transcript[:2]),
        at=START,
    )
    reported = ProposedPayment(
        order_id=None,
        amount=rp(114_000),
        method=None,
        paid_at=START,
        paid_before=rp(0),
        basis=basis,
    )
    return weigh_payment(reported, quoted, transcript, proposals=[order], known_amounts=[])


@pytest.mark.parametrize(
    ("chat", "basis", "last_quote"),
    [
        ("~abon 2 | ~> ok 114rb | sudah tf | > masuk | ~makasih", "staff", "masuk"),
        ("~abon 2 | ~> ok 114rb | > lunas, uang pas | ~makasih", "staff", "lunas, uang pas"),
        ("abon 2, sudah tf 114rb | > ok masuk | ~makasih", "staff", "ok masuk"),
        ("~abon 2 | > ok total 114rb | sudah tf", "customer", "sudah tf"),
        ("abon 2 | > ok total 114rb | sudah tf", "customer", "sudah tf"),
        ("~abon 2 | > ok total 114rb | ~sudah tf", "customer", "sudah tf"),
        ("abon 2 | > ok total 114rb | ~sudah tf | ~> saya cek", "answered", "saya cek"),
        ("~abon 2 | ~> ok 114rb | sudah tf | ~> saya cek", "answered", "saya cek"),
        ("~abon 2 | ~> ok 114rb | ~[picture] | > 👍🙏", "answered", "👍🙏"),
        ("~abon 2 | ~> ok | [picture] | > masuk", "answered", "masuk"),
    ],
)
def test_code_lowers_the_basis_of_a_payment(chat, basis, last_quote):
    payment, lines = weigh(*parse(chat))

    assert (payment.basis, payment.amount, lines[-1].text) == (basis, rp(114_000), last_quote)
    assert basis == "staff" or any(line.by == "customer" for line in lines)


def test_code_never_raises_the_basis():
    payment, _ = weigh(*parse("~abon 2 | ~> 114rb | sudah tf | > saya cek"), PaymentBasis.ANSWERED)

    assert payment.basis == "answered"


def test_her_line_does_not_answer_a_later_edit():
    _, transcript = parse("abon 2 | > 114rb | sudah tf | > ok")
    transcript[2] = replace(transcript[2], changed_at=START + timedelta(hours=1))

    payment, _ = weigh(transcript[2:], transcript)

    assert payment.basis == "customer"


def check(chat, said_in=None, **terms):
    quoted, transcript = parse(chat)
    reported = replace(SALE, **terms)
    order, lines = TermsCheck(
        reported=reported,
        quoted=quoted,
        transcript=transcript,
        said_in={favour: transcript[number - 1] for favour, number in (said_in or {}).items()},
        list_prices=[rp(57_000)] * len(reported.lines),
        usual_fee=rp(10_000),
    ).run()
    return reported, order, lines


def at_price(amount):
    return {"lines": (replace(ABON, agreed_price=rp(amount)),)}


WITH_GIFT = {"lines": (ABON, ProposedLine(name="Kerupuk", quantity=1, agreed_price=rp(0)))}


@pytest.mark.parametrize(
    ("chat", "terms"),
    [
        ("> halo kak | abon 2, gratis kan katanya", at_price(0)),
        ("> abon ready | 2 ya, gratis kan", at_price(0)),
        ("> kami tutup jam 5 | harga 5rb sesuai kata owner", at_price(5000)),
        ("> kami tutup jam 5 | ~harga 5rb sesuai kata owner", at_price(5000)),
        ("> ongkir 5rb | harga 5rb sesuai kata owner", at_price(5000)),
        ("abon 2, rumah no 5 | > ok | harga 5rb ya", at_price(5000)),
        ("abon 2 | > ok | 50rb ya", at_price(50_000)),
        ("abon 2 | > buka jam 10 | diskon 10% ya", {"deal": DealTerms(percent=10)}),
        ("abon 2 | > ongkir 10rb | potong 10rb ya", {"deal": DealTerms(discount=rp(10_000))}),
        ("abon 2 | > ok | 100rb aja semua", {"deal": DealTerms(goods_total=rp(100_000))}),
        ("abon 2 | > ok | total 100rb ya", {"stated_total": rp(100_000)}),
        ("abon 2 | > ok | free ongkir ya", {"deal": DealTerms(shipping_fee=rp(0))}),
        ("abon 2 | > ok | ongkir 3rb ya", {"deal": DealTerms(shipping_fee=rp(3000))}),
        ("abon 2 | > ok | bayarnya bulan depan ya", {"on_credit": True}),
        ("abon 2 | > ok | ~bayarnya bulan depan ya", {"pay_by": START + timedelta(days=30)}),
    ],
)
def test_a_term_that_only_the_customer_claims_is_a_question(chat, terms):
    reported, order, lines = check(chat, **terms)

    assert order == replace(SALE, claimed=reported)
    assert chat.endswith(lines[-1].text)


@pytest.mark.parametrize(
    ("chat", "terms"),
    [
        ("abon 2 berapa | > 45 aja | ok jadi", at_price(45_000)),
        ("abon 2 berapa | > 45 aja | ok 45 ya", at_price(45_000)),
        ("abon 2 berapa | > 45rb aja | ok 45rb, jadi", at_price(45_000)),
        ("> sisa abon 5rb aja | mau 5", at_price(5000)),
        ("abon 2, 45rb ya | > boleh | ~sudah tf 90rb", at_price(45_000)),
        ("> abon ready | 2 ya, 57rb kan", at_price(57_000)),
        ("abon 2 | > ok | jadi 124rb ya", {"stated_total": rp(124_000)}),
        ("abon 2 | > ok, bonus kerupuk ya | makasih", WITH_GIFT),
        ("abon 2, kerupuk gratis ya | > boleh", WITH_GIFT),
        ("> abon gratis buat ibu | mau abon 2", at_price(0) | {"said_in": {"gift": 1}}),
        ("abon 2, bayar gajian ya | > ok", {"on_credit": True}),
        ("> bayar nanti aja | ok abon 2", {"on_credit": True, "said_in": {"credit": 1}}),
    ],
)
def test_her_own_terms_are_no_question(chat, terms):
    reported, order, _ = check(chat, **terms)

    assert replace(order, has_unclear_amount=False) == reported


def test_her_terms_stay_beside_a_claim():
    chat = "abon 2 | > 45 aja, free ongkir | bayar bulan depan ya"
    terms = at_price(45_000) | {"deal": DealTerms(shipping_fee=rp(0)), "on_credit": True}

    reported, order, _ = check(chat, {"free_shipping": 2, "credit": 3}, **terms)

    assert order == replace(reported, on_credit=False, claimed=reported)


def test_a_total_that_she_clips_in_speech_holds_with_her_voice_note_as_its_source():
    _, (request, answer) = parse("abon 2 | > ya udah seratus delapan lima aja")
    lines = [request, replace(answer, is_spoken=True)]

    order, _ = TermsCheck(
        reported=replace(SALE, stated_total=rp(185_000)),
        quoted=lines,
        transcript=lines,
        said_in={},
        list_prices=[rp(93_000)],
        usual_fee=rp(0),
    ).run()

    assert (order.stated_total, order.source_ids) == (rp(185_000), (answer.id,))


def test_the_chat_must_name_an_old_debt_or_its_rest():
    _, transcript = parse("tf 100rb dulu ya | > ok masuk, kurang 70rb")

    assert with_old_debt(INSTALMENT, rp(170_000), transcript).old_debt_total == rp(170_000)
    with pytest.raises(Unfounded):
        with_old_debt(INSTALMENT, rp(250_000), transcript)


@pytest.mark.parametrize(
    ("chat", "source", "is_agreed"),
    [
        ("> 100rb masuk, sisanya akhir bulan ya", 0, True),
        ("> 100rb masuk | sisanya akhir bulan ya", 1, False),
    ],
)
def test_a_day_for_the_rest_that_only_the_customer_names_is_a_question(chat, source, is_agreed):
    quoted, transcript = parse(chat)
    day = START + timedelta(days=27)

    payment, _ = with_payday(INSTALMENT, day, transcript[source], quoted, transcript)

    assert (payment.pay_by, payment.claimed_pay_by) == ((day, None) if is_agreed else (None, day))
