"""Scenarios as people write them: what is read, and what is said of a mistake."""

from datetime import timedelta
from pathlib import Path

import pytest

from ai_platform.errors import CommandFailed
from ai_platform.scenarios.expectations import missing, present
from ai_platform.scenarios.scenario import Pin, read_folder
from ai_platform.scenarios.shops import shop_of


def _written(folder: Path, text: str) -> Path:
    (folder / "some.yaml").write_text(text)
    return folder


def test_a_file_holds_several_scenarios_and_shops_are_none(tmp_path: Path) -> None:
    text = "title: A\nchat: [{customer: halo}]\n---\ntitle: B\nchat: [{wait: 90 min}]\n"
    (tmp_path / "toko.shop.yaml").write_text("name: Toko")
    found = read_folder(_written(tmp_path, text))
    assert [each.label for each in found] == ["some: A", "some: B"]
    assert found[1].scenario.chat[0].wait == timedelta(minutes=90)


def test_a_burst_is_written_as_a_list_and_a_place_by_its_degrees(tmp_path: Path) -> None:
    text = "title: A\nchat:\n  - customer: [halo, {latitude: -6.9, longitude: 107.6}]\n"
    [filed] = read_folder(_written(tmp_path, text))
    assert filed.scenario.chat[0].customer == ("halo", Pin(latitude=-6.9, longitude=107.6))


def test_yaml_scalars_in_a_chat_are_read_as_text(tmp_path: Path) -> None:
    text = "title: A\nchat: [{customer: yes}, {customer: no}, {customer: 2}, {customer: 10:30}]"
    [filed] = read_folder(_written(tmp_path, text))
    said = [step.customer for step in filed.scenario.chat]
    assert said == [("yes",), ("no",), ("2",), ("10:30",)]


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("title: A\nchat: [{custmer: halo}]", "scenario A: chat.0.custmer: Extra inputs"),
        (
            "title: A\nchat: [{customer: halo}]\nends: {orders: [{status: payed}]}",
            "scenario A: ends.orders.0.status: Input should be 'draft', 'confirmed'",
        ),
        ("title: A\nchat: [{customer: a, wait: 1 h}]", "a step is one thing"),
        ("title: A\nchat: [{wait: soon}]", "is a whole number and s, min, h or d"),
        ("title: A\nchat: []", "chat: "),
        ("title: [", "is no YAML"),
        ("", "There are no scenarios"),
    ],
)
def test_a_mistake_is_named_in_a_sentence(tmp_path: Path, text: str, problem: str) -> None:
    with pytest.raises(CommandFailed, match=problem.replace(".", r"\.")):
        read_folder(_written(tmp_path, text))


def test_a_shop_stands_beside_its_scenarios(tmp_path: Path) -> None:
    (tmp_path / "kue.shop.yaml").write_text(
        "name: Kue\nproducts:\n"
        "  - {name: Bolu, sku: B, price: 45000}\n"
        "  - {name: Nastar, variants: [{sku: N, name: Kecil, price: 30000, stock: 2}]}\n"
    )
    bolu, nastar = shop_of("kue", tmp_path).drafts()
    assert [(v.sku, v.price.amount, v.on_hand) for v in bolu.variants] == [("B", 45000, 100)]
    assert [(v.sku, v.name, v.on_hand) for v in nastar.variants] == [("N", "Kecil", 2)]
    with pytest.raises(CommandFailed, match="There is no shop roti"):
        shop_of("roti", tmp_path)


def test_expected_texts_match_as_substrings_or_regular_expressions() -> None:
    said = ["Totalnya *Rp45.000*\nya kak"]
    assert missing(["rp45.000", "totalnya *rp45.000* ya", "/^ya kak$/"], said) == []
    assert missing(["Rp46.000"], said) == ["Rp46.000"]
    assert present(["gratis", r"/Rp\d\d\./"], said) == [r"/Rp\d\d\./"]
