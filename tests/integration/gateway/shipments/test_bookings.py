"""Booking couriers over REST, with the worker and a fake Biteship."""

import asyncio
from datetime import timedelta

import pytest

from ai_platform.backup.pending_work import settle_pending_work
from shared.kernel.ids import new_id
from shared.kernel.tasks import ClaimLost
from tests.support.fakes.fake_waha import Reset, Status
from tests.support.gateway.app import a_conversation, is_problem
from tests.support.gateway.bookings import COURIER_ACCOUNT
from tests.support.gateway.bookings import biteship as biteship
from tests.support.gateway.bookings import http as http
from tests.support.gateway.bookings import store as store
from tests.support.gateway.bookings import worker as worker
from tests.support.gateway.packing import ids, refund
from tests.support.gateway.packing import packing_api as packing_api

LATER = timedelta(minutes=16)


async def settle(store, shipment, outcome, **more):
    path = f"/shipments/{shipment['id']}/settle"
    return await store.api.ask("POST", path, {"outcome": outcome} | more)


async def with_chat(store):
    """Return a paid order whose customer has a chat, and a reader of what they hear from now on."""
    order = await store.paid()
    chat = await a_conversation(store.db, store.shop)
    await store.work()
    await store.db.execute(
        "UPDATE conversations SET customer_id = $2, last_message_at = now() WHERE id = $1",
        *(chat, order["customer_id"]),
    )

    async def told():
        rows = await store.db.fetch(
            "SELECT body FROM sends WHERE conversation_id = $1 ORDER BY seq", chat
        )
        return [row["body"] for row in rows]

    return order, told


@pytest.mark.quick
async def test_the_parcel_moves_the_order_and_the_customer_hears_the_number_once(store):
    order, told = await with_chat(store)

    shipment = await store.book(order, collection="drop_off")
    [sent] = store.biteship.booked(shipment["id"])
    assert (shipment["status"], shipment["price"]["amount"]) == ("booked", 20_000)
    assert sent["destination"]["postal_code"] == 40132
    assert sent["destination"]["cash_on_delivery"]["amount"] == 0
    tracking = f"JNE {sent['courier']['waybill_id']}"
    booked = await store.order(order)
    assert (booked["status"], booked["tracking"], await told()) == ("processing", tracking, [])

    await store.move(shipment, "picked")
    assert (await store.move(shipment, "confirmed"))["status"] == "in_transit"
    assert (await store.order(order))["status"] == "shipped"
    store.biteship.move(sent["id"], "delivered")  # its webhook is lost
    assert (await store.poll(shipment))["status"] == "delivered"
    assert (await store.order(order))["status"] == "delivered"
    [message] = await told()
    assert tracking in message
    assert await store.tickets() == []


async def test_a_late_or_changed_waybill_gets_a_message_of_its_own(store):
    order, told = await with_chat(store)
    store.biteship.has_waybills = False
    [outcome] = await store.request(order)
    await store.must("POST", f"/orders/{order['id']}/ship", {})
    await store.work()
    shipment = await store.shipment(outcome["shipment"])

    for waybill in ("JP0000000001", "JP0000000001", "JP0000000002"):
        store.biteship.set_waybill(shipment["provider_id"], waybill)
        await store.poll(shipment)
    await store.move(shipment, "cancelled")

    _, first, second = await told()
    assert ("JP0000000001" in first, "JP0000000002" in second) == (True, True)
    assert (await store.order(order))["tracking"] == ""
    assert await store.tickets() == ["not_sent"]
    assert (await store.book(order))["status"] == "booked"
    assert await store.tickets() == []


@pytest.mark.quick
async def test_cod_collects_what_is_due_and_stays_unpaid_when_delivered(store):
    order = await store.paid(("GAMIS-L", 2), method="cod", amount=50_000, sender_name="Rina Hijab")
    shipment = await store.book(order)
    [sent] = store.biteship.booked(shipment["id"])
    assert sent["destination"]["cash_on_delivery"]["amount"] == 160_000
    assert sent["shipper"]["name"] == "Rina Hijab"

    await store.move(shipment, "delivered")

    order = await store.order(order)
    assert (order["status"], order["fulfilment_status"]) == ("confirmed", "delivered")
    stock = "SELECT on_hand - reserved * 100 FROM variants WHERE tenant_id = $1 AND sku = 'GAMIS-L'"
    assert await store.db.fetchval(stock, store.shop.id) == 48


async def test_each_order_that_cannot_be_booked_is_named_and_the_rest_go_through(store):
    good, shipped, test = [await store.paid() for _ in range(3)]
    unpaid = await store.placed()
    pick_up = await store.placed(method="cash")
    no_phone = await store.paid(recipient_phone="")
    vague = await store.paid(address="Jl. Melati 5, Kota Bandung")
    await store.must("POST", f"/orders/{shipped['id']}/ship", {})
    await store.db.execute("UPDATE orders SET is_test = true WHERE id = $1", test["id"])

    orders = (unpaid, shipped, test, pick_up, no_phone, vague, {"id": str(new_id())}, good)
    outcomes = await store.request(*orders)
    await store.db.execute("UPDATE orders SET is_test = false WHERE id = $1", test["id"])

    codes = [each["error"] and each["error"]["code"] for each in outcomes]
    assert codes == ["not_bookable"] * 5 + ["place_unclear", "order_not_found", None]
    assert len({each["error"]["detail"] for each in outcomes[:5]}) == 5
    assert (await store.order(no_phone))["status"] == "paid"
    [listed] = (await store.must("GET", "/shipments?status=pending"))["data"]
    assert listed["order_id"] == good["id"]
    await store.work()


async def test_the_quoted_service_is_booked_unless_staff_replace_it(store):
    zoned = await store.paid()
    path = f"/orders/{zoned['id']}"
    [outcome] = await store.request(zoned, service="")
    assert outcome["error"]["code"] == "courier_service_needed"
    bad = await store.api.ask("POST", "/shipments", ids(zoned) | {"service": "gojek"})
    is_problem(bad, 422, "courier_service_needed")
    assert (await store.must("GET", path))["status"] == "paid"

    await store.must("PUT", "/delivery-rules", {"zones": []})
    first, second = [await store.paid(service="sicepat:reg") for _ in range(2)]
    assert (await store.book(first))["courier"] == "sicepat"
    assert (await store.book(second, replace_quote=True))["courier"] == "jne"

    await store.api.ask("DELETE", "/courier-account")
    is_problem(await store.api.ask("POST", "/shipments", ids(zoned)), 409, "booking_not_set_up")


async def test_a_double_tap_books_once(store):
    order = await store.paid()
    body = {"all_ready": True, "service": "jne:reg"}
    taps = await asyncio.gather(*(store.must("POST", "/shipments", body) for _ in range(3)))
    await store.work()

    errors = sorted(
        each["error"]["code"] if each["error"] else "" for t in taps for each in t["data"]
    )
    assert [each for each in errors if each != "already_booked"] == [""]
    [shipment] = (await store.must("GET", f"/shipments?order_id={order['id']}"))["data"]
    assert len(store.biteship.booked(shipment["id"])) == 1


async def test_a_lost_answer_is_unknown_and_blocks_until_the_same_booking_is_found(store):
    order = await store.paid()
    store.biteship.lose_next_answer()

    shipment = await store.book(order)

    assert shipment["status"] == "unknown"
    assert (await store.request(order))[0]["error"]["code"] == "already_booked"
    is_problem(await settle(store, shipment, "not_booked"), 409, "shipment_not_in_doubt")
    found = await store.poll(shipment)
    [sent] = store.biteship.booked(shipment["id"])
    assert (found["status"], found["provider_id"]) == ("booked", sent["id"])
    assert await store.tickets() == []


@pytest.mark.parametrize("outcome", ["retry", "booked"])
async def test_a_refusal_after_a_lost_answer_proves_nothing_and_staff_settle_it(store, outcome):
    other = await store.book(await store.paid())
    store.biteship.lose_next_answer()
    shipment = await store.book(await store.paid())
    store.biteship.has_balance = False

    stuck = await store.poll(shipment)

    assert (stuck["status"], stuck["is_in_doubt"]) == ("unknown", True)
    assert await store.tickets() == ["outcome_unknown"]
    for wrong, status in ((other["provider_id"], 409), ("66ffff", 404), ("../couriers", 404)):
        assert (await settle(store, shipment, "booked", provider_id=wrong)).status_code == status
    [sent] = store.biteship.booked(shipment["id"])
    store.biteship.has_balance = outcome == "retry"
    named = {"provider_id": sent["id"]} if outcome == "booked" else {}
    assert (await settle(store, shipment, outcome, **named)).status_code == 200
    await store.work()
    assert (await store.shipment(shipment))["waybill"] == sent["courier"]["waybill_id"]
    assert (len(store.biteship.booked(shipment["id"])), await store.tickets()) == (1, [])


async def test_an_outcome_that_stays_unknown_gets_a_ticket_and_can_be_dismissed(store):
    order = await store.paid()
    store.biteship.outage = Status(502)
    shipment = await store.book(order)
    assert (await store.poll(shipment))["problem"] is None

    assert (await store.poll(shipment, after=LATER))["problem"] == "outcome_unknown"
    assert await store.tickets() == ["outcome_unknown"]

    store.biteship.outage = None
    assert (await settle(store, shipment, "not_booked")).json()["status"] == "cancelled"
    assert ((await store.book(order))["status"], await store.tickets()) == ("booked", [])


async def test_two_workers_with_the_same_task_book_once(store):
    order = await store.paid()
    await store.work()
    [outcome] = await store.request(order)
    [stale] = await store.claims()
    await store.db.execute("UPDATE queue_messages SET lease_until = now() WHERE id = $1", stale.id)
    [claim] = await store.claims()
    handle = store.worker.routes[claim.kind].handle

    results = await asyncio.gather(handle(stale), handle(claim), return_exceptions=True)

    assert {type(each) for each in results} == {ClaimLost, type(None)}
    assert (await store.shipment(outcome["shipment"]))["status"] == "booked"
    assert len(store.biteship.booked(outcome["shipment"]["id"])) == 1


async def test_cancelling_before_during_and_after_the_booking(store):
    order = await store.paid()
    [outcome] = await store.request(order)
    unsent = await store.must("POST", f"/shipments/{outcome['shipment']['id']}/cancel")
    await store.work()
    assert (unsent["status"], store.biteship.booked(unsent["id"])) == ("cancelled", [])

    for is_answer_lost in (True, False):
        if is_answer_lost:
            store.biteship.lose_next_answer()
        shipment = await store.book(order)
        store.biteship.fault("/cancel", Reset(done=True))
        for _ in range(2):
            assert (await store.must("POST", f"/shipments/{shipment['id']}/cancel"))[
                "is_cancelling"
            ]
        for _ in range(3):
            shipment = await store.poll(shipment)
        [sent] = store.biteship.booked(shipment["id"])
        assert (shipment["status"], sent["status"]) == ("cancelled", "cancelled")
    assert ((await store.order(order))["tracking"], await store.tickets()) == ("", [])


async def test_a_cancellation_that_comes_too_late_tells_staff(store):
    order = await store.paid()
    shipment = await store.book(order)
    store.biteship.move(shipment["provider_id"], "picked")
    path = f"/shipments/{shipment['id']}/cancel"

    await store.must("POST", path)
    await store.work()

    assert (await store.order(order))["status"] == "shipped"
    assert await store.tickets() == ["not_cancelled"]
    is_problem(await store.api.ask("POST", path), 409, "shipment_not_cancellable")


@pytest.mark.parametrize(
    ("is_sent", "change"),
    [
        (True, "refunded"),
        (True, "item refunded"),
        (True, "paid"),
        (True, "reversed"),
        (False, "cancelled"),
    ],
)
async def test_a_booking_that_no_longer_fits_its_order_is_cancelled(store, change, is_sent):
    is_cod = change in ("cancelled", "paid")
    order = await (store.placed(method="cod") if is_cod else store.paid(("GAMIS-M", 2)))
    shipment = (await store.request(order))[0]["shipment"]
    if is_sent:
        await store.work()
    path = f"/orders/{order['id']}"

    if change == "paid":
        await store.pay(order)
    elif change == "cancelled":
        await store.must("POST", f"{path}/cancel", {})
    elif change == "reversed":
        await store.must("POST", f"{path}/reverse-payment", {"reason": "Salah catat"})
    else:
        await refund(store.api, order, 1 if change == "item refunded" else 0)
    await store.work()

    assert (await store.shipment(shipment))["status"] == "cancelled"
    assert [each["status"] for each in store.biteship.booked(shipment["id"])] == (
        ["cancelled"] * is_sent
    )
    is_to_send = change not in ("cancelled", "refunded")
    assert await store.tickets() == ["order_changed"] * is_to_send


async def test_the_courier_does_not_collect_money_that_is_collected_later(store):
    order = await store.placed(method="cod")
    with_cash = await store.book(order)

    await store.must("POST", f"/orders/{order['id']}/collect-later")
    await store.work()

    assert (await store.shipment(with_cash))["status"] == "cancelled"
    assert await store.tickets() == ["order_changed"]
    [sent] = store.biteship.booked((await store.book(order))["id"])
    assert sent["destination"]["cash_on_delivery"]["amount"] == 0
    [label] = (await store.must("GET", f"/shipments/labels?order_ids={order['id']}"))["data"]
    assert label["cod_amount"] is None


async def test_a_refused_cancellation_of_a_held_parcel_is_not_repeated(store):
    order = await store.placed(method="cod")
    shipment = await store.book(order)
    store.biteship.move(shipment["provider_id"], "on_hold")

    await store.pay(order)
    for _ in range(3):
        await store.poll(shipment)

    assert len(store.biteship.made("POST", f"{shipment['provider_id']}/cancel")) == 1
    assert await store.tickets() == ["held_up", "not_cancelled"]


async def test_staff_are_told_when_it_is_too_late_to_follow_the_order(store):
    cod = await store.placed(method="cod")
    paid = await store.paid()
    on_its_way = await store.book(cod)
    unused = await store.book(paid)
    await store.move(on_its_way, "picked")

    await store.pay(cod)
    await store.must("POST", f"/orders/{paid['id']}/ship", {"tracking": "TIKI 660012345678"})
    await store.work()
    await store.poll(unused)
    await store.move(on_its_way, "delivered")

    assert await store.tickets() == ["order_differs"] * 2
    await store.must("POST", f"/shipments/{unused['id']}/cancel")
    await store.work()
    assert (await store.order(paid))["tracking"] == "TIKI 660012345678"


async def test_cod_money_for_a_delivered_parcel_is_no_problem(store):
    order = await store.placed(method="cod")
    shipment = await store.book(order)
    await store.move(shipment, "picked")
    store.biteship.move(shipment["provider_id"], "delivered")

    await store.pay(order)
    await store.work()

    assert ((await store.order(order))["status"], await store.tickets()) == ("delivered", [])


async def test_each_problem_of_a_parcel_opens_one_ticket(store):
    order = await store.paid()
    shipment = await store.book(order)
    assert (await store.poll(shipment, after=timedelta(days=4)))["problem"] == "held_up"
    await store.move(shipment, "picked")
    assert await store.tickets() == []

    for _ in range(2):
        held = await store.move(shipment, "on_hold", "Alamat\x00 tidak\nditemukan")
    assert (held["problem"], await store.tickets()) == ("held_up", ["held_up"])
    assert "ditemukan" in held["detail"]
    await store.move(shipment, "return_in_transit")
    assert (await store.move(shipment, "returned"))["status"] == "returned"
    assert await store.tickets() == ["returning"]
    assert (await store.order(order))["status"] == "shipped"

    again = await store.book(order)
    assert again["waybill"] in (await store.order(order))["tracking"]
    assert (await store.move(again, "disposed"))["problem"] == "lost"


async def test_a_webhook_is_only_a_hint_and_one_during_a_check_is_not_lost(store):
    shipment = await store.book(await store.paid())
    forged = store.biteship.webhook(shipment["provider_id"], status="delivered")
    for body in (b"", b"{}", b"[1]", b"\xff", b'{"order_id": "66ffff"}', forged):
        await store.notify(body)
    [claim] = await store.claims()

    await store.notify(forged)
    await store.worker.routes[claim.kind].handle(claim)

    assert (await store.shipment(shipment))["status"] == "booked"
    store.biteship.move(shipment["provider_id"], "picked")
    await store.work()
    assert (await store.shipment(shipment))["status"] == "in_transit"


async def test_a_disconnected_account_is_one_ticket_and_reconnecting_catches_up(store):
    first, second = [await store.book(await store.paid()) for _ in range(2)]
    [waiting] = await store.request(await store.paid())
    await store.api.ask("DELETE", "/courier-account")

    assert [(await store.poll(each))["problem"] for each in (first, second)] == ["unreachable"] * 2
    assert (await store.shipment(waiting["shipment"]))["status"] == "failed"
    assert sorted(await store.tickets()) == ["not_booked", "unreachable"]

    await store.must("PUT", "/courier-account", COURIER_ACCOUNT)
    assert (await store.poll(first))["problem"] is None
    store.biteship.outage = Status(503)
    await store.must("POST", f"/shipments/{first['id']}/cancel")
    assert (await store.poll(first, after=LATER))["is_cancelling"]
    assert (await store.tickets())[-1] == "not_cancelled"
    store.biteship.outage = None
    assert (await store.poll(first))["status"] == "cancelled"
    assert "not_cancelled" not in await store.tickets()


async def test_a_suspended_shop_books_nothing(store):
    [outcome] = await store.request(await store.paid())
    set_status = "UPDATE tenants SET status = $2 WHERE id = $1"

    await store.db.execute(set_status, store.shop.id, "suspended")
    await store.work()
    await store.db.execute(set_status, store.shop.id, "active")

    assert store.biteship.booked(outcome["shipment"]["id"]) == []
    assert await store.tickets() == ["not_booked"]


async def test_a_lost_task_is_restored_and_one_that_is_given_up_tells_staff(store):
    order = await store.paid()
    await store.work()
    shipment = (await store.request(order))[0]["shipment"]
    await store.db.execute("DELETE FROM queue_messages WHERE key = $1", shipment["id"])
    await store.db.execute(
        "UPDATE shipments SET may_exist = true, check_at = now() - interval '1 minute'"
        " WHERE id = $1",
        shipment["id"],
    )

    await store.worker.sweeper.restore_lost_work()
    [claim] = [each for each in await store.claims() if each.key == shipment["id"]]
    give_up = store.worker.routes[claim.kind].give_up
    await store.worker.work.queue.dead_letter(claim, code="error", detail="", give_up=give_up)

    assert (await store.shipment(shipment))["is_in_doubt"]
    assert await store.tickets() == ["outcome_unknown"]
    await store.db.execute("DELETE FROM dead_letters")


async def test_a_booking_that_waited_in_a_backup_is_not_sent_after_a_restore(store):
    [outcome] = await store.request(await store.paid())

    async with store.db.admin() as connection:
        await settle_pending_work(connection)
    await store.work()

    assert store.biteship.booked(outcome["shipment"]["id"]) == []
    assert await store.tickets() == ["outcome_unknown"]


async def test_the_sandbox_books_and_cancels_without_biteship(store):
    await store.must("PUT", "/courier-account", COURIER_ACCOUNT | {"provider": "sandbox"})

    shipment = await store.book(await store.paid())
    await store.must("POST", f"/shipments/{shipment['id']}/cancel")
    await store.work()

    assert shipment["waybill"].startswith("DEMO")
    assert (await store.shipment(shipment))["status"] == "cancelled"
    assert store.biteship.booked(shipment["id"]) == []
