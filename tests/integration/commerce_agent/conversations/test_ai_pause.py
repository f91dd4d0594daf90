"""Pausing the AI for a whole shop."""

from functools import partial

import pytest

from commerce_agent.application.services.conversations.ai_pause import AiPauseService
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.persistence.conversations.inbox_queries import SqlInboxQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.integration.commerce_agent.conversations.conftest import Desk

STAFF_CHAT, PHONE_CHAT = "6281230000002@c.us", "6281230000003@c.us"


@pytest.fixture
def ai(desk: Desk) -> AiPauseService:
    return AiPauseService(
        partial(SqlUnitOfWork, desk.work.database), CacheChangeNotifier(desk.cache)
    )


async def waiting(desk: Desk) -> int:
    return await SqlInboxQueries(desk.work.database).needs_person(desk.tenant)


async def test_a_turn_in_flight_does_not_answer_until_the_ai_is_resumed(
    desk: Desk, ai: AiPauseService
) -> None:
    await desk.hears("halo")
    barrier = desk.agent.next_waits()
    turn = desk.thinking(await desk.claim("conversation.turn"))
    await barrier.entered()
    await ai.pause(desk.tenant, actor="Rina")
    barrier.go_on()
    await turn
    await desk.drain()
    assert (await desk.bubbles(), await waiting(desk)) == ([], 1)

    await ai.resume(desk.tenant, actor="Rina")
    await desk.drain()
    assert (await desk.bubbles(), await waiting(desk)) == (["Jawaban untuk: halo"], 0)


async def test_a_queued_reply_is_not_sent(desk: Desk, ai: AiPauseService) -> None:
    await desk.hears("halo")
    await desk.drain()
    await ai.pause(desk.tenant, actor="Rina")

    assert await desk.claim_send(await desk.db.fetchval("SELECT id FROM sends")) == "cancelled"
    assert await waiting(desk) == 1


async def test_resuming_leaves_staff_the_chats_that_they_answered(
    desk: Desk, ai: AiPauseService
) -> None:
    await ai.pause(desk.tenant, actor="Rina")
    await desk.hears("halo")
    await desk.hears("buka?", chat=STAFF_CHAT)
    await desk.hears("ada kopi?", chat=PHONE_CHAT)
    await desk.drain()
    assert (await desk.bubbles(), await waiting(desk)) == ([], 3)

    await desk.people.send_as_staff(
        desk.tenant, await desk.conversation_id(STAFF_CHAT), "Buka, Kak", actor="Rina"
    )
    await desk.deliver(desk.hooks.own("Ada, Kak. Mau yang mana?", chat=PHONE_CHAT))
    await desk.drain()
    await ai.resume(desk.tenant, actor="Rina")
    await desk.drain()

    assert await desk.bubbles("ai") == ["Jawaban untuk: halo"]
    assert (await desk.conversation(STAFF_CHAT))["owner"] == "person"
    assert (await desk.conversation(PHONE_CHAT))["owner"] == "paused"
