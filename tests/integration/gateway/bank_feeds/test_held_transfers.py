"""A transfer order that has a chat waits for a failing feed."""

from datetime import timedelta
from uuid import UUID

import pytest

from tests.support import rows
from tests.support.bank.fake_moota import TOKEN


@pytest.mark.parametrize(
    ("has_chat", "hours", "status", "disconnects"),
    [
        (True, 2, "confirmed", False),
        (True, 2, "confirmed", True),
        (True, 73, "expired", False),
        (False, 2, "expired", False),
    ],
)
async def test_an_overdue_transfer_waits_for_the_feed(
    store, shop, moota, has_chat, hours, status, disconnects
):
    db = store.db
    await store.connect()
    order = await store.order()
    if has_chat:
        await rows.a_conversation(db, shop.id, shop.channel_id, UUID(order["customer_id"]))
    moota.key = "another"
    await store.poll()

    outage = timedelta(hours=hours)
    await db.execute("UPDATE bank_feeds SET failing_since = now() - $1::interval", outage)
    await db.execute(
        "UPDATE orders SET confirmed_at = now() - interval '3 hours', expires_at = now()"
        " WHERE id = $1",
        order["id"],
    )
    await db.execute("UPDATE queue_messages SET available_at = now() WHERE kind = 'order.expire'")
    await store.work()
    assert await store.status(order) == status

    if disconnects:
        await store.api.ask("DELETE", "/bank-feed")
    else:
        moota.key = TOKEN
        await store.poll()
    time_left = await db.fetchval(
        "SELECT expires_at - now() FROM orders WHERE id = $1", order["id"]
    )
    assert (time_left > timedelta(hours=1)) == (status == "confirmed")
