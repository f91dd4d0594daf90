"""Refunds with their stock, over one or several receipts. The audit runs after every test."""

import pytest

from commerce_agent.application.services.payments.refunds import RefundRequest
from commerce_agent.domain.entities.payment import RefundInProgress
from commerce_agent.domain.value_objects.pricing import NothingToRestock, RefundItems
from tests.support.commerce.payments.shop import PRICE, record
from tests.support.commerce.payments.shop import payment_env as payment_env
from tests.support.commerce.payments.wired_shop import wire
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments


def refund(shop, order, units=0, **more):
    items = RefundItems(lines={order.lines[0].id: units}) if units else None
    request = RefundRequest(actor="Ani", items=items, **more)
    return shop.payments.refund_order(shop.tenant_id, order.id, request)


async def paid(shop, quantity=3):
    order = await shop.confirmed(quantity)
    await record(shop, order, quantity * PRICE)
    return order


@pytest.fixture
async def slow_provider(payment_env):
    """A shop with an order of three units that Xendit collected, and whose refunds take time."""
    async with wire(payment_env, FakeXenditPayments()) as wired:
        shop = wired.payment_env
        wired.fake.refunds_take_time = True
        order, payment = await shop.started(3)
        wired.fake.pay(payment.reference)
        await shop.payments.status(shop.tenant_id, order.id)

        async def end_refunds(*status):
            wired.fake.end_refunds(*status)
            await shop.later(minutes=6)
            await shop.work()

        yield shop, order, end_refunds


@pytest.mark.parametrize(("restock", "on_hand"), [(None, 9), (False, 7)])
async def test_units_that_never_left_are_restocked_once(payment_env, restock, on_hand):
    order = await paid(payment_env)

    await refund(payment_env, order, 2, restock=restock)
    assert await payment_env.standing(order) == ("paid", on_hand, 0)

    await refund(payment_env, order)
    assert await payment_env.standing(order) == ("refunded", on_hand + 1, 0)


async def test_spoilt_goods_stay_out_of_stock_after_a_full_refund(payment_env):
    order = await paid(payment_env)

    await refund(payment_env, order, restock=False)

    assert await payment_env.standing(order) == ("refunded", 7, 0)


async def test_shipped_units_are_restocked_only_on_request(payment_env):
    order = await paid(payment_env)
    await payment_env.orders.ship(payment_env.tenant_id, order.id)

    await refund(payment_env, order, 1)
    assert await payment_env.standing(order) == ("shipped", 7, 0)
    with pytest.raises(NothingToRestock):
        await refund(payment_env, order, amount=1_000, restock=True)

    await refund(payment_env, order, restock=True)
    assert await payment_env.standing(order) == ("refunded", 9, 0)


@pytest.mark.parametrize(("restock", "on_hand"), [(None, 9), (False, 7)])
async def test_a_provider_refund_moves_stock_when_it_completes(slow_provider, restock, on_hand):
    shop, order, end_refunds = slow_provider
    await refund(shop, order, 2, restock=restock)
    assert await shop.standing(order) == ("paid", 7, 0)
    with pytest.raises(RefundInProgress):
        await refund(shop, order, 1)

    await end_refunds()

    assert await shop.standing(order) == ("paid", on_hand, 0)


async def test_units_that_were_shipped_while_their_refund_waited_are_not_restocked(slow_provider):
    shop, order, end_refunds = slow_provider
    await refund(shop, order, 2)
    await shop.orders.ship(shop.tenant_id, order.id)

    await end_refunds()

    assert await shop.standing(order) == ("shipped", 7, 0)


async def test_a_refused_refund_of_items_that_is_sent_by_hand_is_still_for_them(slow_provider):
    shop, order, end_refunds = slow_provider
    await refund(shop, order, 2)
    await end_refunds("FAILED")
    assert await shop.standing(order) == ("paid", 7, 0)

    await refund(shop, order, amount=2 * PRICE, by_hand=True)

    assert await shop.standing(order) == ("paid", 9, 0)
