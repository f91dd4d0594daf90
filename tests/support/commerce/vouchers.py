"""A shop with vouchers, over SQL."""

from commerce_agent.application.services.orders.adjustments import OrderAdjustmentService
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.domain.entities.voucher import VoucherTerms
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.orders.corrections import ItemChange
from commerce_agent.domain.value_objects.pricing import Discount
from shared.kernel.ids import new_id


async def a_voucher(payment_env, off=5_000, **limits):
    terms = VoucherTerms(discount=Discount(amount_off=off), **limits)
    return await VoucherService(payment_env.orders.uow).create(
        payment_env.tenant_id, "hemat", terms
    )


async def a_customer(payment_env):
    customer = new_id()
    await payment_env.db.execute(
        "INSERT INTO customers (tenant_id, id) VALUES ($1, $2)", payment_env.tenant_id, customer
    )
    return customer


async def a_basket(payment_env, customer=None, quantity=1):
    product = payment_env.product
    draft = await payment_env.orders.change_basket(
        payment_env.tenant_id,
        customer or payment_env.customer_id,
        [ItemChange(product_id=product.id, variant_id=product.variants[0].id, quantity=quantity)],
    )
    return await payment_env.orders.set_delivery(payment_env.tenant_id, draft.id, PICK_UP)


async def shown(payment_env, customer=None, quantity=1):
    draft = await a_basket(payment_env, customer, quantity)
    await OrderAdjustmentService(payment_env.orders.uow).apply_voucher(
        payment_env.tenant_id, draft.id, "Hemat"
    )
    return (await payment_env.orders.show(payment_env.tenant_id, draft.id)).order


async def confirm(payment_env, order):
    return await payment_env.orders.confirm(payment_env.tenant_id, order.id, order.recap)
