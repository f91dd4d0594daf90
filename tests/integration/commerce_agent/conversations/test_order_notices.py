"""Order notices are sent once, in the shop's wording, unless the customer has opted out."""

from dataclasses import replace
from datetime import UTC, datetime, time, timedelta
from functools import partial
from typing import Any

import pytest
import pytest_asyncio

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.notifications.templates import NotificationTemplateService
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.value_objects.customers.contact import QuietHours
from commerce_agent.domain.value_objects.delivery import PICK_UP, Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.orders.corrections import ItemChange
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.money import Money
from tests.support.commerce.chat import ChatEnv
from tests.support.fakes.memory_provider import MemoryGateways

HOME = Delivery(method=DeliveryMethod.SHIPPING, address="Jl. Melati 5")
NOON = datetime.now(UTC).replace(hour=5, minute=0)  # in Jakarta


class Sale:
    """One customer who has written, and orders."""

    def __init__(self, chat_env: ChatEnv) -> None:
        self.chat_env = chat_env
        self.uow = partial(SqlUnitOfWork, chat_env.work.database)
        self.orders = OrderService(self.uow, PaymentStatusSync(self.uow, MemoryGateways({})))
        self.customer: Any = None
        self.product: Any = None

    async def confirmed(self, delivery: Delivery = HOME) -> Order:
        order = await self.orders.change_basket(
            self.chat_env.tenant,
            self.customer,
            [
                ItemChange(
                    product_id=self.product.id, variant_id=self.product.variants[0].id, quantity=2
                )
            ],
        )
        await self.orders.set_delivery(self.chat_env.tenant, order.id, delivery)
        shown = await self.orders.show(self.chat_env.tenant, order.id)
        return await self.orders.confirm(self.chat_env.tenant, order.id, shown.recap)

    async def pay(self, order: Order) -> None:
        async with self.uow(self.chat_env.tenant) as uow:
            paid = await uow.orders.get(order.id)
            paid.pay(at=await uow.now())
            await uow.stock.consume(paid)
            await uow.commit()

    async def rules(self, **rules: Any) -> None:
        async with self.uow(self.chat_env.tenant) as uow:
            tenant = await uow.tenants.get(self.chat_env.tenant)
            tenant.set_selling_rules(replace(tenant.selling, **rules), at=await uow.now())
            await uow.commit()

    async def told(self) -> list[str]:
        await self.chat_env.drain()
        return await self.chat_env.bubbles("notice")

    async def totals(self) -> tuple[int, int]:
        [row] = await self.chat_env.db.fetch("SELECT total_orders, total_spent FROM customers")
        return row["total_orders"], row["total_spent"]


@pytest_asyncio.fixture(loop_scope="session")
async def sale(chat_env: ChatEnv) -> Sale:
    made = Sale(chat_env)
    await chat_env.hears("halo")
    await chat_env.drain()
    made.customer = await chat_env.db.fetchval("SELECT id FROM customers")
    variant = VariantDraft(sku="A", price=Money(65_000, "IDR"), on_hand=10)
    made.product = await ProductService(made.uow, lambda: NOON).create(
        chat_env.tenant, ProductDraft(name="Arabika", variants=[variant])
    )
    await made.rules(quiet_hours=QuietHours(time(), time()))
    return made


@pytest.mark.quick
async def test_an_order_is_told_of_on_its_way_and_counted(sale: Sale) -> None:
    order = await sale.confirmed()
    assert await sale.told() == []
    await sale.pay(order)
    assert await sale.totals() == (1, 130_000)
    [paid] = await sale.told()
    assert f"Pembayaran *Rp130.000* untuk pesanan *{order.number}* sudah kami terima" in paid

    await sale.orders.ship(sale.chat_env.tenant, order.id, tracking="JNE 007")
    assert (await sale.told())[1:] == [
        f"📦 Pesanan *{order.number}* sudah dikirim.\nNomor resi: JNE 007"
    ]
    async with sale.uow(sale.chat_env.tenant) as uow:
        (await uow.orders.get(order.id)).refund(at=await uow.now())
        await uow.commit()
    assert await sale.totals() == (0, 0)


async def test_each_tracking_number_of_a_parcel_on_its_way_is_told_once(sale: Sale) -> None:
    order = await sale.confirmed()
    await sale.pay(order)

    async def told_after(*numbers: str) -> list[str]:
        earlier = len(await sale.told())
        for number in numbers:
            async with sale.uow(sale.chat_env.tenant) as uow:
                (await uow.orders.get(order.id)).set_tracking(number, at=await uow.now())
                await uow.commit()
        return [each.rpartition(": ")[2] for each in (await sale.told())[earlier:]]

    assert await told_after("JNE 001") == []
    await sale.orders.ship(sale.chat_env.tenant, order.id)
    assert (await sale.told())[-1].endswith("Nomor resi: JNE 001")
    assert await told_after("JNE 002", "JNE 003") == ["JNE 003"]
    assert await told_after("JNE 003") == []
    assert await told_after("JNE 001") == ["JNE 001"]
    assert await told_after("JNE 003") == ["JNE 003"]
    await sale.orders.deliver(sale.chat_env.tenant, order.id)
    assert await told_after("JNE 004") == []


async def test_a_notice_that_is_asked_for_again_is_not_sent_again(sale: Sale) -> None:
    order = await sale.confirmed()
    await sale.pay(order)
    await sale.told()
    await sale.chat_env.enqueue("order.notice", f"order.paid {order.id}")
    assert len(await sale.told()) == 1


@pytest.mark.quick
async def test_an_unpaid_order_is_recalled_once_and_then_given_up(sale: Sale) -> None:
    order = await sale.confirmed()
    await sale.chat_env.db.jump(46 * 60)
    [reminder] = await sale.told()
    assert f"pesanan *{order.number}* (*Rp130.000*) kami simpan sampai" in reminder
    assert "http" not in reminder  # there is no page yet
    await sale.chat_env.db.jump(61 * 60)
    assert "belum dibayar" in (await sale.told())[1]
    assert len(await sale.told()) == 2


@pytest.mark.usefixtures("shop_nights")
async def test_the_quiet_hours_are_kept(sale: Sale) -> None:
    """It would be morning after the hold: so no reminder at all, and the end is told then."""
    now = datetime.now(UTC) + timedelta(hours=7)  # in Jakarta
    begins = (now - timedelta(minutes=5)).time().replace(second=0, microsecond=0)
    ends = (now + timedelta(hours=4)).time().replace(second=0, microsecond=0)
    await sale.confirmed()
    await sale.rules(quiet_hours=QuietHours(begins, ends))
    await sale.chat_env.db.jump(62 * 60)
    assert await sale.told() == []
    await sale.chat_env.db.jump(4 * 3600 + 60)
    [told] = await sale.told()
    assert "belum dibayar" in told


async def test_a_shop_says_it_in_its_own_words_or_not_at_all(sale: Sale) -> None:
    words = NotificationTemplateService(sale.uow)
    indonesian = Language.INDONESIAN
    await words.put(
        sale.chat_env.tenant,
        NotificationKind.PAID,
        indonesian,
        text="Lunas! {{ number }} / {{ items }}",
    )
    await words.put(
        sale.chat_env.tenant, NotificationKind.READY, indonesian, text=None, is_sent=False
    )
    order = await sale.confirmed(PICK_UP)
    await sale.pay(order)
    assert await sale.told() == [f"Lunas! {order.number} / 2 × Arabika"]
    await sale.orders.ship(sale.chat_env.tenant, order.id)
    assert len(await sale.told()) == 1


async def test_notifications_follow_the_language_she_writes_in(sale: Sale) -> None:
    tenant = sale.chat_env.tenant
    await NotificationTemplateService(sale.uow).put(
        tenant, NotificationKind.READY, Language.INDONESIAN, text=None, is_sent=False
    )
    await sale.chat_env.hears("what coffee do you have?", "ok")
    await sale.chat_env.drain()
    order = await sale.confirmed(PICK_UP)
    await sale.pay(order)
    await sale.told()
    await sale.orders.ship(tenant, order.id)
    [paid] = await sale.told()
    assert "We have received your payment" in paid

    await sale.chat_env.hears("mau pesan lagi")
    await sale.chat_env.drain()
    await sale.pay(await sale.confirmed())
    assert "sudah kami terima" in (await sale.told())[-1]


async def test_stop_is_respected_and_start_takes_it_back(sale: Sale) -> None:
    await sale.chat_env.hears("STOP")
    [answer] = await sale.told()
    assert "Balas *MULAI*" in answer
    order = await sale.confirmed()
    await sale.pay(order)
    assert len(await sale.told()) == 1

    await sale.chat_env.hears("berapa harga kopi?")  # an answer is no such message
    await sale.chat_env.drain()
    assert (await sale.chat_env.bubbles("ai"))[-1] == "Jawaban untuk: berapa harga kopi?"

    await sale.chat_env.hears("mulai")
    await sale.told()
    await sale.orders.ship(sale.chat_env.tenant, order.id)
    assert "sudah dikirim" in (await sale.told())[-1]


async def test_a_blocked_customer_is_kept_and_answered_by_nobody(sale: Sale) -> None:
    await sale.chat_env.db.execute("UPDATE customers SET blocked = true")
    before = await sale.chat_env.bubbles()
    await sale.pay(await sale.confirmed())
    await sale.chat_env.hears("halo?")
    await sale.chat_env.drain()
    assert await sale.chat_env.bubbles() == before
    assert "refused" in (await sale.chat_env.answered()).values()
