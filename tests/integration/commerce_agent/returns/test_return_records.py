"""What a return leaves behind: messages, reports, and the limits on deleting its subjects."""

from collections import Counter
from datetime import timedelta

import pytest

from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.reports.sales_rows import ChargesRow, SalesRow
from commerce_agent.domain.entities.channels.template import (
    TemplateCategory,
    TemplateStatus,
    WhatsAppTemplate,
)
from commerce_agent.domain.entities.customer import CustomerBusy
from commerce_agent.domain.services.customer_texts.order_notifications import (
    STANDARD_TEMPLATES,
    NotificationKind,
)
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Discount, Percent, StaffDiscount, TaxRule
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.domain.value_objects.whatsapp_templates import TemplateContent
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from shared.kernel.clock import utc_now
from tests.support import rows
from tests.support.commerce.payments.receipts import transfer


async def test_the_customer_hears_of_each_step_once_and_of_no_payment(boutique, said):
    order = await boutique.shipped({"M": 1})
    await said()

    _, replacement = await boutique.exchanged(
        order, boutique.item("M", "L"), answer="Kirim ke Jl. Braga 1"
    )

    swap = "1 × Dress Laras M (ditukar dengan Dress Laras L)\nTidak ada biaya tambahan."
    assert await said() == [
        f"✅ Retur untuk pesanan *{order.number}* disetujui:\n{swap}\n\nKirim ke Jl. Braga 1",
        f"📦 Barang retur pesanan *{order.number}* sudah kami terima.",
        f"🔁 Pengganti untuk pesanan *{order.number}* sudah dibuat: pesanan"
        f" *{replacement.number}*.\n{swap}",
    ]


async def test_the_customer_is_asked_and_thanked_only_for_the_difference(boutique, shop, said):
    order = await boutique.shipped({"M": 1}, payment_method=PaymentMethod.BANK_TRANSFER)
    await said()
    _, replacement = await boutique.exchanged(order, boutique.item("M", "XXL"), shipping_fee=9_000)

    asked = (await said())[-1]
    await transfer(shop, replacement, 19_000)
    [thanked] = await said()

    assert "Kekurangan yang perlu dibayar: *Rp19.000*" in asked
    assert "BCA" in asked
    assert "208.000" not in asked
    assert "Pembayaran *Rp19.000*" in thanked


@pytest.mark.parametrize(
    ("answer", "rest"),
    [("Kirim ke\nJl. Braga 1", " · Kirim ke · Jl. Braga 1"), ("a\n" * 250, "")],
    ids=["whole", "too long"],
)
async def test_a_step_carries_its_template_for_a_closed_window(boutique, shop, answer, rest):
    order = await boutique.shipped({"M": 1})
    kind = NotificationKind.RETURN_MOVED
    channel = await rows.a_cloud_channel(shop.db, shop.tenant_id)
    await rows.a_conversation(shop.db, shop.tenant_id, channel, shop.customer_id)
    template = WhatsAppTemplate.draft(
        tenant_id=shop.tenant_id,
        channel_id=channel,
        name="return_moved",
        language="id",
        category=TemplateCategory.UTILITY,
        content=TemplateContent(body=STANDARD_TEMPLATES[kind]["id"]),
    )
    template.use_for(kind)
    template.status = TemplateStatus.APPROVED
    async with shop.orders.uow(shop.tenant_id) as uow:
        uow.whatsapp_templates.add(template)
        await uow.commit()

    await boutique.do("refuse", await boutique.request(order, boutique.item("M")), answer=answer)

    body = await shop.db.fetchval("SELECT fallback->>'body' FROM sends")
    assert f"*{order.number}* tidak bisa kami setujui.{rest}\nBalas" in body


async def figures(shop):
    totals = SqlReportTotals(shop.database)
    today = utc_now().date()
    assert await totals.refresh(shop.tenant_id, seconds=60)
    days = Period(today - timedelta(days=2), today + timedelta(days=2))
    sums = Counter()
    for _, metric, key, value in await totals.by_day(shop.tenant_id, list(Metric), days):
        sums[metric, key] += value
    return sums


async def test_an_even_swap_changes_only_the_size_in_the_reports(boutique, shop):
    async with shop.orders.uow(shop.tenant_id) as uow:
        rule = TaxRule(rate=Percent(1000), included=False)
        (await uow.tenants.get(shop.tenant_id)).set_tax(rule, at=utc_now())
        await uow.commit()
    await shop.db.execute("UPDATE variants SET cost = 100000")
    off = StaffDiscount(discount=Discount(amount_off=48_000), reason="promo", actor="Dewi")
    order = await boutique.shipped({"M": 2}, discount=off)
    before = await figures(shop)

    await boutique.exchanged(order, boutique.item("M", "L"))

    after = await figures(shop)
    day = utc_now().date()
    after.subtract(before)
    change = {k: v for k, v in after.items() if v}
    credit = after[Metric.SALES, "IDR"]
    small, large = (str(boutique.ids[sku][1]) for sku in "ML")
    dress = str(order.lines[0].product_id)
    assert credit == 181_500
    assert change == {
        (Metric.SALES, "IDR"): credit,
        (Metric.TAKEN_OFF, "IDR"): credit,
        (Metric.VARIANT_UNITS, small): -1,
        (Metric.VARIANT_UNITS, large): 1,
        (Metric.VARIANT_SALES, small): -165_000,
        (Metric.VARIANT_SALES, large): 165_000,
        (Metric.RETURNED_PRODUCTS, dress): 1,
        (Metric.RETURNED_VARIANTS, f"{dress} {small} too_small"): 1,
        (Metric.RETURN_REASONS, "too_small"): 1,
    }
    assert SalesRow.of(day, after, "IDR").revenue.amount == 0
    assert ChargesRow.of(day, after, "IDR").net_tax.amount == 0


async def test_an_open_return_keeps_its_customer_and_the_product_that_it_wants(boutique, shop):
    order = await boutique.shipped({"M": 1})
    await shop.orders.deliver(shop.tenant_id, order.id)
    asked = await boutique.request(order, boutique.item("M", "KAOS"))
    customers = CustomerService(shop.orders.uow, utc_now)

    async def deleted():
        async with shop.orders.uow(shop.tenant_id) as uow:
            shirt = await uow.products.get(boutique.ids["KAOS"][0])
            return bool(await uow.products.delete_unused([shirt], at=utc_now()))

    assert not await deleted()
    with pytest.raises(CustomerBusy):
        await customers.forget(shop.tenant_id, shop.customer_id)
    await boutique.do("cancel", asked, answer="Sari tidak jadi")
    await customers.forget(shop.tenant_id, shop.customer_id)

    assert await deleted()
    kept = await shop.db.fetchval("SELECT lines::text || answer FROM returns")
    assert "kekecilan" not in kept
    assert "Sari" not in kept
