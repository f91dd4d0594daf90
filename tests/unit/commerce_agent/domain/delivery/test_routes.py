"""Delivery routes for an address, zone fees, and the customer's choice of service."""

import pytest

from commerce_agent.domain.services.delivery.couriers import Rate, matching_rates, split_tracking
from commerce_agent.domain.services.delivery.places import find_places
from commerce_agent.domain.services.delivery.routes import (
    OutsideDeliveryArea,
    PlaceUnclear,
    Route,
    courier_place,
    route_to,
)
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules, Zone
from commerce_agent.domain.services.imports.cells import read_grams
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule


def find_route(address, rules, basic):
    return route_to(find_places(address), rules, basic)


def a_zone(place):
    return Zone(name=place, area=Area.parse([place]), fee=10_000, fee_per_kg=2_000)


@pytest.fixture(scope="module")
def zones():
    return DeliveryRules(zones=tuple(map(a_zone, ("Jawa Barat", "Bandung", "Coblong", "40135"))))


@pytest.mark.parametrize(
    ("address", "zone"),
    [
        ("Jl. Juanda 5, Dago, Bandung", "40135"),
        ("Jl. Ganesha 10, Coblong 40132", "Coblong"),
        ("Soreang, Bandung", "Bandung"),
        ("Jl. Bandung 5, Bogor", "Jawa Barat"),
    ],
)
def test_the_smallest_matching_place_decides_the_zone(zones, address, zone):
    assert find_route(address, zones, ShippingRule()).zone.name == zone


def test_an_address_that_may_be_in_two_zones_gets_a_question(zones):
    with pytest.raises(PlaceUnclear) as raised:
        find_route("Jl. Riau 5, Bandung", zones, ShippingRule())
    assert raised.value.data["choices"] == ["Kabupaten Bandung", "Kota Bandung"]


def test_outside_the_zones_nothing_ships_for_free_by_accident(zones):
    with pytest.raises(OutsideDeliveryArea):
        find_route("Jayapura", zones, ShippingRule())
    assert find_route("Jayapura", zones, ShippingRule(flat_fee=50_000)) == Route()


def test_a_shop_that_delivers_in_bandung_refuses_jayapura():
    rules = DeliveryRules(area=Area(cities=("Bandung",)))
    assert find_route("Jl. Jayapura 5, Bandung", rules, ShippingRule()) == Route()
    with pytest.raises(OutsideDeliveryArea):
        find_route("Jl. Bandung, Jayapura", rules, ShippingRule())


@pytest.mark.parametrize(
    ("grams", "fee"), [(1, 10_000), (1000, 10_000), (1001, 12_000), (3000, 14_000)]
)
def test_each_started_kilogram_is_charged(grams, fee):
    assert a_zone("Cimahi").fee_for(grams) == fee


def test_couriers_need_a_district_except_for_an_estimate_in_a_city():
    assert courier_place(find_places("Wonokromo, Surabaya")).postal_code == "60241"
    assert courier_place(find_places("Surabaya"), is_estimate=True).region.name == "Kota Surabaya"
    for address, is_estimate in (("Surabaya", False), ("Garut", True), ("Sukasari", True)):
        with pytest.raises(PlaceUnclear):
            courier_place(find_places(address), is_estimate=is_estimate)


RATES = (
    Rate(name="SiCepat Reguler", fee=17, courier="sicepat", service="reg", hours=(48, 96)),
    Rate(name="J&T EZ", fee=18, courier="jnt", service="ez", hours=(48, 72)),
    Rate(name="JNE Reguler", fee=19, courier="jne", service="reg", hours=(48, 72)),
    Rate(name="JNE YES", fee=30, courier="jne", service="yes", hours=(24, 24)),
)


@pytest.mark.parametrize(
    ("wish", "codes"),
    [
        ("pakai JNE reg aja", ["jne:reg"]),
        ("jne", ["jne:reg", "jne:yes"]),
        ("si cepat", ["sicepat:reg"]),
        ("j&t", ["jnt:ez"]),
        ("yang paling murah", ["sicepat:reg"]),
        ("JNE yang termurah", ["jne:reg"]),
        ("fastest", ["jne:yes"]),
        ("2", ["jnt:ez"]),
        ("jne:yes", ["jne:yes"]),
        ("jnt:super", []),
        ("TIKI reg", []),
        ("", []),
    ],
)
def test_a_service_is_chosen_in_the_customers_words(wish, codes):
    assert [each.code for each in matching_rates(wish, RATES)] == codes


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        ("JNE 0123456789", ("jne", "0123456789")),
        ("J&T: JP1234567", ("jnt", "JP1234567")),
        ("0123456789", ("", "0123456789")),
        ("diantar Pak Ujang", ("", "")),
    ],
)
def test_a_tracking_number_may_name_its_courier(text, parts):
    assert split_tracking(text) == parts


@pytest.mark.parametrize(
    ("cell", "header", "grams"),
    [
        ("250", "Berat", 250),
        ("1.500", "Berat (gram)", 1500),
        ("1,5", "Berat (kg)", 1500),
        ("1.250 kg", "Berat (g)", 1250),
        ("2", "Weight (lbs)", 907),
        ("0.5", "Berat", None),
        ("1 lusin", "Berat", None),
        ("-5", "Berat", None),
    ],
)
def test_a_weight_is_read_only_if_its_unit_is_certain(cell, header, grams):
    assert read_grams(cell, header) == grams
