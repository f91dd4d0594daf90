"""Twin shops end with equal books, although one owner makes a mistake at every fifth step.

``MONEY_SEEDS=100-110`` plays other days. A failure prints its steps, and ``-rP`` what happened.
"""

import os

import pytest
import pytest_asyncio

from commerce_agent.application.services.activity.table import REVERSALS
from shared.persistence.database import open_database
from tests.support.money.seeds import SEEDS
from tests.support.money.twins.play import RacingTwins, Twins
from tests.support.money.twins.shop import TwinShop

pytestmark = pytest.mark.timeout(300)

each_seed = pytest.mark.parametrize("seed", SEEDS if "MONEY_SEEDS" in os.environ else SEEDS[:1])

RARELY_THERE = [
    *["chat_shows_old_sale", "record_card"] * 3,
    *["chat_shows_sale"] * 5,
    *["questions_arrive", "proof_arrives", "deal_arrives", "sent_cod", "overpay"] * 2,
]
"""True steps that leave cards, questions and held money to be wrong about."""


@pytest_asyncio.fixture(loop_scope="session")
async def shops(http, gateway_db):
    async with open_database(gateway_db.settings) as database:
        yield [await TwinShop(http, gateway_db, database).open() for _ in range(2)]


@each_seed
@pytest.mark.parametrize(
    ("owners", "steps"),
    [
        (RacingTwins, 30),
        pytest.param(RacingTwins, 60, marks=pytest.mark.whole),
        pytest.param(Twins, 60, marks=pytest.mark.whole),
    ],
)
async def test_undone_mistakes_leave_no_trace_in_the_books(shops, owners, steps, seed):
    twins = owners(*shops, f"{owners.__name__} {seed}")

    await twins.play(steps)

    print(dict(twins.counts), dict(twins.erred), sep="\n")  # noqa: T201 - shown by -rP
    assert twins.counts["mistakes"] >= steps // 5


@pytest.mark.whole
@pytest.mark.timeout(900)
@each_seed
async def test_every_kind_of_step_is_made_by_mistake(shops, seed):
    """A new row of the undo table needs a choice in ``choices.py`` that leads to its step.

    Each mistake is undone at once, and the test fails if the books then differ.
    """
    twins = Twins(*shops, seed, delays=[0])
    twins.weights |= {"sent_cod": 12, "goods_come_back": 12, "request_return": 12}
    twins.weights |= {"proof_arrives": 6, "questions_arrive": 6, "chat_shows_purchases": 6}
    for name in RARELY_THERE:
        await twins.true_step(name)

    def missing():
        return {step.kind for step in REVERSALS} - set(twins.erred)

    await twins.play(150, every=1, until=lambda: not missing())

    assert missing() == set()
