"""An order on which somebody may be paying is cancelled only after its provider was asked."""

import pytest

from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.domain.entities.orders.errors import IllegalOrderTransition
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentStatus
from tests.support.commerce.payments.shop import PRICE, PaymentEnv


async def test_the_page_is_ended_before_the_goods_are_free(payment_env: PaymentEnv) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.say(payment.reference, TransactionState.PENDING)

    cancelled = await payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="customer")

    assert cancelled.status is OrderStatus.CANCELLED
    assert payment_env.provider.calls[-1] == f"expire {payment.reference}"
    assert (await payment_env.payment(payment)).status is PaymentStatus.EXPIRED
    assert await payment_env.standing(order) == ("cancelled", 10, 0)


async def test_cancelling_an_order_found_paid_fails_and_opens_a_ticket(
    payment_env: PaymentEnv,
) -> None:
    order, payment = await payment_env.started()
    payment_env.provider.pay(payment.reference)  # and the webhook is still on its way

    with pytest.raises(IllegalOrderTransition):
        await payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="customer")

    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert await payment_env.money() == {"captured": 2 * PRICE, "allocated": -2 * PRICE}
    assert await payment_env.tickets() == ["paid_though_called_off"]


async def test_cancellation_waits_for_an_unavailable_provider(payment_env: PaymentEnv) -> None:
    order, _ = await payment_env.started()
    payment_env.provider.away = True

    asked = await payment_env.orders.cancel(
        payment_env.tenant_id, order.id, actor="Rina", reason="salah"
    )

    assert (asked.status, asked.called_off is not None) == (OrderStatus.CONFIRMED, True)
    assert await payment_env.standing(order) == ("confirmed", 10, 2)
    with pytest.raises(NothingToPay):
        await payment_env.payments.start(payment_env.tenant_id, order.id)
    await payment_env.later(minutes=2)
    await payment_env.work()
    assert await payment_env.standing(order) == ("confirmed", 10, 2)
    assert await payment_env.tickets() == ["provider_silent"]

    payment_env.provider.away = False
    await payment_env.later(minutes=8)
    await payment_env.work()

    assert await payment_env.standing(order) == ("cancelled", 10, 0)
    told = await payment_env.db.fetchval(
        "SELECT body FROM domain_events WHERE name = 'order.cancelled'"
    )
    assert '"actor": "Rina"' in told
    assert '"reason": "salah"' in told


async def test_after_two_hours_of_silence_the_order_is_cancelled_all_the_same(
    payment_env: PaymentEnv,
) -> None:
    order, _ = await payment_env.started()
    payment_env.provider.away = True
    await payment_env.orders.cancel(payment_env.tenant_id, order.id, actor="customer")

    while (await payment_env.standing(order))[0] == "confirmed" and payment_env.seconds < 5 * 3600:
        await payment_env.later(minutes=10)
        await payment_env.work()

    assert payment_env.seconds / 60 == 120
    assert await payment_env.standing(order) == ("cancelled", 10, 0)
