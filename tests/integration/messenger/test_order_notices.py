"""An order's notice outlives an outage, and is checked against its order when it leaves."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import pytest
import pytest_asyncio

from commerce_agent.application.services.conversations.order_follow_up import OrderFollowUp
from commerce_agent.application.services.notifications.confirmations import send_confirmation
from commerce_agent.application.services.notifications.notification_check import NotificationCheck
from commerce_agent.application.services.payments.delayed_instructions import DelayedInstructions
from commerce_agent.application.tasks import instructions_task, notification_task
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.interface.handlers.routes import NOTIFICATION_WRITERS
from tests.support import rows
from tests.support.commerce.payments.shop import PaymentEnv, record, reverse
from tests.support.commerce.payments.shop import payment_env as payment_env
from tests.support.fakes.fake_meta_templates import FakeMetaTemplates
from tests.support.fakes.fake_waha import Reset, Status
from tests.support.messenger import SenderEnv


@dataclass
class Shop:
    """The agent and the messenger of one shop. Nothing leaves until `deliver`."""

    agent: PaymentEnv
    sender: SenderEnv
    chat: rows.Conversation
    check: NotificationCheck

    def uow(self):
        return self.agent.orders.uow(self.agent.tenant_id)

    async def run(self, task):
        async with self.uow() as uow:
            await uow.tx.enqueue(task)
            await uow.commit()
        await self.agent.work()

    async def hold(self, order, **time):
        async with self.uow() as uow:
            now = await uow.now()
            (await uow.orders.get(order.id)).hold_until(now + timedelta(**time), at=now)
            await uow.commit()

    async def paid(self):
        order = await self.agent.confirmed()
        await record(self.agent, order)
        await self.agent.work()
        return order

    async def reminded(self):
        order = await self.agent.confirmed()
        await self.hold(order, days=2)
        await self.run(notification_task(NotificationKind.REMINDER, order.id))
        assert await self.outcomes() == [("pending", None)]
        return order

    async def work(self):
        for _ in range(5):
            await self.sender.work()
            await self.agent.work()
            await self.agent.later(seconds=4)

    async def deliver(self):
        await self.work()
        return self.sender.waha.texts()

    async def outcomes(self):
        found = await self.agent.db.fetch("SELECT state, error_code FROM sends ORDER BY seq")
        return [tuple(row) for row in found]

    async def attention(self):
        query = "SELECT attention FROM conversations WHERE id = $1"
        return await self.agent.db.fetchval(query, self.chat.id)


@pytest_asyncio.fixture(loop_scope="session")
async def shop(sender_env, payment_env):
    """At 09:00 in Jakarta."""
    db = payment_env.db
    now = datetime.now(UTC)
    morning = now.replace(hour=2, minute=0, second=0) + timedelta(days=1)
    await payment_env.later(seconds=(morning - now).total_seconds())

    channel = await rows.a_channel(db, payment_env.tenant_id, base_url=sender_env.waha.url)
    chat = await rows.a_conversation(db, payment_env.tenant_id, channel, payment_env.customer_id)

    uow = payment_env.orders.uow
    changes = CacheChangeNotifier(sender_env.cache)
    check = NotificationCheck(uow, changes, NOTIFICATION_WRITERS)
    payment_env.handlers |= {
        "notice.check": check.handle,
        "order.follow_up": OrderFollowUp(uow, changes).handle,
        "payment.instructions": DelayedInstructions(uow, payment_env.payments, changes).handle,
    }
    return Shop(payment_env, sender_env, chat, check)


SENT = ("sent", None)
OUTDATED = ("cancelled", "outdated")
TOO_OLD = ("failed", "too_old")
ADD_FAILING_FEED = """
    INSERT INTO bank_feeds (tenant_id, id, token_ciphertext, is_webhook_registered, refreshes,
        accounts, poll_at, is_out_of_points, is_token_refused, failing_since)
    VALUES ($1, gen_random_uuid(), '', true, false, '[]', now(), false, false, platform_now())
    """
ADD_TEMPLATE = """
    INSERT INTO whatsapp_templates
        (tenant_id, id, channel_id, name, language, category, status, content, notification)
    VALUES ($1, gen_random_uuid(), $2, 'paid', 'id', 'utility', 'approved',
            '{"body": "Lunas.", "buttons": []}', 'order.paid')
    """


async def test_a_fresh_notice_needs_no_check(shop):
    await shop.paid()

    await shop.sender.work()

    assert await shop.outcomes() == [SENT]


async def test_true_notices_leave_in_order_after_hours(shop):
    order = await shop.paid()
    await shop.agent.orders.ship(order.tenant_id, order.id)
    await shop.agent.work()
    await shop.agent.later(hours=5)

    paid, ready = await shop.deliver()

    assert "sudah kami terima" in paid
    assert "siap diambil" in ready
    assert await shop.outcomes() == [SENT, SENT]


@pytest.mark.quick
async def test_a_reminder_is_dropped_quietly_once_the_order_is_paid(shop):
    order = await shop.reminded()
    await record(shop.agent, order)

    [text] = await shop.deliver()

    assert "sudah kami terima" in text
    assert await shop.outcomes() == [OUTDATED, SENT]
    assert (await shop.sender.events()).count("send.cancelled") == 1
    assert not await shop.attention()


async def test_a_payment_during_the_typing_stops_the_reminder(shop):
    order = await shop.reminded()
    usual = shop.sender.sleep

    async def pay(_seconds):
        shop.sender.sleep = usual
        await record(shop.agent, order)

    shop.sender.sleep = pay
    await shop.deliver()

    assert await shop.outcomes() == [OUTDATED, SENT]


async def test_no_receipt_leaves_for_a_reversed_payment_of_a_cancelled_order(shop):
    order = await shop.paid()
    await reverse(shop.agent, order)
    await shop.agent.orders.cancel(order.tenant_id, order.id, actor="Dewi")

    await shop.deliver()

    assert (await shop.outcomes())[0] == OUTDATED
    assert not any("✅" in text for text in shop.sender.waha.texts())


async def test_a_new_deadline_replaces_the_old_one_and_keeps_the_order_of_notices(shop):
    order = await shop.reminded()
    await shop.paid()
    await shop.hold(order, days=2, hours=4)

    reminder, paid = await shop.deliver()

    assert " 13.0" in reminder
    assert "sudah kami terima" in paid
    assert await shop.outcomes() == [OUTDATED, OUTDATED, SENT, SENT]


@pytest.mark.usefixtures("shop_nights")
async def test_a_reminder_that_would_leave_at_night_waits_for_the_morning(shop):
    await shop.reminded()

    await shop.agent.later(hours=16)
    assert await shop.deliver() == []

    await shop.agent.later(hours=8)
    [text] = await shop.deliver()
    assert "Mohon bayar" in text


async def test_a_reminder_waits_for_missed_messages_without_blocking_the_chat(shop):
    await shop.reminded()
    await shop.agent.db.execute("UPDATE channels SET heard_until = platform_now()")
    await shop.agent.later(minutes=10)
    await rows.a_send(shop.agent.db, shop.chat, kind="notice", body="Halo")
    assert await shop.deliver() == ["Halo"]

    await shop.agent.db.execute("UPDATE channels SET heard_until = NULL")
    await shop.agent.later(minutes=6)
    _, reminder, link = await shop.deliver()
    assert "https://pay.test/" in link
    assert "Mohon bayar" in reminder


async def test_a_queued_reminder_waits_for_a_failing_bank_feed(shop):
    await shop.reminded()
    await shop.agent.db.execute("UPDATE orders SET payment_method = 'bank_transfer'")
    await shop.agent.db.execute(ADD_FAILING_FEED, shop.agent.tenant_id)
    await shop.agent.later(minutes=10)
    assert await shop.deliver() == []

    await shop.agent.db.execute("UPDATE bank_feeds SET failing_since = NULL")
    await shop.agent.later(minutes=6)
    [text] = await shop.deliver()
    assert "Mohon bayar" in text


@pytest.mark.parametrize("is_behind", [True, False])
async def test_a_confirmation_names_the_deadline_with_the_lost_time(shop, is_behind):
    order = await shop.agent.confirmed()
    await shop.hold(order, hours=1)
    async with shop.uow() as uow:
        conversation = await uow.conversations.get(shop.chat.id)
        await send_confirmation(uow, conversation, await uow.orders.get(order.id), "id")
        await uow.commit()
    await shop.agent.db.execute("DELETE FROM queue_messages WHERE queue = 'crm_tasks'")
    if is_behind:
        await shop.agent.db.execute("UPDATE channels SET heard_until = platform_now()")
    await shop.agent.later(hours=3)

    [text] = await shop.deliver()

    assert "pukul 13.0" in text


async def test_a_link_that_has_closed_is_replaced(shop):
    order, payment = await shop.agent.started()
    await shop.run(instructions_task(order.id))
    await shop.hold(order, days=3)
    await shop.agent.db.execute("DELETE FROM queue_messages WHERE kind = 'order.notice'")
    await shop.agent.later(hours=26)

    [text] = await shop.deliver()

    url = await shop.agent.db.fetchval("SELECT url FROM payments WHERE status = 'open'")
    assert url != payment.url
    assert url in text


async def test_other_messages_fail_after_an_hour_also_behind_a_waiting_notice(shop):
    await shop.paid()
    await rows.a_send(shop.agent.db, shop.chat, kind="notice")
    await shop.agent.later(minutes=61)

    await shop.sender.work()

    assert await shop.outcomes() == [("pending", None), TOO_OLD]
    assert await shop.attention() == ["not_delivered"]


@pytest.mark.parametrize(("is_active", "hours"), [(False, 2), (True, 169)])
async def test_the_wait_ends_on_a_number_that_is_off_or_after_a_week(shop, is_active, hours):
    await shop.paid()
    await shop.agent.db.execute("UPDATE channels SET active = $1", is_active)
    await shop.agent.later(hours=hours)

    await shop.sender.work()

    assert await shop.outcomes() == [TOO_OLD]
    assert await shop.attention() == ["not_delivered"]
    assert await shop.sender.queued() == []


async def test_staff_are_called_for_a_notice_that_cannot_be_checked(shop):
    await shop.paid()
    await shop.agent.later(minutes=1)
    await shop.sender.work()
    [claim] = [claim for claim in await shop.agent.due() if claim.kind == "notice.check"]

    async with shop.uow() as uow:
        await shop.check.give_up(uow, claim, "attempts_spent")
        await uow.commit()

    assert await shop.outcomes() == [("failed", "attempts_spent")]
    assert (await shop.sender.events()).count("send.failed") == 1
    assert await shop.attention() == ["not_delivered"]


class TestAtMeta:
    @pytest_asyncio.fixture(loop_scope="session")
    async def waha(self):
        """Put Meta in the place of the fake WAHA."""
        async with FakeMetaTemplates() as meta:
            meta.add("paid", [{"type": "BODY", "text": "Lunas."}])
            yield meta

    @pytest_asyncio.fixture(loop_scope="session", autouse=True)
    async def cloud_chat(self, shop, waha):
        db = shop.agent.db
        tenant = shop.agent.tenant_id
        await db.execute("DELETE FROM conversations WHERE id = $1", shop.chat.id)
        channel = await rows.a_cloud_channel(db, tenant, base_url=waha.url)
        shop.chat = await rows.a_conversation(db, tenant, channel, shop.agent.customer_id)
        await rows.an_inbound(db, shop.chat, native_id="wamid.1")

    async def test_past_the_window_a_notice_leaves_as_its_template(self, shop, waha):
        await shop.agent.db.execute(ADD_TEMPLATE, shop.chat.tenant_id, shop.chat.channel_id)
        await shop.paid()
        await shop.agent.later(hours=25)

        await shop.work()

        assert [message.json["type"] for message in waha.sent] == ["template"]
        assert await shop.outcomes() == [SENT]

    async def test_without_a_template_staff_are_called(self, shop):
        await shop.paid()
        await shop.agent.later(hours=25)

        await shop.work()

        assert await shop.outcomes() == [("failed", "window_closed")]
        assert await shop.attention() == ["not_delivered"]

    @pytest.mark.parametrize(
        ("path", "fault", "cause"),
        [
            ("", Status(500), "error"),
            ("/messages", Status(500), "error"),
            ("", Reset(), "no_answer"),
        ],
    )
    async def test_an_error_is_told_from_no_response(self, shop, waha, path, fault, cause):
        await shop.paid()
        waha.fault(path, *[fault] * 5)

        await shop.sender.work()

        assert await shop.agent.db.fetchval("SELECT cause FROM service_failures") == cause
