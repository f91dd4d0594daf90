"""A line counts once, and two equal transfers count twice."""

import random
from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal
from itertools import permutations
from types import SimpleNamespace

import pytest

from commerce_agent.domain.entities.bank_line import BankLineChanged, LineOrigin
from commerce_agent.domain.services.bank_lines.counting import closing_balance, find_known
from commerce_agent.domain.services.bank_lines.dating import BankCalendar, note_absence, read_lines
from commerce_agent.domain.services.bank_lines.origins import origin_of
from commerce_agent.domain.value_objects.bank_readings import BankReading, IncomingLine, LineSource
from commerce_agent.domain.value_objects.payment_settings import BankAccount, PaymentSettings
from shared.kernel.ids import new_id

NOW = datetime(2026, 11, 30, 9, tzinfo=UTC)
SHOP = SimpleNamespace(
    id=new_id(), currency="IDR", timezone="Asia/Makassar", payment_settings=PaymentSettings()
)
CALENDAR = BankCalendar.of(SHOP)


def at(day, hour=0):
    return datetime(2026, 11, day, hour, tzinfo=CALENDAR.zone)


def line(day, balance=None, *, amount=150_000, hour=None, text="TRSF", id=""):
    return IncomingLine(
        amount=Decimal(amount),
        day=day and date(2026, 11, day),
        time=hour and at(day, hour),
        balance=None if balance is None else Decimal(balance),
        text=text,
        source_id=id,
    )


def file(*lines, since=None):
    days = [each.day.day for each in lines if each.day]
    return BankReading(
        source=LineSource.FILE,
        lines=lines,
        complete_from=at(since or min(days)).date() if days else None,
        complete_until=at(max(days)) if days else None,
    )


def api(*lines):
    return BankReading(source=LineSource.API, lines=lines)


def feed(*lines):
    return BankReading(source=LineSource.FEED, lines=lines)


def store(*readings, stored=None, now=NOW):
    stored = [] if stored is None else stored
    for reading in readings:
        incoming = read_lines(reading, SHOP, new_id(), at=now)
        known = find_known(incoming, stored)
        for each in incoming:
            if each.id in known:
                known[each.id].merge(each)
            else:
                stored.append(each)
    return stored


OTHER = line(25, 100, amount=100)
CASES = {
    "overlapping files": (
        3,
        [file(line(25, 10), line(26, 20)), file(line(26, 20), line(27, 30))],
    ),
    "equal transfers in one file": (2, [file(line(27, 10), line(27, 20))]),
    "equal transfers without balances": (2, [file(line(27)), file(line(27), line(27))]),
    "a file that begins between equal transfers": (2, [file(line(27, 10)), file(line(27, 20))]),
    "equal lines with the same balance": (
        3,
        [file(line(27, 10)), file(line(27, 10), line(27, 0, amount=-150_000), line(27, 10))],
    ),
    "equal transfers on two days": (2, [file(line(26)), file(line(27))]),
    "equal transfers at two times": (2, [file(line(27, hour=9)), file(line(27, hour=14))]),
    "three sources with their own texts": (
        1,
        [
            api(line(27, hour=9, text="a", id="1")),
            feed(line(27, 10, text="b", id="1")),
            file(line(27, 10, text="c")),
        ],
    ),
    "equal transfers from three sources": (
        2,
        [
            api(line(27, hour=9, id="1")),
            api(line(27, hour=10, id="2")),
            feed(line(27, 20, id="y")),
            file(line(27, 10), line(27, 20)),
        ],
    ),
    "a repeated id": (1, [api(line(27, id="1"), line(27, id="1")), api(line(27, id="1"))]),
    "two ids": (2, [feed(line(27, 10, id="x")), feed(line(27, 10, id="y"))]),
    "a feed's line that the file is too early for": (
        2,
        [file(line(27, 10)), feed(line(27, 20, id="x"))],
    ),
    "a feed that orders a past day differently": (
        2,
        [file(line(26, 10), line(27, 5, amount=5)), feed(line(26, 20, id="x"))],
    ),
    "PEND gets a later day and another text": (
        2,
        [file(OTHER, line(None, 10)), file(OTHER, line(30, 10, text="posted"))],
    ),
    "PEND gets another balance": (2, [file(OTHER, line(None, 10)), file(line(28, 20))]),
    "PEND beside an equal transfer": (
        3,
        [file(OTHER, line(None, 10)), file(OTHER, line(28, 10), line(None, 20))],
    ),
    "PEND after an equal transfer": (
        3,
        [file(line(24, 10)), file(OTHER, line(None, 20))],
    ),
    "PEND is known by its time": (
        2,
        [
            file(OTHER, line(None, 10)),
            api(line(28, hour=22, text="a", id="1")),
            file(OTHER, line(30, 10)),
        ],
    ),
    "equal PEND lines whose balances chain": (2, [file(line(None, 10)), file(line(None, 150_010))]),
    "equal PEND lines with another between": (
        3,
        [file(line(None, 10)), file(line(None, 15, amount=5), line(None, 150_015))],
    ),
    "PEND lines change places": (
        2,
        [
            file(line(None, 150_010), line(None, 10, amount=-150_000)),
            file(line(None, -149_990, amount=-150_000), line(None, 10)),
        ],
    ),
    "two files order a past day differently": (
        2,
        [file(line(24, 10), OTHER), file(line(24, 20), OTHER)],
    ),
    "PEND gets another id": (1, [feed(line(None, 10, id="x")), feed(line(28, 10, id="y"))]),
    "a weekend's transfer is posted on Monday": (
        1,
        [api(line(28, hour=22, id="1")), file(line(30, 10), since=25)],
    ),
    "an equal transfer before the file begins": (
        2,
        [api(line(28, hour=22, id="1")), file(line(30, 10))],
    ),
    "a feed dates a line by its polling": (1, [feed(line(28, 10, id="x")), file(line(27, 10))]),
}


@pytest.mark.parametrize("case", CASES)
def test_readings_give_the_same_lines_in_any_order_and_when_repeated(case):
    count, readings = CASES[case]
    for order in permutations(readings):
        assert len(store(*order)) == count
        assert len(store(*order, *order)) == count


@pytest.mark.parametrize("seed", range(30))
def test_random_readings_of_an_account_with_few_amounts_give_its_lines(seed):
    rng = random.Random(seed)
    truth = []
    balance = 1_000_000
    for number, day in enumerate(sorted(rng.choices(range(20, 30), k=30))):
        amount = rng.choice((150_000, 150_000, 75_000, -2_500))
        balance += amount
        truth.append(line(day, balance, amount=amount, id=str(number)))

    readings = [file(*truth)]
    for _ in range(12):
        start = rng.randrange(len(truth))
        part = truth[start : start + rng.randint(1, 12)]
        days = [each for each in truth if part[0].day <= each.day <= part[-1].day]
        without_balance = [replace(each, balance=None, text="") for each in part]
        readings.append(rng.choice((file(*days), feed(*part), api(*without_balance))))
    rng.shuffle(readings)

    stored = store(*readings)
    assert sorted((e.day, e.amount) for e in stored) == sorted((e.day, e.amount) for e in truth)


def test_a_transfer_made_after_a_file_was_read_is_not_in_it():
    stored = store(file(line(27)), now=at(27, 10))

    assert len(store(api(line(27, hour=12, id="1")), stored=stored)) == 2


@pytest.mark.parametrize("changed", [line(27, amount=5, id="1"), line(2, id="1")])
def test_a_programs_id_cannot_stand_for_another_line(changed):
    with pytest.raises(BankLineChanged):
        store(api(line(27, id="1")), api(changed))
    with pytest.raises(BankLineChanged):
        store(api(line(27, id="1"), changed))


@pytest.mark.parametrize(
    ("readings", "not_before"),
    [
        ([api(line(27, hour=9))], at(27, 9)),
        ([api(line(27))], at(26, 23)),  # the shop's midnight is an hour before the bank's
        ([api(replace(line(27), time=at(27)))], at(26, 23)),
        ([api(line(30, hour=23))], at(29, 23)),  # a time in the future
        ([file(line(None))], None),
        ([file(OTHER, line(None))], at(24, 23)),
        ([file(OTHER, line(None, 10)), file(line(28, 10))], at(27, 23)),
        ([file(line(30, 10)), feed(line(28, 10, id="x"))], at(27, 23)),
        ([feed(line(28, 10, id="x")), file(line(30, 10))], at(27, 23)),
        ([file(line(27)), api(line(27, hour=9, id="1"))], at(27, 9)),
    ],
)
def test_the_earliest_time_is_one_that_a_source_proves(readings, not_before):
    assert store(*readings)[-1].not_before == not_before


def test_a_line_that_was_pending_is_not_as_late_as_the_day_of_its_posting():
    stored = store(file(OTHER, line(None, 10)), now=at(28, 10))

    assert store(file(line(30, 10)), stored=stored)[-1].not_before == at(24, 23)


@pytest.mark.parametrize(
    ("absent_at", "not_before"),
    [(at(27, 9), at(27, 9)), (at(26, 9), at(26, 23)), (at(28, 9), at(26, 23))],
)
def test_only_a_reading_of_its_own_day_proves_more(absent_at, not_before):
    [new] = store(feed(line(27)))

    note_absence(new, absent_at, CALENDAR)

    assert new.not_before == not_before


def test_the_closing_balance_is_the_one_that_no_line_starts_from():
    lines = [line(27, 10, amount=10), line(27, 30, amount=20), line(27, 25, amount=-5)]

    assert {closing_balance(store(file(*each))) for each in permutations(lines)} == {25}


@pytest.mark.parametrize(
    ("text", "origin"),
    [
        ("TRSF E-BANKING CR 2511/FTSCY/WS95031 112037.00PELANGGAN A", None),
        ("NBMB PELANGGAN I TO TOKO CONTOH", None),
        ("NBMB PELANGGAN I TO TOKO CONTOH ESB:NBMB:0F", None),
        ("TRSF E-BANKING CR 10000.00gamis toko contoh + JNE PELANGGAN C", None),
        ("KR OTOMATIS TANGGAL :25/11 MID : 01 TOKO CONTOH QR : 865500.00", LineOrigin.QRIS),
        ("Pencairan dana Biteship", LineOrigin.PAYOUT),
        ("BI-FAST CR TRANSFER DR 002 TOKO CONTOH", LineOrigin.OWN_TRANSFER),
        ("TRSF E-BANKING CR 500000.00pindah dana TOKO CONTOH", LineOrigin.OWN_TRANSFER),
        ("NBMB TOKO CONTOH TO TOKO CONTOH", LineOrigin.OWN_TRANSFER),
        ("Transfer dari 5550001", LineOrigin.OWN_TRANSFER),
    ],
)
def test_a_banks_marks_tell_other_money_from_a_customers(text, origin):
    own = BankAccount(bank="BRI", number="5550001", holder="Toko Contoh")

    assert origin_of(text, [own]) is origin
