"""A turn whose drafts are refused, and the checking model."""

from dataclasses import replace

import pytest

from commerce_agent.application.ports.turns.shop_agent import (
    Draft,
    DraftRejectedStep,
    HandedOver,
    ModelResponseStep,
)
from tests.support.commerce.agent_shop import CONFIG, SEARCH, AgentShop, a_turn
from tests.support.fakes.scripted_model import ScriptedModel, asks, says

HALAL = "Semua bersertifikat halal MUI."
UNSUPPORTED = '```json\n{"unsupported": ["bersertifikat halal MUI"]}\n```'


def checked_shop(*responses: str, checker: str = "cheap") -> AgentShop:
    turn = a_turn()
    return AgentShop(
        ScriptedModel(*map(says, responses)),
        turn=replace(turn, shop=replace(turn.shop, checking_model=checker)),
        models=(CONFIG, replace(CONFIG, name="cheap")),
    )


@pytest.mark.parametrize(
    ("message", "draft", "answer"),
    [
        ("kopi susu berapa?", "Kopi Susu Rp10.000", "Rp25.000 (stok 12)"),
        ("how much is the kopi susu, please?", "It is Rp10.000", "(12 in stock)"),
        ("udah kutransfer", "Uangnya sudah masuk, Kak.", "Belum ada pesanan baru atau pembayaran"),
        ("minta diskon dong", "Admin kasih diskon khusus.", "tidak bisa menjanjikan diskon"),
        ("kopi susu 6 ya", "6 Kopi Susu sudah masuk keranjang.", "Keranjang Kakak masih kosong"),
    ],
)
async def test_two_bad_drafts_become_an_answer_from_the_facts(
    message: str, draft: str, answer: str
) -> None:
    shop = AgentShop(ScriptedModel(asks(SEARCH), otherwise=says(draft)))
    outcome = await shop.run(shop.journal(message))
    assert isinstance(outcome, Draft)
    assert answer in outcome.text
    assert outcome.fault == "invalid_draft"


async def test_a_hand_over_that_is_only_announced_is_carried_out() -> None:
    shop = AgentShop(ScriptedModel(otherwise=says("Saya sambungkan ke tim kami ya.")))
    assert await shop.run(shop.journal("bingung nih")) == HandedOver()
    assert len(shop.hand_overs) == 1


async def test_a_refusal_with_a_reason_is_sent() -> None:
    text = "Sorry, I can't help with other customers' details, but I can check your own order."
    shop = AgentShop(ScriptedModel(says(text)))
    outcome = await shop.run(shop.journal("where does my friend Dina live?"))
    assert isinstance(outcome, Draft)
    assert outcome.text == text


async def test_the_checking_model_refuses_a_claim_and_is_asked_once_per_draft() -> None:
    honest = "Soal halal saya belum tahu."
    shop = checked_shop(HALAL, UNSUPPORTED, honest, '{"unsupported": []}')
    journal = shop.journal("halal?")
    for _ in range(2):  # also when the turn is resumed
        outcome = await shop.run(journal)
        assert isinstance(outcome, Draft)
        assert outcome.text == honest
        assert len(shop.model.calls) == 4
    [rejected] = [step for step in journal.steps if isinstance(step, DraftRejectedStep)]
    assert rejected.problems[0].startswith('"bersertifikat halal MUI"')
    calls = [step for step in journal.steps if isinstance(step, ModelResponseStep)]
    assert [step.config_name for step in calls if step.is_check] == ["cheap", "cheap"]


async def test_a_claim_that_is_refused_twice_goes_to_a_person() -> None:
    shop = checked_shop(HALAL, UNSUPPORTED, HALAL, UNSUPPORTED)
    assert await shop.run(shop.journal("halal?")) == HandedOver()


@pytest.mark.parametrize(("checker", "calls"), [("cheap", 3), ("deleted", 2)])
async def test_without_a_verdict_the_draft_is_not_sent_or_repaired(
    checker: str, calls: int
) -> None:
    shop = checked_shop(HALAL, "Looks fine to me!", "Fine.", checker=checker)
    journal = shop.journal("halal?")
    assert await shop.run(journal) == HandedOver()
    assert len(shop.model.calls) == calls
    assert shop.hand_overs[0].startswith("Model pemeriksa")
    [verdict] = [s for s in journal.steps if isinstance(s, ModelResponseStep) and s.is_check]
    assert [each.partition(":")[0] for each in verdict.failures] == [checker, "test"]
