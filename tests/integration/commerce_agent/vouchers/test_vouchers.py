"""Voucher limits under races, expiry and late payments. The audit runs after every test."""

import asyncio
from dataclasses import replace

import pytest

from commerce_agent.application.services.orders.adjustments import (
    MAX_MISSES,
    OrderAdjustmentService,
    TooManyWrongCodes,
)
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.domain.entities.orders.errors import RecapOutdated
from commerce_agent.domain.entities.voucher import (
    VoucherAlreadyUsed,
    VoucherNotFound,
    VoucherUsedUp,
)
from commerce_agent.domain.services.customer_texts.orders import recap_text
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.pricing import Discount, RefundItems
from tests.support.commerce.payments.shop import PRICE
from tests.support.commerce.payments.shop import payment_env as payment_env
from tests.support.commerce.vouchers import a_basket, a_customer, a_voucher, confirm, shown
from tests.support.locks import until_blocked


async def expired_with_a_link(payment_env):
    order = await confirm(payment_env, await shown(payment_env))
    payment = await payment_env.payments.start(payment_env.tenant_id, order.id)
    await payment_env.later(minutes=61)
    await payment_env.work()
    return order, payment


async def pay(payment_env, payment):
    payment_env.provider.pay(payment.reference)
    await payment_env.notify(payment.reference)
    await payment_env.work()


async def copies_of(payment_env, order, count):
    """Give ``count`` new customers the same basket. Building each would take most of the test."""
    await payment_env.db.execute(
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
        payment_env.tenant_id,
        order.id,
    )
    return [row["id"] for row in await payment_env.db.fetch("SELECT id FROM orders")]


async def test_of_30_customers_who_race_for_ten_uses_ten_get_one(payment_env):
    await a_voucher(payment_env, max_uses=10)
    await payment_env.db.execute(
        "WITH more AS (UPDATE variants SET on_hand = on_hand + 20 RETURNING tenant_id, id)"
        " INSERT INTO stock_movements (tenant_id, id, variant_id, kind, on_hand, reserved)"
        " SELECT tenant_id, gen_random_uuid(), id, 'counted', 20, 0 FROM more"
    )
    baskets = await copies_of(payment_env, await shown(payment_env), 29)
    pool = asyncio.Semaphore(8)

    async def with_a_connection(step):
        async with pool:
            return await step

    previews = await asyncio.gather(
        *(
            with_a_connection(payment_env.orders.show(payment_env.tenant_id, each))
            for each in baskets
        )
    )
    results = await asyncio.gather(
        *(with_a_connection(confirm(payment_env, each.order)) for each in previews),
        return_exceptions=True,
    )

    assert sum(isinstance(each, VoucherUsedUp) for each in results) == 20
    placed = await payment_env.db.fetch("SELECT total FROM orders WHERE status = 'confirmed'")
    assert [row["total"] for row in placed] == [PRICE - 5_000] * 10
    assert (await payment_env.standing(previews[0].order))[2] == 10


async def test_a_use_is_not_counted_while_another_order_holds_the_vouchers_lock(payment_env):
    """Confirmations also queue for their order number, which a late payment does not."""
    voucher = await a_voucher(payment_env, max_uses=1)
    order = await shown(payment_env)

    async with payment_env.orders.uow(payment_env.tenant_id) as other:
        await other.vouchers.lock(voucher.id)
        waiting = asyncio.create_task(confirm(payment_env, order))
        await until_blocked(payment_env.db, waiting)
        assert not waiting.done()

    assert (await waiting).status == "confirmed"


async def test_cancelling_releases_the_customers_own_use(payment_env):
    await a_voucher(payment_env, max_uses_per_customer=1)
    first = await confirm(payment_env, await shown(payment_env))
    with pytest.raises(VoucherAlreadyUsed):
        await shown(payment_env)
    assert (await shown(payment_env, await a_customer(payment_env))).used_voucher

    await payment_env.orders.cancel(payment_env.tenant_id, first.id, actor="customer")

    assert (await confirm(payment_env, await shown(payment_env))).used_voucher


async def test_a_late_payment_takes_the_released_use_again_even_after_the_voucher_ended(
    payment_env,
):
    voucher = await a_voucher(payment_env, max_uses=1)
    order, payment = await expired_with_a_link(payment_env)
    other = await shown(payment_env, await a_customer(payment_env))

    vouchers = VoucherService(payment_env.orders.uow)
    await vouchers.change(
        payment_env.tenant_id, voucher.id, lambda terms: replace(terms, active=False)
    )
    await pay(payment_env, payment)
    await vouchers.change(
        payment_env.tenant_id, voucher.id, lambda terms: replace(terms, active=True)
    )

    assert await payment_env.standing(order) == ("paid", 9, 0)
    with pytest.raises(VoucherUsedUp):
        await confirm(payment_env, other)
    again = (await payment_env.orders.show(payment_env.tenant_id, other.id)).order
    assert again.total.amount == PRICE
    assert "Voucher HEMAT can no longer be used" in recap_text(again, (), "en")


async def test_a_late_payment_whose_use_is_taken_is_to_be_refunded(payment_env):
    await a_voucher(payment_env, max_uses=1)
    order, payment = await expired_with_a_link(payment_env)
    await confirm(payment_env, await shown(payment_env, await a_customer(payment_env)))
    manual = ManualPaymentService(
        payment_env.orders.uow, payment_env.checks, payment_env.payments.rng
    )

    with pytest.raises(VoucherUsedUp):
        await manual.record(
            payment_env.tenant_id,
            order.id,
            method=ManualMethod.CASH,
            amount=order.total,
            actor="Ani",
        )
    await pay(payment_env, payment)

    assert await payment_env.standing(order) == ("expired", 10, 1)
    assert await payment_env.money() == {"captured": 60_000, "unapplied": -60_000}
    assert await payment_env.tickets() == ["voucher_used_up"]

    await manual.apply(
        payment_env.tenant_id, payment.id, order.id, actor="Ani", honour_voucher=True
    )
    assert await payment_env.standing(order) == ("paid", 9, 1)
    assert await payment_env.db.fetchval("SELECT max_uses FROM vouchers") == 2


async def test_a_voucher_that_changed_since_the_recap_needs_a_new_one(payment_env):
    voucher = await a_voucher(payment_env)
    order = await shown(payment_env)
    await VoucherService(payment_env.orders.uow).change(
        payment_env.tenant_id,
        voucher.id,
        lambda terms: replace(terms, discount=Discount(amount_off=1)),
    )

    with pytest.raises(RecapOutdated):
        await confirm(payment_env, order)

    assert (
        await payment_env.orders.show(payment_env.tenant_id, order.id)
    ).order.total.amount == PRICE - 1


async def test_an_order_with_nothing_to_pay_is_paid_at_once(payment_env):
    await a_voucher(payment_env, off=100_000)

    order = await confirm(payment_env, await shown(payment_env))
    await payment_env.later(hours=2)
    await payment_env.work()

    assert await payment_env.standing(order) == ("paid", 9, 0)
    assert await payment_env.money() == {}


async def test_after_five_wrong_codes_even_the_right_one_waits_an_hour(payment_env):
    await a_voucher(payment_env)
    draft = await a_basket(payment_env)
    apply = OrderAdjustmentService(payment_env.orders.uow).apply_customer_code
    for guess in (0, *range(MAX_MISSES)):  # the same mistake twice counts once
        with pytest.raises(VoucherNotFound):
            await apply(payment_env.tenant_id, draft.id, f"HEMAT{guess}")

    with pytest.raises(TooManyWrongCodes):
        await apply(payment_env.tenant_id, draft.id, "HEMAT")
    await payment_env.later(minutes=61)

    assert (await apply(payment_env.tenant_id, draft.id, "HEMAT")).used_voucher


async def test_a_providers_refund_of_one_unit_is_booked_on_its_line(payment_env):
    await a_voucher(payment_env, off=10_000)
    order = await confirm(payment_env, await shown(payment_env, quantity=3))
    payment = await payment_env.payments.start(payment_env.tenant_id, order.id)
    await pay(payment_env, payment)

    items = RefundItems(lines={order.lines[0].id: 1})
    await payment_env.payments.refund(payment_env.tenant_id, payment.id, items=items, actor="Ani")

    [refund] = (await payment_env.orders.get(payment_env.tenant_id, order.id)).refunds.done
    [share] = refund.shares
    assert (share.item, share.quantity, share.amount, share.discount) == ("1", 1, 61_667, 3_333)
    assert (await payment_env.money())["refunded"] == -61_667


@pytest.mark.parametrize("has_expired", [False, True])
async def test_a_change_keeps_a_voucher_that_has_ended_while_its_order_stands(
    payment_env, has_expired
):
    orders = payment_env.orders
    tenant = payment_env.tenant_id
    voucher = await a_voucher(payment_env, max_uses=1)
    order = await confirm(payment_env, await shown(payment_env))
    await VoucherService(orders.uow).change(
        tenant, voucher.id, lambda terms: replace(terms, ends_at=order.confirmed_at)
    )
    draft = await orders.changes.start(tenant, order.id)
    if has_expired:
        await payment_env.later(minutes=61)
        await payment_env.work()

    changed = await confirm(payment_env, (await orders.show(tenant, draft.id)).order)

    assert changed.total.amount == order.total.amount + (5_000 if has_expired else 0)
