"""The notices of a return's steps that have not left yet."""

from commerce_agent.application.services.notifications.notification_check import NotificationCheck
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.interface.handlers.routes import NOTIFICATION_WRITERS
from shared.cache.memory import MemoryCache
from shared.channels.notifications import NOTIFICATION_CHECK_TASK, notification_check_task
from tests.support import rows


async def test_only_the_latest_step_leaves(boutique, shop):
    order = await boutique.shipped({"M": 1})
    channel = await rows.a_channel(shop.db, shop.tenant_id)
    chat = await rows.a_conversation(shop.db, shop.tenant_id, channel, shop.customer_id)
    await boutique.received(order, boutique.item("M"))
    async with shop.orders.uow(shop.tenant_id) as uow:
        await uow.tx.enqueue(notification_check_task(chat.id))
        await uow.commit()
    [claim] = [claim for claim in await shop.due() if claim.kind == NOTIFICATION_CHECK_TASK]

    await NotificationCheck(
        shop.orders.uow, CacheChangeNotifier(MemoryCache()), NOTIFICATION_WRITERS
    ).handle(claim)

    approved, received = await shop.db.fetch("SELECT * FROM sends ORDER BY seq")
    assert (approved["state"], approved["error_code"]) == ("cancelled", "outdated")
    assert (received["state"], received["released_by"]) == ("pending", "platform")
