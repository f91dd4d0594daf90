"""The recipients of a broadcast on each kind of number, and the counts in its report."""

import json
from dataclasses import astuple
from datetime import UTC, datetime

import pytest

from commerce_agent.domain.entities.channels.template import (
    TemplateCategory,
    TemplateStatus,
    TemplateVariablesMissing,
    WhatsAppTemplate,
)
from commerce_agent.domain.value_objects.audience import Audience
from commerce_agent.domain.value_objects.whatsapp_templates import TemplateContent
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.commerce.own_number.private_contacts import make_private

AGREED = {
    "marketing_consent_source": "staff",
    "marketing_consent_at": datetime(2020, 1, 1, tzinfo=UTC),
}


async def count(shop, **changes):
    """Return the numbers that match, lack consent, are unreachable and are recipients."""
    return astuple((await shop.service.preview(shop.tenant, shop.draft(**changes))).audience)


async def a_paid_order(shop, customer, *, price, ago="0 seconds"):
    """Return the product that was bought."""
    product = new_id()
    order = new_id()
    await shop.db.execute(
        """
        WITH p AS (INSERT INTO products (tenant_id, id, name) VALUES ($1, $2, 'Kopi')),
        v AS (INSERT INTO variants (tenant_id, id, product_id, sku, price)
              VALUES ($1, $2, $2, $2::uuid::text, $5)),
        o AS (INSERT INTO orders (tenant_id, id, customer_id, currency, subtotal, total)
              VALUES ($1, $3, $4, 'IDR', $5, $5))
        INSERT INTO order_lines (tenant_id, order_id, variant_id, position, product_id, sku, name,
                                 unit_price, quantity) VALUES ($1, $3, $2, 0, $2, 'K', 'K', $5, 1)
        """,
        *(shop.tenant, product, order, customer, price),
    )
    async with shop.db.admin() as connection, connection.transaction():
        await connection.execute("SET LOCAL session_replication_role = replica")
        await connection.execute(
            "UPDATE orders SET status = 'paid', number = id::text,"
            " confirmed_at = platform_now() - $2::text::interval WHERE id = $1",
            *(order, ago),
        )
    return product


async def a_template(shop, channel):
    template = WhatsAppTemplate.draft(
        tenant_id=shop.tenant,
        channel_id=channel,
        name="promo",
        language="id",
        category=TemplateCategory.MARKETING,
        content=TemplateContent(body="Halo {{name}}, pakai kode {{code}} hari ini."),
    )
    template.status = TemplateStatus.APPROVED
    async with shop.service.uow(shop.tenant) as uow:
        uow.whatsapp_templates.add(template)
        await uow.commit()
    return template.id


async def test_each_filter_selects_its_customers(shop):
    labelled, buyer, silent, refusing = [
        await shop.conversation(each) for each in await shop.subscribers(4)
    ]
    label = new_id()
    own = {"tenant_id": shop.tenant, "id": label}
    await rows.insert(shop.db, "labels", own | {"name": "VIP", "color": "#000000"})
    applied = {"label_id": label, "applied_by": "person", "actor": "Ani", "batch_id": label}
    await rows.insert(
        shop.db, "conversation_labels", own | applied | {"conversation_id": labelled["id"]}
    )
    product = await a_paid_order(shop, buyer["customer_id"], price=50_000)
    for change, chat in (
        ("total_orders = 1, total_spent = 50000", buyer),
        ("marketing_consent_at = NULL", refusing),
    ):
        await shop.db.execute(f"UPDATE customers SET {change} WHERE id = $1", chat["customer_id"])
    await shop.db.execute(
        "UPDATE messages SET sent_at = now() - interval '40 days' WHERE conversation_id = $1",
        silent["id"],
    )
    await rows.a_customer(shop.db, shop.tenant, **AGREED)  # has never written

    assert await count(shop) == (5, 1, 1, 3)
    for audience, expected in (
        (Audience(label_ids=(label,)), (1, 0, 0, 1)),
        (Audience(product_ids=(product,)), (1, 0, 0, 1)),
        (Audience(min_orders=1, min_spent=50_000), (1, 0, 0, 1)),
        (Audience(min_spent=50_001), (0, 0, 0, 0)),
        (Audience(max_orders=0), (4, 1, 1, 2)),
        (Audience(wrote_within_days=30), (3, 1, 0, 2)),
        (Audience(silent_for_days=30), (2, 0, 1, 1)),
        (Audience(label_ids=(label,), min_orders=1), (0, 0, 0, 0)),
    ):
        assert await count(shop, audience=audience) == expected, audience


async def test_an_official_number_reaches_new_customers_only_with_a_template(shop):
    cloud = await rows.a_cloud_channel(shop.db, shop.tenant)
    simulator = await rows.a_channel(shop.db, shop.tenant, kind="simulator", session="sim")
    await shop.subscribers(1, cloud)
    await shop.subscribers(1, simulator, first=2)
    await rows.a_customer(shop.db, shop.tenant, name="Budi 90% gratis", **AGREED)
    message = {"channel_id": cloud, "text": "", "template_id": await a_template(shop, cloud)}

    assert await count(shop, channel_id=cloud) == (3, 0, 2, 1)
    assert await count(shop, **message) == (3, 0, 1, 2)  # never the simulated customer
    assert (await count(shop, channel_id=simulator))[0] == 1  # and only her
    with pytest.raises(TemplateVariablesMissing):
        await shop.start(**message)
    await shop.start(**message, template_values={"code": "HEMAT"})

    queued = await shop.queued()
    assert sorted(each["body"] for each in queued) == [
        "Halo Budi, pakai kode HEMAT hari ini.",
        "Halo Sari Dewi, pakai kode HEMAT hari ini.",
    ]
    assert {json.loads(each["media"])["type"] for each in queued} == {"template"}
    assert await shop.count("conversations", "status = 'open'") == 0
    await shop.later(24 * 3600)
    assert await count(shop, channel_id=cloud) == (3, 0, 3, 0)


async def test_a_template_that_meta_pauses_stops_the_broadcast(shop):
    cloud = await rows.a_cloud_channel(shop.db, shop.tenant)
    await shop.subscribers(5, cloud)
    template = await a_template(shop, cloud)
    broadcast = await shop.start(
        channel_id=cloud, text="", template_id=template, template_values={"code": "X"}
    )

    await shop.db.execute("UPDATE whatsapp_templates SET status = 'paused'")
    await shop.later()

    assert (await shop.get(broadcast)).pause_reason == "template"
    assert await shop.queued() == []


async def test_the_report_counts_receipts_and_the_orders_that_followed(shop):
    chats = await shop.subscribers(4)
    reader, earlier, *_ = [(await shop.conversation(each))["customer_id"] for each in chats]
    await a_paid_order(shop, earlier, price=10_000, ago="1 hour")
    broadcast = await shop.start()
    await shop.send(4)
    sends = await shop.db.fetch("SELECT native_id FROM sends ORDER BY created_at")
    for send, chat, level in zip(sends, chats, (3, 2, -1), strict=False):
        await shop.deliver(shop.hooks.ack(send["native_id"], level, chat=chat))
    await a_paid_order(shop, reader, price=50_000)
    await shop.later(8 * 24 * 3600)
    await a_paid_order(shop, reader, price=70_000)

    report = await shop.report(broadcast)

    assert (report.progress.sent, report.delivered, report.read, report.replied) == (3, 2, 1, 0)
    assert report.failed_by_reason == {"not_delivered": 1}
    assert (report.orders, report.revenue.amount) == (1, 50_000)


async def test_an_order_counts_for_the_latest_broadcast_only(shop):
    (chat,) = await shop.subscribers(1)
    first = await shop.start()
    await shop.send()
    second = await shop.start()
    await shop.send()

    await a_paid_order(shop, (await shop.conversation(chat))["customer_id"], price=50_000)

    assert [(await shop.report(each)).orders for each in (first, second)] == [0, 1]


@pytest.mark.quick
async def test_a_private_contact_is_in_no_audience_and_leaves_a_running_broadcast(shop):
    before, *meanwhile = await shop.subscribers(3)
    await make_private(shop.chat_env, before)
    assert await count(shop) == (2, 0, 0, 2)
    await shop.start()
    assert await shop.queued()

    for address in meanwhile:
        await make_private(shop.chat_env, address)
    await shop.later()

    assert await shop.queued() == []
