"""QRIS codes and virtual accounts at Midtrans and Xendit, from the code to the ledger."""

from collections.abc import AsyncIterator
from dataclasses import replace
from io import BytesIO

import pytest
import pytest_asyncio
import zxingcpp
from PIL import Image

from commerce_agent.application.ports.payments.gateway import (
    ProviderUnavailable,
    VirtualAccountRefund,
)
from commerce_agent.application.services.notifications.send import how_to_pay
from commerce_agent.domain.value_objects.payments import PaymentCode
from commerce_agent.infrastructure.payment.qr_images import StoredQrImages
from shared.media.folder import MediaFolder
from tests.support import rows
from tests.support.commerce.payments.methods import started
from tests.support.commerce.payments.shop import PaymentEnv, changed
from tests.support.commerce.payments.wired_shop import WiredShop, wire
from tests.support.fakes import fake_midtrans, fake_xendit_payments
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.fake_waha import Reset, Status
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments

TOTAL = 130_000


@pytest_asyncio.fixture(
    loop_scope="session", params=[FakeMidtrans, FakeXenditPayments], ids=["midtrans", "xendit"]
)
async def shop(request, payment_env: PaymentEnv) -> AsyncIterator[WiredShop]:
    async with wire(payment_env, request.param()) as wired:
        yield wired


def create_path(shop):
    return "/charge" if isinstance(shop.fake, FakeMidtrans) else "/payment_requests"


@pytest.mark.quick
async def test_a_qris_code_is_issued_once_paid_and_partly_refunded(shop):
    payment_env = shop.payment_env
    order, payment = await started(shop, "dynamic_qris")
    again = await payment_env.payments.start(payment_env.tenant_id, order.id)
    assert (payment.url, payment.code.value[:6]) == ("", "000201")
    assert (again.code, len(shop.fake.made("POST", create_path(shop)))) == (payment.code, 1)

    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)
    await shop.notify(payment.reference)
    await payment_env.payments.refund(payment_env.tenant_id, payment.id, amount=30_000, actor="Ani")

    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert (
        (await payment_env.payment(payment)).balance.left
        == shop.fake.money(payment.reference)
        == 100_000
    )
    assert await payment_env.tickets() == []


async def test_the_image_that_is_sent_decodes_to_the_providers_string(shop, tmp_path):
    media = MediaFolder(tmp_path)
    payment_env = shop.payment_env
    checks = replace(payment_env.checks, qr_images=StoredQrImages(media))
    payment_env.payments = replace(payment_env.payments, checks=checks)
    order, payment = await started(shop, "dynamic_qris")

    sent = how_to_pay(order, payment, "id", timezone="Asia/Jakarta", now=order.confirmed_at)

    provider = fake_midtrans if isinstance(shop.fake, FakeMidtrans) else fake_xendit_payments
    with Image.open(BytesIO(await media.find(sent.image))) as image:
        assert [each.text for each in zxingcpp.read_barcodes(image)] == [provider.QR_STRING]


async def test_a_paid_code_gets_a_receipt_that_names_it(shop):
    name = "BCA VA"
    payment_env = shop.payment_env
    channel = await rows.a_channel(payment_env.db, payment_env.tenant_id)
    await rows.a_conversation(
        payment_env.db, payment_env.tenant_id, channel, payment_env.customer_id
    )
    order, payment = await started(shop, "bca_va")

    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)

    [(receipt,)] = await payment_env.db.fetch("SELECT body FROM sends")
    assert f"Struk {order.number}" in receipt
    assert f"Lunas: {name}, " in receipt


async def test_a_change_closes_the_code_and_the_new_total_gets_its_own(shop):
    payment_env = shop.payment_env
    order, old = await started(shop, "bca_va")

    corrected = await (await changed(payment_env, order, 3))()
    await payment_env.work()
    new = await payment_env.payments.start(payment_env.tenant_id, corrected.id)

    assert not (await payment_env.payment(old)).status.is_open
    assert (new.code_method, new.amount) == ("bca_va", corrected.total)


async def test_each_bank_gives_an_account_number(shop):
    codes = {}
    for bank in ("bca", "bni", "bri", "mandiri", "permata"):
        order, payment = await started(shop, f"{bank}_va")
        codes[bank] = payment.code
        await shop.payment_env.orders.cancel(shop.payment_env.tenant_id, order.id, actor="Ani")

    assert all(code.value.isdigit() for code in codes.values())
    if isinstance(shop.fake, FakeMidtrans):
        assert codes["mandiri"] == PaymentCode("778347787706", biller="70012")


async def test_a_virtual_account_is_refunded_by_hand_only(shop):
    payment_env = shop.payment_env
    order, payment = await started(shop, "bca_va")
    shop.fake.pay(payment.reference)
    await shop.wait(seconds=20)  # no webhook comes
    assert (await payment_env.payment(payment)).method == "bca_va"

    with pytest.raises(VirtualAccountRefund):
        await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Ani")
    assert await payment_env.money() == {"captured": TOTAL, "allocated": -TOTAL}
    assert await payment_env.tickets() == ["refund_refused"]

    await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Ani", by_hand=True)
    assert await payment_env.standing(order) == ("refunded", 10, 0)


async def test_an_unpaid_code_is_closed_and_late_money_still_counts(shop):
    order, payment = await started(shop, "bni_va")

    await shop.wait(hours=25)
    await shop.wait(minutes=1)
    assert await shop.payment_env.standing(order) == ("expired", 10, 0)
    assert (await shop.payment_env.payment(payment)).status in ("expired", "cancelled")

    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)
    assert await shop.payment_env.standing(order) == ("paid", 8, 0)


async def test_a_lost_response_leaves_one_code_that_can_be_paid(shop):
    shop.fake.fault(create_path(shop), Reset(done=True))
    order = await shop.payment_env.confirmed(method="dynamic_qris")
    with pytest.raises(ProviderUnavailable):
        await shop.payment_env.payments.start(shop.payment_env.tenant_id, order.id)

    payment = await shop.payment_env.payments.start(shop.payment_env.tenant_id, order.id)
    shop.fake.pay(payment.reference)
    await shop.notify(payment.reference)

    assert await shop.payment_env.money() == {"captured": TOTAL, "allocated": -TOTAL}


async def test_a_refused_code_becomes_a_link_and_a_ticket(shop):
    if isinstance(shop.fake, FakeMidtrans):
        shop.fake.has_core_api = False
    else:
        shop.fake.fault("/payment_requests", Status(403))

    _, payment = await started(shop, "dynamic_qris")

    assert (payment.code, payment.url[:7]) == (None, "http://")
    assert len(await shop.payment_env.tickets()) == 1
    advice = await shop.payment_env.db.fetchval("SELECT description FROM tickets")
    assert ("Ask Midtrans to activate" in advice) == isinstance(shop.fake, FakeMidtrans)
