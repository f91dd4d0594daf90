"""A recorded sale is no packing work. Once its day has passed, one tap closes it."""

import asyncio
from datetime import timedelta
from uuid import UUID

import pytest
from sqlalchemy import select

from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.domain.value_objects.delivery import PICK_UP, Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.orders.sale_kind import SaleKind
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.persistence.orders.sale_kinds import of_kind
from commerce_agent.infrastructure.persistence.orders.tables import orders
from shared.kernel.clock import utc_now
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import ADDRESS
from tests.support.gateway.work import lines_of

PAGE = "/console/proposals"
LISTED = "Sales to mark as handed over"
DAY = timedelta(days=1)


def pick_up(at):
    return Delivery(method=DeliveryMethod.PICK_UP, scheduled_for=at)


async def past_sale(stall, **fields):
    now = utc_now()
    return await stall.recorded(
        **{"agreed_at": now - 4 * DAY, "delivery": pick_up(now - 2 * DAY)} | fields
    )


async def stages(stall, *sales):
    return [(await stall.order(sale))["fulfilment_status"] for sale in sales]


async def test_a_free_sale_gets_no_receipt(stall, owner):
    gift = await stall.recorded(
        stall.dress(price=0),
        notify=True,
        agreed_at=utc_now() - 4 * DAY,
        delivery=pick_up(utc_now() - 2 * DAY),
    )

    await stall.tap_list(owner, await stall.evening_form(owner))

    assert await stages(stall, gift) == ["delivered"]
    assert await stall.news() == []


@pytest.mark.quick
async def test_one_tap_closes_paid_and_unpaid_sales_without_a_message(http, stall, owner):
    await stall.must("PUT", "/follow-up-rules/order_rating", {"enabled": True, "delay_minutes": 60})
    parcel = Delivery(method=DeliveryMethod.SHIPPING, address=ADDRESS)
    sales = [
        await stall.pay(await past_sale(stall, notify=True)),
        await past_sale(stall, notify=True, pay_by=utc_now() - DAY),
        await past_sale(stall, payment_method=PaymentMethod.CASH),
        await past_sale(stall, payment_method=PaymentMethod.COD, delivery=parcel),
        await past_sale(stall, on_credit=True),
    ]
    await stall.news()
    home = await text_of(http, "/console/home", owner)
    assert lines_of(home)[LISTED] == 5
    assert "overdue" not in home
    assert "Overdue" not in await text_of(http, "/console/orders?tab=to_send", owner)
    assert "Nothing to record" not in await text_of(http, PAGE, owner)
    form = await stall.evening_form(owner)

    await asyncio.gather(stall.tap_list(owner, form), stall.tap_list(owner, form))

    assert await stall.tap_list(owner, form) == "Nothing was changed."
    assert await stages(stall, *sales) == ["delivered"] * 5
    assert await stall.stock("GAMIS-M") == [(45, 0)]
    query = "SELECT count(*) FROM orders WHERE tenant_id = $1 AND is_on_credit"
    assert await stall.db.fetchval(query, stall.shop.id) == 4
    assert await stall.news() == []
    assert not await stall.db.fetch("SELECT FROM follow_ups WHERE tenant_id = $1", stall.shop.id)
    assert not (await stall.order(sales[0]))["is_silent"]
    page = await text_of(http, PAGE, owner)
    assert ("Do the customers have these?" in page, "Just recorded" in page) == (False, True)
    # Only the day that she named has passed.
    assert lines_of(await text_of(http, "/console/home", owner))["Overdue payments"] == 1


async def test_an_agreed_day_to_pay_stays_although_it_is_the_deliverys(stall, owner):
    day = await stall.move_to_hour(20) + DAY
    sale = await stall.recorded(delivery=pick_up(day), pay_by=day)
    await stall.pay(sale, 40_000)
    await stall.reads_hand_over(sale)

    await stall.tap_list(owner)

    assert await stages(stall, sale) == ["delivered"]
    assert await stall.db.fetchval("SELECT due_at FROM orders WHERE id = $1", sale["id"]) == day


async def test_the_rest_of_a_deposit_is_not_late_because_the_goods_have_left(http, stall, owner):
    now = await stall.move_to_hour(20)
    sale = await stall.recorded(delivery=pick_up(now + DAY))
    await stall.pay(sale, 40_000)
    await stall.reads_hand_over(sale)

    await stall.tap_list(owner)

    query = "SELECT due_at FROM orders WHERE id = $1"
    assert await stall.db.fetchval(query, sale["id"]) > now + 6 * DAY
    assert await stall.state(sale) == ("confirmed", 40_000, 60_000)


@pytest.mark.parametrize(("hour", "listed"), [(14, []), (19, ["noon", "day", "morning"])])
async def test_todays_sales_are_listed_from_the_evening(http, stall, owner, hour, listed):
    now = await stall.move_to_hour(hour)
    morning = now.replace(hour=9)
    times = {
        "morning": None,
        "noon": now.replace(hour=12),
        "day": now.replace(hour=23, minute=59, second=0, microsecond=0),
        "night": now.replace(hour=22),
        "tomorrow": now + DAY,
    }
    ids = {
        name: (await stall.recorded(agreed_at=morning, delivery=pick_up(at)))["id"]
        for name, at in times.items()
    }
    await stall.recorded(agreed_at=now)

    assert set((await stall.evening_form(owner))["ticked"]) == {ids[name] for name in listed}
    home = lines_of(await text_of(http, "/console/home", owner))
    assert home["Recorded sales for today"] == 5 - len(listed)
    today = await text_of(http, "/console/orders?recorded_today=true", owner)
    assert (ids["night"] in today, ids["tomorrow"] in today) == (True, False)


async def test_a_sale_that_she_packs_is_packing_work(http, stall, owner):
    sale = await stall.pay(await past_sale(stall))
    assert sale["number"] in await text_of(http, "/console/packing?group=pick_up", owner)

    await stall.must("POST", f"/orders/{sale['id']}/prepare", {})

    home = await text_of(http, "/console/home", owner)
    assert lines_of(home) == {"Orders for pick-up": 1}
    assert "1 overdue" in home

    await stall.reads_hand_over(sale)
    assert "overdue" not in await text_of(http, "/console/home", owner)
    await stall.tap_list(owner)
    assert await stages(stall, sale) == ["delivered"]


async def test_an_unticked_sale_waits_for_her_own_tick(stall, owner):
    gone = await past_sale(stall)
    kept = await past_sale(stall)
    stale = await stall.evening_form(owner)

    said = await stall.tap_list(owner, stale | {"ticked": [gone["id"]]})

    assert said == "Handed over: 1. Still with you: 1."
    await stall.reads_hand_over(kept, at=utc_now() - DAY)
    assert await stall.evening_form(owner) == {"listed": [], "ticked": []}
    await stall.tap_list(owner, stale)
    assert await stages(stall, gone, kept) == ["delivered", "unfulfilled"]

    await stall.tap_list(owner, {"ticked_again": [kept["id"]]})
    assert await stages(stall, kept) == ["delivered"]


async def test_a_reading_lists_a_sale_before_its_day_with_the_words(http, stall, owner):
    sale = await stall.recorded(delivery=pick_up(utc_now() + 3 * DAY))
    others = [await stall.paid(), await stall.recorded(is_handed_over=True)]
    for order in (sale, *others):
        await stall.reads_hand_over(order, "tumpengnya <cantik>")
    await stall.reads_hand_over(sale, "sekali lagi")

    assert (await stall.evening_form(owner))["ticked"] == [sale["id"]]
    page = await text_of(http, PAGE, owner)
    assert "tumpengnya &lt;cantik&gt;" in page
    assert "sekali lagi" not in page
    assert await stages(stall, sale) == ["unfulfilled"]


async def ticket_statuses(stall):
    query = "SELECT status FROM tickets WHERE tenant_id = $1 ORDER BY number"
    return [row["status"] for row in await stall.db.fetch(query, stall.shop.id)]


async def test_a_called_off_sale_is_closed_only_by_her_own_tick(stall, owner):
    sale = await past_sale(stall)
    stale = await stall.evening_form(owner)
    await stall.reads_cancellation(sale)

    assert await stall.evening_form(owner) == {"listed": [], "ticked": []}
    assert "The chat has called it off" in await stall.tap_list(owner, stale)
    assert await stages(stall, sale) == ["unfulfilled"]
    assert await ticket_statuses(stall) == ["open"]

    await stall.tap_list(owner, {"ticked_again": [sale["id"]]})

    assert await stages(stall, sale) == ["delivered"]
    assert await ticket_statuses(stall) == ["resolved"]
    assert await stall.news() == []


async def test_a_called_off_sale_can_be_cancelled_before_its_day(http, stall, owner):
    later = pick_up(utc_now() + 3 * DAY)
    sale = await stall.recorded(delivery=later)
    paid = await stall.pay(await stall.recorded(delivery=later))
    await stall.reads_cancellation(sale)
    await stall.reads_cancellation(paid)
    await stall.news()
    cancel = f"/console/orders/{sale['id']}/cancel"
    page = await text_of(http, PAGE, owner)
    assert page.count("The chat has called it off") == 2
    assert f'hx-get="{cancel}"' in page
    assert page.count("Open the order to cancel it") == 1

    await http.post(cancel, data={"reason": ""}, headers=owner)

    assert sale["number"] not in await text_of(http, PAGE, owner)
    assert await ticket_statuses(stall) == ["resolved", "open"]
    assert await stall.news() == []


async def test_cash_for_a_delivery_is_cod_only_with_a_courier(stall, owner):
    parcel = Delivery(method=DeliveryMethod.SHIPPING, address=ADDRESS)
    brought = await past_sale(stall, payment_method=PaymentMethod.COD, delivery=parcel)
    booked = await past_sale(stall, payment_method=PaymentMethod.COD, delivery=parcel)
    await stall.db.execute("UPDATE orders SET tracking = 'JNE 123' WHERE id = $1", booked["id"])

    assert await stall.tap_list(owner) == "Handed over: 2."

    query = "SELECT payment_method FROM orders WHERE id = $1"
    methods = [await stall.db.fetchval(query, sale["id"]) for sale in (brought, booked)]
    assert methods == ["cash", "cod"]


async def test_a_stale_tap_leaves_what_has_changed(stall, owner):
    cancelled, asked, chat_order = (
        await past_sale(stall),
        await past_sale(stall),
        await stall.paid(),
    )
    form = await stall.evening_form(owner)
    form["ticked"].append(chat_order["id"])
    await stall.must("POST", f"/orders/{cancelled['id']}/cancel", {})
    await stall.pay(asked)
    await stall.asks(asked, stall.line("GAMIS-M", 2))

    assert await stall.tap_list(owner, form) == "Nothing was changed."
    assert await stages(stall, cancelled, asked, chat_order) == ["unfulfilled"] * 3


async def test_an_agent_closes_only_what_gives_no_credit(http, stall):
    _, agent = await console_member(stall.db, stall.shop, "agent")
    paid = await stall.pay(await past_sale(stall))
    unpaid = await past_sale(stall)

    forged = {"ticked": [unpaid["id"]]}
    response = await http.post(f"{PAGE}/batch", data=forged, headers=agent)
    await stall.tap_list(agent)

    assert response.status_code == 403
    assert await stages(stall, paid, unpaid) == ["delivered", "unfulfilled"]


async def test_sql_finds_each_order_under_its_own_kind(stall):
    staff, chat, recorded = await stall.placed(), await stall.placed(), await stall.recorded()
    await stall.db.execute("UPDATE orders SET asked_in = id WHERE id = $1", chat["id"])
    address = f"/customers/{stall.customer}/opening-balances"
    debt = await stall.must("POST", address, {"amount": rupiah(50_000)})
    expected = {
        SaleKind.STAFF: staff,
        SaleKind.CHAT: chat,
        SaleKind.RECORDED: recorded,
        SaleKind.OPENING_BALANCE: debt,
    }
    assert set(expected) == set(SaleKind)

    async with stall.uow(stall.shop.id) as uow:
        for kind, order in expected.items():
            query = select(orders.c.id).where(of_kind({kind}.__contains__))
            (found,) = await uow.tx.connection.scalars(query)
            assert (str(found), (await uow.orders.get(found)).kind) == (order["id"], kind)


async def test_a_sale_at_the_counter_keeps_its_kind_when_loaded(stall):
    dress = stall.dress()
    new = NewOrder(
        customer_id=UUID(str(stall.customer)),
        items=[OrderItem(product_id=dress.product_id, variant_id=dress.variant_id, quantity=1)],
        delivery=PICK_UP,
        at_counter=True,
        payment_method=PaymentMethod.CASH,
    )
    service = StaffOrderService(stall.uow)
    placed = await service.place(stall.shop.id, new.on_tab(), actor="Ani")

    async with stall.uow(stall.shop.id) as uow:
        loaded = await uow.orders.get(placed.id)

    assert loaded.kind is placed.kind
    assert loaded.expires_at is None
