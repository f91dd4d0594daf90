"""Bookings at a fake Biteship and in the sandbox."""

import socket
from contextlib import aclosing
from dataclasses import replace
from datetime import timedelta

import pytest

from ai_platform.demo.delivery import delivery_rules
from ai_platform.demo.shop import kopi_braga
from commerce_agent.application.ports.delivery import (
    Booking,
    BookingItem,
    BookingNotFound,
    BookingOutcomeUnknown,
    BookingRefused,
    CourierKeyRefused,
    CouriersUnavailable,
    notified_booking,
)
from commerce_agent.domain.services.delivery.couriers import (
    BookingNotSetUp,
    BookingStatus,
    CollectionMethod,
    ParcelStatus,
)
from commerce_agent.infrastructure.delivery.biteship_client import BiteshipClient
from commerce_agent.infrastructure.delivery.gateways import SandboxCouriers
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.persistence.tenants.settings import (
    delivery_rules_row,
    to_delivery_rules,
)
from shared.kernel.clock import utc_now
from tests.support.fakes.fake_biteship import KEY, PICK_UP_FROM, FakeBiteship
from tests.support.fakes.fake_waha import Hang, Reset, Status
from tests.support.live.booking_requests import RINA, a_request


@pytest.fixture
async def biteship():
    async with FakeBiteship() as server:
        yield server


@pytest.fixture
async def client(biteship):
    async with aclosing(ProviderHttp([biteship.host])) as http:
        yield BiteshipClient(http, KEY, biteship.url)


async def test_a_cod_drop_off_is_booked_in_the_senders_name(client, biteship):
    request = a_request(cod_amount=340_000, collection=CollectionMethod.DROP_OFF)

    booking = await client.book(request)

    [order], [call] = biteship.booked(request.reference), biteship.calls
    assert (booking.id, booking.status) == (order["id"], BookingStatus.WAITING)
    assert (booking.waybill, booking.price) == ("WYB-0000000000001", 40_000 + 13_600)
    assert order["shipper"] == {"name": "Butik Ayu", "phone": "081311112222"}
    assert order["destination"]["address"] == "Jl. Darmo 5, Surabaya"
    assert order["destination"]["cash_on_delivery"]["amount"] == 340_000
    assert call.json["origin_collection_method"] == "drop_off"


async def test_a_gift_is_booked_without_cash_to_collect(client, biteship):
    gift = BookingItem(name="Hijab", value=0, grams=100, quantity=1)

    await client.book(a_request(items=(gift,)))

    assert [name for name in biteship.calls[0].json if "cash" in name] == []


@pytest.mark.parametrize(
    "fault",
    [
        Reset(done=True),
        Status(502, done=True),
        Status(200, b"<html>", done=True),
        Status(200, {"success": True, "id": None}, done=True),
        Status(408, done=True),
        Status(400, {"success": False, "code": 40002999, "error": "Something"}, done=True),
        Status(400, {"success": False, "code": 40002060, "error": "Used"}, done=True),
    ],
)
async def test_an_unclear_answer_is_unknown_and_a_repeat_finds_the_booking(client, biteship, fault):
    request = a_request()
    biteship.fault("/v1/orders", fault)

    with pytest.raises(BookingOutcomeUnknown):
        await client.book(request)
    booking = await client.book(request)

    assert list(biteship.orders) == [booking.id]
    assert (booking.status, booking.reference) == (BookingStatus.WAITING, str(request.reference))


@pytest.mark.slow
async def test_no_answer_in_time_is_an_unknown_outcome(client, biteship):
    biteship.outage = Hang()

    with pytest.raises(BookingOutcomeUnknown):
        await replace(client, booking_timeout=timedelta(seconds=1)).book(a_request())


async def test_an_earlier_booking_is_returned_even_if_it_cannot_be_read(client, biteship):
    request = a_request()
    first = await client.book(request)
    biteship.fault(first.id, Status(503))

    again = await client.book(request)

    assert again == Booking(id=first.id, status=BookingStatus.UNKNOWN, waybill=first.waybill)


async def test_a_rate_limit_a_wrong_key_and_a_closed_port_book_nothing(client, biteship):
    inactive = {"success": False, "code": 40002002, "error": "Key has not been activated"}
    biteship.fault("/v1/orders", Status(429), Status(400, inactive))

    with pytest.raises(CouriersUnavailable):
        await client.book(a_request())
    for each in (client, replace(client, key="biteship_live.salah")):
        with pytest.raises(CourierKeyRefused):
            await each.book(a_request())
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))  # without listening
        host = f"127.0.0.1:{closed.getsockname()[1]}"
        async with aclosing(ProviderHttp([host])) as http:
            with pytest.raises(CouriersUnavailable):
                await BiteshipClient(http, KEY, f"http://{host}").book(a_request())
    assert biteship.orders == {}


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"service": "kilat"}, "service type does not exist"),
        ({"cod_amount": 15_000_001}, "cannot exceed"),
        ({"destination": replace(RINA, phone="")}, "destination contact phone"),
        ({"destination": replace(RINA, postal_code="")}, "destination postal code"),
    ],
)
async def test_a_refusal_has_biteships_reason(client, biteship, changes, reason):
    with pytest.raises(BookingRefused, match=reason):
        await client.book(a_request(**changes))
    assert biteship.orders == {}


@pytest.mark.parametrize(
    ("steps", "status", "tracked"),
    [
        (["picking_up"], BookingStatus.WAITING, ParcelStatus.WAITING),
        (["picked", "droppingOff"], BookingStatus.IN_TRANSIT, ParcelStatus.IN_TRANSIT),
        (["picked", "delivered"], BookingStatus.DELIVERED, ParcelStatus.DELIVERED),
        (["return_in_transit"], BookingStatus.RETURNING, ParcelStatus.RETURNING),
        (["returned"], BookingStatus.RETURNED, ParcelStatus.RETURNING),
        (["courier_not_found"], BookingStatus.CANCELLED, ParcelStatus.FAILED),
        (["rejected"], BookingStatus.CANCELLED, ParcelStatus.FAILED),
        (["picked", "rejected"], BookingStatus.ON_HOLD, ParcelStatus.FAILED),
        (["disposed"], BookingStatus.LOST, ParcelStatus.FAILED),
        (["at_customs"], BookingStatus.UNKNOWN, ParcelStatus.UNKNOWN),
    ],
)
async def test_a_booking_follows_its_parcel(client, biteship, steps, status, tracked):
    booked = await client.book(a_request())
    for step in steps:
        biteship.move(booked.id, step)

    booking = await client.booking(booked.id)

    assert (booking.status, booking.note) == (status, f"Order is {steps[-1]}.")
    assert (await client.track("jne", booked.waybill)).status is tracked


async def test_null_fields_are_left_empty(client, biteship):
    biteship.has_waybills = False
    booked = await client.book(a_request())
    odd = {"history": None, "routing_code": None}
    biteship.orders[booked.id] |= {"price": None, "reference_id": None, "courier": odd}

    assert booked.waybill == ""
    assert await client.booking(booked.id) == Booking(
        id=booked.id, status=BookingStatus.WAITING, note="confirmed"
    )


async def test_cancelling_can_be_repeated_after_a_lost_answer(client, biteship):
    booked = await client.book(a_request())
    biteship.fault("/cancel", Reset(done=True))

    with pytest.raises(CouriersUnavailable):
        await client.cancel(booked.id)
    await client.cancel(booked.id)

    assert biteship.orders[booked.id]["status"] == "cancelled"


async def test_a_picked_up_or_foreign_booking_is_not_cancelled(client, biteship):
    booked = await client.book(a_request())
    biteship.move(booked.id, "picked")

    with pytest.raises(BookingRefused, match="already picked"):
        await client.cancel(booked.id)
    with pytest.raises(BookingNotFound):
        await client.cancel("of-another-account")


async def test_a_webhook_names_its_booking(client, biteship):
    booked = await client.book(a_request())

    assert notified_booking(biteship.webhook(booked.id, "order.price")) == booked.id


@pytest.mark.parametrize(
    "body",
    [b"", b"{}", b"[]", b"7", b"\xff", b'{"order_id": 7}', b'{"order_id": "../x"}', b"[" * 99_999],
    ids=lambda body: repr(body[:20]),
)
def test_any_other_webhook_body_names_none(body):
    assert notified_booking(body) == ""


async def test_a_sandbox_parcel_advances_with_time():
    request = a_request()
    start = utc_now()

    def after(minutes):
        return SandboxCouriers(lambda: start + timedelta(minutes=minutes))

    booked = await after(-1).book(request)

    assert (booked.status, booked.price) == (BookingStatus.WAITING, 2 * 18_000)
    assert await after(1).book(request) == booked
    burst = [a_request() for _ in range(100)]
    assert len({(await after(1).book(each)).waybill for each in burst}) == len(burst)
    await after(1).cancel(booked.id)
    with pytest.raises(BookingRefused):
        await after(15).cancel(booked.id)
    assert (await after(25).booking(booked.id)).status is BookingStatus.DELIVERED
    assert (await after(25).track("jne", booked.waybill)).status is ParcelStatus.DELIVERED


async def test_the_sandbox_refuses_unknown_services_and_bookings():
    sandbox = SandboxCouriers(utc_now)

    for changes in ({"service": "kilat"}, {"courier": "gojek"}):
        with pytest.raises(BookingRefused):
            await sandbox.book(a_request(**changes))
    with pytest.raises(BookingNotFound):
        await sandbox.booking("660105377589b8dea565208b")


def test_an_account_from_an_earlier_release_loads_and_cannot_book():
    row = delivery_rules_row(delivery_rules(kopi_braga()))
    for name in (*PICK_UP_FROM, "collection"):
        del row["account"][name]

    with pytest.raises(BookingNotSetUp):
        to_delivery_rules(row).account.origin()
