"""Exchanges: the reservation, the credit and the replacement."""

import pytest

from commerce_agent.application.ports.catalogue import OutOfStock
from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.application.services.orders.corrections import Correction, CorrectionService
from commerce_agent.application.services.payments.manual_payments import CannotApply
from commerce_agent.application.services.payments.refunds import RefundRequest
from commerce_agent.domain.entities.order_return import (
    IllegalReturnTransition,
    NotReturnable,
    ReturnAmounts,
)
from commerce_agent.domain.entities.orders.errors import OrderNotChangeable
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import (
    BadRefundItems,
    Discount,
    Percent,
    RefundItems,
    StaffDiscount,
    TaxRule,
)
from shared.kernel.clock import utc_now
from tests.support.commerce.payments.receipts import at_once, fresh, transfer, unsolved
from tests.support.commerce.payments.shop import reverse
from tests.support.commerce.returns import SHIPPING


@pytest.mark.quick
async def test_a_size_swap_costs_nothing_and_moves_each_unit_once(boutique, shop):
    order = await boutique.shipped({"M": 2})
    asked = await boutique.request(order, boutique.item("M", "L"))
    assert await boutique.stock("L") == (5, 0)

    approved = await boutique.do("approve", asked)
    assert approved.amounts == ReturnAmounts(credit=189_000, price=189_000)
    assert await boutique.stock("L") == (5, 1)
    await boutique.do("receive", asked)
    outcomes = await at_once(boutique.do("replace", asked), boutique.do("replace", asked))

    [done] = [each for each in outcomes if not isinstance(each, IllegalReturnTransition)]
    replacement = await shop.orders.get(shop.tenant_id, done.replacement_id)
    assert (replacement.status, replacement.paid) == ("paid", 189_000)
    assert (await fresh(shop, order)).paid == 189_000 + SHIPPING
    assert (await boutique.stock("M"), await boutique.stock("L")) == ((4, 0), (4, 0))
    assert await shop.spent() == (1, order.total.amount)
    assert await unsolved(shop) == []


async def test_a_swap_keeps_the_discount_and_the_tax_to_the_rupiah(boutique, shop):
    async with shop.orders.uow(shop.tenant_id) as uow:
        rule = TaxRule(rate=Percent(1100), service_rate=Percent(333), included=True)
        (await uow.tenants.get(shop.tenant_id)).set_tax(rule, at=utc_now())
        await uow.commit()
    off = StaffDiscount(discount=Discount(amount_off=33_337), reason="promo", actor="Dewi")
    order = await boutique.shipped({"S": 1, "M": 3, "KAOS": 1}, discount=off)

    after, replacement = await boutique.exchanged(
        order, boutique.item("S", "L"), boutique.item("M", "L")
    )

    assert [(each.sku, each.quantity) for each in replacement.lines] == [("L", 2)]
    assert replacement.total.amount == replacement.paid == order.total.amount - after.paid
    assert await unsolved(shop) == []


async def test_a_dearer_replacement_waits_for_the_rest_and_does_not_expire(boutique, shop):
    order = await boutique.shipped({"M": 1}, payment_method=PaymentMethod.BANK_TRANSFER)
    _, replacement = await boutique.exchanged(order, boutique.item("M", "XXL"), shipping_fee=9_000)
    await shop.later(days=2)
    await shop.work()

    assert (await fresh(shop, replacement)).amount_due.amount == 19_000
    assert await boutique.stock("XXL") == (5, 1)
    with pytest.raises(OrderNotChangeable):
        await shop.orders.changes.start(shop.tenant_id, replacement.id)
    await transfer(shop, replacement, 19_000)
    assert await boutique.stock("XXL") == (4, 0)


async def test_the_credit_of_a_cancelled_replacement_stays_the_customers(boutique, shop):
    order = await boutique.shipped({"M": 1}, payment_method=PaymentMethod.BANK_TRANSFER)
    _, replacement = await boutique.exchanged(order, boutique.item("M", "XXL"))

    await shop.orders.cancel(shop.tenant_id, replacement.id, actor="Dewi")

    assert (await shop.money())["unapplied"] == -189_000
    assert await unsolved(shop) == ["unapplied"]
    assert await boutique.stock("XXL") == (5, 0)


async def test_a_cheaper_replacement_leaves_money_with_a_ticket(boutique, shop):
    order = await boutique.shipped({"M": 1})
    _, replacement = await boutique.exchanged(order, boutique.item("M", "KAOS"))

    assert (replacement.status, replacement.paid) == ("paid", 55_000)
    assert (await shop.money())["unapplied"] == -134_000
    assert await unsolved(shop) == ["unapplied"]


async def test_only_the_replacement_of_an_exchanged_unit_can_be_refunded(boutique, shop):
    off = StaffDiscount(discount=Discount(amount_off=39_000), reason="promo", actor="Dewi")
    order = await boutique.shipped({"M": 1}, discount=off)
    _, replacement = await boutique.exchanged(order, boutique.item("M", "L"))
    again = RefundRequest(actor="Dewi", items=RefundItems(lines={order.lines[0].id: 1}))

    with pytest.raises(BadRefundItems):
        await shop.payments.refund_order(shop.tenant_id, order.id, again)
    with pytest.raises(NotReturnable):
        await boutique.request(order, boutique.item("M"))
    await shop.orders.ship(shop.tenant_id, replacement.id)
    await boutique.do("refund", await boutique.received(replacement, boutique.item("L")))

    assert (await shop.money())["refunded"] == -150_000
    assert (await boutique.stock("M"), await boutique.stock("L")) == ((5, 0), (5, 0))


async def test_a_reversed_payment_makes_the_replacement_unpaid_too(boutique, shop):
    order = await boutique.shipped({"M": 1})
    _, replacement = await boutique.exchanged(order, boutique.item("M", "L"))

    await reverse(shop, order)

    dues = [(await fresh(shop, each)).amount_due.amount for each in (order, replacement)]
    assert dues == [SHIPPING, 189_000]


async def test_disputed_money_pays_no_replacement(boutique, shop):
    order = await boutique.placed({"M": 1})
    payment = await shop.payments.start(shop.tenant_id, order.id)

    async def provider_says(state):
        shop.provider.say(payment.reference, state)
        await shop.notify(payment.reference)
        await shop.work()

    await provider_says(TransactionState.PAID)
    await shop.orders.ship(shop.tenant_id, order.id)
    received = await boutique.received(order, boutique.item("M", "L"))
    await provider_says(TransactionState.DISPUTED)

    with pytest.raises(CannotApply):
        await boutique.do("replace", received)
    await provider_says(TransactionState.PAID)
    assert (await boutique.do("replace", received)).replacement_id


@pytest.mark.parametrize(("sku", "due", "unapplied"), [("XXL", 10_000, 0), ("KAOS", 0, 134_000)])
async def test_a_replacement_can_be_corrected(boutique, shop, sku, due, unapplied):
    order = await boutique.shipped({"M": 1})
    _, replacement = await boutique.exchanged(order, boutique.item("M", "L"))
    product_id, variant_id = boutique.ids[sku]
    swap = ItemChange(line_id=replacement.lines[0].id, product_id=product_id, variant_id=variant_id)
    wanted = Correction(request=CorrectionRequest(items=(swap,)), actor="Dewi")

    corrections = CorrectionService(shop.orders.uow, shipping=None)
    corrected = await corrections.correct(shop.tenant_id, replacement.id, wanted)

    assert (corrected.order.amount_due.amount, corrected.surplus.amount) == (due, unapplied)
    assert await boutique.stock("L") == (5, 0)


async def test_two_exchanges_cannot_both_take_the_last_units(boutique):
    order = await boutique.shipped({"S": 3, "M": 3})
    asked = [await boutique.request(order, boutique.item(sku, "L", 3)) for sku in "SM"]

    outcomes = await at_once(*(boutique.do("approve", each) for each in asked))

    [lost] = [e for e, got in zip(asked, outcomes, strict=True) if isinstance(got, OutOfStock)]
    assert await boutique.stock("L") == (5, 3)
    refund_instead = {lost.lines[0].line_id: None}
    approved = await boutique.do("approve", lost, wanted=refund_instead)
    assert approved.amounts == ReturnAmounts(credit=567_000)


@pytest.mark.parametrize("steps", [["cancel"], ["receive", "refund"]])
async def test_an_exchange_that_ends_without_a_replacement_releases_its_stock(boutique, steps):
    asked = await boutique.request(await boutique.shipped({"M": 1}), boutique.item("M", "L"))

    for step in ("approve", *steps):
        await boutique.do(step, asked)

    assert await boutique.stock("L") == (5, 0)


async def test_a_cod_parcel_is_exchanged_once_the_courier_has_paid(boutique, shop):
    order = await boutique.placed({"M": 1}, payment_method=PaymentMethod.COD)
    await shop.orders.ship(shop.tenant_id, order.id)
    received = await boutique.received(order, boutique.item("M", "L"))
    assert received.amounts == ReturnAmounts(credit=189_000, price=189_000)

    await transfer(shop, order, order.total.amount)
    done = await boutique.do("replace", received)

    replacement = await shop.orders.get(shop.tenant_id, done.replacement_id)
    assert (replacement.status, replacement.payment_method) == ("paid", None)
