"""Messages about a whole order: repeating it, keeping a part, and its destination."""

from collections.abc import Callable

import pytest

from tests.unit.offline_model.counter import Counter


@pytest.mark.parametrize(
    "again",
    [
        "mau pesen lagi, persis sama kayak yg barusan",
        "yang tadi lagi dong kak",
        "samain kayak tadi ya",
        "bikin lagi seperti pesanan kemarin",
        "same again please",
    ],
)
async def test_the_same_again(at: Callable[[str], Counter], again: str) -> None:
    counter = at("strike")
    await counter.say("pelet ikan mas 2, kirim ke jl kenari 4 tangerang")
    await counter.say("ya")
    await counter.say(again)
    assert counter.baskets == [{"UP-MS": 2}, {"UP-MS": 2}]


@pytest.mark.parametrize(
    "there",
    ["alamatnya sama", "kirim ke alamat tadi ya", "kirim ke sana", "alamatnya juga masih sama"],
)
async def test_an_address_that_was_told_before(at: Callable[[str], Counter], there: str) -> None:
    counter = at("bocil")
    assert "Rp12.000" in await counter.say("ongkir ke jl kenari no 4 medan berapa?")
    await counter.say(f"bola karet 1, {there}")
    assert counter.orders[0].delivery == {
        "method": "shipping",
        "address": "jl kenari no 4 medan",
    }


@pytest.mark.parametrize(
    ("said", "left"),
    [
        ("slimenya aja yang jadi", {"SK-01": 2}),
        ("yang jadi cuma bola karet", {"BO-01": 1}),
        ("bola sama slime aja, yang lain batal", {"BO-01": 1, "SK-01": 2}),
        ("slimenya aja deh, sisanya ga usah", {"SK-01": 2}),
        ("batalin semua kecuali kartunya", {"KP-01": 3}),
        ("cancel the rest, just the ball please", {"BO-01": 1}),
    ],
)
async def test_keeping_some_lines_removes_the_others(
    at: Callable[[str], Counter], said: str, left: dict[str, int]
) -> None:
    counter = at("bocil")
    await counter.say("bola karet 1, slime kit 2, kartu permainan 3")
    await counter.say(said)
    assert counter.baskets == [left]


async def test_removed_product_can_be_restored(at: Callable[[str], Counter]) -> None:
    counter = at("tini")
    await counter.say("tempe 3, gula 1")
    before = counter.baskets
    await counter.say("tempenya ga jadi")
    assert counter.baskets != before
    await counter.say("eh tempenya ga jadi batal deh")
    assert {sku: before[0][sku] for sku in counter.baskets[0]} == before[0]


async def test_an_order_that_is_not_to_be_cancelled_stays(at: Callable[[str], Counter]) -> None:
    counter = at("bocil")
    await counter.say("slime kit 2")
    await counter.say("jangan dibatalin ya kak")
    assert counter.baskets == [{"SK-01": 2}]


async def test_arrival_question_gets_the_rule_or_the_order_status(
    at: Callable[[str], Counter],
) -> None:
    counter = at("bocil")
    await counter.say("slime kit 2")
    assert "belum tercatat" in await counter.say("kapan sampai?")
    await counter.say("kirim ke jl kenari 4")
    await counter.say("ya")
    assert "confirmed" in await counter.say("kapan sampainya kak")
