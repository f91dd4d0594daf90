"""Pausing the AI for a whole shop."""

from functools import partial

import pytest

from commerce_agent.application.services.conversations.ai_pause import AiPauseService
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.work.kinds import KINDS
from commerce_agent.infrastructure.persistence.work.kinds.chats import STRANGERS
from commerce_agent.infrastructure.persistence.work.queries import SqlOpenWork
from tests.support.commerce.chat import ChatEnv

STAFF_CHAT = "6281230000002@c.us"
PHONE_CHAT = "6281230000003@c.us"


@pytest.fixture
def ai(chat_env: ChatEnv) -> AiPauseService:
    return AiPauseService(
        partial(SqlUnitOfWork, chat_env.work.database), CacheChangeNotifier(chat_env.cache)
    )


async def waiting(chat_env: ChatEnv) -> int:
    kinds = (kind for kind in KINDS if kind.badge == "inbox")
    counts = await SqlOpenWork(chat_env.work.database).count(chat_env.tenant, *kinds, STRANGERS)
    return sum(counts.values())


async def test_a_turn_in_flight_does_not_answer_until_the_ai_is_resumed(
    chat_env: ChatEnv, ai: AiPauseService
) -> None:
    await chat_env.hears("halo")
    barrier = chat_env.agent.next_waits()
    turn = chat_env.thinking(await chat_env.claim("conversation.turn"))
    await barrier.entered()
    await ai.pause(chat_env.tenant, actor="Rina")
    barrier.go_on()
    await turn
    await chat_env.drain()
    assert (await chat_env.bubbles(), await waiting(chat_env)) == ([], 1)

    await ai.resume(chat_env.tenant, actor="Rina")
    await chat_env.drain()
    assert (await chat_env.bubbles(), await waiting(chat_env)) == (["Jawaban untuk: halo"], 0)


async def test_a_queued_reply_is_not_sent(chat_env: ChatEnv, ai: AiPauseService) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    await ai.pause(chat_env.tenant, actor="Rina")

    assert (
        await chat_env.claim_send(await chat_env.db.fetchval("SELECT id FROM sends")) == "cancelled"
    )
    assert await waiting(chat_env) == 1


async def test_resuming_leaves_staff_the_chats_that_they_answered(
    chat_env: ChatEnv, ai: AiPauseService
) -> None:
    await ai.pause(chat_env.tenant, actor="Rina")
    await chat_env.hears("halo")
    await chat_env.hears("buka?", chat=STAFF_CHAT)
    await chat_env.hears("ada kopi?", chat=PHONE_CHAT)
    await chat_env.drain()
    assert (await chat_env.bubbles(), await waiting(chat_env)) == ([], 3)

    await chat_env.people.send_as_staff(
        chat_env.tenant, await chat_env.conversation_id(STAFF_CHAT), "Buka, Kak", actor="Rina"
    )
    await chat_env.deliver(chat_env.hooks.own("Ada, Kak. Mau yang mana?", chat=PHONE_CHAT))
    await chat_env.drain()
    await ai.resume(chat_env.tenant, actor="Rina")
    await chat_env.drain()

    assert await chat_env.bubbles("ai") == ["Jawaban untuk: halo"]
    assert (await chat_env.conversation(STAFF_CHAT))["owner"] == "person"
    assert (await chat_env.conversation(PHONE_CHAT))["owner"] == "paused"
