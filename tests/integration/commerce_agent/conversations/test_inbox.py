"""Managing conversations in the inbox, and returning them to the AI."""

from datetime import datetime, timedelta
from functools import partial
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.application.queries.conversation_queries import ConversationFilter
from commerce_agent.application.services.conversations.inbox_service import (
    BadSnooze,
    InboxChanges,
    InboxService,
)
from commerce_agent.domain.entities.member import MemberNotFound
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.tenants.service_rules import ServiceRules, Shift
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import ConversationId, new_id
from tests.support import rows
from tests.support.commerce.chat import ChatEnv

S = ConversationStatus
HOUR = 3600
JAKARTA = ZoneInfo("Asia/Jakarta")


def inbox(chat_env: ChatEnv) -> InboxService:
    return InboxService(
        partial(SqlUnitOfWork, chat_env.work.database), CacheChangeNotifier(chat_env.cache)
    )


async def change(chat_env: ChatEnv, **changes: Any) -> None:
    wanted = InboxChanges(**changes)
    await inbox(chat_env).change(
        chat_env.tenant, await chat_env.conversation_id(), wanted, actor="rina"
    )


async def a_member(chat_env: ChatEnv, name: str, *, team: str = "", online: bool = True) -> UserId:
    member = UserId(new_id())
    columns = {
        "tenant_id": chat_env.tenant,
        "id": member,
        "name": name,
        "role": "agent",
        "team": team,
    }
    await rows.insert(chat_env.db, "memberships", columns | {"email": f"{name}@kopi.example"})
    if online:
        await chat_env.db.execute(
            "UPDATE memberships SET seen_at = platform_now() WHERE id = $1", member
        )
    return member


async def serve_by(chat_env: ChatEnv, **rules: Any) -> None:
    async with SqlUnitOfWork(chat_env.work.database, chat_env.tenant) as work:
        tenant = await work.tenants.get(chat_env.tenant)
        tenant.set_service_rules(ServiceRules(**rules), at=await work.now())
        await work.commit()


async def test_message_reopens_a_pending_snoozed_or_resolved_conversation(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    for status in (S.PENDING, S.SNOOZED, S.RESOLVED):
        await change(chat_env, status=status, read=True)
        assert (
            (await chat_env.conversation())["status"],
            (await chat_env.conversation())["unread"],
        ) == (
            status,
            0,
        )
        await chat_env.hears("ada kopi?")
        assert (
            (await chat_env.conversation())["status"],
            (await chat_env.conversation())["unread"],
        ) == (
            "open",
            1,
        )


async def test_thanks_do_not_reopen_a_resolved_conversation(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    await change(chat_env, status=S.RESOLVED)

    await chat_env.hears("makasih kak 🙏")
    assert await chat_env.drain() == []
    assert (await chat_env.conversation())["status"] == "resolved"
    assert (await chat_env.answered())["makasih kak 🙏"] == "nothing_to_answer"
    await chat_env.hears("eh, satu lagi")
    assert await chat_env.drain() == ["conversation.turn done"]


async def test_resolving_gives_the_conversation_back_and_the_ai_knows_of_it(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("paketnya rusak")
    await chat_env.people.take_over(chat_env.tenant, await chat_env.conversation_id(), actor="rina")
    await change(chat_env, status=S.RESOLVED)

    conversation = await chat_env.conversation()
    assert (conversation["owner"], conversation["ai_returns_at"]) == ("ai", None)
    assert await chat_env.answered() == {"paketnya rusak": "person"}
    await chat_env.hears("ada kopi?")
    await chat_env.drain()
    (note,) = [said.text for said in chat_env.agent.turns[-1].history if said.by == "platform"]
    assert "(taken over by rina), then rina gave it back to you" in note


async def test_the_ai_comes_back_when_staff_have_been_silent_long_enough(chat_env: ChatEnv) -> None:
    await serve_by(chat_env, ai_returns_after=timedelta(hours=2))
    await chat_env.hears("halo")
    here = await chat_env.conversation_id()
    await chat_env.people.take_over(chat_env.tenant, here, actor="rina")
    await chat_env.db.jump(1.5 * HOUR)
    await chat_env.people.send_as_staff(chat_env.tenant, here, "Sebentar ya", actor="rina")
    await chat_env.hears("masih ada?")
    sweeper = SqlSweeper(chat_env.work.database)

    await chat_env.db.jump(3 * HOUR)  # two after the takeover, not after the last word
    await sweeper.restore_lost_work()
    await chat_env.drain()
    assert (await chat_env.conversation())["owner"] == "person"
    await chat_env.db.jump(4 * HOUR)
    await sweeper.restore_lost_work()
    assert await chat_env.drain() == ["conversation.clock done", "conversation.turn done"]
    assert (await chat_env.bubbles())[-1] == "Jawaban untuk: masih ada?"


async def test_a_snooze_ends_by_itself(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    await chat_env.drain()
    now: Any = await chat_env.db.fetchval("SELECT platform_now()")
    with pytest.raises(BadSnooze):
        await change(chat_env, status=S.SNOOZED, snoozed_until=now - timedelta(hours=1))
    await change(chat_env, status=S.SNOOZED, snoozed_until=now + timedelta(hours=1))

    await chat_env.db.jump(2 * HOUR)
    await SqlSweeper(chat_env.work.database).restore_lost_work()
    assert await chat_env.drain() == ["conversation.clock done"]
    assert (await chat_env.conversation())["status"] == "open"


async def test_assigning_a_conversation_hands_it_to_an_active_member(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    ani = await a_member(chat_env, "Ani")
    left = await a_member(chat_env, "Budi")
    await chat_env.db.execute("UPDATE memberships SET active = false WHERE id = $1", left)
    for nobody in (UserId(new_id()), left):
        with pytest.raises(MemberNotFound):
            await change(chat_env, assignee=nobody, read=True)
    assert (await chat_env.conversation())["unread"] == 1

    await change(chat_env, assignee=ani, team="kasir")
    await chat_env.drain()
    assert await chat_env.bubbles() == []
    queries = SqlConversationQueries(chat_env.work.database)
    (row,) = (await queries.list(chat_env.tenant, ConversationFilter(assignee=ani))).data
    assert (row.assignee_name, row.team, row.owner) == ("Ani", "kasir", "person")


async def test_hand_overs_are_assigned_in_turn_to_online_members(chat_env: ChatEnv) -> None:
    members = {await a_member(chat_env, "Ani"): "Ani", await a_member(chat_env, "Budi"): "Budi"}
    await a_member(chat_env, "Cici", online=False)
    for number in range(4):
        chat = f"62812300000{number:02}@c.us"
        await chat_env.hears("komplain", chat=chat)
        here = await chat_env.conversation_id(chat)
        await chat_env.people.hand_over(chat_env.tenant, here, reason="r", summary="s")

    given = await chat_env.db.fetch("SELECT assignee FROM conversations ORDER BY id")
    assert [members[row["assignee"]] for row in given] == ["Ani", "Budi"] * 2


async def test_hand_over_outside_opening_hours_names_the_next_opening_time(
    chat_env: ChatEnv,
) -> None:
    await chat_env.hears("halo")
    now: Any = await chat_env.db.fetchval("SELECT platform_now() AT TIME ZONE 'Asia/Jakarta'")
    tomorrow = now + timedelta(days=1)
    office = (Shift.read("09:00", "17:00"),)
    week = tuple(office if day == tomorrow.weekday() else () for day in range(7))
    await serve_by(chat_env, week=week, away="Cek dulu kopibaik.example.")
    await chat_env.people.hand_over(
        chat_env.tenant, await chat_env.conversation_id(), reason="r", summary="s"
    )

    (told,) = await chat_env.bubbles("notice")
    assert f"{tomorrow.day} " in told
    assert told.endswith("pukul 09.00. Cek dulu kopibaik.example.")


async def test_a_note_calls_colleagues_and_stays_among_them(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    ani = await a_member(chat_env, "Ani")
    here = await chat_env.conversation_id()
    note = await inbox(chat_env).write_note(
        chat_env.tenant, here, "@ani tolong cek stok", actor="rina"
    )

    assert note.mentions == (ani,)
    page = await SqlConversationQueries(chat_env.work.database).notes(chat_env.tenant, here)
    assert [(each.author, each.text) for each in page.data] == [("rina", "@ani tolong cek stok")]
    assert await chat_env.bubbles() == []


async def test_activity_lists_owner_and_status_changes(chat_env: ChatEnv) -> None:
    await chat_env.hears("halo")
    here = await chat_env.conversation_id()
    await chat_env.people.take_over(chat_env.tenant, here, actor="rina")
    await change(chat_env, status=S.RESOLVED)

    page = await SqlConversationQueries(chat_env.work.database).activity(chat_env.tenant, here)
    assert [line.name for line in page.data] == [
        "conversation.returned",
        "conversation.moved",
        "conversation.taken_over",
    ]


async def test_many_are_changed_at_once_and_found_by_what_was_said(chat_env: ChatEnv) -> None:
    chats = [f"62812300000{number:02}@c.us" for number in range(3)]
    for number, chat in enumerate(chats):
        await chat_env.hears(f"pesan 50% nomor_{number}", chat=chat)
    ids = [await chat_env.conversation_id(chat) for chat in chats]
    wanted = InboxChanges(status=S.PENDING)
    nowhere = ConversationId(new_id())
    changed = await inbox(chat_env).change_all(
        chat_env.tenant, [ids[0], ids[1], nowhere], wanted, actor="rina"
    )
    assert changed == sorted(ids[:2])

    queries = SqlConversationQueries(chat_env.work.database)

    async def found(**which: Any) -> set[ConversationId]:
        return {
            row.id
            for row in (await queries.list(chat_env.tenant, ConversationFilter(**which))).data
        }

    assert await found(status=S.PENDING) == set(ids[:2])
    assert await found(text="NOMOR_1") == {ids[1]}
    assert await found(text="1 pes 50% & (nom") == {ids[1]}
    assert await found(text="pesan omor") == set()
    assert await found(text="0000002") == {ids[2]}
    assert await found(text="0%2") == set()
    assert await found(text="%") == set()
    assert await found(unread=True, status=S.OPEN) == {ids[2]}


async def test_out_of_hours_reply_is_sent_once_per_closed_period(
    chat_env: ChatEnv,
) -> None:
    await serve_by(chat_env, week=((Shift(9 * 60, 17 * 60),),) * 7, away="Darurat: 0811.")
    today = datetime.now(JAKARTA) + timedelta(days=1)

    async def writes(text: str, *, hour: int, days: int = 0) -> list[str]:
        """What the platform says to it by itself."""
        at = (today + timedelta(days=days)).replace(hour=hour, minute=0)
        await chat_env.db.jump((at - datetime.now(JAKARTA)).total_seconds())
        before = len(await chat_env.bubbles("notice"))
        await chat_env.deliver(chat_env.hooks.message(text, at=at.timestamp()))
        assert await chat_env.do(await chat_env.claim("inbox.waha")) == "done"
        return (await chat_env.bubbles("notice"))[before:]

    assert await writes("halo", hour=15) == []
    here = await chat_env.conversation_id()
    await chat_env.people.take_over(chat_env.tenant, here, actor="rina")
    assert await writes("masih ada?", hour=16) == []
    [said] = await writes("halo?", hour=20)
    assert "di luar jam layanan" in said
    assert said.endswith("pukul 09.00. Darurat: 0811.")
    assert await writes("kok diam", hour=21) == []
    assert len(await writes("halo lagi", hour=20, days=1)) == 1
    await chat_env.people.send_as_staff(chat_env.tenant, here, "Saya masih di sini", actor="rina")
    assert await writes("wah, malam-malam", hour=21, days=1) == []
    assert await writes("makasih", hour=20, days=2) == []


@pytest.mark.parametrize(("mode", "notices"), [("answer", 1), ("assist", 0)])
async def test_an_assisted_chat_gets_no_out_of_hours_reply(chat_env, mode, notices):
    await serve_by(chat_env, week=((Shift(9 * 60, 17 * 60),),) * 7)
    await chat_env.set_mode(mode)
    await chat_env.hears("halo")
    await chat_env.people.take_over(chat_env.tenant, await chat_env.conversation_id(), actor="rina")
    evening = (datetime.now(JAKARTA) + timedelta(days=1)).replace(hour=20)
    await chat_env.db.jump((evening - datetime.now(JAKARTA)).total_seconds())

    await chat_env.deliver(chat_env.hooks.message("halo?", at=evening.timestamp()))
    await chat_env.do(await chat_env.claim("inbox.waha"))

    assert len(await chat_env.bubbles("notice")) == notices
