"""The reply check over the real database: the orders that it reads, and what its model costs."""

import pytest

from tests.support.commerce.agent import OpenShop, ask
from tests.support.commerce.sales import a_sale, ordered, paid_for
from tests.support.fakes.memory_provider import MemoryProvider
from tests.support.fakes.scripted_model import ScriptedModel, says

ARRIVED = "Uangnya sudah masuk, Kak."
NOT_YET = "Pembayarannya belum masuk, Kak."


@pytest.mark.quick
async def test_an_unpaid_order_is_known_without_a_lookup(open_shop: OpenShop) -> None:
    waiting = "Pesanannya sudah dibuat, tinggal dibayar Rp50.000."
    async with open_shop(a_sale(says(ARRIVED), says(waiting))) as chat_env:
        await ordered(chat_env)
        assert await ask(chat_env, "gimana pesananku?") == [waiting]


async def test_only_a_recent_payment_can_be_confirmed_without_a_lookup(
    open_shop: OpenShop, provider: MemoryProvider
) -> None:
    model = a_sale(says(ARRIVED), says(ARRIVED), says(NOT_YET))
    async with open_shop(model) as chat_env:
        await paid_for(chat_env, provider)
        assert await ask(chat_env, "uangnya gimana?") == [ARRIVED]
        await chat_env.db.execute(
            "UPDATE orders SET confirmed_at = confirmed_at - interval '15 days'"
        )
        assert await ask(chat_env, "kalau yang ini?") == [NOT_YET]


async def test_the_checking_models_cost_is_booked_on_the_turn_and_the_day(
    open_shop: OpenShop,
) -> None:
    draft = "Halo Kak, mau cari kopi apa?"
    model = ScriptedModel(says(draft, tokens=(20, 10)))
    model.verdicts(says('{"unsupported": []}', tokens=(4, 2)))
    model.planted_verdict = says(model.planted_verdict, tokens=(3, 1))
    async with open_shop(model) as chat_env:
        await chat_env.db.execute(
            "UPDATE llm_configs SET price_in_per_million = 1, price_out_per_million = 2"
            " WHERE name = 'scripted'"
        )
        assert await ask(chat_env, "halo") == [draft]
        cost = 27 * 1_000 + 13 * 2_000
        assert await chat_env.db.fetchval("SELECT tokens_in + tokens_out FROM turns") == 40
        assert await chat_env.db.fetchval("SELECT sum(cost_nanos) FROM llm_usage") == cost
