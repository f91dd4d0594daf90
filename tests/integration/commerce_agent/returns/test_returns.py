"""Returns for a refund, and the limits on what can come back."""

import pytest

from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.application.services.payments.refunds import RefundRequest
from commerce_agent.domain.entities.order_return import (
    BadReturn,
    IllegalReturnTransition,
    NotReturnable,
    ReturnUnderWay,
)
from commerce_agent.domain.entities.orders.errors import OrderNotFound
from commerce_agent.domain.services.payments.near_amounts import round_order
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import RefundItems, StaffShippingFee
from commerce_agent.domain.value_objects.return_policy import ReturnPolicy
from shared.kernel.ids import new_id
from tests.support.commerce.payments.receipts import at_once, fresh, transfer, unsolved


async def paid_by_link(boutique, shop, units):
    order = await boutique.placed(units)
    link = await shop.payments.start(shop.tenant_id, order.id)
    shop.provider.pay(link.reference)
    await shop.checks.check(shop.tenant_id, link.id)
    return await shop.orders.ship(shop.tenant_id, order.id)


@pytest.mark.quick
async def test_a_return_restocks_what_can_be_sold_and_refunds_at_the_provider(boutique, shop):
    order = await paid_by_link(boutique, shop, {"M": 3})
    asked = await boutique.request(order, boutique.item("M", quantity=2))
    await boutique.do("approve", asked)
    await boutique.do("receive", asked, written_off={order.lines[0].id: 1})
    with pytest.raises(IllegalReturnTransition):
        await boutique.do("refuse", asked)

    await boutique.do("refund", asked)
    assert await boutique.returns.returnable(shop.tenant_id, order.id) == {order.lines[0].id: 1}
    await shop.work()

    assert (await shop.money())["refunded"] == -378_000
    assert await boutique.stock("M") == (3, 0)
    assert await boutique.returns.returnable(shop.tenant_id, order.id) == {order.lines[0].id: 1}
    assert await unsolved(shop) == []


async def test_an_exchange_just_ends_if_the_provider_refunded_everything(boutique, shop):
    order = await paid_by_link(boutique, shop, {"M": 1})
    received = await boutique.received(order, boutique.item("M", "L"))
    [link] = await shop.db.fetch("SELECT id, reference FROM payments")
    shop.provider.say(link["reference"], TransactionState.REFUNDED)
    await shop.checks.check(shop.tenant_id, link["id"])

    with pytest.raises(BadReturn):
        await boutique.do("replace", received)
    done = await boutique.do("refund", received)

    assert done.amounts.credit == 0
    assert (await shop.money())["refunded"] == -order.total.amount
    assert (await boutique.stock("M"), await boutique.stock("L")) == ((5, 0), (5, 0))


async def test_only_shipped_units_of_ones_own_order_come_back_and_only_once(boutique, shop):
    order = await boutique.placed({"M": 1})
    item = boutique.item("M")
    await transfer(shop, order, order.total.amount)
    with pytest.raises(NotReturnable):
        await boutique.request(order, item)
    await shop.orders.ship(shop.tenant_id, order.id)
    with pytest.raises(OrderNotFound):
        await boutique.request(order, item, customer_id=new_id())
    for items in ([], [item, item], [boutique.item("M", quantity=0)]):
        with pytest.raises(BadReturn):
            await boutique.request(order, *items)

    outcomes = await at_once(boutique.request(order, item), boutique.request(order, item))

    [asked] = [each for each in outcomes if not isinstance(each, NotReturnable)]
    assert (await boutique.request(order, item, return_id=asked.id)).id == asked.id
    assert len(await unsolved(shop)) == 1
    await boutique.do("refuse", asked)
    assert await unsolved(shop) == []
    assert (await boutique.request(order, item)).id != asked.id


async def test_the_units_of_an_open_return_are_not_refunded_beside_it(boutique, shop):
    order = await boutique.shipped({"M": 2})
    await boutique.received(order, boutique.item("M"))

    def refund(units):
        items = units and RefundItems(lines={order.lines[0].id: units})
        request = RefundRequest(actor="Dewi", items=items, restock=True)
        return shop.payments.refund_order(shop.tenant_id, order.id, request)

    for units in (2, None):
        with pytest.raises(ReturnUnderWay):
            await refund(units)
    await refund(1)
    assert await boutique.stock("M") == (5, 0)


async def test_a_cod_parcel_with_an_open_return_is_not_restocked_as_a_whole(boutique, shop):
    order = await boutique.placed({"M": 1}, payment_method=PaymentMethod.COD)
    await shop.orders.ship(shop.tenant_id, order.id)
    await boutique.request(order, boutique.item("M"))

    with pytest.raises(ReturnUnderWay):
        await shop.cash.take_back(shop.tenant_id, order.id, actor="Dewi")

    assert (await fresh(shop, order)).fulfilment_status == "shipped"


async def test_a_request_after_the_policys_days_is_marked_and_still_taken(boutique, shop):
    await boutique.returns.save_policy(shop.tenant_id, ReturnPolicy(text="Tukar 3 hari", days=3))
    order = await boutique.shipped({"M": 2})
    await shop.later(days=5)
    late = await boutique.request(order, boutique.item("M"))
    await shop.orders.deliver(shop.tenant_id, order.id)

    in_time = await boutique.request(order, boutique.item("M"))

    assert (late.is_late, in_time.is_late) == (True, False)


async def test_what_she_paid_for_rounding_up_comes_back_with_the_last_goods(boutique, shop):
    order = await boutique.placed(
        {"M": 2}, shipping_fee=StaffShippingFee(amount=0, reason="Gratis", actor="Dewi")
    )
    async with shop.orders.uow(shop.tenant_id) as uow:
        round_order(await uow.orders.get(order.id), 155)
        await uow.commit()
    await transfer(shop, await fresh(shop, order), order.total.amount + 155)
    order = await shop.orders.ship(shop.tenant_id, order.id)

    refunded = []
    for _ in range(2):
        received = await boutique.received(order, boutique.item("M"))
        quoted = await boutique.returns.quote(shop.tenant_id, received.id)
        refunded.append((await boutique.do("refund", received, by_hand=True)).amounts.credit)
        assert received.amounts.credit == quoted.credit == refunded[-1]

    assert refunded == [189_000, 189_155]
    assert (await fresh(shop, order)).status is OrderStatus.REFUNDED
