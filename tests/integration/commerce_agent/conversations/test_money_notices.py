"""What a customer hears when staff cancel, change or correct an order, and about its money."""

import random
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.orders.cash_orders import CashOrderService
from commerce_agent.application.services.orders.changes import CUSTOMER
from commerce_agent.application.services.orders.deposits import DepositService
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.proofs import PaymentProofService
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from tests.support.commerce.payments.methods import HOME
from tests.support.commerce.payments.settings import EVERY_METHOD, offer_every_method, send_proof
from tests.support.fakes.memory_provider import MemoryGateways

pytestmark = pytest.mark.usefixtures("shop_nights")

ACCOUNT = EVERY_METHOD.bank_accounts[0].number
MIDNIGHT = datetime.now(UTC).replace(hour=17, minute=0, second=0, microsecond=0) + timedelta(days=1)
"""In Jakarta."""


class Boutique:
    """A shop without opening hours, and one customer who has written."""

    def __init__(self, env):
        self.env = env
        self.id = env.tenant
        self.uow = partial(SqlUnitOfWork, env.work.database)
        checks = PaymentStatusSync(self.uow, MemoryGateways({}))
        self.orders = OrderService(self.uow, checks)
        self.money = ManualPaymentService(self.uow, checks, random.Random())
        self.heard = 0

    async def set_clock(self, hour):
        await self.env.db.freeze(MIDNIGHT + timedelta(hours=hour))

    async def place(self, method="bank_transfer", **more):
        item = OrderItem(product_id=self.gamis.id, variant_id=self.gamis.variants[0].id, quantity=1)
        new = NewOrder(
            customer_id=self.customer,
            items=[item],
            delivery=HOME,
            payment_method=PaymentMethod(method),
        )
        return await StaffOrderService(self.uow).place(self.id, replace(new, **more), actor="Dewi")

    async def record(self, order, amount, method="bank_transfer", **more):
        return await self.money.record(
            self.id,
            order.id,
            method=ManualMethod(method),
            amount=Money(amount, "IDR"),
            actor="Dewi",
            **more,
        )

    async def told(self):
        """Return the notifications since the last call."""
        await self.env.drain()
        notices = await self.env.bubbles("notice")
        new = notices[self.heard :]
        self.heard = len(notices)
        return new


@pytest.fixture
async def shop(chat_env):
    made = Boutique(chat_env)
    await chat_env.hears("halo")
    await chat_env.drain()
    await chat_env.all_sent()
    await made.set_clock(10)
    made.customer = await chat_env.db.fetchval("SELECT id FROM customers")
    variant = VariantDraft(sku="G", price=Money(200_000, "IDR"), on_hand=10)
    draft = ProductDraft(name="Gamis Aluna", variants=[variant])
    made.gamis = await ProductService(made.uow, utc_now).create(made.id, draft)
    await offer_every_method(made.uow, made.id)
    return made


async def test_staffs_cancellation_is_told_without_its_reason(shop):
    order = await shop.place()
    await shop.orders.cancel(shop.id, order.id, actor="Dewi", reason="pelanggan rewel")
    [notice] = await shop.told()
    assert f"*{order.number}* sudah dibatalkan.\nMohon jangan dibayar" in notice
    assert "rewel" not in notice

    await shop.orders.cancel(shop.id, (await shop.place()).id, actor="Dewi", notify=False)
    await shop.orders.cancel(shop.id, (await shop.place()).id, actor=CUSTOMER)
    basket = await shop.orders.open_draft(shop.id, shop.customer)
    await shop.orders.cancel(shop.id, basket.id, actor="Dewi")
    assert await shop.told() == []


@pytest.mark.parametrize("notify", [True, False])
async def test_a_cancellation_that_waits_is_told_when_it_is_done(shop, notify):
    order = await shop.place()
    async with shop.uow(shop.id) as uow:
        waiting = await uow.orders.get(order.id)
        waiting.request_cancellation(actor="Dewi", reason="", at=await uow.now(), notify=notify)
        await uow.commit()
    assert await shop.told() == []
    await shop.set_clock(14)
    assert ["sudah dibatalkan" in each for each in await shop.told()] == [True] * notify


async def test_a_returned_parcel_is_told(shop):
    order = await shop.place("cod")
    await shop.orders.ship(shop.id, order.id)
    await shop.told()
    await CashOrderService(shop.uow, shop.money).take_back(shop.id, order.id, actor="Dewi")
    [notice] = await shop.told()
    assert "tidak jadi diterima" in notice
    assert "dibayar" not in notice


@pytest.mark.parametrize("quiet_step", [None, "confirm"])
async def test_a_change_sends_the_new_bill_and_how_to_pay(shop, quiet_step):
    old = await shop.place()
    draft = await shop.orders.changes.start(shop.id, old.id, notify=quiet_step != "start")
    await shop.orders.set_quantity(shop.id, draft.id, draft.lines[0].id, 2)
    recap = (await shop.orders.show(shop.id, draft.id)).recap
    await shop.orders.confirm(shop.id, draft.id, recap, notify=quiet_step != "confirm")

    notices = await shop.told()
    assert len(notices) == (quiet_step is None)
    expected = (old.number, "Aluna × 2", "Rp400.000", HOME.address, ACCOUNT)
    assert all(part in notice for notice in notices for part in expected), notices


async def test_an_evening_order_is_due_in_the_morning_and_its_reminder_names_the_account(shop):
    await shop.set_clock(20)
    order = await shop.place()
    assert order.expires_at == MIDNIGHT + timedelta(hours=34)
    await shop.set_clock(33)
    assert await shop.told() == []

    await shop.set_clock(33.8)
    [reminder] = await shop.told()
    assert "sampai 10.00. Mohon bayar *Rp200.000*" in reminder
    assert ACCOUNT in reminder
    await shop.set_clock(34.1)
    assert "belum dibayar" in "".join(await shop.told())


async def test_a_rejected_proof_and_a_reversal_get_a_daytime_deadline(shop):
    proven = await shop.place()
    await send_proof(shop.uow, shop.id, shop.customer)
    paid = await shop.place()
    await shop.record(paid, 200_000)
    await shop.set_clock(20)

    await PaymentProofService(shop.uow, shop.money).reject(
        shop.id, proven.id, reason="Buram", actor="Dewi"
    )
    await shop.money.reverse(shop.id, paid.id, reason="salah", actor="Dewi")

    rows = await shop.env.db.fetch("SELECT expires_at FROM orders")
    assert [row["expires_at"] for row in rows] == [MIDNIGHT + timedelta(hours=34)] * 2


async def test_an_expiry_is_not_followed_up_after_a_newer_order(shop):
    await shop.place()
    await shop.set_clock(11)
    await shop.record(await shop.place(), 200_000)
    await shop.told()
    await shop.set_clock(14)
    assert await shop.told() == []
    assert await shop.env.count("orders", "status = 'expired'") == 1


async def test_a_remittance_at_night_is_told_in_the_morning_as_cod(shop):
    order = await shop.place("cod")
    await shop.orders.ship(shop.id, order.id)
    await shop.orders.deliver(shop.id, order.id)
    await shop.told()
    await shop.set_clock(23.5)
    await shop.record(order, order.total.amount)
    assert await shop.told() == []

    await shop.set_clock(32)
    [receipt] = await shop.told()
    assert "Lunas: COD" in receipt


async def test_a_part_is_told_with_what_is_left_and_the_receipt_lists_the_parts(shop):
    order = await shop.place()
    await shop.record(order, 80_000, allow_partial=True)
    [part] = await shop.told()
    assert "*Rp80.000*" in part
    assert "Sisa yang perlu dibayar: *Rp120.000*" in part
    assert "Lunas" not in part
    await shop.set_clock(12.9)
    assert await shop.told() == []  # it no longer expires, so it gets no reminder

    await shop.record(order, 119_500, "cash", allow_partial=True)
    await shop.money.waive(shop.id, order.id, reason="receh", actor="Dewi")
    [receipt] = await shop.told()
    assert "Pembayaran *Rp199.500*" in receipt
    for row in ("Rp80.000 – Transfer bank", "Rp119.500 – Tunai", "Rp500 – tidak perlu dibayar"):
        assert row in receipt


async def test_a_stray_transfer_is_acknowledged_and_so_is_its_use(shop):
    old = await shop.place()
    await shop.orders.cancel(shop.id, old.id, actor="Dewi", notify=False)
    stray = await shop.record(old, 50_000, as_unapplied=True)
    [notice] = await shop.told()
    assert f"*Rp50.000* untuk pesanan *{old.number}*" in notice

    new = await shop.place()
    await shop.money.apply(shop.id, stray.id, new.id, actor="Dewi")
    [notice] = await shop.told()
    assert f"*Rp50.000* untuk pesanan *{new.number}*" in notice


@pytest.mark.parametrize("notify", [True, False])
async def test_a_reversal_on_a_shipped_order_blames_nobody_and_cancels_nothing(shop, notify):
    order = await shop.place()
    await shop.record(order, 200_000, "cash")
    await shop.orders.ship(shop.id, order.id)
    await shop.told()
    await shop.money.reverse(shop.id, order.id, reason="salah ketik", actor="Dewi", notify=notify)

    notices = [each for each in await shop.told() if "koreksi" in each]
    assert len(notices) == notify
    for notice in notices:
        assert "perlu dibayar: *Rp200.000*" in notice
        assert not any(word in notice for word in ("penyedia", "batal", "salah ketik"))


async def test_money_above_a_changed_orders_total_is_told(shop):
    item = OrderItem(product_id=shop.gamis.id, variant_id=shop.gamis.variants[0].id, quantity=3)
    old = await shop.place(items=[item])
    await shop.record(old, 300_000, allow_partial=True)
    await shop.told()
    draft = await shop.orders.changes.start(shop.id, old.id)
    await shop.orders.set_quantity(shop.id, draft.id, draft.lines[0].id, 1)
    await shop.orders.confirm(shop.id, draft.id, (await shop.orders.show(shop.id, draft.id)).recap)

    assert "".join(await shop.told()).count("Kelebihan bayar *Rp100.000*") == 1


async def test_the_rest_is_named_with_the_parcel_and_its_payment_with_the_parts(shop):
    order = await shop.place()
    await shop.record(order, 50_000, allow_partial=True)
    await DepositService(shop.uow).collect_later(shop.id, order.id, actor="Dewi")
    await shop.told()
    await shop.orders.ship(shop.id, order.id)
    assert "Sisa yang perlu dibayar: *Rp150.000*" in "".join(await shop.told())

    await shop.record(order, 150_000)
    assert "termasuk pembayaran sebelumnya" in "".join(await shop.told())


async def test_a_near_amount_gets_one_receipt_and_its_correction_none(shop):
    came = 201_000
    await offer_every_method(shop.uow, shop.id, unique_amount=True)
    order = await shop.place()

    payment = await shop.record(order, came, accept_near=True)
    [receipt] = await shop.told()
    assert f"Rp{came // 1000}.000" in receipt
    assert "tidak" not in receipt

    await shop.money.correct(shop.id, payment.id, actor="Dewi", amount=Money(200_000, "IDR"))
    assert await shop.told() == []
