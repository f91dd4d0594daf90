"""Voucher limits under races, expiry and late payments. The audit runs after every test."""

import asyncio
from dataclasses import replace

import pytest

from commerce_agent.application.services.discounts.order_adjustments import (
    MAX_MISSES,
    OrderAdjustmentService,
    TooManyWrongCodes,
)
from commerce_agent.application.services.discounts.voucher_service import VoucherService
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.domain.entities.order import RecapOutdated
from commerce_agent.domain.entities.voucher import (
    VoucherAlreadyUsed,
    VoucherNotFound,
    VoucherTerms,
    VoucherUsedUp,
)
from commerce_agent.domain.services.customer_texts.orders import recap_text
from commerce_agent.domain.value_objects.adjustments import Discount
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.payment_method import ManualMethod
from commerce_agent.domain.value_objects.refunds import RefundItems
from shared.kernel.ids import new_id
from tests.integration.commerce_agent.payments.conftest import PRICE
from tests.integration.commerce_agent.payments.conftest import till as till


async def a_voucher(till, off=5_000, **limits):
    terms = VoucherTerms(discount=Discount(amount_off=off), **limits)
    return await VoucherService(till.orders.uow).create(till.tenant_id, "hemat", terms)


async def a_customer(till):
    customer = new_id()
    await till.db.execute(
        "INSERT INTO customers (tenant_id, id) VALUES ($1, $2)", till.tenant_id, customer
    )
    return customer


async def a_basket(till, customer=None, quantity=1):
    product = till.product
    draft = await till.orders.put_in_basket(
        till.tenant_id,
        customer or till.customer_id,
        product_id=product.id,
        variant_id=product.variants[0].id,
        quantity=quantity,
    )
    return await till.orders.set_delivery(till.tenant_id, draft.id, PICK_UP)


async def shown(till, customer=None, quantity=1):
    draft = await a_basket(till, customer, quantity)
    await OrderAdjustmentService(till.orders.uow).apply_voucher(till.tenant_id, draft.id, "Hemat")
    return (await till.orders.show(till.tenant_id, draft.id)).order


async def confirm(till, order):
    return await till.orders.confirm(till.tenant_id, order.id, order.recap)


async def expired_with_a_link(till):
    order = await confirm(till, await shown(till))
    payment = await till.payments.start(till.tenant_id, order.id)
    await till.later(minutes=61)
    await till.work()
    return order, payment


async def pay(till, payment):
    till.provider.pay(payment.reference)
    await till.notify(payment.reference)
    await till.work()


async def copies_of(till, order, count):
    """Give ``count`` new customers the same basket. Building each would take most of the test."""
    await till.db.execute(
        f"""
        WITH buyers AS (
            INSERT INTO customers (tenant_id, id)
            SELECT $1, gen_random_uuid() FROM generate_series(1, {count}) RETURNING id
        ), baskets AS (
            INSERT INTO orders (tenant_id, id, customer_id, currency, subtotal, charges, charged,
                                total, delivery, adjustments)
            SELECT tenant_id, b.id, b.id, currency, subtotal, charges, charged, total, delivery,
                   adjustments FROM orders o, buyers b WHERE o.id = $2 RETURNING id
        )
        INSERT INTO order_lines (tenant_id, order_id, variant_id, position, product_id, sku, name,
                                 unit_price, quantity)
        SELECT tenant_id, b.id, variant_id, position, product_id, sku, name, unit_price, quantity
        FROM order_lines, baskets b WHERE order_id = $2
        """,
        till.tenant_id,
        order.id,
    )
    return [row["id"] for row in await till.db.fetch("SELECT id FROM orders")]


async def test_of_200_customers_who_race_for_ten_uses_ten_get_one(till):
    await a_voucher(till, max_uses=10)
    await till.db.execute(
        "WITH more AS (UPDATE variants SET on_hand = on_hand + 190 RETURNING tenant_id, id)"
        " INSERT INTO stock_movements (tenant_id, id, variant_id, kind, on_hand, reserved)"
        " SELECT tenant_id, gen_random_uuid(), id, 'counted', 190, 0 FROM more"
    )
    baskets = await copies_of(till, await shown(till), 199)
    pool = asyncio.Semaphore(8)

    async def with_a_connection(step):
        async with pool:
            return await step

    previews = await asyncio.gather(
        *(with_a_connection(till.orders.show(till.tenant_id, each)) for each in baskets)
    )
    results = await asyncio.gather(
        *(with_a_connection(confirm(till, each.order)) for each in previews), return_exceptions=True
    )

    assert sum(isinstance(each, VoucherUsedUp) for each in results) == 190
    placed = await till.db.fetch("SELECT total FROM orders WHERE status = 'confirmed'")
    assert [row["total"] for row in placed] == [PRICE - 5_000] * 10
    assert (await till.standing(previews[0].order))[2] == 10


async def test_a_use_is_not_counted_while_another_order_holds_the_vouchers_lock(till):
    """Confirmations also queue for their order number, which a late payment does not."""
    voucher = await a_voucher(till, max_uses=1)
    order = await shown(till)

    async with till.orders.uow(till.tenant_id) as other:
        await other.vouchers.lock(voucher.id)
        waiting = asyncio.create_task(confirm(till, order))
        done, _ = await asyncio.wait([waiting], timeout=0.3)

    assert not done
    assert (await waiting).status == "confirmed"


async def test_cancelling_releases_the_customers_own_use(till):
    await a_voucher(till, max_uses_per_customer=1)
    first = await confirm(till, await shown(till))
    with pytest.raises(VoucherAlreadyUsed):
        await shown(till)
    assert (await shown(till, await a_customer(till))).used_voucher

    await till.orders.cancel(till.tenant_id, first.id, actor="customer")

    assert (await confirm(till, await shown(till))).used_voucher


async def test_a_late_payment_takes_the_released_use_again_even_after_the_voucher_ended(till):
    voucher = await a_voucher(till, max_uses=1)
    order, payment = await expired_with_a_link(till)
    other = await shown(till, await a_customer(till))

    vouchers = VoucherService(till.orders.uow)
    await vouchers.change(till.tenant_id, voucher.id, lambda terms: replace(terms, active=False))
    await pay(till, payment)
    await vouchers.change(till.tenant_id, voucher.id, lambda terms: replace(terms, active=True))

    assert await till.standing(order) == ("paid", 9, 0)
    with pytest.raises(VoucherUsedUp):
        await confirm(till, other)
    again = (await till.orders.show(till.tenant_id, other.id)).order
    assert again.total.amount == PRICE
    assert "Voucher HEMAT can no longer be used" in recap_text(again, (), "en")


async def test_a_late_payment_whose_use_is_taken_is_to_be_refunded(till):
    await a_voucher(till, max_uses=1)
    order, payment = await expired_with_a_link(till)
    await confirm(till, await shown(till, await a_customer(till)))
    manual = ManualPaymentService(till.orders.uow, till.checks, till.payments.rng)

    with pytest.raises(VoucherUsedUp):
        await manual.record(
            till.tenant_id, order.id, method=ManualMethod.CASH, amount=order.total, actor="Ani"
        )
    await pay(till, payment)

    assert await till.standing(order) == ("expired", 10, 1)
    assert await till.money() == {"captured": 60_000, "unapplied": -60_000}
    assert await till.tickets() == ["voucher_used_up"]


async def test_a_voucher_that_changed_since_the_recap_needs_a_new_one(till):
    voucher = await a_voucher(till)
    order = await shown(till)
    await VoucherService(till.orders.uow).change(
        till.tenant_id, voucher.id, lambda terms: replace(terms, discount=Discount(amount_off=1))
    )

    with pytest.raises(RecapOutdated):
        await confirm(till, order)

    assert (await till.orders.show(till.tenant_id, order.id)).order.total.amount == PRICE - 1


async def test_an_order_with_nothing_to_pay_is_paid_at_once(till):
    await a_voucher(till, off=100_000)

    order = await confirm(till, await shown(till))
    await till.later(hours=2)
    await till.work()

    assert await till.standing(order) == ("paid", 9, 0)
    assert await till.money() == {}


async def test_after_five_wrong_codes_even_the_right_one_waits_an_hour(till):
    await a_voucher(till)
    draft = await a_basket(till)
    apply = OrderAdjustmentService(till.orders.uow).apply_customer_code
    for guess in (0, *range(MAX_MISSES)):  # the same mistake twice counts once
        with pytest.raises(VoucherNotFound):
            await apply(till.tenant_id, draft.id, f"HEMAT{guess}")

    with pytest.raises(TooManyWrongCodes):
        await apply(till.tenant_id, draft.id, "HEMAT")
    await till.later(minutes=61)

    assert (await apply(till.tenant_id, draft.id, "HEMAT")).used_voucher


async def test_a_providers_refund_of_one_unit_is_booked_on_its_line(till):
    await a_voucher(till, off=10_000)
    order = await confirm(till, await shown(till, quantity=3))
    payment = await till.payments.start(till.tenant_id, order.id)
    await pay(till, payment)

    items = RefundItems(lines={order.lines[0].id: 1})
    await till.payments.refund(till.tenant_id, payment.id, items=items, actor="Ani")

    [refund] = (await till.orders.get(till.tenant_id, order.id)).refunds.done
    [share] = refund.shares
    assert (share.item, share.quantity, share.amount, share.discount) == ("1", 1, 61_667, 3_333)
    assert (await till.money())["refunded"] == -61_667
