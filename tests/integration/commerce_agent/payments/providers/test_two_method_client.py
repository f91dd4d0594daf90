"""A client with only ``create_transaction`` and ``check_transaction_status`` takes payments."""

from dataclasses import dataclass, field

import pytest
import pytest_asyncio

from commerce_agent.application.ports.payments.gateway import (
    ProviderRefused,
    ProviderUnavailable,
    Transaction,
    TransactionState,
    TransactionStatus,
)
from commerce_agent.infrastructure.payment.payment_gateways import PaymentProviders
from tests.support.commerce.payments.wired_shop import wire
from tests.support.fakes.fake_midtrans import FakeMidtrans


@dataclass
class NewPaymentClient:
    amounts: dict = field(default_factory=dict)
    paid: set = field(default_factory=set)
    is_down: bool = False

    async def create_transaction(self, page):
        if self.is_down:
            raise ConnectionRefusedError
        self.amounts[page.reference] = page.amount
        return Transaction(url=f"https://pay.test/{page.reference}")

    async def check_transaction_status(self, reference):
        state = TransactionState.PAID if reference in self.paid else TransactionState.PENDING
        amount = self.amounts.get(reference)
        return TransactionStatus(reference=reference, state=state, amount=amount, raw={})


@pytest.fixture
def client(monkeypatch):
    client = NewPaymentClient()
    monkeypatch.setattr(PaymentProviders, "_client", lambda *_: client)
    return client


@pytest_asyncio.fixture(loop_scope="session")
async def shop(payment_env, client):
    async with wire(payment_env, FakeMidtrans()) as wired:
        yield wired


async def notify(shop, body):
    gateway = await shop.payment_env.gateways.open(
        shop.payment_env.tenant_id, shop.payment_env.account.id
    )
    assert not gateway.is_genuine({}, b"\xff{}")
    assert gateway.is_genuine({}, body.encode())
    await shop.receive(({}, body.encode()))


async def test_a_webhook_pays_the_order_only_if_the_status_agrees(shop, client):
    payment_env = shop.payment_env
    order, payment = await payment_env.started()
    assert payment.url == f"https://pay.test/{payment.reference}"

    await notify(shop, f'{{"invoice": {{"ref": "{payment.reference}"}}, "status": "paid"}}')
    assert await payment_env.standing(order) == ("confirmed", 10, 2)

    client.paid.add(payment.reference)
    await notify(shop, f"status=paid&ref={payment.reference}")
    assert (await payment_env.standing(order), await payment_env.tickets()) == (("paid", 8, 0), [])

    with pytest.raises(ProviderRefused):
        await payment_env.payments.refund(payment_env.tenant_id, payment.id, actor="Ani")
    assert await payment_env.tickets() == ["refund_refused"]


async def test_a_cancelled_order_frees_its_stock_and_later_money_gets_a_ticket(shop, client):
    payment_env = shop.payment_env
    order, payment = await payment_env.started()

    await payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="Ani")
    assert await payment_env.standing(order) == ("cancelled", 10, 0)

    client.paid.add(payment.reference)
    await notify(shop, payment.reference)
    assert await payment_env.tickets() == ["paid_after_cancellation"]


async def test_an_unpaid_order_expires_on_time(shop):
    order, _ = await shop.payment_env.started()
    await shop.wait(minutes=61)
    assert (await shop.payment_env.standing(order), await shop.payment_env.tickets()) == (
        ("expired", 10, 0),
        [],
    )


async def test_a_network_error_is_an_outage(shop, client):
    client.is_down = True
    with pytest.raises(ProviderUnavailable):
        await shop.payment_env.started()
