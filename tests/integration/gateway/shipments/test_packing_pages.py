"""The packing tabs and an order's courier panel, against a fake Biteship."""

import json
import re
from functools import partial
from uuid import UUID

import pytest

from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.gateway.app import a_shop
from tests.support.gateway.bookings import COURIER_ACCOUNT
from tests.support.gateway.bookings import biteship as biteship
from tests.support.gateway.bookings import http as http
from tests.support.gateway.bookings import store as store
from tests.support.gateway.bookings import worker as worker
from tests.support.gateway.console import (
    HOSTILE,
    INDONESIAN,
    console_member,
    field_errors,
    text_of,
)
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.packing import clothes as clothes
from tests.support.gateway.packing import ids, refund
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.work import lines_of

FAILED = "Failed courier bookings"
PAGE = "/console/packing"


async def dialog(http, headers, *orders):
    return (await http.get(f"{PAGE}/book", params=ids(*orders), headers=headers)).text


async def book(http, headers, *orders, **fields):
    return await http.post(f"{PAGE}/book", data=ids(*orders) | fields, headers=headers)


async def test_an_order_whose_customer_asked_for_a_change_is_held(
    http, clothes, agent, shop, worker
):
    moving = await clothes.paid()
    ready = await clothes.paid(name=HOSTILE, note=HOSTILE)
    requests = CorrectionRequests(partial(SqlUnitOfWork, worker.work.database))
    await requests.request_correction(
        shop.id, UUID(moving["id"]), CorrectionRequest(address="Jl. Baru 1")
    )
    staff = agent | INDONESIAN
    cause = "Pelanggan meminta perubahan"

    page = await text_of(http, PAGE, staff)
    picks = await text_of(http, f"{PAGE}/pick-list", staff)
    shipped = await http.post(f"{PAGE}/ship", data=ids(moving, ready), headers=staff)

    assert (page.count("data-blocked"), cause in page, HOSTILE in page + picks) == (1, True, False)
    assert (ready["number"] in picks, moving["number"] in picks) == (True, False)
    for text in ("1 dari 2 pesanan berhasil", moving["number"], cause):
        assert text in shipped.text
    assert [(await clothes.order(each))["status"] for each in (moving, ready)] == [
        "paid",
        "shipped",
    ]


async def test_a_failed_booking_is_shown_keeps_its_order_and_is_booked_again(
    http, store, agent, biteship
):
    paid = await store.paid()
    cod = await store.placed(method="cod")
    biteship.without_cod = {"sicepat"}
    offered = re.findall(r'<option value="(.+?)"', await dialog(http, agent, paid, cod))
    assert offered == ["sicepat:reg", "jne:reg", "jne:yes"]

    await book(http, agent, paid, cod, service="sicepat:reg", collection="drop_off")
    too_early = await http.post(f"{PAGE}/ship", data=ids(paid), headers=agent)
    await store.work()
    page = await text_of(http, PAGE, agent)
    shipped = await http.post(f"{PAGE}/ship", data=ids(paid, cod), headers=agent)

    assert "0 of 1 orders went through" in too_early.text
    assert "not available for cash on delivery" in page
    assert (cod["number"] in shipped.text, paid["number"] in shipped.text) == (True, False)
    assert "Already booked, and left out: 1." in await dialog(http, agent, paid, cod)

    await book(http, agent, cod, service="jne:reg")
    await store.work()
    assert (await http.post(f"{PAGE}/ship", data=ids(cod), headers=agent)).status_code == 204
    assert (await store.order(cod))["tracking"].startswith("JNE ")


async def test_a_booking_is_cancelled_from_its_orders_page(http, store, agent, gateway_db):
    order = await store.paid()
    await book(http, agent, order, service="jne:reg")
    await store.work()
    url = f"/console/orders/{order['id']}"
    cancel = re.search(f'hx-post="({PAGE}/[^"]+/cancel)"', await text_of(http, url, agent))[1]
    _, stranger = await console_member(gateway_db, await a_shop(gateway_db))

    assert (await http.post(cancel, headers=stranger)).status_code == 404
    await http.post(cancel, headers=agent)
    assert "Being cancelled" in await text_of(http, url, agent)
    await store.work()

    page = await text_of(http, url, agent)
    assert ("Booking cancelled" in page, "Book a courier" in page) == (True, True)
    assert (await store.order(order))["tracking"] == ""
    await store.must("POST", f"/orders/{order['id']}/ship", {"tracking": "POS 0123456789"})
    assert "Book a courier" not in await text_of(http, url, agent)


async def test_staff_settle_a_booking_whose_answer_was_lost(
    http, store, agent, biteship, gateway_db
):
    found = await store.paid()
    missing = await store.paid()
    urls = []
    for order in (found, missing):
        await book(http, agent, order, service="jne:reg")
        long_ago = "UPDATE shipments SET requested_at = '2020-01-01' WHERE order_id = $1"
        await gateway_db.execute(long_ago, order["id"])
        biteship.lose_next_answer()
        await store.work()
        page = await text_of(http, f"/console/orders/{order['id']}", agent)
        assert ("Outcome unknown" in page, "Book a courier" in page) == (True, False)
        urls.append(re.search(f'hx-get="({PAGE}/[^"]+)/settle"', page)[1])
    reference = urls[0].rpartition("/")[2]
    assert reference in await text_of(http, f"{urls[0]}/settle", agent)

    mistyped = await http.post(f"{urls[0]}/retry", data={"provider_id": "x y"}, headers=agent)
    await http.post(f"{urls[0]}/retry", data={"provider_id": ""}, headers=agent)
    await http.post(f"{urls[1]}/dismiss", headers=agent)
    await store.work()

    assert list(field_errors(mistyped)) == ["provider_id"]
    (booking,) = biteship.booked(reference)
    page = await text_of(http, PAGE, agent)
    assert (booking["courier"]["waybill_id"] in page, "Booking cancelled" in page) == (True, True)


@pytest.mark.parametrize("end", ["courier", "unsent", "refused"])
async def test_a_shipped_order_that_no_courier_took_is_packed_again(
    http, store, agent, biteship, end
):
    order = await store.paid()
    shipment = (await store.request(order))[0]["shipment"]
    if end == "courier":
        await store.work()
    await store.must("POST", f"/orders/{order['id']}/ship", {})
    if end == "courier":
        await store.move(await store.shipment(shipment), "courier_not_found")
    elif end == "refused":
        biteship.has_balance = False
    else:
        await store.must("POST", f"/shipments/{shipment['id']}/cancel")
    await store.work()
    url = f"/console/orders/{order['id']}"

    page = await text_of(http, url, agent)
    assert page.index("no courier has the parcel") < page.index("Mark as delivered")
    assert await store.tickets() == ["not_sent"]
    assert lines_of(await text_of(http, "/console/home", agent)) == {FAILED: 1}
    assert order["number"] in await text_of(http, PAGE, agent)
    assert (await store.must("GET", "/shipments/labels"))["data"] == []
    assert "0 of 1" in (await http.post(f"{PAGE}/ship", data=ids(order), headers=agent)).text

    biteship.has_balance = True
    again = await store.book(order)
    [label] = (await store.must("GET", "/shipments/labels"))["data"]
    assert (label["barcode"], await store.tickets()) == (again["waybill"], [])
    assert "Correct the tracking number" not in await text_of(http, url, agent)
    await store.move(again, "picked")
    assert order["number"] not in await text_of(http, PAGE, agent)


async def test_a_failed_booking_has_no_label_and_its_parcel_can_leave_another_way(
    http, store, agent, biteship
):
    order = await store.paid()
    biteship.has_balance = False
    await store.book(order)

    [skipped] = (await store.must("GET", "/shipments/labels"))["skipped"]
    assert lines_of(await text_of(http, "/console/home", agent)) == {FAILED: 1}
    await store.must("POST", f"/orders/{order['id']}/ship", {})

    assert FAILED not in await text_of(http, "/console/home", agent)
    assert skipped["error"]["code"] == "no_label"
    assert order["number"] not in await text_of(http, PAGE, agent)


async def test_an_order_that_has_ended_is_not_counted(http, store, agent):
    ready = await store.paid()
    refunded = await store.paid()
    await refund(store.api, refunded)

    picks = await http.get(f"{PAGE}/pick-list", params=ids(ready, refunded), headers=agent)

    assert ("Orders: 1. Items: 1." in picks.text, refunded["number"] in picks.text) == (True, True)
    assert "Book 1 now" in await dialog(http, agent, ready, refunded)


async def test_a_live_key_books_only_after_the_activation_that_the_console_explains(
    http, store, agent, owner, monkeypatch
):
    trial = await store.paid()
    cancelled = await store.move(await store.book(trial), "cancelled")
    assert cancelled["provider_id"] in await text_of(http, f"/console/orders/{trial['id']}", agent)
    assert "activation form" in await text_of(http, "/console/settings/shipping", owner)
    monkeypatch.setattr(store.biteship, "key", "biteship_live.baru")
    await store.must("PUT", "/courier-account", COURIER_ACCOUNT | {"api_key": store.biteship.key})
    order = await store.paid()

    failed = await store.book(order)

    assert (failed["status"], "not activated" in failed["detail"]) == ("failed", True)
    page = await text_of(http, f"/console/orders/{order['id']}", agent | INDONESIAN)
    assert "Biteship belum mengaktifkan" in page
    monkeypatch.setattr(store.biteship, "is_activated", True)
    assert (await store.book(order))["status"] == "booked"


async def test_a_service_that_only_collects_is_not_booked_for_a_drop_off(
    http, store, agent, monkeypatch
):
    monkeypatch.setattr(store.biteship, "without_drop_off", {"jne"})
    order = await store.paid()
    assert "JNE Reguler (pick-up only)" in await dialog(http, agent, order)
    address = order["delivery"]["address"]
    quote = {"name": "JNE Reguler", "fee": 10_000, "address": address, "grams": 1000}
    quote |= {"expires_at": "2026-01-01T00:00:00+00:00", "courier": "jne", "service": "reg"}
    await store.db.execute(
        "UPDATE orders SET delivery = delivery || $2::text::jsonb WHERE id = $1",
        *(order["id"], json.dumps({"quote": quote | {"only_collection": "pick_up"}})),
    )

    refused = await book(http, agent, order, collection="drop_off")

    assert "takes no drop-offs" in refused.text
    assert (await store.book(order, collection="pick_up"))["status"] == "booked"
