"""Delivery information shown to customers before they order."""

from commerce_agent.domain.services.customer_texts.delivery import delivery_terms
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.domain.value_objects.orders.shipping_rule import DistanceTier, ShippingRule


def test_a_flat_fee_is_told_with_the_amount_from_which_there_is_none() -> None:
    rule = ShippingRule(flat_fee=12_000, free_from=200_000)
    assert list(delivery_terms(rule, "IDR", "id")) == [
        "Ongkir Rp12.000 per pesanan; tanpa ongkir mulai belanja Rp200.000."
    ]


def test_fees_by_distance_are_told_with_how_far_each_reaches() -> None:
    tiers = (DistanceTier(2.5, 5_000), DistanceTier(8, 11_000))
    rule = ShippingRule(tiers=tiers, origin=Location(-6.9, 107.6))
    assert list(delivery_terms(rule, "IDR", "en")) == [
        "Shipping costs depend on the distance from the shop: up to 2.5 km Rp5.000, up to 8 km"
        " Rp11.000."
    ]


def test_a_shop_that_nobody_can_come_to_says_so() -> None:
    assert list(delivery_terms(ShippingRule(flat_fee=0, pick_up=False), "IDR", "id")) == [
        "Pesanan hanya dikirim, tidak bisa diambil sendiri."
    ]


def test_where_nothing_is_charged_nothing_is_promised() -> None:
    assert list(delivery_terms(ShippingRule(flat_fee=0), "IDR", "id")) == []
    assert list(delivery_terms(ShippingRule(), "IDR", "id")) == [
        "Ongkir ditentukan staf untuk tiap alamat."
    ]


def test_a_shop_that_does_not_deliver_names_no_fee():
    assert list(delivery_terms(ShippingRule(delivers=False, flat_fee=9000), "IDR", "id")) == [
        "Pesanan hanya bisa diambil di toko, tidak dikirim."
    ]


def test_a_fee_that_no_order_pays_is_not_named():
    rule = ShippingRule(flat_fee=10_000, free_from=0)
    assert list(delivery_terms(rule, "IDR", "en")) == ["Shipping is free."]
    assert list(delivery_terms(rule, "IDR", "id")) == ["Tanpa ongkir."]
