"""Checkouts and payments that are simultaneous, late, repeated or of the wrong amount."""

import asyncio
import random
from collections import Counter
from collections.abc import Iterator
from datetime import datetime
from functools import partial

import pytest

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import IllegalOrderTransition
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.errors import DomainError
from shared.kernel.money import Money
from tests.support.commerce.payments.shop import PRICE, PaymentEnv
from tests.support.commerce.payments.shop import payment_env as payment_env

_AT_ONCE = 8
"""As many as there are connections: who waits for one is not in the race."""


async def test_47_two_checkouts_of_one_basket_hold_its_goods_once(payment_env: PaymentEnv) -> None:
    draft = await payment_env.orders.open_draft(payment_env.tenant_id, payment_env.customer_id)
    [variant] = payment_env.product.variants
    await payment_env.orders.add_item(
        payment_env.tenant_id,
        draft.id,
        product_id=payment_env.product.id,
        variant_id=variant.id,
        quantity=4,
    )
    await payment_env.orders.set_delivery(payment_env.tenant_id, draft.id, PICK_UP)
    recap = (await payment_env.orders.show(payment_env.tenant_id, draft.id)).recap

    outcomes = await asyncio.gather(
        *(payment_env.orders.confirm(payment_env.tenant_id, draft.id, recap) for _ in range(4)),
        return_exceptions=True,
    )

    assert Counter(map(type, outcomes)) == {Order: 1, IllegalOrderTransition: 3}
    assert await payment_env.standing(draft) == ("confirmed", 10, 4)


@pytest.mark.whole
async def test_47_of_a_thousand_buyers_for_a_hundred_units_a_hundred_hold(
    payment_env: PaymentEnv,
) -> None:
    """Each buys two things, in whatever order they came to mind: nobody waits in a circle."""
    drafts = await _a_thousand_baskets(payment_env)
    waiting = iter(drafts)
    outcomes = Counter[str]()

    async def buy(queue: Iterator[Order]) -> None:
        for draft in queue:
            assert draft.shown is not None
            try:
                await payment_env.orders.confirm(payment_env.tenant_id, draft.id, draft.shown)
                outcomes["held"] += 1
            except DomainError as error:
                outcomes[error.code] += 1

    await asyncio.gather(*(buy(waiting) for _ in range(_AT_ONCE)))

    assert outcomes == {"held": 100, "out_of_stock": 900}
    held = await payment_env.db.fetch("SELECT sku, reserved FROM variants WHERE sku LIKE 'FLASH-%'")
    assert {row["sku"]: row["reserved"] for row in held} == {"FLASH-1": 100, "FLASH-2": 100}


async def test_48_late_double_and_wrong_payments_pay_one_order_once(
    payment_env: PaymentEnv,
) -> None:
    order, first = await payment_env.started()
    total = Money(2 * PRICE, "IDR")
    payment_env.provider.pay(first.reference, Money(1, "IDR"))
    await payment_env.notify(
        first.reference, gross_amount="130000.00", transaction_status="settlement"
    )
    await payment_env.work()
    second = await payment_env.payments.start(payment_env.tenant_id, order.id)
    await payment_env.later(minutes=61)
    await payment_env.work()
    assert await payment_env.standing(order) == ("expired", 10, 0)

    payment_env.provider.pay(second.reference, total)
    for _ in range(3):
        await payment_env.notify(second.reference)
        await payment_env.work()
    payment_env.provider.pay(first.reference, total, provider_id="trx-2")
    await payment_env.notify(first.reference)
    await payment_env.work()

    assert await payment_env.standing(order) == ("paid", 8, 0)
    assert await payment_env.money() == {
        "captured": 2 * total.amount + 1,
        "allocated": -total.amount,
        "unapplied": -total.amount - 1,
    }
    assert await payment_env.tickets() == ["underpaid", "paid_twice"]


async def _a_thousand_baskets(payment_env: PaymentEnv) -> list[Order]:
    """Each customer has been shown theirs; there are a hundred of either thing."""
    dice = random.Random(1)
    now = await payment_env.db.fetchval("SELECT platform_now()")
    assert isinstance(now, datetime)
    things = [
        VariantDraft(sku=f"FLASH-{n}", name=f"{n}", price=Money(PRICE, "IDR"), on_hand=100)
        for n in (1, 2)
    ]
    product = await ProductService(partial(SqlUnitOfWork, payment_env.database), utc_now).create(
        payment_env.tenant_id, ProductDraft(name="Kopi Kilat", variants=things)
    )
    customers = await payment_env.db.fetch(
        "INSERT INTO customers (tenant_id, id, name) SELECT $1, gen_random_uuid(), 'Budi ' || n"
        " FROM generate_series(1, 1000) AS n RETURNING id",
        payment_env.tenant_id,
    )
    drafts = []
    async with SqlUnitOfWork(payment_env.database, payment_env.tenant_id) as uow:
        for row in customers:
            draft = Order.start(
                tenant_id=payment_env.tenant_id,
                customer_id=CustomerId(row["id"]),
                currency="IDR",
                at=now,
            )
            for variant in dice.sample(product.variants, 2):
                draft.add(product, variant.id, 1, max_quantity=9, at=now)
            draft.set_delivery(PICK_UP)
            draft.show(ShippingRule(), at=now)
            uow.orders.add(draft)
            drafts.append(draft)
        await uow.commit()
    return drafts
