"""Reopening an order for which the shop has advanced a courier's money."""

from commerce_agent.application.services.payments.refunds import RefundRequest
from tests.support.bank.lines import record_transfer
from tests.support.commerce.payments.methods import placed
from tests.support.commerce.payments.methods import shop as shop
from tests.support.commerce.payments.shop import payment_env as payment_env
from tests.support.commerce.payments.shop import service


async def test_a_remittance_can_be_reversed_after_the_refund_that_it_repaid(shop):
    tenant = shop.tenant_id
    order = await placed(shop, "cod")
    await shop.orders.ship(tenant, order.id, tracking="JNE 88001122001")
    await shop.orders.deliver(tenant, order.id)
    await shop.payments.refund_order(tenant, order.id, RefundRequest(actor="Dewi"))
    async with shop.orders.uow(tenant) as uow:
        [advance] = await uow.payments.receipts_of(order.id)
    remittance = await record_transfer(shop, order, order.total)
    mistake = {"actor": "Dewi", "reason": "salah"}
    await service(shop).reverse_refund(tenant, advance.id, advance.payouts[0].id, **mistake)

    await service(shop).reverse(tenant, order.id, payment_id=remittance.id, **mistake)

    reopened = await shop.orders.get(tenant, order.id)
    assert (reopened.status, reopened.paid, reopened.advanced) == ("confirmed", 0, 0)
    assert reopened.courier_holds == order.total.amount
