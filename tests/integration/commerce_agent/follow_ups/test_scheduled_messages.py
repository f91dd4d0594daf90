"""Messages that staff schedule."""

from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest

from ai_platform.backup.pending_work import settle_pending_work
from ai_platform.backup.review import begin_review
from commerce_agent.application.services.customers.erasure import erase_customer
from commerce_agent.application.services.follow_ups.follow_up_service import (
    TemplateNeeded,
    UnusableTemplate,
)
from commerce_agent.application.services.restore_review import RestoreReviewService
from commerce_agent.domain.entities.channels.template import (
    MarketingNotAccepted,
    TemplateCategory,
    TemplateStatus,
    WhatsAppTemplate,
)
from commerce_agent.domain.value_objects.customers.contact import QuietHours
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.whatsapp_templates import TemplateContent
from tests.support import rows

SCHEDULED = FollowUpKind.SCHEDULED


async def schedule(shop, text="Jadi pesan?", hours=2, **more):
    chat = await shop.chat_env.conversation_id()
    at = shop.now() + timedelta(hours=hours)
    return await shop.actions.schedule(shop.tenant, chat, text, send_at=at, actor="Ani", **more)


async def move_to_cloud_number(shop, category):
    """Put the chat on a Cloud API number with the approved template "note"."""
    cloud = await rows.a_cloud_channel(shop.chat_env.db, shop.tenant)
    await shop.chat_env.db.execute("UPDATE conversations SET channel_id = $1", cloud)
    template = WhatsAppTemplate.draft(
        tenant_id=shop.tenant,
        channel_id=cloud,
        name="note",
        language="id",
        category=category,
        content=TemplateContent(body="Pesan dari toko kami: {{message}} Terima kasih."),
    )
    template.status = TemplateStatus.APPROVED
    async with shop.uow(shop.tenant) as uow:
        uow.whatsapp_templates.add(template)
        await uow.commit()


@pytest.mark.quick
async def test_it_is_sent_once_although_its_author_has_the_chat(shop):
    await shop.customer("halo")
    message = await schedule(shop)
    await shop.actions.cancel(shop.tenant, (await schedule(shop, "Batal")).id)
    await shop.take_over("Ani")

    assert await shop.after(hours=1) == []
    assert await shop.after(hours=1, minutes=1) == ["Jadi pesan?"]
    await shop.chat_env.enqueue("follow_up.due", str(message.id))
    assert await shop.after(hours=1) == []
    assert await shop.outcomes(SCHEDULED) == [("cancelled", None), ("sent", None)]


@pytest.mark.parametrize("reason", ["replied", "taken_over"])
async def test_only_an_unconditional_one_survives_a_reply_or_a_colleague(shop, reason):
    await shop.customer("halo")
    await schedule(shop)
    await schedule(shop, "Selamat ulang tahun!", is_unconditional=True)
    await (shop.customer("halo lagi") if reason == "replied" else shop.take_over("Budi"))

    assert await shop.after(hours=3) == ["Selamat ulang tahun!"]
    assert await shop.outcomes(SCHEDULED) == [("sent", None), ("skipped", reason)]


async def test_stop_holds_back_even_an_unconditional_one(shop):
    await shop.customer("halo")
    await schedule(shop, is_unconditional=True)
    await shop.customer("STOP")

    assert await shop.after(hours=3) == []
    assert await shop.outcomes(SCHEDULED) == [("skipped", "opted_out")]


async def test_outside_the_window_it_goes_as_its_template_or_is_skipped(shop):
    await shop.customer("halo")
    await move_to_cloud_number(shop, TemplateCategory.UTILITY)

    with pytest.raises(TemplateNeeded):
        await schedule(shop, hours=30)
    with pytest.raises(UnusableTemplate):
        await schedule(shop, hours=30, template="other")
    await schedule(shop, hours=30, template="note")
    await schedule(shop, hours=30, is_unconditional=True)

    assert await shop.after(hours=31) == ["Pesan dari toko kami: Jadi pesan? Terima kasih."]
    assert await shop.outcomes(SCHEDULED) == [("skipped", "window_closed"), ("sent", None)]


async def test_erasing_the_customer_erases_it(shop):
    await shop.customer("halo")
    await schedule(shop)

    async with shop.uow(shop.tenant) as uow:
        customer = await uow.customers.get(
            await shop.chat_env.db.fetchval("SELECT id FROM customers")
        )
        await erase_customer(uow, customer)
        await uow.commit()

    assert await shop.chat_env.count("follow_ups") == 0


async def test_a_yes_to_it_does_not_place_an_earlier_recap(shop):
    await shop.customer("pesan 2 cinnamon roll, ambil sendiri")
    await schedule(shop, "Mau dibungkus kado sekalian", hours=0.1)
    assert await shop.after(minutes=7) == ["Mau dibungkus kado sekalian"]

    await shop.customer("ya")

    assert await shop.chat_env.count("orders", "status <> 'draft'") == 0


async def test_a_marketing_template_needs_consent_or_a_stock_request(shop):
    await shop.customer("halo")
    await move_to_cloud_number(shop, TemplateCategory.MARKETING)
    with pytest.raises(MarketingNotAccepted):
        await schedule(shop, hours=30, template="note")

    consent = "UPDATE customers SET marketing_consent_at = $1, marketing_consent_source = $2"
    await shop.chat_env.db.execute(consent, shop.now(), "staff")
    await schedule(shop, hours=30, template="note")
    await shop.chat_env.db.execute(consent, None, None)
    assert await shop.after(hours=31) == []

    await shop.switch(FollowUpKind.BACK_IN_STOCK, enabled=True, template="note")
    product = await shop.set_stock("cinnamon roll", 0)
    chat = await shop.chat_env.conversation_id()
    await shop.stock_requests.record(shop.tenant, chat, product, None)
    await shop.set_stock("cinnamon roll", 5)
    await shop.wait(seconds=1)
    [message] = await shop.after(minutes=6)
    assert message.startswith("Pesan dari toko kami: Kabar baik")


@pytest.mark.parametrize(
    ("held_minutes", "outcome"), [(12, ("sent", None)), (20, ("skipped", "quiet_hours"))]
)
async def test_one_that_is_held_in_the_queue_respects_quiet_hours(shop, held_minutes, outcome):
    await shop.customer("halo")
    begins = shop.now().astimezone(ZoneInfo("Asia/Jakarta")) + timedelta(minutes=70)
    hours = QuietHours(begins.time(), (begins + timedelta(hours=8)).time())
    await shop.settings.set_quiet_hours(shop.tenant, hours)
    await schedule(shop, hours=0.9)
    await shop.wait(hours=1)

    await shop.after(minutes=held_minutes)

    assert await shop.outcomes(SCHEDULED) == [outcome]


async def test_a_restore_skips_what_was_due_and_keeps_the_rest(shop):
    await shop.customer("halo")
    await schedule(shop, "Mungkin sudah terkirim", hours=1)
    await schedule(shop, "Nanti", hours=3)
    await shop.chat_env.db.jump(2 * 3600)

    async with shop.chat_env.db.admin() as connection, connection.transaction():
        await settle_pending_work(connection)

    assert await shop.after(hours=4) == ["Nanti"]


async def test_what_was_planned_before_a_restore_waits_for_its_review(shop):
    await shop.customer("halo")
    await schedule(shop, "Basi", hours=1)
    await schedule(shop, "Masih berlaku", hours=26)
    async with shop.chat_env.db.admin() as connection, connection.transaction():
        await begin_review(connection, missing_since=shop.now())
        await connection.execute("UPDATE channels SET heard_until = NULL")  # it has caught up
    await schedule(shop, "Baru", hours=2)

    assert await shop.after(hours=3) == ["Baru"]
    assert await shop.after(hours=24) == []

    await RestoreReviewService(shop.actions.uow).end(shop.tenant, actor="Ani")
    assert await shop.after(minutes=6) == ["Masih berlaku"]
