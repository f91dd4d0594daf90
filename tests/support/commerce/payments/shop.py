"""A shop that takes payments at an in-memory provider, with its worker."""

import random
from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any

import pytest_asyncio

from ai_platform.audit.audit import audit_database
from ai_platform.audit.rules import Bounds
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.application.services.notifications.orders import OrderNotifier
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.orders.reservation_expiry import ReservationExpiry
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.methods import PaymentSettingsService
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.reconciliation_service import (
    ReconciliationService,
)
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.services.payments.webhooks import PaymentWebhookHandler
from commerce_agent.application.services.tickets.ticket_service import TicketService
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.account import PaymentAccount
from commerce_agent.domain.entities.product import Product, ProductDraft
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.ids import CustomerId, PaymentAccountId
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.payments import (
    ManualMethod,
    PaymentMethod,
    PaymentProvider,
)
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from commerce_agent.infrastructure.persistence.alerts.dispatch import SqlAlertDispatcher
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.cache.memory import MemoryCache
from shared.inbox import InboxEvent, InboxWriter
from shared.kernel.ids import ChannelId, TenantId, new_id
from shared.kernel.money import Money
from shared.kernel.tasks import Claim, Queue
from shared.messaging.port import Postpone
from shared.messaging.rows import QueueRows
from shared.persistence.database import Database
from tests.support import rows
from tests.support.audit.auditor import audit_connection
from tests.support.fakes.memory_provider import MemoryGateways, MemoryProvider
from tests.support.servers.postgres import TestDatabase

NOW = datetime(2026, 3, 1, 9, 30, tzinfo=UTC)

PRICE = 65_000


@dataclass
class PaymentEnv:
    """One tenant, one customer, ten units of a thing, and whatever the worker does."""

    database: Database
    db: TestDatabase
    tenant_id: TenantId
    customer_id: CustomerId
    product: Product
    account: PaymentAccount
    provider: MemoryProvider
    gateways: MemoryGateways
    seconds: float = 0
    done: list[str] = field(default_factory=list)

    def __post_init__(self) -> None:
        uow = partial(SqlUnitOfWork, self.database)
        self.checks = PaymentStatusSync(uow, self.gateways)
        self.orders = OrderService(uow, self.checks)
        self.payments = PaymentService(uow, self.gateways, self.checks, random.Random(1))
        news = PaymentWebhookHandler(uow, self.gateways)
        self.bank = BankLineService(uow, random.Random(1))
        self.handlers = {
            "alert.dispatch": SqlAlertDispatcher(self.database).handle,
            "bank_lines.match": self.bank.handle,
            "order.expire": ReservationExpiry(uow, self.checks).handle,
            "order.notice": OrderNotifier(uow, CacheChangeNotifier(MemoryCache())).handle,
            "payment.check": self.checks.handle,
            "inbox.midtrans": news.handle,
            "ticket.clock": TicketService(uow).handle,
            "payments.reconcile": ReconciliationService(uow, self.checks).handle,
        }
        self.queue = QueueRows(self.database, lease=timedelta(seconds=30))

    async def confirmed(
        self, quantity: int = 2, customer: CustomerId | None = None, method: str | None = None
    ) -> Order:
        """An order that waits for its money."""
        draft = await self.orders.open_draft(self.tenant_id, customer or self.customer_id)
        await self.orders.add_item(
            self.tenant_id,
            draft.id,
            product_id=self.product.id,
            variant_id=self.product.variants[0].id,
            quantity=quantity,
        )
        await self.orders.set_delivery(self.tenant_id, draft.id, PICK_UP)
        if method is not None:
            settings = PaymentSettings(methods=(PaymentMethod(method),))
            uow = partial(SqlUnitOfWork, self.database)
            await PaymentSettingsService(uow).save(self.tenant_id, settings)
        shown = await self.orders.show(self.tenant_id, draft.id)
        return await self.orders.confirm(self.tenant_id, draft.id, shown.recap)

    async def started(self, quantity: int = 2) -> tuple[Order, Payment]:
        """An order with a page on which its customer can pay."""
        order = await self.confirmed(quantity)
        return order, await self.payments.start(self.tenant_id, order.id)

    async def later(self, **time: float) -> None:
        """Let time pass by the database's clock."""
        self.seconds += timedelta(**time).total_seconds()
        await self.db.jump(self.seconds)

    async def notify(self, reference: str, **facts: Any) -> None:
        """A webhook of the provider, as the gateway stores it."""
        body = rows.json.dumps({"order_id": reference, "n": str(new_id()), **facts}).encode()
        account = ChannelId(self.account.id)
        async with InboxWriter(self.database) as inbox:
            await inbox.accept(InboxEvent(self.tenant_id, "midtrans", account, body))

    async def work(self, most: int = 50) -> list[str]:
        """Do what is due, as the worker would. Returns the kinds but for notices to customers."""
        done: list[str] = []
        while claims := await self.due():
            for claim in claims:
                if claim.kind != "order.notice":
                    done.append(claim.kind)
                try:
                    await self.handlers[claim.kind](claim)
                except Postpone as postponed:
                    await self.queue.release(claim, delay=postponed.delay)
            assert len(done) < most, done
        return done

    async def standing(self, order: Order) -> tuple[str, int, int]:
        """The order's status, and what is on hand and reserved of its thing."""
        [row] = await self.db.fetch(
            "SELECT o.status, v.on_hand, v.reserved FROM orders o, variants v WHERE o.id = $1",
            order.id,
        )
        return row["status"], row["on_hand"], row["reserved"]

    async def payment(self, payment: Payment) -> Payment:
        async with SqlUnitOfWork(self.database, self.tenant_id) as uow:
            return await uow.payments.get(payment.id)

    async def money(self) -> dict[str, int]:
        """The ledger, account by account; with both signs as in the books."""
        found = await self.db.fetch(
            "SELECT account, sum(amount) AS amount FROM ledger_entries GROUP BY 1"
        )
        return {row["account"]: int(row["amount"]) for row in found if row["amount"]}

    async def spent(self) -> tuple[int, int]:
        """The customer's paid orders, and what they came to."""
        [row] = await self.db.fetch(
            "SELECT total_orders, total_spent FROM customers WHERE id = $1", self.customer_id
        )
        return row["total_orders"], row["total_spent"]

    async def tickets(self) -> list[str]:
        found = await self.db.fetch("SELECT source_key FROM tickets ORDER BY number")
        return [str(row["source_key"]).rsplit(" ", 1)[-1] for row in found]

    async def due(self) -> Sequence[Claim]:
        return (await self.queue.claim_due(Queue.CRM_TASKS, 10)).claims


async def an_account(
    db: TestDatabase, tenant_id: TenantId, *, is_production: bool = False
) -> PaymentAccount:
    """Its row and its aggregate."""
    account_id = await rows.a_payment_account(db, tenant_id, is_production=is_production)
    return PaymentAccount(
        id=PaymentAccountId(account_id),
        tenant_id=tenant_id,
        provider=PaymentProvider.MIDTRANS,
        name="Midtrans",
        is_production=is_production,
        secret_key_ciphertext=b"sealed",
    )


@pytest_asyncio.fixture(loop_scope="session")
async def payment_env(database: Database, test_database: TestDatabase) -> AsyncIterator[PaymentEnv]:
    """Whatever a test does, money and stock add up after it."""
    uow = partial(SqlUnitOfWork, database)
    tenant_id = await rows.a_tenant(test_database, slug="kopi-senja")
    customer = await CustomerService(uow, lambda: NOW).create(
        tenant_id, name="Sari", phone="+628123456789"
    )
    variant = VariantDraft(sku="AR-250", name="250g", price=Money(PRICE, "IDR"), on_hand=10)
    product = await ProductService(uow, lambda: NOW).create(
        tenant_id, ProductDraft(name="Kopi Arabika", variants=[variant])
    )
    account = await an_account(test_database, tenant_id)
    provider = MemoryProvider()
    yield PaymentEnv(
        database=database,
        db=test_database,
        tenant_id=tenant_id,
        customer_id=customer.id,
        product=product,
        account=account,
        provider=provider,
        gateways=MemoryGateways({account.id: (account, provider)}),
    )
    async with audit_connection(test_database) as connection:
        never_late = Bounds(faults_until=datetime(2999, 1, 1, tzinfo=UTC))
        found = await audit_database(connection, bounds=never_late)
    assert [str(each) for each in found] == []


TOTAL = 2 * PRICE


def service(payment_env):
    return ManualPaymentService(payment_env.orders.uow, payment_env.checks, random.Random())


def record(payment_env, order, amount=TOTAL, currency="IDR", **more):
    money = Money(amount, currency)
    return service(payment_env).record(
        payment_env.tenant_id,
        order.id,
        method=ManualMethod.CASH,
        amount=money,
        actor="Dewi",
        **more,
    )


def reverse(payment_env, order):
    return service(payment_env).reverse(
        payment_env.tenant_id, order.id, reason="wrong order", actor="Budi"
    )


async def changed(payment_env, order, quantity):
    """Start a change to another quantity. Returns a function that confirms it."""
    draft = await payment_env.orders.changes.start(payment_env.tenant_id, order.id)
    await payment_env.orders.set_quantity(
        payment_env.tenant_id, draft.id, draft.lines[0].id, quantity
    )
    shown = await payment_env.orders.show(payment_env.tenant_id, draft.id)
    return partial(payment_env.orders.confirm, payment_env.tenant_id, draft.id, shown.recap)
