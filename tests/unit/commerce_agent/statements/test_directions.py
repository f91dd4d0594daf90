"""An amount without a sign is money in only if the file or the caller says so."""

from decimal import Decimal

import pytest

from commerce_agent.application.services.imports.statements.directions import parse_directions
from commerce_agent.application.services.imports.statements.errors import (
    BadStatement,
    BrokenBalance,
    DirectionRequired,
)
from tests.support.commerce.import_files import statement


def a_file(columns, *rows, around=""):
    lines = [f"03/11/2026;{row}" for row in rows]
    return "\n".join([f"Tanggal;Keterangan;{columns}", *lines, around])


def read(file, *answers):
    return statement(file, directions=parse_directions(answers))


def amounts(file, *answers):
    return list(map(Decimal, read(file, *answers).values("amount")))


def asked(file, *answers, error=DirectionRequired):
    with pytest.raises(error) as caught:
        read(file, *answers)
    return caught.value.data.get("unknown_directions")


SPENT = a_file("Nominal;Saldo", "Gas;77000;1000000", "Air;33000;967000")
MIXED = ("Gas;77000;1000000", "Sari;90000;1090000", "Air;33000;1057000")


def test_the_balances_leave_only_the_first_line_to_ask_about():
    mixed = a_file("Nominal;Saldo", *MIXED)

    assert asked(SPENT) == asked(mixed) == ["2: Gas"]
    assert amounts(SPENT, "out") == amounts(SPENT, "2: Gas=out") == [-77_000, -33_000]
    assert amounts(mixed, "2: Gas=out") == [-77_000, 90_000, -33_000]


def test_a_direction_that_the_balances_contradict_is_not_taken_for_the_first_line():
    assert asked(SPENT, "in") == ["2: Gas"]


def test_a_balance_before_the_first_line_proves_all():
    opened = a_file("Nominal;Saldo", *MIXED, around="Saldo Awal;1077000")
    listed = a_file("Saldo Awal Mutasi;Nominal;Saldo", "Gas;1077000;77000;1000000")

    assert amounts(opened) == [-77_000, 90_000, -33_000]
    assert amounts(listed) == [-77_000]


def test_a_line_after_the_last_balance_is_not_proved():
    file = a_file("Nominal;Saldo", "Sari;90000;190000", "Gas;77000;", around="Saldo Awal;100000")

    assert asked(file) == ["3: Gas"]


def test_equal_amounts_that_fit_in_either_order_prove_nothing():
    newest_first = a_file("Nominal;Saldo", "Air;50000;950000", "Gas;50000;1000000")

    assert asked(newest_first) is None
    assert read(newest_first, "out").values("text") == ["Gas", "Air"]


def test_totals_are_checked_once_the_direction_is_known():
    file = a_file("Nominal", "Gas;77000", around="Total Debet;77000")

    assert asked(file) is None
    assert amounts(file, "out") == [-77_000]


@pytest.mark.parametrize("answers", [(), ("in",), ("out",)])
def test_balances_that_no_signs_explain_are_broken(answers):
    assert asked(SPENT.replace("967000", "960000"), *answers, error=BrokenBalance) is None


@pytest.mark.parametrize(
    ("title", "word"),
    [
        ("Jenis", "Kirim Uang"),
        ("Tipe Transaksi", "Bayar Tagihan"),
        ("Kategori", "Transfer ke Bank"),
        ("Mode", "Tarik Tunai"),
    ],
)
def test_a_negative_amount_does_not_make_spending_income(title, word):
    fees = ["Adm;Biaya;-2500", f"Adm;{word};-1000", "Adm;;-500"]
    file = a_file(f"{title};Nominal", f"Token;{word};88954", *fees)

    assert asked(file) == [word]
    assert amounts(file, f"{word}=out") == amounts(file, "out") == [-88_954, -2500, -1000, -500]
    assert amounts(file, f"{word}=in") == [88_954, -2500, -1000, -500]


def test_a_known_mark_in_few_lines_is_read_beside_a_negative_amount():
    file = a_file("Jenis;Nominal", "Token;Keluar;88954", "Sari;QRIS;9000", "Adm;Biaya;-2500")

    assert asked(file, error=BadStatement) == ["QRIS"]
    assert amounts(file, "QRIS=in") == [-88_954, 9000, -2500]


@pytest.mark.parametrize(
    ("title", "word", "amount"),
    [
        ("Jenis", "Transfer", "88954"),
        ("Jenis", "Pembayaran QRIS", "88954"),
        ("Jenis", "Terima Uang", "88954"),
        ("Jenis", "Pengembalian Biaya", "88954"),
        ("Jenis", "Kirim Uang", "+88954"),
        ("Jenis", "Kirim Uang", "2500"),  # the transfer has failed
        ("Catatan", "bayar kue", "88954"),
    ],
)
def test_an_ordinary_signed_statement_asks_nothing(title, word, amount):
    file = a_file(f"{title};Nominal", "Budi;Kirim Uang;-2500", f"Sari;{word};{amount}")

    assert amounts(file) == [-2500, int(amount)]


@pytest.mark.parametrize(
    ("answer", "is_used"), [("out", True), ("in", False), ("Top Up=out", True), ("Top=out", False)]
)
def test_a_direction_that_does_not_fit_is_reported(answer, is_used):
    file = a_file("Jenis;Nominal", "Dompet;Top Up;88954", "Adm;Biaya;-2500")

    assert ("direction_not_used" not in read(file, answer).warnings) == is_used
    assert amounts(file, answer) == [-88_954 if is_used else 88_954, -2500]
