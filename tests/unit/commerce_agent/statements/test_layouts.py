"""Each bank's layout gives the same lines, also after Excel has saved it."""

import re
from datetime import date, datetime
from decimal import Decimal

import pytest

from commerce_agent.application.services.imports.header import MissingColumn
from commerce_agent.application.services.imports.statements.dates import read_time
from commerce_agent.application.services.imports.statements.directions import ALL_LINES
from tests.support.bank import statements as files
from tests.support.bank.statements import MOVEMENTS, NUMBER, as_csv, cells_of, movement
from tests.support.commerce.import_files import a_workbook, statement

LINES = [(f"{each.at:%Y-%m-%d}", f"{each.amount:.2f}", each.text) for each in MOVEMENTS]
TIMES = [f"{each.at:%H:%M:%S}" for each in MOVEMENTS]
BALANCES = [f"{balance:.2f}" for balance in files.balances(MOVEMENTS)]
NONE = [None] * len(MOVEMENTS)
CSV_FILES = [files.klikbca, files.klikbca_bisnis, files.mandiri_business, files.bri, files.bni]


def lines_of(file, **options):
    return statement(file, **options).values("date", "amount", "text")


@pytest.mark.parametrize(
    ("make", "bank", "number", "times", "balances"),
    [
        (files.klikbca, "bca", NUMBER, NONE, BALANCES),
        (lambda: files.klikbca(english=True, date="%d/%m"), "bca", NUMBER, NONE, BALANCES),
        (files.klikbca_bisnis, "bca", NUMBER, NONE, BALANCES),
        (files.livin, "mandiri", NUMBER, [f"{each}+07:00" for each in TIMES], BALANCES),
        (lambda: files.livin(width=1), "mandiri", NUMBER, [f"{t}+07:00" for t in TIMES], BALANCES),
        (files.mandiri_business, "mandiri", NUMBER, NONE, NONE),
        (files.bri, "bri", NUMBER, TIMES, BALANCES),
        (files.bni, "bni", "", TIMES, NONE),
    ],
)
def test_a_banks_layout_is_read(make, bank, number, times, balances):
    parsed = statement(make())

    assert parsed.values("date", "amount", "text") == LINES
    assert parsed.values("time") == times
    assert parsed.values("balance") == balances
    assert parsed.report.layout == bank
    assert parsed.report.details["account_number"] == number
    assert ("no_balances" in parsed.warnings) == (balances == NONE)


def as_excel_reads(cell):
    if re.fullmatch(r"[\d,]*\.?\d+", cell):
        return float(cell.replace(",", ""))
    for pattern in ("%Y-%m-%d %H:%M:%S", "%d/%m/%y", "%d/%m/%Y"):
        try:
            return datetime.strptime(cell, pattern)  # noqa: DTZ007
        except ValueError:
            continue
    return cell.strip() or None


def as_excel_writes(value):
    if isinstance(value, float):
        return f"{value:.15g}".replace(".", ",")
    return f"{value:%d/%m/%Y %H.%M}" if isinstance(value, datetime) else value


@pytest.mark.parametrize("make", CSV_FILES)
def test_a_file_that_excel_has_saved_gives_the_same_lines(make):
    rows = [[as_excel_reads(cell) for cell in row] for row in cells_of(make())]
    width = max(map(len, rows))
    padded = [[*map(as_excel_writes, row), *[""] * (width - len(row))] for row in rows]
    in_one_column = [[re.sub('^"(.*?)"', r"\1", line)] for line in make().splitlines()]

    assert lines_of(a_workbook(Notes=[["kosong"]], Mutasi=rows)) == LINES
    assert lines_of(as_csv(padded, delimiter=";")) == LINES
    assert lines_of(a_workbook(Mutasi=in_one_column)) == LINES
    assert lines_of(as_csv(in_one_column, delimiter=";")) == LINES


@pytest.mark.parametrize("make", [files.klikbca, files.klikbca_bisnis, files.bri, files.bni])
def test_a_file_with_the_newest_line_first_is_turned_around(make):
    rows = make().splitlines()
    entries = [index for index, row in enumerate(rows) if re.search("TRANSFER|BUNGA", row)]
    rows[entries[0] : entries[-1] + 1] = [rows[index] for index in reversed(entries)]

    assert lines_of("\n".join(rows)) == LINES


def test_the_balances_give_the_order_within_a_day():
    header = "Tanggal,Keterangan,Jumlah,Saldo\n"
    one_day = "14/11/2026,C,-50,1250\n14/11/2026,B,200,1300\n14/11/2026,A,100,1100\n"
    newest_day_first = "15/11/2026,C,-50,1250\n14/11/2026,A,100,1100\n14/11/2026,B,200,1300\n"

    assert statement(header + one_day).values("text") == ["A", "B", "C"]
    assert statement(header + newest_day_first).values("text") == ["A", "B", "C"]


@pytest.mark.parametrize(
    "text", ["x, '0000, 999000.00, CR, 5.00", 'ukuran 3, "merah', "Saldo Awal"]
)
def test_what_the_payer_writes_stays_text(text):
    file = files.klikbca([movement("2026-11-20", "10000", text), movement(None, "7000", text)])

    assert lines_of(file) == [("2026-11-20", "10000.00", text), (None, "7000.00", text)]


def test_a_summary_may_leave_out_the_pending_lines():
    pending = "'PEND,TRANSFER,'0000,5000.00,CR,\r\nSaldo Awal"
    file = files.klikbca().replace("Saldo Awal", pending)

    assert lines_of(file) == [*LINES, (None, "5000.00", "TRANSFER")]


def days_of(*cells, period="", today=date(2027, 1, 20)):
    rows = [[f"Periode : {period}"], ["Tanggal", "Keterangan", "Jumlah"]]
    rows += [[cell, "TRANSFER", -1000] for cell in cells]
    return statement(a_workbook(Mutasi=rows), today=today).values("date")


@pytest.mark.parametrize(
    ("cells", "period", "days"),
    [
        (["30/12", "02/01"], "28/12/2024 - 03/01/2025", ["2024-12-30", "2025-01-02"]),
        (["30/12", "02/01"], "", ["2026-12-30", "2027-01-02"]),
        (["03/01", "30/12"], "01/01/2025 - 31/12/2025", ["2025-01-03", "2025-12-30"]),
        (["29/02"], "01/02/2024 s/d 29/02/2024", ["2024-02-29"]),
        (["01/09/2026", "01/10/2026"], "", ["2026-09-01", "2026-10-01"]),
        ([date(2026, 11, 3), date(2026, 12, 3)], "", ["2026-11-03", "2026-12-03"]),
        (["3 Agustus 2026", "04-Okt-26", "25-Nov"], "", ["2026-08-03", "2026-10-04", "2026-11-25"]),
        (["Nov 3, 2026", 20261104, 46331], "", ["2026-11-03", "2026-11-04", "2026-11-05"]),
        # an American Excel has written the month first, or has taken the day for the month
        (["11/03/2026", "11/25/2026"], "", ["2026-11-03", "2026-11-25"]),
        (["11/3/2026 8:05", "11/5/2026 9:00"], "", ["2026-11-03", "2026-11-05"]),
        ([date(2026, 3, 11), "25/11/2026"], "", ["2026-11-03", "2026-11-25"]),
        ([date(2027, 3, 11)], "01/11/2026 - 30/11/2026", ["2026-11-03"]),
    ],
)
def test_a_column_of_dates_is_read_as_a_whole(cells, period, days):
    assert days_of(*cells, period=period) == days


@pytest.mark.parametrize(
    ("written", "time"),
    [
        ("14/11/2026 2:30 PM", "14:30:00"),
        ("14 Nov 2026 09:14:05 WITA", "09:14:05+08:00"),
        ("2026-11-14T09:14:05Z", "09:14:05+00:00"),
        ("14/11/2026 00:00:00", None),
    ],
)
def test_a_time_keeps_its_zone_and_midnight_is_no_time(written, time):
    parsed = statement(f"Date;Description;Amount\n{written};TRANSFER;-5000\n")

    assert parsed.values("date", "time") == [("2026-11-14", time)]


@pytest.mark.parametrize(
    ("written", "amount"),
    [
        ("Rp 112.037", "112037"),
        ("+112,037", "112037"),
        ("-Rp2.500,50", "-2500.50"),
        ("Rp -2.500", "-2500"),
        ("(2,500.00)", "-2500"),
        ("2500.00-", "-2500"),
        ("1.500.000,00 DB", "-1500000"),
        ("IDR 75.000,00 K", "75000"),
        ("6.4000050E+05", "640000.50"),
    ],
)
def test_an_amount_has_its_sign(written, amount):
    parsed = statement(
        f"Date;Description;Amount\n14/11/2026;TRANSFER;{written}\n", directions={ALL_LINES: 1}
    )

    assert list(map(Decimal, parsed.values("amount"))) == [Decimal(amount)]


def test_figures_below_their_labels_and_a_row_of_totals_are_no_lines():
    file = (
        "Tanggal;Uraian;Debet;Kredit;Saldo\n"
        "01/11/2026;SALDO AWAL;;;1.000,00\n"
        "14/11/2026;TRANSFER;-;500,00;1.500,00\n"
        ";DARI SARI;;;\n"
        "Total;;0,00;500,00;\n"
        "Saldo Awal;Total Transaksi Debet;Total Transaksi Kredit;Saldo Akhir\n"
        "1.000,00;0,00;500,00;1.500,00\n"
    )

    assert lines_of(file) == [("2026-11-14", "500.00", "TRANSFER DARI SARI")]


def test_the_owners_own_notes_change_no_line():
    named = files.bni().replace("Credit,", "Credit,Remarks").replace(",\r\n", ",lunas\r\n")
    unnamed = files.klikbca().replace("DB,725317.25", "DB,725317.25,kain")

    assert lines_of(named) == LINES
    assert lines_of(unnamed) == LINES


def test_another_banks_columns_are_chosen_by_name_or_position():
    with pytest.raises(MissingColumn) as caught:
        statement(files.other_bank())
    by_name = {"Hari": "date", "Narasi": "text", "Nilai": "amount", "Sisa": "balance"}
    by_position = {"#1": "date", "#2": "text", "#3": "amount"}
    without_header = files.other_bank().partition("\n")[2]

    assert caught.value.data["found"] == list(by_name)
    assert lines_of(files.other_bank(), columns=by_name) == LINES
    assert lines_of(without_header, columns=by_position) == LINES


@pytest.mark.parametrize(
    ("spent", "received"),
    [("Uang Keluar", "Uang Masuk"), ("Pengeluaran", "Pemasukan"), ("MONEY_OUT", "MONEY_IN")],
)
def test_a_direction_can_be_in_words(spent, received):
    rows = f"03/11/2026,Kopi,{spent},Rp52.500\n04/11/2026,Sari,{received},Rp80.000"

    parsed = statement(f"Tanggal,Deskripsi,Tipe,Nominal\n{rows}")

    assert parsed.values("amount") == ["-52500.00", "80000.00"]


def test_hour_24_is_not_the_start_of_its_day():
    assert (read_time("23:59").hour, read_time("24:00")) == (23, None)
