"""A reply may state the surcharges of options, and no others."""

import pytest

from commerce_agent.application.ports.turns.shop_agent import DraftRejectedStep
from tests.support.commerce.agent_shop import AgentShop, MemoryCatalogue, a_product
from tests.support.commerce.entities import GROUPS
from tests.support.fakes.scripted_model import ScriptedModel, asks, says


@pytest.mark.parametrize(
    ("draft", "is_sent"),
    [
        ("Topping Boba tambah Rp5.000 ya Kak.", True),
        ("Kopi Susu Rp25.000. Bisa pakai Boba (+Rp5.000) atau Cincau (+Rp3.000).", True),
        ("Kopi Susu pakai Boba jadi Rp30.000.", True),
        ("Kopi Susu pakai Boba jadi Rp28.000.", False),
        ("Boba +Rp3.000, Cincau +Rp5.000.", False),
        ("Topping Boba tambah Rp1.000 ya Kak.", False),
        ("Kopi Susu harganya Rp5.000.", False),
    ],
)
async def test_the_reply_check_knows_the_surcharges(draft, is_sent):
    model = ScriptedModel(asks(("search_products", {"query": "kopi"})), otherwise=says(draft))
    shop = AgentShop(model, catalogue=MemoryCatalogue(a_product(option_groups=GROUPS)))
    journal = shop.journal("kopi susu bisa pakai topping?")

    await shop.run(journal)

    assert any(isinstance(each, DraftRejectedStep) for each in journal.steps) is not is_sent
