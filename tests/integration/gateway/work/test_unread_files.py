"""A file that the AI could not read is named on its chat's card, or on the page, and then goes."""

import pytest

from commerce_agent.domain.services.proposals.transcript import LineFile, UnreadReason
from commerce_agent.infrastructure.persistence.proposals.file_readings import SHOWN_FOR
from shared.kernel.ids import new_id
from tests.support.commerce.own_number.cards import PAGE
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.console import owner as owner

VIDEO = LineFile(content_type="video", is_from_customer=True, problem=UnreadReason.UNSUPPORTED)
NAMED = "1 × Video"


async def read_without(sale, *message_ids):
    """Store a reading that lacked some videos. Returns the chat's id."""
    [chat_id] = await sale.stored("conversations", "id")
    async with sale.work.uow(sale.work.shop.id) as uow:
        await uow.file_readings.replace(chat_id, dict.fromkeys(message_ids, VIDEO))
        await uow.commit()
    return chat_id


async def test_her_tap_ends_only_what_she_saw_and_no_reading_brings_it_back(sale):
    seen, later = new_id(), new_id()
    chat_id = await read_without(sale, seen)
    page = await sale.page()
    assert NAMED in page
    assert "Nothing to record" not in page

    shown_at = await sale.work.db.fetchval("SELECT platform_now()")
    await read_without(sale, seen, later)
    await sale.http.post(
        f"{PAGE}/unread/{chat_id}", data={"until": shown_at.isoformat()}, headers=sale.owner
    )
    await read_without(sale, seen, later)
    assert NAMED in await sale.page()


async def test_it_stays_on_the_cards_until_the_last_is_decided(sale):
    first = await sale.order()
    second = await sale.order(quantity=1)
    await read_without(sale, new_id())
    for proposal in (first, second):
        page = await sale.page()
        assert page.count(NAMED) == 1
        assert "Check it in the chat" in page
        await sale.tap(proposal, "dismiss")

    assert NAMED not in await sale.page()
    await sale.order(quantity=3)
    assert NAMED not in await sale.page()


@pytest.mark.parametrize(
    "change",
    [
        f"file_readings SET created_at = created_at - interval '{SHOWN_FOR.days} days'",
        "conversations SET personal_since = platform_now()",
        "customers SET ai_mode = 'private'",
    ],
)
async def test_an_old_file_or_one_of_a_personal_chat_is_not_listed(sale, change):
    await read_without(sale, new_id())
    await sale.work.db.execute(f"UPDATE {change} WHERE tenant_id = $1", sale.work.shop.id)

    assert NAMED not in await sale.page()


async def test_a_time_before_the_year_one_is_refused(sale):
    chat_id = await read_without(sale, new_id())
    form = {"until": "0001-01-01T00:00:00+14:00"}

    answer = await sale.http.post(f"{PAGE}/unread/{chat_id}", data=form, headers=sale.owner)

    assert answer.status_code == 422
