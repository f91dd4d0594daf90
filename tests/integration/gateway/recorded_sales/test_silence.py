"""The customer of a silent order gets only the messages that staff ask for."""

from datetime import timedelta

import pytest

from shared.kernel.clock import utc_now
from tests.support.gateway.console import text_of


@pytest.mark.parametrize("notify", [pytest.param(False, marks=pytest.mark.quick), True])
async def test_each_step_is_told_only_if_staff_chose_so(stall, notify):
    order = await stall.recorded(stall.dress(3, 90_000), notify=notify)
    path = f"/orders/{order['id']}"

    async def step(action):
        result = await action
        assert bool(await stall.news()) is notify
        return result

    await step(stall.pay(order, 50_000))
    await step(stall.must("POST", f"{path}/reverse-payment", {"reason": "salah"}))
    assert (await stall.order(order))["expires_at"] is None
    await step(stall.correct(order, stall.line("GAMIS-M", 2)))
    await step(stall.pay(await stall.order(order)))
    await step(stall.must("POST", f"{path}/ship", {}))
    await stall.must("POST", f"{path}/deliver", {})
    exchange = await step(stall.came_back(order, "GAMIS-L"))
    replacement = (await step(stall.step(exchange, "replace")))["replacement_id"]
    await step(stall.must("POST", f"/orders/{replacement}/ship", {}))
    await step(stall.post(f"/orders/{replacement}/refund", amount=10_000))


async def test_a_cancellation_is_told_only_with_a_tick(http, stall, owner):
    untold = await stall.recorded()
    await stall.must("POST", f"/orders/{untold['id']}/cancel", {})
    assert await stall.news() == []

    told = await stall.recorded()
    url = f"/console/orders/{told['id']}/cancel"
    assert "checked" not in await text_of(http, url, owner)
    await http.post(url, data={"notify": "true"}, headers=owner)

    (message,) = await stall.news()
    assert told["number"] in message


async def test_a_debt_is_asked_for_only_by_staff(stall):
    order = await stall.recorded(on_credit=True, pay_by=utc_now() - timedelta(days=3))
    await stall.pay(order, 40_000)
    assert await stall.news() == []

    await stall.must("POST", f"/orders/{order['id']}/request-rest", {})

    (message,) = await stall.news()
    assert "Rp60.000" in message


async def test_no_rating_is_asked_of_a_silent_order(stall):
    await stall.must("PUT", "/follow-up-rules/order_rating", {"enabled": True, "delay_minutes": 60})
    await stall.recorded(is_handed_over=True)
    told = await stall.recorded(is_handed_over=True, notify=True)

    query = "SELECT order_id::text FROM follow_ups WHERE tenant_id = $1"
    assert [row[0] for row in await stall.db.fetch(query, stall.shop.id)] == [told["id"]]
