"""A broadcast goes out at its number's pace, once per recipient, and stops when it should."""

import time
from datetime import UTC, datetime, timedelta

import pytest

from ai_platform.backup.pending_work import settle_pending_work
from commerce_agent.application.queries.broadcast_queries import BroadcastProgress
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.entities.broadcast import BroadcastStatusConflict, NoRecipients
from commerce_agent.domain.services.broadcasts.limits import BadBroadcastPace
from shared.kernel.clock import utc_now
from tests.support.fakes.scripted_agent import echo

TEXT = "Halo Sari, diskon 20% hari ini!\n\n_Balas STOP PROMO untuk berhenti._"


@pytest.mark.quick
async def test_an_unofficial_number_sends_one_at_a_time_and_leaves_the_inbox_alone(shop):
    await shop.subscribers(3)
    chats = "SELECT owner, status, unread, last_message_at FROM conversations ORDER BY id"
    before = await shop.db.fetch(chats)
    broadcast = await shop.start()

    await shop.all_sent()
    await shop.later(20)
    assert await shop.queued() == []  # two a minute
    await shop.later()
    await shop.later()
    assert len(await shop.queued()) == 1  # the next waits for this one
    assert await shop.count("queue_messages", "kind = 'send' AND priority = -1") == 1
    await shop.send(2)

    assert (await shop.get(broadcast)).status == "finished"
    assert (await shop.report(broadcast)).progress == BroadcastProgress(sent=3)
    assert await shop.bubbles() == [TEXT] * 3
    assert await shop.db.fetch(chats) == before
    assert await shop.count("tickets") == 0


@pytest.mark.parametrize("words", ["STOP", "stop promo"])
async def test_stop_cancels_a_queued_message_and_skips_a_waiting_one(shop, words):
    first, second, third = await shop.subscribers(3)
    broadcast = await shop.start()
    (queued,) = await shop.queued()

    await shop.hears(words, chat=first)
    await shop.hears(words, chat=second)

    assert await shop.claim_send(queued["id"]) == "cancelled"
    await shop.later()
    await shop.later()
    (last,) = await shop.queued()
    assert last["address"] == third
    assert await shop.claim_send(last["id"]) == "claimed"
    assert (await shop.report(broadcast)).skipped_by_reason == {"opted_out": 2}


@pytest.mark.quick
async def test_pausing_withdraws_what_is_queued_and_resuming_sends_it_once(shop):
    await shop.subscribers(2)
    broadcast = await shop.start()
    (queued,) = await shop.queued()

    await shop.service.pause(shop.tenant, broadcast)
    await shop.later()
    assert await shop.claim_send(queued["id"]) == "cancelled"
    assert (await shop.report(broadcast)).progress == BroadcastProgress(waiting=2)

    await shop.service.resume(shop.tenant, broadcast)
    await shop.send(3)
    assert (await shop.report(broadcast)).progress == BroadcastProgress(sent=2)
    assert len(await shop.bubbles()) == 2


async def test_cancelling_skips_the_rest_but_not_a_message_that_is_being_sent(shop):
    await shop.subscribers(3)
    broadcast = await shop.start()
    await shop.claim_send((await shop.queued())[0]["id"])

    await shop.service.cancel(shop.tenant, broadcast)

    assert (await shop.report(broadcast)).progress == BroadcastProgress(sending=1, skipped=2)
    with pytest.raises(BroadcastStatusConflict):
        await shop.service.resume(shop.tenant, broadcast)


async def test_the_daily_limit_holds_for_all_broadcasts_of_a_number(shop):
    midnight = datetime.now(UTC).replace(hour=17, minute=0, second=0)  # in Jakarta
    await shop.later((midnight + timedelta(hours=34) - datetime.now(UTC)).total_seconds())
    await shop.subscribers(2)
    first = await shop.start(daily_limit=3)
    second = await shop.start(daily_limit=3)
    assert (await shop.get(second)).wait_reason == "other_broadcast"

    await shop.send(5)
    assert (await shop.get(first)).status == "finished"
    assert (await shop.get(second)).wait_reason == "daily_limit"
    assert len(await shop.bubbles()) == 3

    await shop.later(14 * 3600)
    assert len(await shop.bubbles()) == 4


async def test_a_scheduled_broadcast_waits_for_its_time_quiet_hours_and_its_number(shop):
    night = datetime.now(UTC).replace(hour=16, minute=0) + timedelta(days=1)  # 23:00 in Jakarta
    draft = shop.draft(respects_quiet_hours=True)
    broadcast = (await shop.service.create(shop.tenant, draft, actor="Ani")).id
    await shop.service.schedule(shop.tenant, broadcast, night)
    await shop.subscribers(1)
    await shop.later()
    assert (await shop.get(broadcast)).status == "scheduled"

    await shop.later((night - datetime.now(UTC)).total_seconds())
    waiting = await shop.get(broadcast)
    assert (waiting.wait_reason, waiting.waits_until.hour) == ("quiet_hours", 1)

    await shop.db.execute("UPDATE channels SET state = 'stopped'")
    await shop.later(9 * 3600)
    assert (await shop.get(broadcast)).wait_reason == "channel"
    assert await shop.queued() == []

    await shop.db.execute("UPDATE channels SET state = 'working'")
    await shop.later()
    assert len(await shop.queued()) == 1


async def test_rising_failures_stop_it_until_staff_resume(shop):
    await shop.subscribers(8)
    broadcast = await shop.start()

    await shop.send(4, "failed", "send_refused")
    assert (await shop.get(broadcast)).status == "running"
    await shop.send(1, "failed", "unknown_outcome")
    assert (await shop.get(broadcast)).pause_reason == "failures"
    report = await shop.report(broadcast)
    assert report.progress == BroadcastProgress(failed=4, unknown=1, waiting=3)
    assert report.failed_by_reason == {"send_refused": 4}

    await shop.service.resume(shop.tenant, broadcast)
    await shop.send(4)
    assert (await shop.report(broadcast)).progress == BroadcastProgress(failed=4, unknown=1, sent=3)


async def test_requests_in_ordinary_words_count_as_opt_outs(shop):
    chats = await shop.subscribers(6)
    broadcast = await shop.start()
    await shop.send(3)

    for chat, text in zip(chats, ("Stop ya kak", "jgn kirim promo lg", "unreg"), strict=False):
        await shop.deliver(shop.hooks.message(text, chat=chat, at=time.time() + shop.ahead))
    await shop.drain()
    await shop.later()

    assert (await shop.get(broadcast)).pause_reason == "opt_outs"


async def test_a_reply_reaches_the_ai_with_the_broadcast_as_the_shops_words(shop):
    (chat,) = await shop.subscribers(1)
    broadcast = await shop.start()
    await shop.all_sent()
    seen = []

    async def remember(turn, journal):
        seen.extend(turn.history)
        return await echo(turn, journal)

    shop.agent.next(remember)
    await shop.hears("mau dong", chat=chat)
    await shop.drain()

    note, message = seen[-2:]
    assert (note.by, "broadcast" in note.text) == ("platform", True)
    assert (message.by, message.text) == ("staff", TEXT)
    assert await shop.bubbles("ai") == ["Jawaban untuk: mau dong"]
    assert (await shop.report(broadcast)).replied == 1


async def test_merged_customers_get_one_message_and_erased_ones_none(shop):
    chats = await shop.subscribers(3)
    reached, waiting, erased = [(await shop.conversation(each))["customer_id"] for each in chats]
    broadcast = await shop.start()
    await shop.all_sent()

    customers = CustomerService(shop.service.uow, utc_now)
    await customers.merge(shop.tenant, waiting, reached)
    await customers.forget(shop.tenant, erased)
    await shop.later()

    assert (await shop.get(broadcast)).status == "finished"
    assert (await shop.report(broadcast)).progress == BroadcastProgress(sent=1)


async def test_nobody_is_released_while_the_shops_webhooks_wait(shop):
    await shop.subscribers(1)
    await shop.deliver(shop.hooks.message("halo"))
    await shop.db.execute("DELETE FROM queue_messages")
    await shop.later(1)

    await shop.start()
    assert await shop.queued() == []

    await shop.later()  # one that is stuck does not count
    assert len(await shop.queued()) == 1


async def test_the_sweep_restores_a_lost_task(shop):
    await shop.subscribers(2)
    await shop.start()
    await shop.all_sent()
    await shop.db.execute("DELETE FROM queue_messages")
    await shop.later(120)

    await shop.container.sweeper.restore_lost_work()
    await shop.drain()

    assert len(await shop.queued()) == 1


async def test_an_unofficial_number_refuses_a_fast_pace_and_an_empty_audience(shop):
    for changes in ({"per_minute": 11}, {"daily_limit": 501}, {"per_minute": 0}):
        with pytest.raises(BadBroadcastPace):
            await shop.start(**changes)
    with pytest.raises(NoRecipients):
        await shop.start()


async def test_a_message_held_into_quiet_hours_goes_out_in_the_morning(shop):
    evening = datetime.now(UTC).replace(hour=13, minute=50) + timedelta(days=1)  # 20:50 in Jakarta
    await shop.later((evening - datetime.now(UTC)).total_seconds())
    await shop.subscribers(1)
    broadcast = await shop.start(respects_quiet_hours=True)
    (held,) = await shop.queued()

    await shop.later(20 * 60)
    assert await shop.claim_send(held["id"]) == "cancelled"
    await shop.later()
    assert (await shop.get(broadcast)).wait_reason == "quiet_hours"

    await shop.later(11 * 3600)
    (again,) = await shop.queued()
    assert await shop.claim_send(again["id"]) == "claimed"


@pytest.mark.parametrize(
    ("action", "progress"),
    [("pause", BroadcastProgress(waiting=1)), ("cancel", BroadcastProgress(skipped=1))],
)
async def test_a_refused_call_is_not_retried_after_staff_stopped_it(shop, action, progress):
    await shop.subscribers(1)
    broadcast = await shop.start()
    (queued,) = await shop.queued()
    await shop.claim_send(queued["id"])

    await getattr(shop.service, action)(shop.tenant, broadcast)
    await shop.db.execute("UPDATE sends SET state = 'pending'")

    assert await shop.claim_send(queued["id"]) == "cancelled"
    assert (await shop.report(broadcast)).progress == progress


async def test_a_restore_pauses_it_and_what_was_queued_is_never_sent_again(shop):
    await shop.subscribers(2)
    broadcast = await shop.start()

    async with shop.db.admin() as connection, connection.transaction():
        await settle_pending_work(connection)
    assert (await shop.get(broadcast)).pause_reason == "restored"

    await shop.service.resume(shop.tenant, broadcast)
    await shop.send(2)
    assert (await shop.report(broadcast)).progress == BroadcastProgress(unknown=1, sent=1)


async def report_limits(shop, **data):
    await shop.deliver(shop.hooks.session_status(**data))
    await shop.drain()


async def test_a_broadcast_waits_for_the_end_of_whatsapps_cap(shop):
    await shop.subscribers(1)
    end = int(time.time()) + 7200
    await report_limits(shop, messageCapping={"cappingStatus": "CAPPED", "cycleEnd": end})
    await report_limits(shop)  # a reconnection says nothing about the cap

    waiting = await shop.get(await shop.start())

    assert (waiting.wait_reason, waiting.waits_until.timestamp()) == ("daily_limit", end)
    assert await shop.queued() == []
    await shop.later(7300)
    assert len(await shop.queued()) == 1


async def test_a_time_lock_without_an_end_holds_a_broadcast_until_it_is_lifted(shop):
    await shop.subscribers(1)
    await report_limits(shop, reachoutTimelock={"isActive": True, "timeEnforcementEnds": None})
    await shop.start()
    assert await shop.queued() == []

    await report_limits(
        shop, reachoutTimelock={"isActive": False}, messageCapping={"cappingStatus": "NONE"}
    )
    await shop.later(600)

    assert len(await shop.queued()) == 1
