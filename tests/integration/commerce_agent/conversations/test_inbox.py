"""How staff keep their inbox, and how the AI comes back."""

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
from commerce_agent.domain.value_objects.business_hours import Shift
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus
from commerce_agent.domain.value_objects.ids import UserId
from commerce_agent.domain.value_objects.service_rules import ServiceRules
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import ConversationId, new_id
from tests.integration.commerce_agent.conversations.conftest import Desk
from tests.support import rows

S = ConversationStatus
HOUR = 3600
JAKARTA = ZoneInfo("Asia/Jakarta")


def inbox(desk: Desk) -> InboxService:
    return InboxService(partial(SqlUnitOfWork, desk.work.database), CacheChangeNotifier(desk.cache))


async def change(desk: Desk, **changes: Any) -> None:
    wanted = InboxChanges(**changes)
    await inbox(desk).change(desk.tenant, await desk.conversation_id(), wanted, actor="rina")


async def a_member(desk: Desk, name: str, *, team: str = "", online: bool = True) -> UserId:
    member = UserId(new_id())
    columns = {"tenant_id": desk.tenant, "id": member, "name": name, "role": "agent", "team": team}
    await rows.insert(desk.db, "memberships", columns | {"email": f"{name}@kopi.example"})
    if online:
        await desk.db.execute(
            "UPDATE memberships SET seen_at = platform_now() WHERE id = $1", member
        )
    return member


async def serve_by(desk: Desk, **rules: Any) -> None:
    async with SqlUnitOfWork(desk.work.database, desk.tenant) as work:
        tenant = await work.tenants.get(desk.tenant)
        tenant.set_service_rules(ServiceRules(**rules), at=await work.now())
        await work.commit()


async def test_a_message_opens_whatever_was_put_aside(desk: Desk) -> None:
    await desk.hears("halo")
    await desk.drain()
    for status in (S.PENDING, S.SNOOZED, S.RESOLVED):
        await change(desk, status=status, read=True)
        assert ((await desk.conversation())["status"], (await desk.conversation())["unread"]) == (
            status,
            0,
        )
        await desk.hears("ada kopi?")
        assert ((await desk.conversation())["status"], (await desk.conversation())["unread"]) == (
            "open",
            1,
        )


async def test_thanks_after_the_end_call_nobody_back(desk: Desk) -> None:
    await desk.hears("halo")
    await desk.drain()
    await change(desk, status=S.RESOLVED)

    await desk.hears("makasih kak 🙏")
    assert await desk.drain() == []
    assert (await desk.conversation())["status"] == "resolved"
    assert (await desk.answered())["makasih kak 🙏"] == "nothing_to_answer"
    await desk.hears("eh, satu lagi")
    assert await desk.drain() == ["conversation.turn done"]


async def test_resolving_gives_the_conversation_back_and_the_ai_knows_of_it(desk: Desk) -> None:
    await desk.hears("paketnya rusak")
    await desk.people.take_over(desk.tenant, await desk.conversation_id(), actor="rina")
    await change(desk, status=S.RESOLVED)

    conversation = await desk.conversation()
    assert (conversation["owner"], conversation["ai_returns_at"]) == ("ai", None)
    assert await desk.answered() == {"paketnya rusak": "person"}
    await desk.hears("ada kopi?")
    await desk.drain()
    (note,) = [said.text for said in desk.agent.turns[-1].history if said.by == "platform"]
    assert "(taken over by rina), then rina gave it back to you" in note


async def test_the_ai_comes_back_when_staff_have_been_silent_long_enough(desk: Desk) -> None:
    await serve_by(desk, ai_returns_after=timedelta(hours=2))
    await desk.hears("halo")
    here = await desk.conversation_id()
    await desk.people.take_over(desk.tenant, here, actor="rina")
    await desk.db.jump(1.5 * HOUR)
    await desk.people.send_as_staff(desk.tenant, here, "Sebentar ya", actor="rina")
    await desk.hears("masih ada?")
    sweeper = SqlSweeper(desk.work.database)

    await desk.db.jump(3 * HOUR)  # two after the takeover, not after the last word
    await sweeper.restore_lost_work()
    await desk.drain()
    assert (await desk.conversation())["owner"] == "person"
    await desk.db.jump(4 * HOUR)
    await sweeper.restore_lost_work()
    assert await desk.drain() == ["conversation.clock done", "conversation.turn done"]
    assert (await desk.bubbles())[-1] == "Jawaban untuk: masih ada?"


async def test_a_snooze_ends_by_itself(desk: Desk) -> None:
    await desk.hears("halo")
    await desk.drain()
    now: Any = await desk.db.fetchval("SELECT platform_now()")
    with pytest.raises(BadSnooze):
        await change(desk, status=S.SNOOZED, snoozed_until=now - timedelta(hours=1))
    await change(desk, status=S.SNOOZED, snoozed_until=now + timedelta(hours=1))

    await desk.db.jump(2 * HOUR)
    await SqlSweeper(desk.work.database).restore_lost_work()
    assert await desk.drain() == ["conversation.clock done"]
    assert (await desk.conversation())["status"] == "open"


async def test_who_is_given_a_conversation_answers_in_it(desk: Desk) -> None:
    await desk.hears("halo")
    ani = await a_member(desk, "Ani")
    left = await a_member(desk, "Budi")
    await desk.db.execute("UPDATE memberships SET active = false WHERE id = $1", left)
    for nobody in (UserId(new_id()), left):
        with pytest.raises(MemberNotFound):
            await change(desk, assignee=nobody, read=True)
    assert (await desk.conversation())["unread"] == 1

    await change(desk, assignee=ani, team="kasir")
    await desk.drain()
    assert await desk.bubbles() == []
    queries = SqlConversationQueries(desk.work.database)
    (row,) = (await queries.list(desk.tenant, ConversationFilter(assignee=ani))).data
    assert (row.assignee_name, row.team, row.owner) == ("Ani", "kasir", "person")


async def test_hand_overs_go_round_among_those_who_are_there(desk: Desk) -> None:
    members = {await a_member(desk, "Ani"): "Ani", await a_member(desk, "Budi"): "Budi"}
    await a_member(desk, "Cici", online=False)
    for number in range(4):
        chat = f"62812300000{number:02}@c.us"
        await desk.hears("komplain", chat=chat)
        here = await desk.conversation_id(chat)
        await desk.people.hand_over(desk.tenant, here, reason="r", summary="s")

    given = await desk.db.fetch("SELECT assignee FROM conversations ORDER BY id")
    assert [members[row["assignee"]] for row in given] == ["Ani", "Budi"] * 2


async def test_who_is_handed_over_at_night_hears_when_somebody_answers(desk: Desk) -> None:
    await desk.hears("halo")
    now: Any = await desk.db.fetchval("SELECT platform_now() AT TIME ZONE 'Asia/Jakarta'")
    tomorrow = now + timedelta(days=1)
    office = (Shift.read("09:00", "17:00"),)
    week = tuple(office if day == tomorrow.weekday() else () for day in range(7))
    await serve_by(desk, week=week, away="Cek dulu kopibaik.example.")
    await desk.people.hand_over(desk.tenant, await desk.conversation_id(), reason="r", summary="s")

    (told,) = await desk.bubbles("notice")
    assert f"{tomorrow.day} " in told
    assert told.endswith("pukul 09.00. Cek dulu kopibaik.example.")


async def test_a_note_calls_colleagues_and_stays_among_them(desk: Desk) -> None:
    await desk.hears("halo")
    ani = await a_member(desk, "Ani")
    here = await desk.conversation_id()
    note = await inbox(desk).write_note(desk.tenant, here, "@ani tolong cek stok", actor="rina")

    assert note.mentions == (ani,)
    page = await SqlConversationQueries(desk.work.database).notes(desk.tenant, here)
    assert [(each.author, each.text) for each in page.data] == [("rina", "@ani tolong cek stok")]
    assert await desk.bubbles() == []


async def test_the_lines_between_the_messages(desk: Desk) -> None:
    await desk.hears("halo")
    here = await desk.conversation_id()
    await desk.people.take_over(desk.tenant, here, actor="rina")
    await change(desk, status=S.RESOLVED)

    page = await SqlConversationQueries(desk.work.database).activity(desk.tenant, here)
    assert [line.name for line in page.data] == [
        "conversation.returned",
        "conversation.moved",
        "conversation.taken_over",
    ]


async def test_many_are_changed_at_once_and_found_by_what_was_said(desk: Desk) -> None:
    chats = [f"62812300000{number:02}@c.us" for number in range(3)]
    for number, chat in enumerate(chats):
        await desk.hears(f"pesan 50% nomor_{number}", chat=chat)
    ids = [await desk.conversation_id(chat) for chat in chats]
    wanted = InboxChanges(status=S.PENDING)
    nowhere = ConversationId(new_id())
    changed = await inbox(desk).change_all(
        desk.tenant, [ids[0], ids[1], nowhere], wanted, actor="rina"
    )
    assert changed == sorted(ids[:2])

    queries = SqlConversationQueries(desk.work.database)

    async def found(**which: Any) -> set[ConversationId]:
        return {
            row.id for row in (await queries.list(desk.tenant, ConversationFilter(**which))).data
        }

    assert await found(status=S.PENDING) == set(ids[:2])
    assert await found(text="NOMOR_1") == {ids[1]}
    assert await found(text="1 pes 50% & (nom") == {ids[1]}
    assert await found(text="pesan omor") == set()
    assert await found(text="0000002") == {ids[2]}
    assert await found(text="0%2") == set()
    assert await found(text="%") == set()
    assert await found(unread=True, status=S.OPEN) == {ids[2]}


async def test_who_writes_to_a_person_at_night_hears_once_when_they_answer(desk: Desk) -> None:
    await serve_by(desk, week=((Shift(9 * 60, 17 * 60),),) * 7, away="Darurat: 0811.")
    today = datetime.now(JAKARTA) + timedelta(days=1)

    async def writes(text: str, *, hour: int, days: int = 0) -> list[str]:
        """What the platform says to it by itself."""
        at = (today + timedelta(days=days)).replace(hour=hour, minute=0)
        await desk.db.jump((at - datetime.now(JAKARTA)).total_seconds())
        before = len(await desk.bubbles("notice"))
        await desk.deliver(desk.hooks.message(text, at=at.timestamp()))
        assert await desk.do(await desk.claim("inbox.waha")) == "done"
        return (await desk.bubbles("notice"))[before:]

    assert await writes("halo", hour=15) == []
    here = await desk.conversation_id()
    await desk.people.take_over(desk.tenant, here, actor="rina")
    assert await writes("masih ada?", hour=16) == []
    [said] = await writes("halo?", hour=20)
    assert "di luar jam layanan" in said
    assert said.endswith("pukul 09.00. Darurat: 0811.")
    assert await writes("kok diam", hour=21) == []
    assert len(await writes("halo lagi", hour=20, days=1)) == 1
    await desk.people.send_as_staff(desk.tenant, here, "Saya masih di sini", actor="rina")
    assert await writes("wah, malam-malam", hour=21, days=1) == []
    assert await writes("makasih", hour=20, days=2) == []
