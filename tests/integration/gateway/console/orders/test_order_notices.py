"""Staff choose, in the console and over REST, whether the customer is told."""

import pytest

from tests.support.gateway.console import text_of
from tests.support.gateway.orders import orders_api as orders_api


async def queued(db, shop, occasion):
    rows = await db.fetch(
        "SELECT key FROM queue_messages WHERE kind = 'order.notice' AND tenant_id = $1", shop.id
    )
    return [row["key"].split()[1] for row in rows if row["key"].split()[0] == occasion]


async def test_a_cancellation_is_told_unless_staff_leave_it_out(
    http, orders_api, gateway_db, shop, agent
):
    told = []
    for form, body in (({"notify": "true"}, {}), ({}, {"notify": False})):
        first = await orders_api.confirmed(1)
        second = await orders_api.confirmed(1)
        url = f"/console/orders/{first['id']}/cancel"
        assert "Tell the customer" in await text_of(http, url, agent)
        assert (await http.post(url, data=form | {"reason": "x"}, headers=agent)).is_success
        await orders_api.must("POST", f"/orders/{second['id']}/cancel", body)
        told = told or [first["id"], second["id"]]

    assert sorted(await queued(gateway_db, shop, "order.cancelled_by_shop")) == sorted(told)


@pytest.mark.parametrize(
    ("start", "confirm", "is_told"),
    [(None, {}, True), ({"notify": False}, {}, False), ({}, {"notify": False}, False)],
)
async def test_a_change_takes_notify_in_either_step(
    orders_api, gateway_db, shop, start, confirm, is_told
):
    old = await orders_api.confirmed()
    new = (await orders_api.must("POST", f"/orders/{old['id']}/change", start))["id"]
    await orders_api.must("PUT", f"/orders/{new}/items/{old['lines'][0]['id']}", {"quantity": 3})
    recap = (await orders_api.must("POST", f"/orders/{new}/show"))["recap"]
    await orders_api.must("POST", f"/orders/{new}/confirm", {"recap": recap} | confirm)

    assert await queued(gateway_db, shop, "order.corrected") == [old["id"]] * is_told
    assert await queued(gateway_db, shop, "order.cancelled_by_shop") == []
