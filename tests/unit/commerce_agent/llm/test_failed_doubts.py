"""Doubts stay refusals for a checking model that failed the planted ones."""

from dataclasses import replace

import pytest

from commerce_agent.application.ports.turns.shop_agent import ModelResponseStep
from llm_worker.infrastructure.llm.errors import ModelUnavailable
from tests.support.commerce.agent_shop import CONFIG, AgentShop, a_turn
from tests.support.fakes.scripted_model import ScriptedModel
from tests.support.fakes.verdicts import judged

DOUBTED = "Pesanan diproses dalam 1 hari sejak pembayaran berhasil."
PLAIN = "Pesanan diproses secepatnya, Kak."


async def reply_and_checkers(models, *verdicts):
    """Return the reply after a doubted draft, and the models whose verdicts were read."""
    model = ScriptedModel(DOUBTED, PLAIN)
    model.verdicts(*verdicts)
    turn = a_turn()
    turn = replace(turn, shop=replace(turn.shop, checking_model=CONFIG.name))
    shop = AgentShop(model, turn=turn, models=models)
    journal = shop.journal("kapan diproses?")
    reply = await shop.run(journal)
    checks = (s for s in journal.steps if isinstance(s, ModelResponseStep) and s.is_check)
    return reply.text, [step.config_name for step in checks if step.text]


@pytest.mark.parametrize("result", [True, None])
async def test_a_model_that_passed_or_passes_now_clears_a_doubt(result):
    models = (replace(CONFIG, judges_doubts=result),)

    assert await reply_and_checkers(models, judged("right")) == (DOUBTED, ["test"])


async def test_a_model_that_failed_checks_only_the_draft_without_a_doubt():
    models = (replace(CONFIG, judges_doubts=False),)

    assert await reply_and_checkers(models, judged("right")) == (PLAIN, ["test"])


@pytest.mark.parametrize(
    ("result", "expected"),
    [(True, (DOUBTED, ["spare"])), (None, (DOUBTED, ["spare"])), (False, (PLAIN, ["test"]))],
)
async def test_a_fallback_clears_a_doubt_only_if_it_has_not_failed(result, expected):
    models = (
        replace(CONFIG, judges_doubts=True, fallbacks=("spare",)),
        replace(CONFIG, name="spare", judges_doubts=result),
    )

    assert await reply_and_checkers(models, ModelUnavailable(), judged("right")) == expected
