"""A card keeps the prices of its message's time, and offers those of a later list."""

from datetime import timedelta

import pytest

from commerce_agent.domain.services.payments.deposits import start_of_day
from shared.kernel.clock import utc_now
from tests.support.commerce.own_number.cards import rp
from tests.support.commerce.own_number.cards import sale as sale
from tests.support.gateway.console import console_member
from tests.support.gateway.console import owner as owner

WARNING = "has changed since this sale. It keeps the earlier one."


async def set_price(sale, amount, *, days_ago=0):
    change = {"sku": "GAMIS-M", "price": {"amount": amount, "currency": "IDR"}}
    await sale.work.must("POST", "/products/bulk-update", {"variants": [change]})
    await sale.work.db.execute(
        "UPDATE earlier_prices SET ended_at = $2"
        " WHERE tenant_id = $1 AND ended_at > platform_now() - interval '1 hour'",
        *(sale.work.shop.id, days(days_ago)),
    )


def days(ago):
    """Return noon of an earlier day in the shop, or now."""
    noon = start_of_day(utc_now(), "Asia/Jakarta", days_later=-ago) + timedelta(hours=12)
    return noon if ago else utc_now()


@pytest.mark.quick
async def test_a_sale_is_recorded_at_the_price_of_its_message(sale):
    for amount, days_ago in ((105_000, 3), (110_000, 1), (120_000, 0)):
        await set_price(sale, amount, days_ago=days_ago)
    order = await sale.order(agreed_at=days(3) - timedelta(hours=1))

    page = await sale.page()
    assert WARNING in page
    assert "Record: Rp200.000" in page
    assert "Record: Rp240.000, at the new prices" in page
    assert await sale.tap(order, total=200_000) == "done"
    assert await sale.books() == [(200_000, 0)]


async def test_a_payment_without_an_amount_follows_the_chosen_total(sale):
    order = await sale.order(agreed_at=utc_now())
    payment = await sale.payment(order)
    await set_price(sale, 120_000)

    assert "Record with its payment: Rp240.000, at the new prices" in await sale.page()
    assert await sale.tap(order, total=240_000, payment=payment, terms="current") == "done"
    assert await sale.books() == [(240_000, 240_000)]


async def test_a_price_that_was_taken_back_concerns_only_the_sales_of_its_time(sale):
    await set_price(sale, 120_000, days_ago=1)
    await set_price(sale, 100_000)

    await sale.order(agreed_at=days(1) - timedelta(hours=1))
    assert "new prices" not in await sale.page()

    await sale.order(agreed_at=days(1) + timedelta(hours=1), quantity=3)
    assert "the total is Rp360.000. At the new prices, it is Rp300.000." in await sale.page()


async def test_the_new_prices_come_first_if_they_give_the_total_of_the_chat(sale):
    await set_price(sale, 120_000)
    await sale.order(agreed_at=days(2), stated_total=rp(240_000))

    page = await sale.page()
    assert page.index("Record: Rp240.000, at the new prices") < page.index("Record: Rp200.000")
    assert "as in the chat" not in page
    assert WARNING not in page


async def test_the_new_total_is_refused_after_another_change(sale):
    await set_price(sale, 120_000, days_ago=1)
    order = await sale.order(agreed_at=days(2))
    await set_price(sale, 130_000)

    assert await sale.tap(order, terms="current", total=240_000) == "proposal_total_changed"
    assert await sale.books() == []


async def test_a_program_can_choose_the_new_prices(sale):
    await set_price(sale, 120_000)
    order = await sale.order(agreed_at=days(2))

    [listed] = (await sale.work.must("GET", "/proposals"))["data"]
    assert listed["review"]["total"]["amount"] == 200_000
    assert listed["review"]["current_total"]["amount"] == 240_000
    await sale.work.must("POST", f"/proposals/{order}/accept", {"terms": "current"})
    assert await sale.books() == [(240_000, 0)]


async def test_the_form_has_the_cards_price_within_the_minute_of_a_change(sale, http, owner):
    await set_price(sale, 110_000, days_ago=1)
    before = await sale.order(agreed_at=days(1) + timedelta(seconds=29))
    after = await sale.order(agreed_at=days(1) + timedelta(seconds=31))
    delay = "UPDATE earlier_prices SET ended_at = $2 WHERE tenant_id = $1"
    await sale.work.db.execute(delay, sale.work.shop.id, days(1) + timedelta(seconds=30))

    for order, total in ((before, "Rp200.000"), (after, "Rp220.000")):
        form = await http.get(f"/console/orders/new?proposal={order}", headers=owner)
        assert total in form.text


async def start_sale(sale, amount):
    terms = {"price": {"amount": amount, "currency": "IDR"}, "last_day": "2099-01-01"}
    await sale.work.must(
        "POST", "/products/bulk-update", {"variants": [{"sku": "GAMIS-M", "sale": terms}]}
    )


async def test_a_sale_price_that_began_after_the_message_is_only_offered(sale):
    await sale.order(agreed_at=utc_now())
    await start_sale(sale, 70_000)

    assert "the total is Rp200.000. At the new prices, it is Rp140.000." in await sale.page()


async def test_a_sale_price_that_has_ended_since_the_message_holds(sale):
    await sale.work.db.execute(
        "UPDATE variants SET sale_price = 70000, sale_last_day = $2"
        " WHERE tenant_id = $1 AND sku = 'GAMIS-M'",
        sale.work.shop.id,
        days(2).date(),
    )
    await sale.order(agreed_at=days(2))
    await start_sale(sale, 90_000)

    assert "the total is Rp140.000. At the new prices, it is Rp180.000." in await sale.page()


async def test_a_price_from_the_chat_holds(sale):
    await set_price(sale, 120_000)
    await sale.order(agreed_at=days(2), price=rp(90_000))

    assert "Rp90.000 as agreed, usually Rp100.000" in await sale.page()


async def test_an_earlier_price_needs_no_right_to_set_prices(sale):
    await set_price(sale, 120_000)
    order = await sale.order(agreed_at=days(2))

    _, agent = await console_member(sale.work.db, sale.work.shop, "agent")
    assert await sale.tap(order, member=agent) == "done"


async def test_prices_of_long_ago_are_forgotten(sale):
    await set_price(sale, 105_000, days_ago=50)
    await set_price(sale, 110_000)

    query = "SELECT array_agg(price) FROM earlier_prices WHERE tenant_id = $1"
    assert await sale.work.db.fetchval(query, sale.work.shop.id) == [105_000]


async def test_a_change_keeps_the_price_of_a_recorded_sale(sale):
    await set_price(sale, 120_000)
    original = await sale.order(agreed_at=days(2))
    assert await sale.tap(original) == "done"

    assert await sale.tap(await sale.order(quantity=3, replaces=original)) == "done"
    assert (await sale.books())[-1] == (300_000, 0)


async def test_a_quantity_price_applies_to_the_earlier_price(sale):
    await sale.work.db.execute(
        """UPDATE variants SET quantity_prices = '[{"min_quantity": 2, "price": 95000}]'
        WHERE tenant_id = $1 AND sku = 'GAMIS-M'""",
        sale.work.shop.id,
    )
    await set_price(sale, 98_000)

    assert await sale.tap(await sale.order(agreed_at=days(2))) == "done"
    assert await sale.books() == [(190_000, 0)]


async def test_a_price_of_0_is_not_kept(sale):
    await set_price(sale, 0, days_ago=3)
    await set_price(sale, 110_000)

    assert await sale.tap(await sale.order(agreed_at=days(2))) == "done"
    assert await sale.books() == [(220_000, 0)]
