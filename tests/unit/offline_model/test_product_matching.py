"""Matching customers' words with a shop's products and rules."""

from typing import Any

import pytest

from offline_model.dialogue import Shop
from offline_model.parsing.items import Item
from offline_model.policy.matching import Match, VariantChoice, variant_of
from offline_model.policy.naming import alike, item_named
from offline_model.policy.variants import as_quantity, find_variants
from offline_model.replies.policies import find_policy


def _product(name: str, *variants: str) -> dict[str, Any]:
    kinds = [
        {"name": each, "code": each, "price": f"Rp{n}0.000"} for n, each in enumerate(variants, 3)
    ]
    return {"name": name, "variants": kinds}


SHIRT = _product("Kaos Polos", "Hitam M", "Hitam L", "Putih M")
ROSES = _product("Buket Mawar", "5 tangkai", "12 tangkai", "20 tangkai")


@pytest.mark.parametrize(
    ("said", "names"),
    [
        ("hitam", ["Hitam M", "Hitam L"]),
        ("hitam l", ["Hitam L"]),
        ("kaos putih", ["Putih M"]),
        ("merah", []),
    ],
)
def test_words_select_the_matching_variants(said: str, names: list[str]) -> None:
    assert [each["name"] for each in find_variants(SHIRT, item_named(said))] == names


def test_number_that_names_a_variant_is_no_quantity() -> None:
    twelve, two = (variant_of(ROSES, Item(words=("mawar",), quantity=n)) for n in (12, 2))
    assert isinstance(twelve, Match)
    assert (twelve.variant["name"], twelve.takes_number) == ("12 tangkai", True)
    assert isinstance(two, VariantChoice)


@pytest.mark.parametrize(("size", "quantity"), [("2kg", 2), ("20m", 20), ("15cm", None)])
def test_weight_or_length_becomes_the_quantity(size: str, quantity: int | None) -> None:
    item = Item(words=("jeruk",), sizes=(size,))
    assert as_quantity(_product("Jeruk", ""), item).quantity == quantity


@pytest.mark.parametrize(
    ("one", "other"),
    [("donuts", "donut"), ("kapucino", "cappuccino"), ("bayem", "bayam"), ("krosan", "kroisan")],
)
def test_typos_match_the_intended_word(one: str, other: str) -> None:
    assert alike(one, other)


def test_different_words_and_numbers_do_not_match() -> None:
    assert not alike("kemeja", "celana")
    assert not alike("13", "14")


def test_a_rule_of_the_shop_answers_what_it_is_about() -> None:
    shop = Shop(policies=("Tukar ukuran bisa dalam 3 hari.", "Garansi lem satu bulan."))
    assert find_policy(shop, "kalau kekecilan bisa tukar ukuran?")[0] == shop.policies[0]
    assert find_policy(shop, "ada garansi ga?")[0] == shop.policies[1]
    assert find_policy(shop, "ada sandal?") == ("", 0)
