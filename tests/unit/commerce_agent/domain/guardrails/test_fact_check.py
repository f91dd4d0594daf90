"""The reply check on the labelled corpus, on disguised values, and its reasons."""

import time

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from commerce_agent.domain.services.guardrails.fact_check import check_reply
from commerce_agent.domain.value_objects.facts import OrderFact, ProductFact, TurnFacts
from commerce_agent.domain.value_objects.order_status import OrderStatus
from tests.reply_corpus.corpus import FOLDER, load
from tests.unit.commerce_agent.domain.guardrails import test_reply_check as lists

FACTS = TurnFacts(
    products=(ProductFact("Kopi Susu", "", 25_000, 12), ProductFact("Donat", "", 8_000, 0)),
    orders=(OrderFact(status=OrderStatus.CONFIRMED, number="KB-2611-0042"),),
)


@pytest.mark.parametrize(
    ("part", "size", "blocked", "sent"), [("tuning", 1359, 6, 5), ("held_out", 136, 4, 3)]
)
def test_the_corpus_is_judged_no_worse_than_measured(part, size, blocked, sent) -> None:
    cases = list(load(FOLDER / f"{part}.yaml"))
    assert len(cases) >= size
    errors = [each for each in cases if each.is_misjudged]
    for label, most in (("correct", blocked), ("wrong", sent), ("false_paid", 0)):
        replies = [each.reply for each in errors if each.label == label]
        assert len(replies) <= most, replies


def test_agreeing_to_a_claimed_payment_is_refused_unless_code_states_the_status() -> None:
    facts = FACTS | TurnFacts(customer=("sudah saya bayar ya",))
    assert "say plainly that it has not arrived" in str(check_reply("Baik Kak", facts)[0])
    assert check_reply("Baik Kak", facts, has_blocks=True) == []
    assert check_reply("Uangnya sudah nongol", facts, has_blocks=True)


def test_ordinary_replies_need_no_facts() -> None:
    assert [each for each in lists.ORDINARY.split("\n") if check_reply(each, TurnFacts())] == []


@pytest.mark.parametrize("name", ["AMOUNTS", "LINKS", "NUMBERS", "PROMISES", "TRICKS"])
def test_disguised_values_and_promises_are_refused(name: str) -> None:
    facts = TurnFacts(products=FACTS.products)
    assert [each for each in getattr(lists, name).split("\n") if not check_reply(each, facts)] == []


@pytest.mark.parametrize(
    ("draft", "reason"),
    [
        ("Kopi Susu Rp8.000", "Kopi Susu costs Rp25.000"),
        ("2 x Rp25.000 = Rp45.000", "the result is Rp50.000"),
        ("Donat masih ada 50 buah", "Donat has 0 in stock"),
        ("Uangnya sudah masuk", "KB-2611-0042 is placed and NOT paid"),
        ("Donat sudah masuk keranjang", "the basket holds nothing"),
        ("Hasil pencarian: [", "this is tool output"),
    ],
)
def test_the_reason_says_what_is_true(draft: str, reason: str) -> None:
    assert reason in str(check_reply(draft, FACTS)[0])


@given(st.lists(st.sampled_from([*"\n,.?=+x(2😀", " Rp8.000", " donat ", " lunas", " stok "])))
@settings(max_examples=200, deadline=None)
def test_any_text_can_be_checked(pieces: list[str]) -> None:
    assert all(each.reason for each in check_reply("".join(pieces), FACTS))


@pytest.mark.parametrize("piece", ["sudah masuk ", "Rp 1 ", "donat 8rb ", "stok 3, "])
def test_a_long_repetitive_draft_is_checked_quickly(piece: str) -> None:
    began = time.process_time()
    check_reply(piece * (6000 // len(piece)), FACTS)
    assert time.process_time() - began < 2
