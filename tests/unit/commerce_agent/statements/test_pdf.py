"""A PDF statement is read whatever its layout, and only if its balances prove the reading."""

from datetime import date
from decimal import Decimal

import pytest

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.statements.errors import (
    BadStatement,
    BrokenBalance,
    PasswordRequired,
    WrongFilePassword,
)
from tests.support.bank import pdf_statements as pdfs
from tests.support.bank.statements import MOVEMENTS, NUMBER, balances, movement
from tests.support.commerce.documents import a_pdf, a_picture, at
from tests.support.commerce.import_files import statement

LAYOUTS = (pdfs.bca, pdfs.mandiri, pdfs.bni, pdfs.bri, pdfs.bsi, pdfs.seabank)


def amounts_of(*pages):
    return [Decimal(amount) for amount in statement(a_pdf(*pages)).values("amount")]


def expected(movements):
    return [
        (f"{each.at:%F}", " ".join(each.text.split()), f"{each.amount:.2f}", str(balance))
        for each, balance in zip(movements, balances(movements), strict=True)
    ]


@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_banks_layout_is_read(layout):
    parsed = statement(a_pdf(*layout()), today=date(2028, 3, 1))

    assert parsed.values("date", "text", "amount", "balance") == expected(MOVEMENTS)
    assert parsed.report.details["account_number"] == NUMBER
    assert parsed.warnings == {}


@pytest.mark.parametrize(
    ("layout", "time"),
    [(pdfs.mandiri, "08:05:09+07:00"), (pdfs.bri, "08:05:09"), (pdfs.bsi, "08:05:00")],
)
def test_a_time_is_read_beside_or_below_its_date(layout, time):
    assert statement(a_pdf(*layout())).values("time")[0] == time


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize(
    "remark", ["04/11 9.000 8.000", "Saldo Awal 5.000", "no rek 99887766", "23:59", "vitamin D"]
)
def test_what_the_payer_writes_stays_text(layout, remark):
    movements = [movement("2026-11-02 07:00", "5000", f"{remark}\n{remark}"), *MOVEMENTS]

    parsed = statement(a_pdf(*layout(movements)))

    assert parsed.values("date", "text", "amount", "balance") == expected(movements)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_an_amount_that_is_off_by_one_refuses_the_file(layout):
    pages = [
        [text.replace("(2,500", "(2,501").replace("2.500,", "2.501,") for text in page]
        for page in layout()
    ]

    with pytest.raises(BrokenBalance, match=r"on page 1, at .*2.501"):
        amounts_of(*pages)


@pytest.mark.parametrize("missing", [0, 1, 2])
def test_a_missing_page_refuses_the_file(missing):
    pages = pdfs.bca(per_page=2)
    del pages[missing]

    with pytest.raises(BrokenBalance):
        amounts_of(*pages)


def test_signs_come_from_the_balances():
    page = "Saldo Awal 10.000\n03 Nov A 3.000 7.000\n04 Nov B 2.000\n04 Nov C 5.000 10.000"

    assert amounts_of(f"{page}\n05 Nov 69 10.069") == [-3000, -2000, 5000, 69]


def test_lines_without_their_sen_may_be_one_rupiah_off():
    movements = [movement("2026-11-03", "15.90"), movement("2026-11-04", "-3.20")]

    assert amounts_of(*pdfs.jago(movements)) == [15, -3]


def test_a_text_continues_on_the_next_page():
    first, second = pdfs.bca()

    parsed = statement(a_pdf(first, [*second, at(90, 752, "ANTARBANK", 8)]))

    assert parsed.values("text")[2:4] == ["BIAYA TRANSFER ANTARBANK", "TRANSFER DARI DEWI"]


def test_a_date_may_be_printed_once_a_day():
    first, second = pdfs.bca()
    first.remove([text for text in first if "(05/11)" in text][-1])

    assert amounts_of(first, second) == [each.amount for each in MOVEMENTS]


def test_a_column_of_text_may_follow_the_balance():
    rows = [
        ("Tanggal", "Nominal", "Saldo", "Keterangan"),
        ("03/11/2026", "+3.000", "7.000", "SARI"),
        ("", "", "", "kue 3.000"),
        ("04/11/2026", "2.000", "5.000", "ATM 0412"),
    ]
    page = [
        at(40 + 100 * column, 700 - 12 * row, text, 8)
        for row, cells in enumerate(rows)
        for column, text in enumerate(cells)
    ]

    assert amounts_of(page) == [3000, -2000]
    assert statement(a_pdf(page)).values("text") == ["SARI kue 3.000", "ATM 0412"]


def test_a_dotted_date_after_its_weekday_is_no_time():
    assert amounts_of("Saldo Awal 10.000\nSelasa, 03.11.2026 A 3.000 7.000") == [-3000]


def test_several_months_are_one_statement():
    december = "Periode: 1 - 31 Desember 2024\nSaldo Awal 1.000\n05/12 A 2.000 3.000"
    january = "Periode: Januari 2025\nSaldo Awal 3.000\n06/01 B 1.000 2.000\nSaldo Akhir 2.000"

    assert statement(a_pdf(december, january)).values("date") == ["2024-12-05", "2025-01-06"]


@pytest.mark.parametrize(
    ("page", "error", "said"),
    [
        ("03/11 A 3.000 7.000\n04/11 B 2.000 9.000", BadStatement, "A 3.000 7.000” came in or"),
        ("Saldo Awal 9.000\n03/11 A 3.000\n03/11 B 3.000 9.000", BadStatement, "came in or"),
        ("Saldo Awal 9.000\n03/11 A +3.000 6.000", BrokenBalance, "page 1"),
        ("Saldo Awal 9.000\n03/11 A -3.000 6.000\n04/11 B +1.000", BrokenBalance, "04/11 B"),
        ("Currency: USD\nSaldo Awal 9.00\n03/11 A 3.00 6.00", BadStatement, "in USD"),
        ("03/11/2026 A -Rp4.000\n04/11/2026 B Rp9.000", UnreadableFile, "no running balance"),
        ("Daftar harga\nKopi 12.000", UnreadableFile, "No transactions"),
    ],
)
def test_what_the_balances_do_not_prove_is_refused(page, error, said):
    with pytest.raises(error, match=said):
        amounts_of(page)


def test_a_scan_and_a_damaged_file_are_refused_with_the_cause():
    with pytest.raises(UnreadableFile, match="scan or a photo"):
        statement(a_picture("PDF"))
    with pytest.raises(UnreadableFile, match="damaged"):
        statement(a_pdf(*pdfs.bca())[:300])


def test_a_locked_pdf_opens_only_with_its_password():
    file = a_pdf(*pdfs.bca(), password="17081945")

    with pytest.raises(PasswordRequired):
        statement(file)
    for wrong in ("01011990", "🔑"):
        with pytest.raises(WrongFilePassword):
            statement(file, password=wrong)
    assert len(statement(file, password="17081945").rows) == 6
    assert len(statement(a_pdf(*pdfs.bca(), password=""), password="17081945").rows) == 6
