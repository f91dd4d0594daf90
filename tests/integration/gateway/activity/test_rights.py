"""Staff undo only their own recent taps, and the owner sees every undo."""

import asyncio
from uuid import uuid4

import pytest

from tests.support.gateway.console import console_member, text_of

VOIDED = "The sale is taken out of your books."


async def cashier(shop):
    member, headers = await console_member(shop.work.db, shop.work.shop, "agent")
    await shop.work.must("PATCH", "/agent-rights", {"take_cash": True})
    return member, headers


async def counter_sale(shop, member):
    """Sell a dress for cash, and return the order's id."""
    item = shop.work._items["GAMIS-M"]
    form = {"order_id": uuid4(), "product": item["product_id"], "variant": item["variant_id"]}
    form |= {"quantity": "1", "paid_now": "cash"}
    response = await shop.post("/orders/new", member, **form)
    assert "hx-redirect" in response.headers, response.text
    return form["order_id"]


@pytest.mark.quick
async def test_a_cashier_voids_her_own_sale_for_ten_minutes_and_the_owner_sees_it(erring):
    _, ani = await cashier(erring)
    _, budi = await cashier(erring)
    before = await erring.state()
    void = f"/activity/orders/{await counter_sale(erring, ani)}/void"

    assert await erring.says(void, budi) == "undo_not_allowed"
    assert "Sale entered" not in await text_of(erring.http, "/console/activity", budi)
    assert await erring.says(void, ani) == VOIDED

    assert await erring.state() == before
    undos = await erring.page("/console/activity?undos=true")
    assert "Undid: Sale entered: Rp100.000" in undos
    assert "Undid: Payment recorded: Rp100.000" in undos

    void = f"/activity/orders/{await counter_sale(erring, ani)}/void"
    await erring.work.db.execute(
        "UPDATE activities SET created_at = created_at - interval '11 minutes'"
        " WHERE tenant_id = $1",
        erring.work.shop.id,
    )
    assert await erring.says(void, ani) == "undo_not_allowed"
    assert await erring.says(void) == VOIDED


async def test_staff_cannot_void_away_money_that_another_took(erring):
    _, ani = await cashier(erring)
    order = await erring.order()
    undo = await erring.did(f"/proposals/{order}/accept", ani)
    await erring.receives(order, 200_000)

    assert await erring.says(undo, ani) == "undo_not_allowed"
    assert await erring.books() == [(200_000, 200_000)]


async def test_two_undos_at_once_act_once(erring):
    order = await erring.work.placed()
    await erring.receives(order["id"], 30_000)
    undo = await erring.receives(order["id"], 30_000)

    said = await asyncio.gather(*(erring.says(undo) for _ in range(3)))

    assert sorted(said) == ["This was undone already."] * 2 + ["Undone."]
    assert await erring.books() == [(100_000, 30_000)]


@pytest.mark.quick
async def test_a_program_lists_and_undoes_and_the_history_stays(erring):
    must = erring.work.must
    order = await erring.work.paid()
    paid, placed = (await must("GET", f"/activity?subject_id={order['id']}"))["data"]
    assert [step["kind"] for step in paid["steps"] + placed["steps"]] == [
        "money_recorded",
        "sale_entered",
    ]

    assert await must("POST", f"/activity/{paid['id']}/undo") == {
        "is_repeat": False,
        "remainders": [],
    }
    await must("POST", f"/orders/{order['id']}/void")

    void, undo, *earlier = (await must("GET", "/activity"))["data"]
    assert [entry["steps"][0]["undone_by"] for entry in earlier] == [undo["id"], void["id"]]
    assert undo["undid"][0]["activity_id"] == paid["id"]
    assert (await erring.work.order(order))["status"] == "cancelled"


async def test_a_released_reversal_is_listed_as_an_undo(erring):
    order = await erring.work.paid()

    await erring.work.must("POST", f"/orders/{order['id']}/reverse-payment", {"reason": "salah"})

    [undo] = (await erring.work.must("GET", "/activity?only_undos=true"))["data"]
    assert [step["kind"] for step in undo["undid"]] == ["money_recorded"]
