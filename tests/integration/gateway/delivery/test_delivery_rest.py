"""Zones, courier quotes, times and tracking over HTTP, against a fake Biteship."""

from datetime import UTC, datetime, timedelta

import pytest

from tests.support.fakes.fake_biteship import KEY, PICK_UP_FROM
from tests.support.fakes.fake_waha import Status
from tests.support.gateway.app import is_problem

ACCOUNT = {"api_key": KEY, "origin_postal_code": "40111", "couriers": ["jne", "sicepat"]}
NO_PICK_UP = {
    "contact_name": "",
    "contact_phone": "",
    "origin_address": "",
    "collection": "pick_up",
}
SURABAYA = {"method": "shipping", "address": "Jl. Darmo 5, Wonokromo, Surabaya"}
EAST_JAVA = {
    "name": "Jatim",
    "area": {"cities": ["Jawa Timur"]},
    "fee": 25_000,
    "fee_per_kg": 5_000,
}


async def weigh(orders_api, grams):
    path = (
        f"/products/{orders_api.product['id']}/variants/{orders_api.product['variants'][0]['id']}"
    )
    changed = await orders_api.must("PATCH", path, {"weight_grams": grams})
    assert changed["variants"][0]["weight_grams"] == grams


async def basket_to(orders_api, delivery):
    path = f"/orders/{(await orders_api.basket())['id']}"
    await orders_api.must("PUT", f"{path}/delivery", delivery)
    return path


async def shipping_of(orders_api, path):
    charges = (await orders_api.must("POST", f"{path}/show"))["order"]["charges"]
    return [(c["label"], c["amount"]["amount"]) for c in charges if c["kind"] == "shipping"]


async def quoted_basket(orders_api):
    await orders_api.must("PUT", "/courier-account", ACCOUNT)
    path = await basket_to(orders_api, SURABAYA)
    await orders_api.must("PUT", f"{path}/shipping-service", {"service": "jne:reg"})
    return path


@pytest.mark.quick
async def test_a_zone_charges_by_weight_and_the_area_refuses_the_rest(orders_api):
    rules = {"area": {"cities": ["Jawa Timur", "Bandung"]}, "zones": [EAST_JAVA]}
    saved = await orders_api.must("PUT", "/delivery-rules", rules)
    assert saved == await orders_api.must("GET", "/delivery-rules")
    await weigh(orders_api, 1200)

    path = await basket_to(orders_api, SURABAYA)
    assert await shipping_of(orders_api, path) == [("Jatim", 35_000)]
    for address, code in (
        ("Jl. Bandung, Jayapura", "outside_delivery_area"),
        ("Jl. Riau 5", "place_unclear"),
    ):
        await orders_api.must("PUT", f"{path}/delivery", SURABAYA | {"address": address})
        is_problem(await orders_api.ask("POST", f"{path}/show"), 422, code)

    fee = {"amount": {"amount": 90_000, "currency": "IDR"}, "reason": "Kargo"}
    await orders_api.must("PUT", f"{path}/shipping-fee", fee)
    assert await shipping_of(orders_api, path) == [("", 90_000)]
    typo = {"area": {"cities": ["Bandoeng"]}}
    is_problem(await orders_api.ask("PUT", "/delivery-rules", typo), 422, "unknown_place")


async def test_the_key_is_checked_kept_and_never_shown(orders_api, shop, gateway_db):
    wrong = ACCOUNT | {"api_key": "biteship_live.salah"}
    is_problem(await orders_api.ask("PUT", "/courier-account", wrong), 422, "courier_key_refused")
    assert await orders_api.must("GET", "/courier-account") is None

    await orders_api.must("PUT", "/courier-account", ACCOUNT)
    await orders_api.must("PUT", "/delivery-rules", {})
    public = {"provider": "biteship", "origin_postal_code": "40115", "couriers": ["jne"]}
    await orders_api.must("PUT", "/courier-account", public)

    assert await orders_api.must("GET", "/courier-account") == public | NO_PICK_UP
    [row] = await gateway_db.fetch("SELECT delivery::text FROM tenants WHERE id = $1", shop.id)
    assert KEY not in row[0]
    assert KEY.encode().hex() not in row[0]
    assert (await orders_api.ask("DELETE", "/courier-account")).status_code == 204
    assert await orders_api.must("GET", "/courier-account") is None


async def test_the_pick_up_address_is_whole_and_stays_unless_it_is_cleared(orders_api):
    def save(fields):
        return orders_api.ask("PUT", "/courier-account", ACCOUNT | fields)

    is_problem(await save({"origin_address": "Jl. Braga 12"}), 422, "bad_courier_account")
    is_problem(await save(PICK_UP_FROM | {"contact_phone": "nanti"}), 422, "bad_phone")
    await save(PICK_UP_FROM | {"contact_phone": "0812-0000-0001", "collection": "drop_off"})
    await save({"couriers": ["jne"]})
    is_problem(await save({"contact_name": " "}), 422, "bad_courier_account")

    saved = await orders_api.must("GET", "/courier-account")
    assert saved.items() >= (PICK_UP_FROM | {"collection": "drop_off"}).items()
    assert (await save(NO_PICK_UP)).json().items() >= NO_PICK_UP.items()


@pytest.mark.quick
async def test_rates_come_from_biteship_cheapest_first(orders_api, biteship):
    await orders_api.must("PUT", "/courier-account", ACCOUNT)

    found = await orders_api.must(
        "POST", "/shipping-rates", {"address": "Kec. Wonokromo", "weight_grams": 1500}
    )

    assert [(r["code"], r["fee"]["amount"], r["max_hours"]) for r in found["rates"]] == [
        ("sicepat:reg", 36_000, 96),
        ("jne:reg", 40_000, 72),
        ("jne:yes", 70_000, 24),
    ]
    sent = biteship.calls[-1].json
    assert (sent["origin_postal_code"], sent["destination_postal_code"]) == (40111, 60241)
    unclear = await orders_api.ask("POST", "/shipping-rates", {"address": "Malang"})
    is_problem(unclear, 422, "place_unclear")


async def test_a_quote_for_another_weight_is_never_charged(orders_api):
    path = await quoted_basket(orders_api)
    assert await shipping_of(orders_api, path) == [("JNE Reguler", 20_000)]
    recap = (await orders_api.must("POST", f"{path}/show"))["recap"]

    await weigh(orders_api, 900)

    is_problem(
        await orders_api.ask("POST", f"{path}/confirm", {"recap": recap}), 409, "recap_outdated"
    )
    assert (await orders_api.ask("POST", f"{path}/show")).status_code == 409
    await orders_api.must("PUT", f"{path}/shipping-service", {"service": "jne:reg"})
    assert await shipping_of(orders_api, path) == [("JNE Reguler", 40_000)]


async def test_a_new_address_needs_a_new_quote_of_an_offered_service(orders_api):
    path = await quoted_basket(orders_api)
    await orders_api.must(
        "PUT", f"{path}/delivery", SURABAYA | {"address": "Jl. A 1, Abepura, Jayapura"}
    )

    is_problem(await orders_api.ask("POST", f"{path}/show"), 409, "shipping_quote_needed")
    other = await orders_api.ask("PUT", f"{path}/shipping-service", {"service": "tiki:reg"})
    is_problem(other, 422, "service_unclear")


@pytest.mark.parametrize(
    "fault",
    [Status(500), Status(400, body={"success": False, "error": "No balance"})],
    ids=["outage", "no balance"],
)
async def test_without_rates_the_shops_table_applies_or_nothing(orders_api, biteship, fault):
    await orders_api.must("PUT", "/courier-account", ACCOUNT)
    await orders_api.must("PUT", "/delivery-rules", {"zones": [EAST_JAVA | {"is_fallback": True}]})
    path = await basket_to(orders_api, SURABAYA)
    biteship.fault("/rates/couriers", fault, fault)

    await orders_api.must("PUT", f"{path}/shipping-service", {"service": "jne:reg"})
    elsewhere = await orders_api.ask("POST", "/shipping-rates", {"address": "Abepura"})

    assert await shipping_of(orders_api, path) == [("Jatim", 25_000)]
    is_problem(elsewhere, 503, "couriers_unavailable")


async def test_a_place_without_a_courier_has_no_rate(orders_api, biteship):
    await orders_api.must("PUT", "/courier-account", ACCOUNT)
    biteship.unserved.add(40135)
    refused = await orders_api.ask("POST", "/shipping-rates", {"address": "40135"})
    is_problem(refused, 422, "no_shipping_rate")


async def test_recipient_and_time_are_checked_and_covered_by_the_recap(orders_api):
    await orders_api.must("PUT", "/delivery-rules", {"takes_times": True, "lead_minutes": 120})
    later = (datetime.now(UTC) + timedelta(days=1)).replace(microsecond=0)
    details = [{}, {"recipient_name": "Budi"}, {"recipient_phone": "0812-3456-7890"}]
    details += [{"sender_name": "Budi"}, {"sender_name": "Budi", "sender_phone": "081234567890"}]
    path = await basket_to(orders_api, SURABAYA)
    recaps = set()
    for more in (*details, {"scheduled_for": later.isoformat()}):
        await orders_api.must("PUT", f"{path}/delivery", SURABAYA | more)
        shown = await orders_api.must("POST", f"{path}/show")
        recaps.add(shown["recap"])

    assert len(recaps) == 6
    told = shown["order"]["delivery"]["scheduled_for"]
    assert (datetime.fromisoformat(told), told[-6:]) == (later, "+07:00")
    soon = (later - timedelta(hours=23)).isoformat()
    await orders_api.must("PUT", f"{path}/delivery", SURABAYA | {"scheduled_for": soon})
    is_problem(await orders_api.ask("POST", f"{path}/show"), 422, "time_not_available")
    bad = await orders_api.ask("PUT", f"{path}/delivery", SURABAYA | {"recipient_phone": "abc"})
    is_problem(bad, 422, "bad_phone")


async def test_a_parcel_is_tracked_with_the_courier_of_its_quote(orders_api, biteship, http, owner):
    await orders_api.must("PUT", "/courier-account", ACCOUNT)
    item = {
        "product_id": orders_api.product["id"],
        "variant_id": orders_api.product["variants"][0]["id"],
    }
    body = {"customer_id": orders_api.customer, "items": [item], "delivery": SURABAYA}
    order = await orders_api.must(
        "POST", "/orders/place", body | {"shipping_service": "sicepat:reg"}
    )
    path = f"/orders/{order['id']}"
    is_problem(await orders_api.ask("GET", f"{path}/tracking"), 409, "not_trackable")
    await orders_api.must(
        "POST", f"{path}/record-payment", {"method": "cash", "amount": order["total"]}
    )
    await orders_api.must("POST", f"{path}/ship", {"tracking": "004455667788"})
    is_problem(await orders_api.ask("GET", f"{path}/tracking"), 404, "tracking_not_found")

    biteship.parcels["sicepat", "004455667788"] = [
        ("picked", "2026-12-26T09:00:00+07:00", "Dijemput"),
        ("dropping_off", "2026-12-27T08:00:00+07:00", "<b>Diantar"),
    ]

    tracking = await orders_api.must("GET", f"{path}/tracking")
    assert (tracking["status"], tracking["events"][0]["note"]) == ("in_transit", "<b>Diantar")
    assert "&lt;b&gt;Diantar" in (await http.get(f"/console{path}/tracking", headers=owner)).text
