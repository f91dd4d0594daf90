"""Orders paid by transfer, QRIS, virtual account, cash or COD."""

import pytest

from commerce_agent.application.services.orders.cash_orders import CashOrderService
from commerce_agent.application.services.payments.proofs import PaymentProofService
from commerce_agent.domain.value_objects.delivery import PICK_UP, Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.orders.corrections import ItemChange
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.persistence.payments.proofs import SqlPaymentCheckQueries
from tests.support.commerce.payments.settings import offer_every_method, send_proof
from tests.support.commerce.payments.shop import service

HOME = Delivery(method=DeliveryMethod.SHIPPING, address="Jl. Melati 5, Bandung")


@pytest.fixture
async def shop(payment_env):
    await offer_every_method(payment_env.orders.uow, payment_env.tenant_id)
    payment_env.cash = CashOrderService(payment_env.orders.uow, service(payment_env))
    payment_env.proofs = PaymentProofService(payment_env.orders.uow, service(payment_env))
    payment_env.queries = SqlPaymentCheckQueries(payment_env.database)
    return payment_env


async def shown(shop, method, *, quantity=2, customer=None):
    draft = await shop.orders.change_basket(
        shop.tenant_id,
        customer or shop.customer_id,
        [
            ItemChange(
                product_id=shop.product.id,
                variant_id=shop.product.variants[0].id,
                quantity=quantity,
            )
        ],
    )
    await shop.orders.set_delivery(shop.tenant_id, draft.id, HOME if method == "cod" else PICK_UP)
    await shop.orders.set_payment_method(shop.tenant_id, draft.id, PaymentMethod(method))
    return await shop.orders.show(shop.tenant_id, draft.id)


async def placed(shop, method, **more):
    preview = await shown(shop, method, **more)
    return await shop.orders.confirm(shop.tenant_id, preview.order.id, preview.recap)


async def prove(shop, data=b"photo", **more):
    return await send_proof(shop.orders.uow, shop.tenant_id, shop.customer_id, data, **more)


async def passes(shop, **time):
    await shop.later(**time)
    await shop.work()


async def started(shop, method):
    order = await shop.payment_env.confirmed(method=method)
    return order, await shop.payment_env.payments.start(shop.payment_env.tenant_id, order.id)
