"""While a restore is not yet reviewed, a new customer's basket stays with the AI."""

from datetime import timedelta

import pytest

from ai_platform.backup.review import begin_review
from shared.kernel.clock import utc_now
from tests.support.commerce.consent import chat as chat
from tests.support.fakes.scripted_model import asks, says


@pytest.fixture
async def with_basket(chat):
    db = chat.chat_env.db
    async with db.admin() as connection, connection.transaction():
        await begin_review(connection, missing_since=utc_now() - timedelta(hours=1))
    # a message of the same second would count as one of the missing time
    await db.execute("UPDATE tenants SET restored_at = restored_at - interval '1 minute'")
    await chat.recap()
    return chat


async def test_the_model_reads_the_basket(with_basket):
    reply = await with_basket.say("isinya apa?", asks(("get_order_status", {})), says("Ini, Kak."))
    assert "Ini, Kak." in reply
    assert (await with_basket.chat_env.conversation())["handover"] is None


@pytest.mark.parametrize("tool", ["check_payment_status", "get_customer_orders"])
async def test_a_question_about_a_placed_order_goes_to_staff(with_basket, tool):
    await with_basket.say("yang tadi gimana?", asks((tool, {})))
    assert "restored" in str((await with_basket.chat_env.conversation())["handover"])
