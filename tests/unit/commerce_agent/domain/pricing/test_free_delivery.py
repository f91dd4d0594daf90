"""Free delivery that is limited to a zone or a distance."""

from dataclasses import replace

import pytest

from commerce_agent.domain.services.customer_texts.delivery import delivery_terms
from commerce_agent.domain.services.delivery.couriers import CourierAccount, RateProvider
from commerce_agent.domain.services.delivery.routes import free_shipping_from
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules, Zone
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod, Location
from commerce_agent.domain.value_objects.orders.shipping_rule import DistanceTier, ShippingRule
from shared.kernel.money import Money
from tests.unit.commerce_agent.domain.pricing.rule_charges import charges

NEAR = Zone(name="Dekat", area=Area(cities=("Kota Bandung",)), fee=9_000, free_from=200_000)
FAR = Zone(name="Jauh", area=Area(cities=("Surabaya",)), fee=30_000)
ZONES = DeliveryRules(zones=(NEAR, FAR))
BY_DISTANCE = ShippingRule(
    tiers=(DistanceTier(3, 5_000, 100_000), DistanceTier(20, 15_000)), origin=Location(-6.9, 107.6)
)


def to(address="Jl. Melati 5", location=None):
    return Delivery(method=DeliveryMethod.SHIPPING, address=address, location=location)


@pytest.mark.parametrize("of_shop", [None, 50_000, 900_000])
def test_a_zones_threshold_replaces_the_shops_and_an_unknown_place_has_none(of_shop):
    deliveries = (to("Coblong, Bandung"), to("Wonokromo, Surabaya"), to(), None)
    basic = ShippingRule(free_from=of_shop)

    found = [free_shipping_from(each, ZONES, basic) for each in deliveries]

    assert found == [200_000, of_shop, None, None]


def test_a_zone_that_couriers_serve_keeps_its_threshold():
    account = CourierAccount(
        provider=RateProvider.SANDBOX,
        origin_postal_code="40111",
        couriers=("jne",),
        key_ciphertext=b"",
    )
    rules = DeliveryRules(zones=(replace(NEAR, is_fallback=True),), account=account)

    assert free_shipping_from(to("Coblong, Bandung"), rules, ShippingRule()) == 200_000
    assert free_shipping_from(to("Wonokromo, Surabaya"), rules, ShippingRule()) is None


@pytest.mark.parametrize(
    ("latitude", "subtotal", "fee"),
    [(-6.91, 100_000, 0), (-6.91, 99_999, 5_000), (-7.0, 900_000, 15_000)],
)
def test_only_the_near_distance_is_free(latitude, subtotal, fee):
    found = charges(Money(subtotal, "IDR"), to(location=Location(latitude, 107.6)), BY_DISTANCE)

    assert sum(each.amount.amount for each in found) == fee


def test_the_policy_names_the_places_and_not_the_zone():
    assert list(delivery_terms(ShippingRule(free_from=900_000), "IDR", "id", ZONES)) == [
        "Ongkir tergantung tujuan.",
        "Tanpa ongkir mulai belanja Rp200.000, khusus ke: Kota Bandung.",
        "Ke tempat lain, tanpa ongkir mulai belanja Rp900.000.",
    ]
    assert list(delivery_terms(BY_DISTANCE, "IDR", "en"))[1:] == [
        "Shipping is free from Rp100.000, only for 0–3 km."
    ]


@pytest.mark.parametrize(
    ("language", "text"),
    [
        ("id", "Tanpa ongkir, khusus ke: Kota Bandung."),
        ("en", "Shipping is free, only to: Kota Bandung."),
    ],
)
def test_the_policy_names_no_threshold_of_zero(language, text):
    rules = replace(ZONES, zones=(replace(ZONES.zones[0], free_from=0),))

    assert list(delivery_terms(ShippingRule(), "IDR", language, rules))[1:] == [text]
