"""Changing a placed order: it is corrected in place, and no stock or money is lost."""

from functools import partial

import pytest

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.application.services.orders.items import Shortfall
from commerce_agent.domain.entities.orders.errors import OrderNotChangeable, RecapOutdated
from shared.kernel.cart import Cart, CartItem
from tests.support.commerce.payments.shop import PRICE, changed


async def test_a_change_corrects_the_order_and_then_closes_its_link(payment_env):
    order, payment = await payment_env.started(6)
    payment_env.provider.say(payment.reference, TransactionState.PENDING)

    confirm = await changed(payment_env, order, 9)

    assert await payment_env.standing(order) == ("confirmed", 10, 6)
    corrected = await confirm()
    await payment_env.work()
    assert (corrected.id, corrected.number) == (order.id, order.number)
    assert corrected.total.amount == 9 * PRICE
    assert await payment_env.standing(order) == ("confirmed", 10, 9)
    is_payable = (await payment_env.payment(payment)).status.is_open
    assert not is_payable


async def test_the_old_consent_does_not_confirm_the_change(payment_env):
    order = await payment_env.confirmed()
    draft = await payment_env.orders.changes.start(payment_env.tenant_id, order.id)
    await payment_env.orders.show(payment_env.tenant_id, draft.id)

    with pytest.raises(RecapOutdated):
        await payment_env.orders.confirm(payment_env.tenant_id, draft.id, order.recap)

    assert await payment_env.standing(order) == ("confirmed", 10, 2)
    assert (await payment_env.orders.changes.start(payment_env.tenant_id, order.id)).id == draft.id


async def test_a_change_without_enough_stock_leaves_the_order(payment_env):
    order = await payment_env.confirmed()
    confirm = await changed(payment_env, order, 11)

    with pytest.raises(OutOfStock):
        await confirm()

    assert await payment_env.standing(order) == ("confirmed", 10, 2)


async def test_money_during_a_change_pays_the_original_and_voids_the_change(payment_env):
    order, payment = await payment_env.started()
    confirm = await changed(payment_env, order, 3)
    payment_env.provider.pay(payment.reference)
    await payment_env.checks.check(payment_env.tenant_id, payment.id)

    with pytest.raises(OrderNotChangeable):
        await confirm()

    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert (
        await payment_env.orders.open_draft(payment_env.tenant_id, payment_env.customer_id)
    ).lines == ()


async def test_a_cart_replaces_the_basket_within_the_stock(payment_env):
    sku = payment_env.product.variants[0].sku
    fill = partial(payment_env.orders.fill_basket, payment_env.tenant_id, payment_env.customer_id)
    await fill(Cart(items=(CartItem(name=payment_env.product.name, quantity=2),)))

    unknown = await fill(Cart(items=(CartItem(sku="GONE"),)))
    too_many = await fill(Cart(items=(CartItem(sku=sku, quantity=12),)))

    assert [each.quantity for each in unknown.order.lines] == [2]
    assert [(each.name, each.reason) for each in unknown.left_out] == [("GONE", Shortfall.UNKNOWN)]
    assert too_many.order.subtotal.amount == 10 * PRICE
    assert [each.reason for each in too_many.left_out] == [Shortfall.FEWER]
