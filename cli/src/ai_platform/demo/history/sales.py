"""The history's orders and payments.

They go through the repositories one status at a time, as the database demands, but not through
the unit of work, which would notify the customers.
"""

import random
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Final

from ai_platform.demo.history.plan import STAFF, Visit, texts
from commerce_agent.application.ports.payments.gateway import TransactionState, TransactionStatus
from commerce_agent.application.ports.payments.stores import ProviderOperation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.payments.attempt import new_reference
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.delivery import PICK_UP, Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.base.bulk import insert_many
from commerce_agent.infrastructure.persistence.orders.repository import SqlOrderRepository
from commerce_agent.infrastructure.persistence.payments.repository import SqlPaymentRepository
from commerce_agent.infrastructure.persistence.payments.tables import ledger_entries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.events import DomainEvent
from shared.kernel.ids import new_id
from shared.kernel.money import Money

_S = OrderStatus
_FULFILMENT: Final = (_S.CONFIRMED, _S.PAID, _S.PROCESSING, _S.SHIPPED, _S.DELIVERED)
_PATHS: Final[dict[OrderStatus | None, tuple[OrderStatus, ...]]] = {
    **{status: _FULFILMENT[: index + 1] for index, status in enumerate(_FULFILMENT)},
    _S.EXPIRED: (_S.CONFIRMED, _S.EXPIRED),
    _S.CANCELLED: (_S.CONFIRMED, _S.CANCELLED),
    _S.REFUNDED: (_S.CONFIRMED, _S.PAID, _S.REFUNDED),
}
MINUTES_UNTIL: Final = {
    _S.CONFIRMED: 2, _S.PAID: 5, _S.PROCESSING: 8, _S.CANCELLED: 15, _S.SHIPPED: 25,
    _S.REFUNDED: 30, _S.DELIVERED: 55, _S.EXPIRED: 63,
}  # fmt: skip
"""Time from the customer's first message to each status."""
_OPEN_RESERVATION: Final = timedelta(days=7)
"""The longest reservation that a shop may set, for the order that still waits for payment."""
_UNPAID_SKU: Final = "PK-GFT-250"
"""A gift card, so that the one open reservation takes nothing from the shelves."""
_SURPLUS: Final = 20_000
"""Paid too much for the order that is being prepared."""


class Sales:
    """Writes the visits' orders, and collects their events."""

    def __init__(self, uow: SqlUnitOfWork, tenant: Tenant, rng: random.Random) -> None:
        self._uow = uow
        self._tenant = tenant
        self._rng = rng
        self._orders = SqlOrderRepository(uow.tx.connection, tenant.id)
        self._payments = SqlPaymentRepository(uow.tx.connection, tenant.id)
        self.payment_of: dict[Order, Payment] = {}
        self._ledger: list[dict[str, Any]] = []
        self.events: list[DomainEvent] = []

    async def write(self, visits: Sequence[Visit]) -> None:
        """Give each visit that has an outcome its order, and take the order there."""
        skus = [*texts()["drinks"], *texts()["sides"], _UNPAID_SKU]
        products = await self._uow.products.find_listed(skus=skus, names=(), lock=False)
        by_sku = {each.sku: (product, each.id) for product in products for each in product.variants}
        for visit in (each for each in visits if each.outcome is not None):
            # new repositories, because each flush compares all that they have seen
            self._orders = SqlOrderRepository(self._uow.tx.connection, self._tenant.id)
            self._payments = SqlPaymentRepository(self._uow.tx.connection, self._tenant.id)
            visit.order = self._basket(visit, by_sku)
            self._orders.add(visit.order)
            await self._flush()
            for status in _PATHS.get(visit.outcome, ()):
                await self._advance(visit, status)
            await self._flush()
        await insert_many(self._uow.tx.connection, ledger_entries, self._ledger)

    def _basket(self, visit: Visit, by_sku: Mapping[str, tuple[Product, VariantId]]) -> Order:
        rng = self._rng
        at = visit.at + timedelta(minutes=1)
        order = Order.start(
            tenant_id=self._tenant.id,
            customer_id=visit.customer.id,
            currency=self._tenant.currency,
            at=at,
        )
        basket = {
            rng.choice(texts()["drinks"]): rng.randint(1, 4),
            rng.choice(texts()["sides"]): rng.randint(1, 2),
        }
        for sku, quantity in (
            {_UNPAID_SKU: 1} if visit.outcome is _S.CONFIRMED else basket
        ).items():
            order.add(*by_sku[sku], quantity, max_quantity=quantity, at=at)
        shipped = Delivery(method=DeliveryMethod.SHIPPING, address=visit.customer.address or "")
        order.set_delivery(shipped if rng.random() < 0.75 else PICK_UP)
        order.show(self._tenant.selling.shipping, at=at)
        return order

    async def _advance(self, visit: Visit, status: OrderStatus) -> None:
        order = visit.order
        at = visit.at + timedelta(minutes=MINUTES_UNTIL[status])
        assert order is not None
        match status:
            case _S.CONFIRMED:
                await self._confirm(order, stays_open=visit.outcome is status, at=at)
            case _S.PAID:
                payment = await self._pay(order, at)
                if visit.outcome is _S.PROCESSING:
                    await self._receive(payment, Money(_SURPLUS, order.currency), applied=False)
            case _S.PROCESSING:
                order.prepare(at=at)
            case _S.SHIPPED:
                tracking = f"DEMO{self._rng.randrange(10**7, 10**8)}"
                order.ship(tracking="" if order.delivery == PICK_UP else tracking, at=at)
            case _S.DELIVERED:
                order.deliver(at=at)
            case _S.EXPIRED:
                order.expire(at=at)
            case _S.CANCELLED:
                order.cancel(actor=STAFF, reason="Pelanggan berubah pikiran", at=at)
            case _S.REFUNDED:
                payment = self.payment_of[order]
                amount = order.total.amount
                payment.ask_refund(amount, actor=STAFF, reason="Kurir tidak tersedia", by_hand=True)
                payment.refund(amount, by_hand=True, at=at)
                self._post(payment, at)
                order.withdraw(amount)
                order.refund(at=at)

    async def _confirm(self, order: Order, *, stays_open: bool, at: datetime) -> None:
        tenant = self._tenant
        number = tenant.order_number(await self._orders.next_number(tenant.month(at)), at=at)
        reserve_for = _OPEN_RESERVATION if stays_open else timedelta(hours=1)
        order.confirm(order.recap, number=number, hold=reserve_for, at=at)
        if stays_open:
            await self._uow.stock.reserve(order)

    async def _pay(self, order: Order, at: datetime) -> Payment:
        payment = self.payment_of[order] = Payment.record(
            tenant_id=order.tenant_id,
            order_id=order.id,
            is_production=True,
            reference=new_reference(order.number or "", 1, self._rng),
            amount=order.total,
            received=order.total,
            method=self._rng.choice((ManualMethod.QRIS, ManualMethod.BANK_TRANSFER)),
            actor=STAFF,
            note="",
            at=at,
        )
        self._payments.add(payment)
        self.events += await self._payments.flush()  # the evidence refers to the payment's row
        await self._receive(payment, order.total, applied=True)
        order.receive(order.total.amount, at=at)
        order.pay(at=at)
        return payment

    async def _receive(self, payment: Payment, money: Money, *, applied: bool) -> None:
        at = payment.created_at
        capture_id = f"{payment.reference}-{len(payment.paid_ids) + 1}"
        statement = TransactionStatus(
            reference=payment.reference,
            state=TransactionState.PAID,
            amount=money,
            provider_id=capture_id,
            is_production=payment.is_production,
            raw={"actor": STAFF, "method": payment.method, "demo": True},
        )
        await self._uow.payment_log.add(
            payment.id, ProviderOperation.RECORD, statement, asked_at=at
        )
        payment.receive(money, paid_id=capture_id, applied=applied, method=payment.method, at=at)
        self._post(payment, at)

    def _post(self, payment: Payment, at: datetime) -> None:
        """Take the postings before the repository does, because it would date them today."""
        for posting in payment.pull_postings():
            shared = {
                "tenant_id": payment.tenant_id,
                "posting_id": new_id(),
                "payment_id": payment.id,
                "currency": posting.amount.currency,
                "created_at": at,
            }
            amount = posting.amount.amount
            self._ledger += [
                shared | {"id": new_id(), "account": posting.debit.value, "amount": amount},
                shared | {"id": new_id(), "account": posting.credit.value, "amount": -amount},
            ]

    async def _flush(self) -> None:
        self.events += await self._orders.flush()
        self.events += await self._payments.flush()
