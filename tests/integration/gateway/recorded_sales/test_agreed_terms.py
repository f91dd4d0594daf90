"""A recorded sale has the prices, the time and the credit that staff agreed."""

import asyncio
from dataclasses import replace
from datetime import datetime, timedelta
from uuid import UUID

import pytest

from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.proposals.orders import differences, new_order
from commerce_agent.domain.entities.orders.errors import OrderNotOpen
from commerce_agent.domain.entities.proposals.content import ProposedLine
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.orders.deals import DealTerms
from commerce_agent.domain.value_objects.orders.shipping_rule import LocationNeeded
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from tests.support.gateway.console import text_of
from tests.support.gateway.corrections import charges, lines, rupiah
from tests.support.gateway.orders import HOME, SELLING
from tests.support.gateway.packing import ADDRESS
from tests.support.waiting import until

PARCEL = Delivery(method=DeliveryMethod.SHIPPING, address=ADDRESS)


def rp(amount):
    return Money(amount, "IDR")


@pytest.mark.quick
async def test_the_order_costs_what_was_agreed_and_names_the_differences(stall):
    sale = stall.sale(
        stall.dress(30, 90_000),
        stall.dress(1, 110_000, "KEBAYA-M"),
        ProposedLine(name="Bordir", quantity=1, agreed_price=rp(25_000), note="Sari"),
        delivery=PARCEL,
        deal=DealTerms(shipping_fee=rp(5_000), discount=rp(40_000)),
        stated_total=rp(2_700_000),
        payment_method=PaymentMethod.BANK_TRANSFER,
        deposit=rp(400_000),
    )

    order = await stall.place(sale)

    assert (order.total, order.deposit, order.expires_at) == (rp(2_800_000), 400_000, None)
    assert [(e.kind, e.said.amount, e.computed.amount) for e in differences(sale, order)] == [
        ("price", 90_000, 100_000),
        ("price", 110_000, 100_000),
        ("shipping_fee", 5_000, 12_000),
        ("total", 2_700_000, 2_800_000),
    ]


async def test_no_method_limit_or_deposit_rule_stands_in_the_way(http, stall, owner):
    await stall.must("PATCH", f"/products/{stall.dress().product_id}", {"deposit": {"percent": 50}})
    for method in (None, *PaymentMethod):
        order = await stall.place(stall.sale(payment_method=method))
        assert (order.total, order.deposit) == (rp(100_000), 0)
        assert order.number in await text_of(http, f"/console/orders/{order.id}", owner)


async def test_an_address_without_a_fee_needs_an_agreed_one(stall):
    rule = {"tiers": [{"kilometres": 3, "fee": 8_000}], "origin": HOME["location"]}
    await stall.must("PUT", "/selling", SELLING | {"shipping": rule})
    vague = replace(PARCEL, address="rumah biasa")
    with pytest.raises(LocationNeeded):
        await stall.recorded(delivery=vague)

    order = await stall.recorded(delivery=vague, deal=DealTerms(shipping_fee=rp(5_000)))

    assert charges(order) == {"shipping": 5_000}


async def test_a_card_asks_for_a_missing_fee_unless_its_total_has_none(http, stall, owner):
    await stall.must("PUT", "/selling", {})
    parcel = Delivery(method=DeliveryMethod.SHIPPING, address=ADDRESS)

    async def accept(**fields):
        card = await stall.propose(stall.sale(delivery=parcel, **fields))
        return await http.post(f"/console/proposals/{card}/accept", headers=owner)

    assert (await accept()).json()["code"] == "shipping_fee_needed"
    assert (await accept(stated_total=Money(100_000, "IDR"))).is_success
    [order] = (await stall.must("GET", "/orders"))["data"]
    assert order["total"]["amount"] == 100_000


async def test_a_free_extra_with_an_option_has_its_own_line(stall):
    await stall.offer_wrapping()
    boxed = (OptionRequest("kotak"),)

    order = await stall.recorded(stall.dress(10, options=boxed), stall.dress(1, 0, options=boxed))
    await stall.correct(order, {"line_id": order["lines"][0]["id"], "quantity": 11})

    assert lines(await stall.order(order)) == [("GAMIS-M", 11, 105_000), ("GAMIS-M", 1, 0)]


async def test_an_agreed_price_holds_in_a_correction_and_a_change(stall):
    order = await stall.recorded(stall.dress(2, 90_000), payment_method=PaymentMethod.QRIS)
    await stall.correct(order, stall.line("GAMIS-M", 3, becomes="GAMIS-L"))
    assert lines(await stall.order(order)) == [("GAMIS-L", 3, 90_000)]

    changed = await stall.recorded(stall.dress(4), replaces=UUID(order["id"]))

    assert (lines(changed), changed["payment_method"]) == ([("GAMIS-M", 4, 90_000)], "qris")
    assert changed["number"] == order["number"]
    assert await stall.news() == []


async def test_a_change_keeps_the_deposit_and_the_voucher(stall):
    await stall.must("POST", "/vouchers", {"code": "HEMAT", "amount_off": rupiah(25_000)})
    order = await stall.recorded(voucher_code="HEMAT", deposit=rp(30_000))
    await stall.pay(order, 30_000)

    changed = await stall.recorded(stall.dress(2), replaces=UUID(order["id"]))

    assert await stall.state(changed) == ("confirmed", 30_000, 145_000)


async def test_a_yes_to_a_recap_costs_the_recaps_total_after_prices_rose(stall):
    basket = await stall.recap()
    await stall.set_variant("GAMIS-M", price=rupiah(150_000))
    await stall.must("PUT", "/selling", SELLING | {"shipping": {"flat_fee": 20_000}})

    order = await stall.recorded(delivery=PARCEL, basket_id=UUID(basket["id"]))

    assert "unique_amount" in charges(order)
    assert (order["total"], charges(order)) == (basket["total"], charges(basket))


async def test_a_basket_that_was_placed_is_not_recorded_again(stall):
    basket = await stall.recap()
    shown = await stall.must("POST", f"/orders/{basket['id']}/show")
    await stall.must("POST", f"/orders/{basket['id']}/confirm", {"recap": shown["recap"]})

    with pytest.raises(OrderNotOpen):
        await stall.recorded(delivery=PARCEL, basket_id=UUID(basket["id"]))


@pytest.mark.parametrize("method", [None, PaymentMethod.COD])
async def test_a_sale_that_is_over_is_owed_and_not_packed(http, stall, owner, method):
    then = utc_now() - timedelta(days=3)
    delivery = replace(PARCEL, scheduled_for=then - timedelta(hours=2))

    order = await stall.recorded(
        agreed_at=then, delivery=delivery, is_handed_over=True, payment_method=method, notify=True
    )

    assert datetime.fromisoformat(order["confirmed_at"]) == then
    assert (order["stage"], await stall.stock("GAMIS-M")) == ("delivered_unpaid", [(49, 0)])
    assert order["number"] not in await text_of(http, "/console/packing", owner)
    assert "Rp112.000" in await text_of(http, f"/console/customers/{stall.customer}/balance", owner)
    assert await stall.news() == []

    await stall.record(order, 112_000, paid_at=then.isoformat())

    assert (await stall.order(order))["stage"] == "completed"
    assert await stall.figures("sales", "net_cash") == (112_000,)


async def test_credit_lets_the_goods_leave_and_has_its_day(stall):
    payday = utc_now() + timedelta(days=20)

    order = await stall.recorded(delivery=PARCEL, on_credit=True, pay_by=payday)

    assert datetime.fromisoformat(order["due_at"]) == payday
    assert "ship" in order["actions"]


@pytest.mark.parametrize(
    ("sku", "hours_ago", "status"),
    [("KEBAYA-M", 0, "draft"), ("GAMIS-M", 5, "draft"), ("GAMIS-M", 0, "cancelled")],
)
async def test_a_basket_that_is_another_purchase_stays(stall, sku, hours_ago, status):
    basket = await stall.recap()
    agreed_at = utc_now() - timedelta(hours=hours_ago)

    order = await stall.recorded(stall.dress(sku=sku), agreed_at=agreed_at, is_handed_over=True)

    assert order["customer_id"] == basket["customer_id"]
    assert (await stall.order(basket))["status"] == status


async def test_pricing_a_change_locks_its_basket_before_the_original(stall):
    original = await stall.place(stall.sale())
    basket_id = UUID((await stall.recap())["id"])
    change = stall.sale(replaces=original.id, basket_id=basket_id)
    new = new_order(change, stall.customer, actor="Ibu")

    async with stall.uow(stall.shop.id) as uow:
        await uow.orders.get(basket_id)
        quote = asyncio.create_task(StaffOrderService(stall.uow).quote(stall.shop.id, new))
        await until(lambda: stall.db.fetchval("SELECT count(*) FROM pg_locks WHERE NOT granted"))
        await uow.orders.get(original.id)

    assert (await quote).replaces == original.id
