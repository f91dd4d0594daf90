"""The offline model asks instead of choosing a product or variant for the customer."""

from collections.abc import Callable

import pytest

from tests.unit.offline_model.counter import Counter


@pytest.mark.parametrize(
    ("shop", "chat"),
    [
        ("aluna", ["mau dusty 1"]),
        ("aluna", ["mau gamis zahra hitam L 1"]),
        ("aluna", ["gamis aluna hitam mocca L 1"]),
        ("aluna", ["gamis kirana maroon xxl 1"]),
        ("aluna", ["gamis apa aja?", "mau L 1"]),
        ("aluna", ["gamis aluna hitam 1", "terserah"]),
        ("aluna", ["gamis aluna hitam 1", "yang gede"]),
        ("aluna", ["gamis aluna brp", "aku ga suka hitam", "xl 1"]),
        ("aluna", ["pashminanya brp", "mau yg navy"]),
        ("kopi-braga", ["arabika kintamani 1"]),  # one variant is in stock
        ("sparepart", ["mau lcd iphone 12"]),
        ("sparepart", ["mau tempered glass iphone 13 mini 1"]),
    ],
)
async def test_an_unclear_item_gets_numbered_choices(
    at: Callable[[str], Counter], shop: str, chat: list[str]
) -> None:
    counter = at(shop)
    answers = [await counter.say(message) for message in chat]
    assert "mau yang mana, kak?\n1. " in answers[-1]
    assert counter.baskets == []


@pytest.mark.parametrize(
    ("shop", "chat", "basket"),
    [
        ("aluna", ["pashmina pink 2"], {"PC-PIN": 2}),
        ("aluna", ["gamis aluna mocca L 1, hitam L 2"], {"AL-MOC-L": 1, "AL-HIT-L": 2}),
        ("aluna", ["gamis aluna brp", "hitam ada?", "mocca ada?", "xl 1"], {"AL-MOC-XL": 1}),
        ("aluna", ["ada gamis?", "2", "maroon xl"], {"KI-MAR-XL": 1}),
        ("aluna", ["gamis aluna mocca L 1", "pashminanya brp", "mau yg navy"], {"AL-MOC-L": 1}),
        ("aluna", ["gamis aluna mocca L 2", "mau gamis aluna 1"], {"AL-MOC-L": 2}),
        (
            "aluna",
            ["pashmina sage 1, gamis kirana silver L 1", "pashminanya jadi 2", "eh 3"],
            {"PC-SAG": 3, "KI-SIL-L": 1},
        ),
        ("demo-sekar", ["chino navy 32"], {"CHN-NAV-32": 1}),
        ("sparepart", ["mau tempered glass 1", "3"], {"TG-IP13": 1}),
        ("sparepart", ["mau lcd iphone 11"], {"LCD-IP11": 1}),
    ],
)
async def test_only_what_was_named_or_chosen_is_added(
    at: Callable[[str], Counter], shop: str, chat: list[str], basket: dict[str, int]
) -> None:
    counter = at(shop)
    for message in chat:
        await counter.say(message)
    assert counter.baskets == [basket]


@pytest.mark.parametrize("said", ["2 hitam, sisanya sage", "setengahnya aja", "ambil dua-duanya"])
async def test_an_implied_quantity_is_asked_for(at: Callable[[str], Counter], said: str) -> None:
    counter = at("aluna")
    await counter.say("pashmina hitam 6")
    assert "dengan jumlahnya" in await counter.say(said)
    assert counter.baskets == [{"PC-HIT": 6}]
