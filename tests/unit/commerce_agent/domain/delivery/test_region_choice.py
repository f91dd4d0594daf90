"""Deciding a delivery's region from its text, from an answer, or by assuming the home city."""

from dataclasses import replace

import pytest

from commerce_agent.domain.services.delivery.couriers import CourierAccount, RateProvider
from commerce_agent.domain.services.delivery.places import find_places, keeps_region, places_of
from commerce_agent.domain.services.delivery.region_choice import RegionChooser
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules, Zone
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod, Location
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule

HOME = "Kota Bandung"
CITIES = (HOME, "Kabupaten Bandung", "Kota Jakarta Timur", "Kota Makassar", "Kota Padang")
BASIC = ShippingRule(flat_fee=50_000, origin=Location(-6.9175, 107.6091))
ACCOUNT = CourierAccount(
    provider=RateProvider.SANDBOX, origin_postal_code="40111", couriers=("jne",)
)


def zones(*places):
    return tuple(Zone(name=each, area=Area(cities=(each,)), fee=10_000) for each in places)


BY_CITY = RegionChooser(DeliveryRules(home_city=HOME, zones=zones(*CITIES)), BASIC)
BY_COURIER = RegionChooser(DeliveryRules(home_city=HOME, account=ACCOUNT), BASIC)


def to(address, **details):
    return Delivery(method=DeliveryMethod.SHIPPING, address=address, **details)


def offered(chooser, delivery, proposed=""):
    return [each.label for each in chooser.choices(delivery, find_places(proposed))]


@pytest.mark.parametrize(
    ("address", "region"),
    [
        ("kp.sukasari rt 02 rw 05 kec.soreang kab.bandung", "Soreang, Kabupaten Bandung"),
        ("Jl. Kenanga 2, Kec. Sorong Utara, Kota Sorong, Papua Barat", "Sorong Utara, Kota Sorong"),
        ("Jl. Kenanga 5, Kec. Tambun Sel., Kabupaten Bekasi", "Tambun Selatan, Kabupaten Bekasi"),
        ("Jl. Kenanga 5, Kby. Baru, Jakarta Selatan", "Kebayoran Baru, Kota Jakarta Selatan"),
        ("Jl. Kenanga 5, kec bogor tim, kota bogor", "Bogor Timur, Kota Bogor"),
        ("Jl. Kenanga 5, Kec. Wonokromoo, Surabaya", "Wonokromo, Kota Surabaya"),
        ("Jl. Kenanga 6, Sukawati, Kabupaten Gianyar, Bali 80237", "Sukawati, Kabupaten Gianyar"),
        (
            "Jl. Kenanga 6, Muara Dua, Lhokseumawe, Nanggroe Aceh Darussalam",
            "Muara Dua, Kota Lhokseumawe",
        ),
        ("Jl. Kenanga 6, Kel. Dago, Kec. Cidadap, Bandung 40135", "Cidadap, Kota Bandung"),
        ("Jl. Kenanga 6 Cileungsi Bogor", "Cileungsi, Kabupaten Bogor"),
        ("Jl. Kenanga 6, Jatinegara jaktim", "Jatinegara, Kota Jakarta Timur"),
        ("Jl. Kenanga 6, Tebet, Kota Adm. Jakarta Selatan", "Tebet, Kota Jakarta Selatan"),
    ],
)
def test_a_district_and_its_city_settle_the_region(address, region):
    delivery = BY_COURIER.read(to(address), find_places("Kota Medan"))

    assert (delivery.address, delivery.region) == (address, region)
    assert BY_COURIER.route(delivery).by_courier


@pytest.mark.parametrize(
    ("address", "choices"),
    [
        ("Jl. Braga 5", [HOME]),
        ("Jl. Kenanga No. 7 Singaraja", [HOME]),
        ("Jl. Kenanga No. 9 Kel. Remu Selatan", [HOME]),
        ("Jl. Kenanga No. 14, Makasar", ["Kota Makassar", "Makasar, Kota Jakarta Timur"]),
        ("Jl. Kenanga 3 Muara Labuh Padang Aro", [HOME, "Kota Padang"]),
        ("Jl. Kenanga No. 8 Desa Kolor Kec. Wonokromo", [HOME, "Wonokromo, Kota Surabaya"]),
        ("Jl. Buah Batu", [HOME, "Kota Batu"]),
        ("Jl. Riau 5, Bandung", [HOME, "Kabupaten Bandung"]),
    ],
)
def test_less_than_that_leaves_the_choice_to_the_customer(address, choices):
    delivery = BY_CITY.assume(BY_CITY.read(to(address)))

    assert not BY_CITY.settles(places_of(delivery))
    assert offered(BY_CITY, delivery)[:2] == choices


def shop_in(home, *cities, basic=BASIC):
    return RegionChooser(DeliveryRules(home_city=home, zones=zones(home, *cities)), basic)


@pytest.mark.parametrize(
    ("address", "city", "is_asked"),
    [
        ("Rumah no 12 pinggir jalan, cat krem (pinggir jalan)", "Kabupaten Bengkalis", True),
        ("Dsn Kayen, Ds Kayen RT 1 RW 2", "Kabupaten Pati", True),
        ("Kayen RT 1, Kayen", "Kabupaten Pati", True),
        ("Ds Kayen RT 1, Kec. Kayen", "Kabupaten Pati", False),
        ("Kayen, Kayen, Pati", "Kabupaten Pati", False),
        ("Jl. Kemang Raya No. 5, Bangka", "Kabupaten Bangka", True),
        ("Jl. Mawar 5, Manggarai", "Kabupaten Manggarai", True),
        ("Jl. Mawar 5, Kab. Bangka", "Kabupaten Bangka", False),
        ("Gang Mawar 3, Wedomartani, Depok", "Kota Depok", True),
        ("Jl. Margonda 3, Depok, pagar hitam", "Kota Depok", False),
        ("Jl. Darmo 5, Surabaya", "Kota Surabaya", False),
    ],
)
def test_one_name_proves_no_place_that_has_a_likely_namesake(address, city, is_asked):
    assert shop_in(HOME, city).read(to(address)).needs_region is is_asked


def test_a_namesake_in_the_home_city_is_offered_first():
    shop = shop_in("Kabupaten Sleman")
    delivery = shop.read(to("Gang Mawar 3, Depok"))

    assert delivery.needs_region
    assert offered(shop, delivery) == ["Depok, Kabupaten Sleman", "Kota Depok"]


@pytest.mark.parametrize(
    ("address", "proposed", "flat_fee", "region"),
    [
        ("Jl. Riau 5 Baranangsiang", "", 50_000, "Bogor Timur, Kota Bogor"),
        ("Jl. Riau 5, Kel. Bantarjati, pagar hitam", "Bogor", 50_000, "Bogor Utara, Kota Bogor"),
        ("Jl. Riau 5 Baranangsiang", "Bandung Barat", 50_000, "Kabupaten Bandung Barat"),
        ("Jl. Riau 5 Baranangsiang", "Kota Medan", 50_000, ""),
        ("Jl. Baranangsiang 5", "", 50_000, ""),
        ("Jl. Riau 5, Sukadamai", "", 50_000, ""),
        ("Jl. Riau 5, Sukadamai", "", 0, "Tanah Sareal, Kota Bogor"),
    ],
)
def test_a_village_of_the_home_city_needs_no_city(address, proposed, flat_fee, region):
    shop = shop_in("Kota Bogor", basic=ShippingRule(flat_fee=flat_fee))
    assert shop.read(to(address), find_places(proposed)).region == region


def test_the_only_city_with_zones_stands_for_a_missing_home_city():
    shop = RegionChooser(DeliveryRules(zones=zones("Kota Bogor")), BASIC)
    assert shop.read(to("Jl. Riau 5, Baranangsiang")).region == "Bogor Timur, Kota Bogor"


def test_places_with_one_fee_get_neither_a_question_nor_a_name():
    chooser = RegionChooser(DeliveryRules(zones=zones("Yogyakarta")), BASIC)

    delivery = chooser.assume(chooser.read(to("Jl. Kenari 14 Umbulharjo")))

    assert (chooser.route(delivery).zone.name, delivery.region) == ("Yogyakarta", "")


def test_a_choice_that_would_need_another_question_is_not_offered():
    delivery = BY_COURIER.read(to("Jl. Kenanga No. 7 Singaraja"))

    assert offered(BY_COURIER, delivery, "Kabupaten Buleleng") == []


def district_shop(*districts, home=""):
    """Build a shop that delivers only to these districts, each for another fee."""
    areas = {each: Area(districts=(each,)) for each in districts}
    own = (Zone(name=each, area=area, fee=1000 * len(each)) for each, area in areas.items())
    return RegionChooser(DeliveryRules(home_city=home, zones=(*own,)), ShippingRule())


MLATI = "Mlati, Kabupaten Sleman"
DEPOK = "Depok, Kabupaten Sleman"
BY_THE_SCHOOL = "Jl. Kebon Agung, ngarep SD Tlogoadi, Mlati"


@pytest.mark.parametrize("home", ["", "Kabupaten Sleman"])
@pytest.mark.parametrize(
    ("address", "proposed", "region"),
    [
        (BY_THE_SCHOOL, "Mlati, Sleman", MLATI),
        (BY_THE_SCHOOL, "Sleman", MLATI),
        (BY_THE_SCHOOL, "", MLATI),
        ("jl kebon agung 5 pagar biru mlati mas", "", MLATI),
        (BY_THE_SCHOOL, "Depok, Sleman", ""),
        ("jl kaliurang km 5 no 3, depok", "Depok, Sleman", DEPOK),
        ("jl kaliurang km 5 no 3, depok", "Depok", DEPOK),
        ("jl kaliurang km 5 no 3, depok", "", DEPOK),
        ("jl kaliurang km 5 no 3", "Depok, Sleman", DEPOK),
        ("jl kaliurang km 5 no 3", "Kota Medan", ""),
        ("jl kaliurang km 5 no 3", "", ""),
        ("Jl. Margonda 3, Kota Depok", "Depok, Sleman", ""),
        ("Jl. Darmo 5, Wonokromo, Surabaya", "Mlati, Sleman", "Wonokromo, Kota Surabaya"),
        ("Jl. Raya 5, ngarep pasar gede, Godean", "Godean, Sleman", "Godean, Kabupaten Sleman"),
    ],
)
def test_a_served_place_is_taken_unless_her_words_contradict_it(home, address, proposed, region):
    shop = district_shop(MLATI, DEPOK, home=home)
    named = shop.read_answer(to(address), proposed) if proposed else ()

    assert shop.read(to(address), named).region == region


@pytest.mark.parametrize(
    ("address", "region"),
    [("Jl. Braga 5", HOME), ("Jl. Riau 5, Bandung", HOME), ("Jl. Kenanga 7 Singaraja", "")],
)
def test_a_shop_with_one_place_asks_only_about_an_unknown_name(address, region):
    shop = RegionChooser(DeliveryRules(zones=zones(HOME)), ShippingRule())
    assert shop.read(to(address)).region == region


@pytest.mark.parametrize(
    ("message", "places"),
    [
        ("rumah saya di mlati mas", [MLATI]),
        ("saya di Surabaya", ["Kota Surabaya"]),
        ("semen", []),
        ("nasi padang ada?", []),
        ("kemarin ke Jl. Magelang 5, Mlati", []),
    ],
)
def test_goods_and_other_addresses_name_no_place_for_a_street(message, places):
    assert [each.region.label for each in district_shop(MLATI).named_in(message)] == places


def test_the_home_city_is_not_offered_for_a_distant_pin():
    assert offered(BY_CITY, BY_CITY.read(to("Rumah 5", location=Location(-2.53, 140.7)))) == []


@pytest.mark.parametrize(
    ("address", "answer", "place"),
    [
        ("Jl. Riau 5, Bandung", "kota bandung", HOME),
        ("Jl. Riau 5, Bandung", "Dago", "Dago, Coblong, Kota Bandung"),
        ("Jl. Riau 5, Surabaya", "Tegalsari", "Tegalsari, Kota Surabaya"),
        ("Jl. Riau 5", "40115", "Bandung Wetan, Kota Bandung"),
        ("Jl. Juanda 5, Dago", "32.73", "Dago, Coblong, Kota Bandung"),
        ("Jl. Kenanga 14, Makasar", "Makassar", "Kota Makassar"),
        ("Jl. Riau 5", "Bogor", "Kota Bogor"),
        ("Jl. Riau 5, Tangerang", "36.71", "Kota Tangerang"),
        ("Jl. Riau 5, Kabupaten Sidoarjo", "Sidoarjo", "Sidoarjo, Kabupaten Sidoarjo"),
    ],
)
def test_an_answer_is_read_together_with_its_address(address, answer, place):
    [found] = BY_CITY.read_answer(BY_CITY.read(to(address)), answer)
    assert found.region.label == place


@pytest.mark.parametrize(
    ("new", "is_kept"),
    [
        ("Jl. Kenanga No. 9", True),
        ("Jl. Kenanga 7 RT 3 RW 4, dekat masjid", True),
        ("Jl. Kenanga 7, Kota Bandung", True),
        ("Jl. Kenanga 7, Kabupaten Bandung", False),
        ("Jl. Kenanga 7 Singaraja", False),
        ("Jl. Kenanga 7, 60241", False),
        ("Jl. Mawar 7", False),
    ],
)
def test_a_changed_address_keeps_its_region_only_in_the_same_place(new, is_kept):
    assert keeps_region(new, to("Jl. Kenanga 7", region_code="32.73")) is is_kept


@pytest.mark.parametrize(
    ("address", "pin", "is_estimate", "region"),
    [
        ("Jl. Braga 5", None, False, ""),
        ("Jl. Gegerkalong 5, Sukasari", None, False, "Sukasari, Kota Bandung"),
        ("Jl. Braga 5, Kota Jayapura", None, False, "Kota Jayapura"),
        ("Jl. Kenanga 7 Singaraja", None, False, ""),
        ("Titik di peta", (-6.92, 107.61), False, HOME),
        ("Titik di peta", (-2.53, 140.7), False, ""),
        ("Dago", None, True, "Coblong, Kota Bandung"),
        ("Singapore", None, True, ""),
    ],
)
def test_text_from_staff_is_at_home_only_by_a_name_or_a_pin(address, pin, is_estimate, region):
    chooser = replace(BY_CITY, is_estimate=is_estimate)

    delivery = chooser.assume(to(address, location=pin and Location(*pin)))

    assert (delivery.address, delivery.region) == (address, region)


def test_an_order_without_a_code_is_in_the_region_that_was_priced():
    [place] = places_of(to("Jl. Kenanga 14, Makasar", region="Kota Makassar"))
    assert place.region.code == "73.71"


@pytest.mark.parametrize(
    ("address", "region", "added"),
    [
        ("Jl. Braga 5", HOME, f", {HOME}"),
        ("Jl. Darmo 5, wonokromo, Surabaya", "Wonokromo, Kota Surabaya", ""),
        ("Jl. Braga 5", "", ""),
    ],
)
def test_a_courier_gets_the_region_that_the_text_lacks(address, region, added):
    assert to(address, region=region).full_address == address + added
