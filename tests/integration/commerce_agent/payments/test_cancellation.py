"""An order on which somebody may be paying is cancelled only after its provider was asked."""

import pytest

from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.application.services.payments.payment_service import NothingToPay
from commerce_agent.domain.entities.order import IllegalOrderTransition
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payment_status import PaymentStatus
from tests.integration.commerce_agent.payments.conftest import PRICE, Till


async def test_the_page_is_ended_before_the_goods_are_free(till: Till) -> None:
    order, payment = await till.started()
    till.provider.say(payment.reference, TransactionState.PENDING)

    cancelled = await till.orders.cancel(till.tenant_id, order.id, actor="customer")

    assert cancelled.status is OrderStatus.CANCELLED
    assert till.provider.calls[-1] == f"expire {payment.reference}"
    assert (await till.payment(payment)).status is PaymentStatus.EXPIRED
    assert await till.standing(order) == ("cancelled", 10, 0)


async def test_what_turns_out_to_be_paid_is_not_cancelled_and_staff_hear_of_it(till: Till) -> None:
    order, payment = await till.started()
    till.provider.pay(payment.reference)  # and the webhook is still on its way

    with pytest.raises(IllegalOrderTransition):
        await till.orders.cancel(till.tenant_id, order.id, actor="customer")

    assert await till.standing(order) == ("paid", 8, 0)
    assert await till.money() == {"captured": 2 * PRICE, "allocated": -2 * PRICE}
    assert await till.tickets() == ["paid_though_called_off"]


async def test_a_silent_provider_keeps_the_goods_and_the_wish(till: Till) -> None:
    order, _ = await till.started()
    till.provider.away = True

    asked = await till.orders.cancel(till.tenant_id, order.id, actor="Rina", reason="salah")

    assert (asked.status, asked.called_off is not None) == (OrderStatus.CONFIRMED, True)
    assert await till.standing(order) == ("confirmed", 10, 2)
    with pytest.raises(NothingToPay):
        await till.payments.start(till.tenant_id, order.id)
    await till.later(minutes=2)
    await till.work()
    assert await till.standing(order) == ("confirmed", 10, 2)
    assert await till.tickets() == ["provider_silent"]

    till.provider.away = False
    await till.later(minutes=8)
    await till.work()

    assert await till.standing(order) == ("cancelled", 10, 0)
    told = await till.db.fetchval("SELECT body FROM domain_events WHERE name = 'order.cancelled'")
    assert '"actor": "Rina"' in told
    assert '"reason": "salah"' in told


async def test_after_two_hours_of_silence_the_order_is_cancelled_all_the_same(till: Till) -> None:
    order, _ = await till.started()
    till.provider.away = True
    await till.orders.cancel(till.tenant_id, order.id, actor="customer")

    while (await till.standing(order))[0] == "confirmed" and till.seconds < 5 * 3600:
        await till.later(minutes=10)
        await till.work()

    assert till.seconds / 60 == 120
    assert await till.standing(order) == ("cancelled", 10, 0)
