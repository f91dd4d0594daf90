"""Every rule of the SPIN model (docs/models/turn.pml), broken by the fault that taught it.

The model says what goes wrong when a rule is taken away; each test here plays that run against the
product and fails when the code breaks that one rule. A test's name begins with its rule, or with a
bug that the model can plant. The code keeps the rules in these places:

- RETURN: `ConversationService.return_to_ai`
- MODE: `TurnContextLoader`
- STOP: `AiModeService.follow_number`
- CANCEL: `take_back_reply()` in the first migration
- JOURNAL: `TurnContextLoader` leaves it open, `take_back_reply()` opens it again
- ROWID: `finish_task()`, `enqueue_task()`
- LOCK: `claim_send()`
- REVOKE: `claim_send()`
- DISC: `commit_reply`, `TurnContext.last_draft`
- CLAIMNO: `END`, `MARK_UNKNOWN` and `REQUEUE` of the messenger
- LATE: `SendHandler`, `SendTimeouts`
- SENDING: `SendHandler.handle`
- EFFOWNER: `SqlUnitOfWork` opened with an effect
- REPOST: `Relay.sweep`
- ECHO: `SqlSendStore.echo`
- PUB: `enqueue_task()`, `Relay`
- PICK: `fair_pick`, `claim_send()`
- ATT: `QueueRows.release`, `finish_task()`
- DEAD: the give-up steps of the routes
"""

import asyncio
import itertools
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta

import pytest
import pytest_asyncio

from commerce_agent.application.ports.turns.shop_agent import (
    AgentOutcome,
    EffectKey,
    Fenced,
    Journal,
    ToolRequest,
    Turn,
)
from messenger.domain import SendTimeouts
from shared.kernel.tasks import Queue
from shared.persistence.unit_of_work import Transaction
from tests.support.fakes.fake_waha import Fault, Status
from tests.support.fakes.scripted_agent import (
    Barrier,
    calls_tool,
    echo,
    fails,
    is_away,
    says,
    waits,
)
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhook
from tests.support.faults.stepped_platform import (
    CALL_OVER,
    LEASE_OVER,
    LossyBroker,
    PowerCut,
    SteppedPlatform,
    open_stepped_platform,
    power_cut,
)
from tests.support.locks import until_blocked
from tests.support.servers.postgres import TestDatabase

TURN = "conversation.turn"
TOOL = "update_customer_profile"
CRM = Queue.CRM_TASKS
BUBBLES = Queue.WA_MESSAGES


@pytest_asyncio.fixture(loop_scope="session")
async def platform(test_database: TestDatabase) -> AsyncIterator[SteppedPlatform]:
    async with open_stepped_platform(test_database) as opened:
        yield opened


async def take_over(platform: SteppedPlatform) -> None:
    await platform.people.take_over(platform.tenant, await platform.conversation_id(), actor="rina")


async def return_to_ai(platform: SteppedPlatform) -> None:
    await platform.people.return_to_ai(
        platform.tenant, await platform.conversation_id(), actor="rina"
    )


async def stored(platform: SteppedPlatform, webhook: Webhook) -> None:
    await platform.deliver(webhook)
    assert await platform.do(await platform.claim("inbox.waha")) == "done"


async def replied(platform: SteppedPlatform, *texts: str) -> list[Webhook]:
    """One reply to all of this is committed, and nothing of it is sent."""
    webhooks = await platform.hears(*texts)
    await platform.drain()
    return webhooks


# -- the turn and its queue entry ---------------------------------------------------------------


async def test_return_makes_the_waiting_message_due_again(platform: SteppedPlatform) -> None:
    """RETURN: the worker saw a person and finished the entry; the return is new work."""
    await platform.hears("halo")
    await take_over(platform)
    assert await platform.drain() == ["conversation.turn done"]
    assert await platform.queued(CRM) == []

    await return_to_ai(platform)

    assert [row["kind"] for row in await platform.queued(CRM)] == [TURN]
    await platform.drain()
    assert await platform.bubbles() == ["Jawaban untuk: halo"]


async def test_mode_is_read_by_a_turn_whose_message_missed_it(platform: SteppedPlatform) -> None:
    """MODE: the message was stored under the old mode, after the change had looked for replies."""
    await platform.hears("halo")
    await platform.db.execute("UPDATE channels SET ai_mode = 'assist'")

    await platform.drain()

    assert await platform.bubbles() == []


async def test_stop_cancels_a_reply_from_before_the_mode(platform: SteppedPlatform) -> None:
    """STOP: the reply is committed, so no turn reads the mode again."""
    await replied(platform, "halo")

    await platform.set_mode("assist")
    await platform.send_all()

    assert platform.waha.texts() == []
    assert await platform.answered() == {"halo": None}


async def test_cancel_makes_the_messages_of_a_void_reply_due_again(
    platform: SteppedPlatform,
) -> None:
    """CANCEL: staff came and went before the bubble was claimed. When they gave the conversation
    back nothing seemed unanswered, so only the refusal itself can make the work."""
    await replied(platform, "halo")
    await take_over(platform)
    await return_to_ai(platform)
    assert await platform.queued(CRM) == []

    await platform.send_all()

    assert await platform.answered() == {"halo": None}
    assert [row["kind"] for row in await platform.queued(CRM)] == [TURN]
    await platform.drain()
    await platform.send_all()
    assert platform.waha.texts() == ["Jawaban untuk: halo"]


async def test_journal_of_a_turn_that_lost_its_owner_goes_on_with_its_effect(
    platform: SteppedPlatform,
) -> None:
    """JOURNAL: a takeover stops the turn between its effect and its reply."""
    await platform.hears("alamat saya ganti")
    barrier = Barrier()
    platform.agent.next(calls_tool(TOOL, platform.note, then=waits(barrier)))
    turn = platform.thinking(await platform.claim(TURN))
    await barrier.entered()
    await take_over(platform)
    barrier.go_on()
    assert await turn == "done"
    assert await platform.count("turns", "state = 'open'") == 1

    await return_to_ai(platform)
    platform.agent.next(calls_tool(TOOL, platform.note))
    await platform.drain()

    assert await platform.effects() == 1
    assert await platform.count("turns") == 1
    assert await platform.bubbles() == ["Jawaban untuk: alamat saya ganti"]


async def test_journal_of_a_void_reply_is_reopened_with_its_effect(
    platform: SteppedPlatform,
) -> None:
    """JOURNAL: the reply had committed; it is cancelled before any claim."""
    platform.agent.next(calls_tool(TOOL, platform.note))
    await replied(platform, "alamat saya ganti")
    await take_over(platform)
    await platform.send_all()
    assert await platform.count("turns", "state = 'open'") == 1

    await return_to_ai(platform)
    platform.agent.next(calls_tool(TOOL, platform.note))
    await platform.drain()

    assert await platform.effects() == 1
    assert await platform.count("turns") == 1
    assert await platform.bubbles() == ["Jawaban untuk: alamat saya ganti"]


async def test_rowid_an_old_claim_never_finishes_a_new_entry_of_the_same_key(
    platform: SteppedPlatform,
) -> None:
    """ROWID: key and generation are the same again; the row is not."""
    await platform.hears("satu")
    stale = await platform.claim(TURN)
    await platform.db.jump(LEASE_OVER)
    await platform.drain()
    await platform.hears("dua")
    (entry,) = [row for row in await platform.queued(CRM) if row["kind"] == TURN]
    assert (entry["key"], entry["generation"]) == (stale.key, stale.generation)

    assert await platform.do(stale) == "lost"

    assert [row["id"] for row in await platform.queued(CRM)] == [entry["id"]]
    assert (await platform.answered())["dua"] is None
    await platform.drain()
    assert await platform.bubbles() == ["Jawaban untuk: satu", "Jawaban untuk: dua"]


async def test_disc_the_third_draft_answers_what_it_has_read(platform: SteppedPlatform) -> None:
    """DISC: a customer who never stops writing gets an answer all the same."""
    await platform.hears("satu")
    barriers = [platform.agent.next_waits() for _ in range(3)]
    turn = platform.thinking(await platform.claim(TURN))
    for number, barrier in enumerate(barriers):
        await barrier.entered()
        await platform.hears(f"lagi {number}")
        barrier.go_on()
    await turn

    assert len(platform.agent.turns) == 3
    assert await platform.db.fetchval("SELECT max(discards) FROM turns") == 2
    assert await platform.bubbles() == ["Jawaban untuk: satu | lagi 0 | lagi 1"]
    assert (await platform.answered())["lagi 2"] is None
    await platform.drain()
    assert (await platform.bubbles())[1:] == ["Jawaban untuk: lagi 2"]


async def test_effowner_a_tool_does_nothing_more_after_a_takeover(
    platform: SteppedPlatform,
) -> None:
    """EFFOWNER: the lease is still ours, the conversation is not."""
    seen: list[type[BaseException]] = []

    async def late(turn: Turn, journal: Journal) -> AgentOutcome:
        await take_over(platform)
        try:
            return await calls_tool(TOOL, platform.note)(turn, journal)
        except Fenced as error:
            seen.append(type(error))
            raise

    await platform.hears("alamat saya ganti")
    platform.agent.next(late)
    assert await platform.do(await platform.claim(TURN)) == "done"

    assert await platform.effects() == 0
    assert seen == [Fenced]
    assert await platform.bubbles() == []


async def test_effowner_a_tool_has_no_effect_after_a_takeover_and_return(
    platform: SteppedPlatform,
) -> None:
    """EFFOWNER: the AI owns it again, under another epoch; what it decided before is void."""

    async def late(turn: Turn, journal: Journal) -> AgentOutcome:
        await take_over(platform)
        await return_to_ai(platform)
        with pytest.raises(Fenced):
            await calls_tool(TOOL, platform.note)(turn, journal)
        assert await platform.effects() == 0
        raise PowerCut

    await platform.hears("alamat saya ganti")
    platform.agent.next(late)
    with pytest.raises(PowerCut):
        await platform.do(await platform.claim(TURN))

    assert await platform.effects() == 0


# -- hints --------------------------------------------------------------------------------------


async def test_repost_a_lost_hint_is_given_again(platform: SteppedPlatform) -> None:
    """REPOST: the row is marked published, and the broker has lost everything."""
    broker = LossyBroker()
    relay = platform.relay(CRM)
    await platform.hears("halo")
    await relay.relay(broker)
    assert broker.lose() == 1
    await platform.db.jump(5)
    await relay.relay(broker)
    assert broker.lose() == 0

    await relay.sweep(broker)

    claims = await platform.follow(CRM, broker.take(CRM))
    assert [claim.kind for claim in claims] == [TURN]
    assert await platform.do(claims[0]) == "done"
    assert await platform.bubbles() == ["Jawaban untuk: halo"]


async def test_pub_moving_the_due_time_clears_the_mark(test_database: TestDatabase) -> None:
    """PUB: the hint of the first due time came too early for the second and was used up."""
    chat = {"message_buffer_initial_delay": 2, "message_buffer_max_delay": 10}
    async with open_stepped_platform(test_database, **chat) as platform:
        broker = LossyBroker()
        relay = platform.relay(CRM)
        start = datetime.now(UTC)
        await platform.db.freeze(start)
        await platform.hears("satu")
        await platform.db.freeze(start + timedelta(seconds=3))
        await relay.relay(broker)
        slow = broker.take(CRM)
        assert len(slow) == 1

        await platform.deliver(platform.hooks.message("dua"))
        await relay.relay(broker)
        (store,) = await platform.follow(CRM, broker.take(CRM))
        assert await platform.do(store) == "done"

        (moved,) = await platform.queued(CRM)
        assert moved["published_at"] is None
        assert moved["due_in"] > 1
        assert await platform.follow(CRM, slow) == []
        await platform.db.freeze(start + timedelta(seconds=6))
        await relay.relay(broker)
        (claim,) = await platform.follow(CRM, broker.take(CRM))
        assert await platform.do(claim) == "done"
        assert await platform.bubbles() == ["Jawaban untuk: satu | dua"]


async def test_pub_a_hint_sent_ahead_and_lost_is_given_again_when_its_time_comes(
    platform: SteppedPlatform,
) -> None:
    """PUB: a mark from before the due time is none; no sweep is needed for that."""
    broker = LossyBroker()
    relay = platform.relay(CRM)
    await platform.hears("halo")
    claim = await platform.claim(TURN)
    await platform.work.queue.release(claim, delay=timedelta(seconds=30))
    await relay.publish_delayed(broker)
    assert broker.lose() == 1, "one rung ahead"

    await platform.db.jump(31)
    await relay.relay(broker)

    assert [again.id for again in await platform.follow(CRM, broker.take(CRM))] == [claim.id]


# -- sending ------------------------------------------------------------------------------------


async def test_lock_a_claim_waits_for_the_takeover_that_is_being_committed(
    platform: SteppedPlatform,
) -> None:
    """LOCK: checked before the takeover committed, claimed after it, would be too late."""
    await replied(platform, "halo")
    send = await platform.bubble()
    async with platform.container.turns.uow(platform.tenant) as work:
        conversation = await work.conversations.get(await platform.conversation_id())
        conversation.take_over(actor="rina", at=await work.now())
        await work.flush()
        claiming = asyncio.create_task(platform.claim_send(send["id"]))
        await until_blocked(platform.db, claiming)
        await work.commit()

    assert await claiming == "cancelled"
    assert (await platform.bubble())["claim_no"] == 0


async def test_revoke_a_reply_goes_unless_everything_it_answers_was_revoked(
    platform: SteppedPlatform,
) -> None:
    """REVOKE: one reply covers two messages; first one of them is deleted, then the other."""
    first, second = await replied(platform, "ada kopi?", "yang panas")
    send = (await platform.bubble())["id"]
    claims = "SELECT outcome FROM claim_send($1)"

    await stored(platform, platform.hooks.revoked(first.native_id))
    async with platform.db.admin() as connection:
        trial = connection.transaction()
        await trial.start()
        assert await connection.fetchval(claims, send) == "claimed"
        await trial.rollback()

    await stored(platform, platform.hooks.revoked(second.native_id))
    assert await platform.claim_send(send) == "cancelled"
    assert (await platform.bubble())["error_code"] == "all_revoked"
    await platform.send_all()
    assert platform.waha.texts() == []


@pytest.mark.parametrize(
    "late_answer",
    [Status(500), Status(400), Status(429)],
    ids=["unclear", "refused", "put-back"],
)
async def test_claimno_the_outcome_of_an_older_claim_ends_nothing(
    platform: SteppedPlatform, late_answer: Fault
) -> None:
    """CLAIMNO: a messenger sleeps between its call and the outcome. Meanwhile another one has found
    nothing in the chat and repeats the notice, under a claim of its own."""
    conversation = await platform.people.open(
        platform.tenant, platform.channel, phone="+6281230000001"
    )
    await platform.people.send_notification(
        platform.tenant, conversation.id, "Pesanan dikirim.", actor="key 1"
    )
    platform.waha.fault("/api/sendText", late_answer)
    first = platform.line.hold_answer()
    second = platform.line.hold_answer()
    asleep = platform.sending(await platform.claim_bubble())
    await first.entered()

    await platform.db.jump(LEASE_OVER)
    assert (
        await platform.send(await platform.claim_bubble()) == "postponed"
    )  # whose call is unclear
    await platform.db.jump(LEASE_OVER + CALL_OVER)
    assert await platform.send(await platform.claim_bubble()) == "postponed"  # to be repeated
    repeat = platform.sending(await platform.claim_bubble())
    await second.entered()

    first.go_on()
    await asleep

    running = await platform.bubble()
    assert (running["state"], running["claim_no"], running["resent"]) == ("sending", 2, True)
    second.go_on()
    assert await repeat == "done"
    assert (await platform.bubble())["state"] == "sent"
    assert platform.waha.texts() == ["Pesanan dikirim."]
    assert await platform.queued(BUBBLES) == []


async def test_late_no_call_is_made_on_an_old_claim(platform: SteppedPlatform) -> None:
    """LATE: the process slept between its claim and its call; what the claim checked may not hold
    any more."""
    await replied(platform, "halo")
    platform.clock = itertools.count(0.0, 6.0).__next__  # six seconds between any two looks

    assert await platform.send(await platform.claim_bubble()) == "postponed"

    assert platform.waha.texts() == []
    bubble = await platform.bubble()
    assert (bubble["state"], bubble["claim_no"]) == ("pending", 1)


async def test_late_unknown_is_not_ended_while_a_call_may_be_running(
    platform: SteppedPlatform,
) -> None:
    """LATE: the entry is due too early, and the chat does not show yet what is on its way."""
    await replied(platform, "halo")
    held = platform.line.hold_answer()
    platform.waha.fault("/api/sendText", Status(500))
    calling = platform.sending(await platform.claim_bubble())
    await held.entered()
    await platform.db.jump(LEASE_OVER)
    await platform.send(await platform.claim_bubble())
    await platform.db.execute("UPDATE queue_messages SET available_at = platform_now()")

    assert await platform.send(await platform.claim_bubble()) == "postponed"

    assert (await platform.bubble())["state"] == "unknown"
    (row,) = await platform.queued(BUBBLES)
    assert 15 < row["due_in"] <= 60 - LEASE_OVER
    held.go_on()
    await calling


@pytest.mark.parametrize("unknown", [1, 20, 60, 600])
@pytest.mark.parametrize("call", [1, 30, 120])
def test_late_unknown_outlasts_every_call_whatever_is_set(unknown: int, call: int) -> None:
    """LATE: a claim may be used until it is old, and the call may take its longest after that."""
    windows = SendTimeouts.of(unknown=timedelta(seconds=unknown), call=timedelta(seconds=call))

    assert windows.claim + windows.call < windows.unknown


async def test_sending_a_bubble_whose_messenger_died_becomes_unknown_and_keeps_its_entry(
    platform: SteppedPlatform,
) -> None:
    """SENDING: it died after its claim; nobody knows whether the call was made."""
    await replied(platform, "halo")
    platform.line.instead_of("/api/sendText", PowerCut())
    with pytest.raises(PowerCut):
        await platform.send(await platform.claim_bubble())
    assert (await platform.bubble())["state"] == "sending"
    await platform.db.jump(LEASE_OVER)

    assert await platform.send(await platform.claim_bubble()) == "postponed"

    assert (await platform.bubble())["state"] == "unknown"
    assert len(await platform.queued(BUBBLES)) == 1
    await platform.db.jump(LEASE_OVER + CALL_OVER)
    assert await platform.send(await platform.claim_bubble()) == "done"
    assert (await platform.bubble())["state"] == "failed"
    assert await platform.queued(BUBBLES) == []
    assert platform.waha.texts() == []


async def test_echo_ends_nothing_while_its_call_is_running(platform: SteppedPlatform) -> None:
    """ECHO: WhatsApp is quicker than WAHA's answer; ended now, the next bubble would be called
    while this call still runs."""
    await replied(platform, "halo")
    await platform.people.send_notification(
        platform.tenant, await platform.conversation_id(), "Pesanan dikirim.", actor="key 1"
    )
    held = platform.line.hold_answer()
    calling = platform.sending(await platform.claim_bubble())
    await held.entered()
    (sent,) = platform.waha.sent[CUSTOMER]
    echoed = platform.hooks.own(sent.text or "", native_id=sent.native_id, source="api")

    await stored(platform, echoed)

    first = await platform.db.fetchval("SELECT id FROM sends ORDER BY seq LIMIT 1")
    during = await platform.bubble(first)
    assert (during["state"], during["echoed_id"]) == ("sending", sent.native_id)
    assert not await platform.work.queue.claim(BUBBLES, 5, wait=timedelta(0))
    held.go_on()
    assert await calling == "done"
    assert (await platform.bubble(first))["state"] == "sent"


async def test_echo_ends_a_bubble_of_which_no_call_can_be_running(
    platform: SteppedPlatform,
) -> None:
    """ECHO: evidence past the call window decides, and nobody asks WAHA any more."""
    await replied(platform, "halo")
    platform.waha.fault("/api/sendText", Status(500, done=True))
    await platform.send(await platform.claim_bubble())
    (sent,) = platform.waha.sent[CUSTOMER]
    await platform.db.jump(CALL_OVER)

    await stored(
        platform, platform.hooks.own(sent.text or "", native_id=sent.native_id, source="api")
    )

    assert (await platform.bubble())["state"] == "sent"
    assert await platform.send(await platform.claim_bubble()) == "done"
    assert len(platform.waha.paths("messages")) == 0
    assert platform.waha.paths("sendText") == ["sendText"]


async def test_pick_of_one_conversation_only_the_oldest_bubble_is_claimable(
    platform: SteppedPlatform,
) -> None:
    """PICK: two messengers that hold two bubbles of one line would block each other for ever."""
    conversation = await platform.people.open(
        platform.tenant, platform.channel, phone="+6281230000001"
    )
    for text in ("satu", "dua", "tiga"):
        await platform.people.send_notification(
            platform.tenant, conversation.id, text, actor="key 1"
        )

    claims = await platform.work.queue.claim(BUBBLES, 5, wait=timedelta(0))
    assert len(claims) == 1
    await platform.work.queue.release(claims[0], delay=timedelta(seconds=60))
    assert not await platform.work.queue.claim(BUBBLES, 5, wait=timedelta(0))

    await platform.db.jump(61)
    await platform.send_all()
    assert platform.waha.texts() == ["satu", "dua", "tiga"]


async def test_pick_nothing_is_claimed_past_an_open_bubble_even_if_its_entry_is_held(
    platform: SteppedPlatform,
) -> None:
    """PICK, behind the queue: ``claim_send`` itself refuses what is not the head of the line."""
    await replied(platform, "halo")
    notice = await platform.people.send_notification(
        platform.tenant, await platform.conversation_id(), "Pesanan dikirim.", actor="key 1"
    )

    for state in ("pending", "sending", "unknown"):
        await platform.db.execute("UPDATE sends SET state = $1 WHERE kind = 'ai'", state)
        assert await platform.claim_send(notice[0]) == "blocked"

    await platform.db.execute("UPDATE sends SET state = 'failed' WHERE kind = 'ai'")
    assert await platform.claim_send(notice[0]) == "claimed"


# -- attempts and dead letters --------------------------------------------------------------------


async def test_att_an_orderly_end_forgives_failed_tries(platform: SteppedPlatform) -> None:
    """ATT: two tries failed, then no model could answer for a while; the next failure is the first
    again, not the third."""
    await platform.hears("halo")
    for jump, behaviour in (
        (0, fails(ZeroDivisionError())),
        (60, fails(ZeroDivisionError())),
        (120, is_away()),
        (600, fails(ZeroDivisionError())),
    ):
        await platform.db.jump(jump)
        platform.agent.next(behaviour)
        await platform.consume(CRM)

    assert await platform.count("dead_letters") == 0
    (row,) = await platform.queued(CRM)
    assert row["attempts"] == 1
    await platform.db.jump(1200)
    await platform.consume(CRM)
    assert (await platform.bubbles("ai"))[-1] == "Jawaban untuk: halo"


async def test_att_work_that_came_meanwhile_begins_with_no_attempts(
    platform: SteppedPlatform,
) -> None:
    """ATT: the entry stays because of a newer bubble; earlier failures were the older work's."""
    await platform.hears("satu")
    for jump in (0, 60):
        await platform.db.jump(jump)
        platform.agent.next(fails(ZeroDivisionError()))
        await platform.consume(CRM)
    await platform.db.jump(120)
    barriers = [platform.agent.next_waits() for _ in range(3)]
    turn = platform.thinking(claim := await platform.claim(TURN))
    assert claim.attempts == 2
    for number, barrier in enumerate(barriers):
        await barrier.entered()
        await platform.hears(f"lagi {number}")
        barrier.go_on()
    assert await turn == "done"

    (row,) = [row for row in await platform.queued(CRM) if row["kind"] == TURN]
    assert (row["id"], row["attempts"]) == (claim.id, 0)


async def test_dead_a_turn_that_is_given_up_hands_the_conversation_over(
    platform: SteppedPlatform,
) -> None:
    """DEAD: nobody would look at the message again, so a person has to."""
    await platform.hears("halo")
    for jump in (0, 60, 120):
        await platform.db.jump(jump)
        platform.agent.next(fails(ZeroDivisionError()))
        await platform.consume(CRM)

    assert await platform.count("dead_letters", "kind = 'conversation.turn'") == 1
    assert (await platform.conversation())["owner"] == "person"
    assert await platform.answered() == {"halo": "handed_over"}
    assert len(await platform.bubbles("notice")) == 1
    assert await platform.count("turns", "state = 'open'") == 0


async def test_dead_a_bubble_that_is_given_up_fails_and_frees_its_line(
    platform: SteppedPlatform,
) -> None:
    """DEAD: a bubble without an entry that stayed pending would hold back all behind it."""
    await replied(platform, "halo")
    await platform.people.send_notification(
        platform.tenant, await platform.conversation_id(), "Pesanan dikirim.", actor="key 1"
    )
    first = await platform.db.fetchval("SELECT id FROM sends ORDER BY seq LIMIT 1")
    platform.line.instead_of("/api/startTyping", *[ZeroDivisionError()] * 3)
    for jump in (0, 60, 120):
        await platform.db.jump(jump)
        await platform.consume(BUBBLES)

    assert await platform.count("dead_letters", "kind = 'send'") == 1
    assert (await platform.bubble(first))["state"] == "failed"
    await platform.consume(BUBBLES)
    assert platform.waha.texts() == ["Pesanan dikirim."]


# -- the faults that the model plants -----------------------------------------------------------


async def test_nogen_a_bubble_after_the_last_look_is_not_lost(platform: SteppedPlatform) -> None:
    """NOGEN: it came after the reply was read and before the entry was finished."""
    await platform.hears("satu")
    claim = await platform.claim(TURN)
    await platform.hears("dua")
    async with Transaction(platform.work.database, platform.tenant) as tx:
        await tx.finish(claim)  # as a worker does that knows of the first only
        await tx.commit()

    assert [row["generation"] for row in await platform.queued(CRM)] == [2]
    await platform.drain()
    assert await platform.bubbles() == ["Jawaban untuk: satu | dua"]


async def test_earlydelete_work_lives_until_the_transaction_that_did_it(
    platform: SteppedPlatform,
) -> None:
    """EARLYDELETE: the worker dies between its claim and its commit."""
    await platform.hears("halo")
    platform.agent.next(power_cut)
    with pytest.raises(PowerCut):
        await platform.do(await platform.claim(TURN))

    assert [row["kind"] for row in await platform.queued(CRM)] == [TURN]
    await platform.db.jump(LEASE_OVER)
    await platform.drain()
    assert await platform.bubbles() == ["Jawaban untuk: halo"]


async def test_leaseforever_a_dead_workers_conversation_is_taken_by_the_next(
    platform: SteppedPlatform,
) -> None:
    """LEASEFOREVER: nobody gives back the lease of a process that was killed."""
    await platform.hears("halo")
    claim = await platform.claim(TURN)
    async with platform.container.turns.uow(platform.tenant) as work:
        await work.conversations.take_lease(
            await platform.conversation_id(), worker=claim.id, for_=timedelta(seconds=30)
        )
        await work.commit()
    assert await platform.do(claim) == "postponed"

    await platform.db.jump(LEASE_OVER)
    assert await platform.drain() == ["conversation.turn done"]
    assert await platform.bubbles() == ["Jawaban untuk: halo"]


async def test_nofence_a_worker_that_slept_past_its_lease_writes_nothing(
    platform: SteppedPlatform,
) -> None:
    """NOFENCE: another one has answered meanwhile; two replies to one message would be there."""
    await platform.hears("halo")
    asleep = platform.agent.next_waits(then=says("terlambat"))
    stale = platform.thinking(await platform.claim(TURN))
    await asleep.entered()
    await platform.db.jump(LEASE_OVER)
    await platform.do(await platform.claim(TURN))
    steps = await platform.count("turn_steps")

    asleep.go_on()
    ended = await stale

    assert await platform.count("turn_steps") == steps
    assert await platform.bubbles() == ["Jawaban untuk: halo"]
    assert ended == "postponed"


async def test_nofence_a_stale_workers_tool_has_no_effect(platform: SteppedPlatform) -> None:
    """NOFENCE: the next worker holds the turn and is still thinking."""
    await platform.hears("alamat saya ganti")
    first = platform.agent.next_waits(then=calls_tool(TOOL, platform.note))
    second = platform.agent.next_waits(then=echo)
    stale = platform.thinking(await platform.claim(TURN))
    await first.entered()
    await platform.db.jump(LEASE_OVER)
    holder = platform.thinking(await platform.claim(TURN))
    await second.entered()
    turn = platform.agent.turns[0]
    journal = platform.journal_of(platform.agent.turns[0])

    outcomes = await asyncio.gather(
        platform.note(journal.effect(ToolRequest(id="1", name=TOOL, args={}), call=0)),
        return_exceptions=True,
    )

    assert await platform.effects() == 0
    assert [type(outcome) for outcome in outcomes] == [Fenced]
    for barrier in (first, second):
        barrier.go_on()
    assert (await stale, await holder) == ("postponed", "done")
    assert turn.lease_epoch == 1


async def test_nofence_the_commit_itself_asks_for_the_lease(platform: SteppedPlatform) -> None:
    """NOFENCE: nothing before it may have noticed."""
    await platform.hears("halo")
    conversation_id = await platform.conversation_id()
    leases = []
    for jump in (0, LEASE_OVER):
        await platform.db.jump(jump)
        async with platform.container.turns.uow(platform.tenant) as work:
            leases.append(
                await work.conversations.take_lease(
                    conversation_id, worker=platform.tenant, for_=timedelta(seconds=30)
                )
            )
            await work.commit()

    async with platform.container.turns.uow(platform.tenant) as work:
        commit = work.conversations.begin_commit
        stale = await commit(leases[0], owner_epoch=1, inbound_seq=None)
        assert stale is None
        assert await commit(leases[1], owner_epoch=1, inbound_seq=None) is not None


async def test_nokey_an_effect_whose_worker_died_is_not_repeated(platform: SteppedPlatform) -> None:
    """NOKEY: effect and journal are one transaction, so the next worker knows."""
    await platform.hears("alamat saya ganti")
    platform.agent.next(calls_tool(TOOL, platform.note, then=power_cut))
    with pytest.raises(PowerCut):
        await platform.do(await platform.claim(TURN))
    await platform.db.jump(LEASE_OVER)
    platform.agent.next(calls_tool(TOOL, platform.note, then=echo))
    await platform.drain()

    assert await platform.effects() == 1
    assert await platform.count("turn_steps", "kind = 'tool'") == 1
    assert await platform.bubbles() == ["Jawaban untuk: alamat saya ganti"]


async def test_nokey_an_effect_asked_for_again_says_what_it_said(platform: SteppedPlatform) -> None:
    """NOKEY: its commit was unclear, so the tool is called once more under the same key."""
    said: list[object] = []

    async def twice(effect: EffectKey) -> str:
        for _ in range(2):
            said.extend(await asyncio.gather(platform.note(effect), return_exceptions=True))
        return str(said[0])

    await platform.hears("alamat saya ganti")
    platform.agent.next(calls_tool(TOOL, twice))
    await platform.drain()

    assert said == ['{"updated":["note"]}'] * 2
    assert await platform.effects() == 1


async def test_blindresend_an_unclear_reply_is_called_once(platform: SteppedPlatform) -> None:
    """BLINDRESEND: WhatsApp has it, WAHA said 500, and the chat does not show it."""
    await replied(platform, "halo")
    platform.waha.fault("/api/sendText", Status(500, done=True))
    for jump in (0, CALL_OVER, 3 * CALL_OVER, 9 * CALL_OVER):
        await platform.db.jump(jump)
        await platform.send_all()
        for session in platform.waha.sessions.values():
            session.history.clear()

    assert platform.waha.paths("sendText") == ["sendText"]
    assert (await platform.bubble())["state"] == "failed"


async def test_owneratcommit_a_takeover_after_the_commit_is_seen_by_the_claim(
    platform: SteppedPlatform,
) -> None:
    """OWNERATCOMMIT: the reply was the AI's to make, and is not the AI's to send."""
    await replied(platform, "halo")
    send = (await platform.bubble())["id"]
    await take_over(platform)

    assert await platform.claim_send(send) == "cancelled"

    await return_to_ai(platform)
    assert (await platform.bubble())["state"] == "cancelled"


async def test_owneratcommit_a_reply_stays_cancelled_after_a_takeover_and_return(
    platform: SteppedPlatform,
) -> None:
    """OWNERATCOMMIT: what a person saw and said meanwhile, the reply knows nothing of."""
    await replied(platform, "halo")
    send = (await platform.bubble())["id"]
    await take_over(platform)
    await return_to_ai(platform)

    assert await platform.claim_send(send) == "cancelled"
