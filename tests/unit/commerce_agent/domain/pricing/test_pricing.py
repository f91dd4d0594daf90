"""An order's charges in addition to its lines."""

import math

import pytest

from commerce_agent.domain.services.pricing import Charge, ChargeKind, total, until_free_shipping
from commerce_agent.domain.value_objects.delivery import (
    PICK_UP,
    BadDelivery,
    BadLocation,
    Delivery,
    DeliveryMethod,
    Location,
)
from commerce_agent.domain.value_objects.orders.shipping_rule import (
    BadShippingRule,
    DistanceTier,
    LocationNeeded,
    ShippingRule,
    TooFar,
)
from shared.kernel.money import Money
from tests.unit.commerce_agent.domain.pricing.rule_charges import charges

MONAS = Location(-6.175392, 106.827153)
BANDUNG_SQUARE = Location(-6.921831, 107.607083)
LINES = Money(100_000, "IDR")
TIERS = (DistanceTier(5, 8_000), DistanceTier(150, 30_000))


def home(location: Location | None = None) -> Delivery:
    return Delivery(method=DeliveryMethod.SHIPPING, address="Jl. Melati 5", location=location)


def north_of(place: Location, metres: float) -> Location:
    degrees = math.degrees(metres / 6_371_008.8)
    return Location(place.latitude + degrees, place.longitude)


def fees(rule: ShippingRule, delivery: Delivery, lines: Money = LINES) -> dict[str, int]:
    return {charge.kind.value: charge.amount.amount for charge in charges(lines, delivery, rule)}


def test_a_flat_fee_and_a_service_fee() -> None:
    rule = ShippingRule(flat_fee=12_000, service_fee=2_500)

    assert fees(rule, home()) == {"shipping": 12_000, "service": 2_500}
    assert fees(rule, PICK_UP) == {"service": 2_500}


def test_nothing_is_charged_by_a_rule_that_says_nothing() -> None:
    assert charges(LINES, home(), ShippingRule()) == ()


@pytest.mark.parametrize(("lines", "fee"), [(99_999, 12_000), (100_000, None), (100_001, None)])
def test_shipping_is_free_from_an_amount_on(lines: int, fee: int | None) -> None:
    rule = ShippingRule(flat_fee=12_000, free_from=100_000)

    assert fees(rule, home(), Money(lines, "IDR")).get("shipping") == fee


@pytest.mark.parametrize(
    ("metres", "fee"), [(0, 8_000), (4_999, 8_000), (5_001, 30_000), (149_999, 30_000)]
)
def test_the_fee_goes_by_distance(metres: float, fee: int) -> None:
    rule = ShippingRule(flat_fee=1, tiers=TIERS, origin=MONAS)

    assert fees(rule, home(north_of(MONAS, metres))) == {"shipping": fee}


def test_nothing_goes_farther_than_the_last_tier_not_even_for_free() -> None:
    rule = ShippingRule(tiers=TIERS, origin=MONAS, free_from=0)

    with pytest.raises(TooFar) as caught:
        charges(LINES, home(north_of(MONAS, 150_001)), rule)
    assert caught.value.data == {"kilometres": 150}


def test_a_fee_by_distance_needs_a_place() -> None:
    with pytest.raises(LocationNeeded):
        charges(LINES, home(), ShippingRule(tiers=TIERS, origin=MONAS))


def test_pick_up_is_refused_when_the_shop_does_not_offer_it() -> None:
    with pytest.raises(BadShippingRule):
        charges(LINES, PICK_UP, ShippingRule(pick_up=False))


@pytest.mark.parametrize(
    "rule",
    [
        {"flat_fee": -1},
        {"service_fee": 10**9 + 1},
        {"delivers": False, "pick_up": False},
        {"free_from": -1},
        {"tiers": TIERS},
        {"tiers": TIERS[::-1], "origin": MONAS},
        {"tiers": (TIERS[0], TIERS[0]), "origin": MONAS},
        {"tiers": (DistanceTier(0, 1),), "origin": MONAS},
        {"tiers": (DistanceTier(math.nan, 1),), "origin": MONAS},
        {"tiers": (DistanceTier(1, -1),), "origin": MONAS},
        {"tiers": tuple(DistanceTier(n + 1, 1) for n in range(21)), "origin": MONAS},
    ],
)
def test_a_rule_nobody_could_charge_by_is_refused(rule: dict[str, object]) -> None:
    with pytest.raises(BadShippingRule):
        ShippingRule(**rule)  # type: ignore[arg-type]


def test_the_total_counts_discounts_against() -> None:
    bill = (
        Charge(ChargeKind.SHIPPING, Money(12_000, "IDR")),
        Charge(ChargeKind.DISCOUNT, Money(-20_000, "IDR"), "KOPI20"),
    )

    assert total(LINES, bill) == Money(92_000, "IDR")


def test_distances_follow_the_great_circle() -> None:
    assert MONAS.metres_to(MONAS) == 0
    assert MONAS.metres_to(BANDUNG_SQUARE) == pytest.approx(119_600, rel=0.01)
    assert Location(0, 179.9).metres_to(Location(0, -179.9)) == pytest.approx(22_239, rel=0.001)
    assert Location(90, 0).metres_to(Location(-90, 0)) == pytest.approx(20_015_115, rel=0.001)


@pytest.mark.parametrize(
    ("latitude", "longitude"),
    [(90.1, 0), (-90.1, 0), (1, 180.1), (1, -180.1), (math.nan, 1), (1, math.inf), (0, 0)],
)
def test_invalid_coordinates_are_refused(latitude: float, longitude: float) -> None:
    with pytest.raises(BadLocation):
        Location(latitude, longitude)


def test_shipping_needs_an_address() -> None:
    with pytest.raises(BadDelivery):
        Delivery(method=DeliveryMethod.SHIPPING, address="  ")


@pytest.mark.parametrize(
    ("rule", "lacking"),
    [
        (ShippingRule(flat_fee=10_000, free_from=130_000), 30_000),
        (ShippingRule(flat_fee=10_000, free_from=100_000), 0),
        (ShippingRule(flat_fee=10_000), None),
        (ShippingRule(free_from=130_000), None),
    ],
)
def test_amount_missing_for_free_shipping(rule: ShippingRule, lacking: int | None) -> None:
    found = until_free_shipping(LINES, rule)
    assert found == (None if lacking is None else Money(lacking, "IDR"))
