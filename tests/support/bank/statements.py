"""Made-up statements in the layouts of four banks, and what Excel does to them."""

import csv
import io
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from itertools import accumulate

from msoffcrypto.format.ooxml import OOXMLFile

from tests.support.commerce.import_files import a_workbook

NUMBER = "0012345678"
OPENING = Decimal("1000000.25")


@dataclass(frozen=True)
class Movement:
    at: datetime | None
    """The bank's own clock. ``None`` for a line that it has not posted."""
    amount: Decimal
    text: str


def movement(at, amount, text="TRANSFER DARI SARI"):
    return Movement(at and datetime.fromisoformat(at), Decimal(amount), text)


MOVEMENTS = (
    movement("2026-11-03 08:05:09", "125317", "TRANSFER gamis 2, total 99.000, SARI"),
    movement("2026-11-05 13:20:41", "-400000", "TRANSFER KE PEMASOK"),
    movement("2026-11-05 13:20:41", "-2500", "BIAYA TRANSFER"),
    movement("2026-11-17 19:45:02", "80000", "TRANSFER DARI DEWI"),
    movement("2026-11-17 19:46:30", "80000", "TRANSFER DARI DEWI"),
    movement("2026-11-28 23:10:00", "312.45", "BUNGA"),
)


def balances(movements):
    return list(accumulate((each.amount for each in movements), initial=OPENING))[1:]


def klikbca(movements=MOVEMENTS, *, number=NUMBER, english=False, date="%d/%m/%Y"):
    words = (
        ("Account No.", "Date,Description,Branch,Amount,,Balance")
        if english
        else ("No. Rekening", "Tanggal,Keterangan,Cabang,Jumlah,,Saldo")
    )
    labels = (
        ("Starting Balance", "Credit", "Debet", "Ending Balance")
        if english
        else ("Saldo Awal", "Kredit", "Debet", "Saldo Akhir")
    )
    rows = [f"{words[0]},=,'{number}", "Nama,=,TOKO UJI", "Mata Uang,=,IDR", "", words[1]]
    for each, balance in with_balances(movements):
        day = each.at.strftime(date) if each.at else "PEND"
        rows.append(f"'{day},{each.text},'0000,{abs(each.amount):.2f},{_mark(each)},{balance:.2f}")
    for label, figure in zip(labels, summary_of(movements), strict=True):
        rows.append(f"{label},=,{figure:.2f}" if figure else f"{label},=,")
    return "\r\n".join(rows) + "\r\n"


def klikbca_bisnis(movements=MOVEMENTS, *, number=NUMBER, period="01/11/2026 - 30/11/2026"):
    opening, money_in, money_out, closing = map(in_english, summary_of(movements))
    rows = [
        ["Informasi Rekening - Mutasi Rekening", " ", " "],
        [f"No. rekening : {number}"],
        [f"Periode : {period}"],
        ["Kode Mata Uang : Rp"],
        ["Tanggal Transaksi", "Keterangan", "Cabang", "Jumlah", "Saldo"],
    ]
    for each, balance in with_balances(movements):
        day = f"{each.at:%d/%m}" if each.at else "PEND"
        amount = f"{in_english(abs(each.amount))} {_mark(each)}"
        rows.append([day, each.text, "0000", amount, in_english(balance)])
    rows.append([f"Saldo Awal : {opening}"])
    rows.append([f"Mutasi Debet : {money_out}", "2"])
    rows.append([f"Mutasi Kredit : {money_in}", "4"])
    rows.append([f"Saldo Akhir : {closing}"])
    return as_csv(rows, quoting=csv.QUOTE_ALL)


def livin(movements=MOVEMENTS, *, number=NUMBER, width=2):
    """Each entry takes two rows, whose cells are merged ``width`` columns wide."""
    opening, money_in, money_out, closing = map(in_indonesian, summary_of(movements))
    rows = [
        ["e-Statement"],
        ["Periode/Period", ":", "01 Nov 2026 - 30 Nov 2026", "Saldo Awal/Initial Balance", opening],
        ["Nomor Rekening/Account Number", ":", number, "Dana Masuk/Incoming", ":", money_in],
        ["Mata Uang/Currency", ":", "IDR", "Dana Keluar/Outgoing", ":", money_out],
        [None, None, None, "Saldo Akhir/Closing Balance", ":", closing],
        ["No", "Tanggal", "Keterangan", "Dana Masuk (IDR)", "Dana Keluar (IDR)", "Saldo (IDR)"],
        ["No", "Date", "Remarks", "Incoming Transactions", "Outgoing Transactions", "Balance"],
    ]
    first_entry = len(rows) + 1
    for position, (each, balance) in enumerate(with_balances(movements), 1):
        amount = in_indonesian(abs(each.amount))
        sides = [amount, None] if each.amount > 0 else [None, amount]
        text = each.text.replace(" ", "\n", 1)
        rows.append([position, f"{each.at:%d %b %Y}", text, *sides, in_indonesian(balance)])
        rows.append([None, f"{each.at:%H:%M:%S} WIB"])
    rows.append(["Dokumen ini dibuat untuk pengujian."])

    def merge(book):
        for top in range(first_entry, len(rows), 2):
            for column in (0, 2, 3, 4, 5):
                left = column * width + 1
                book.active.merge_cells(None, top, left, top + 1, left + width - 1)

    wide = [[part for cell in row for part in (cell, *[None] * (width - 1))] for row in rows]
    return a_workbook(merge, Statement=wide)


def mandiri_business(movements=MOVEMENTS, *, number=NUMBER):
    rows = []
    for each in movements:
        day = f"{each.at:%d/%m/%y}"
        first, _, rest = each.text.partition(" ")
        rows.append([number, day, day, "7820", first, rest, "", *_out_and_in(each, in_english), ""])
    header = "Account No,Date,Val. Date,Transaction Code,Description,Description,Reference No."
    return f"{header},Debit,Credit\r\n{as_csv(rows)}"


def bri(movements=MOVEMENTS, *, number=NUMBER):
    header = (
        "ID NOREK TGL_TRAN TGL_EFEKTIF JAM_TRAN SEQ DESK_TRAN SALDO_AWAL_MUTASI MUTASI_DEBET "
        "MUTASI_KREDIT SALDO_AKHIR_MUTASI GLSIGN TRUSER KODE_TRAN KODE_TRAN_TELLER TRREMK TLBDS1 "
        "TLBDS2 REMARK_CUSTOM"
    )
    rows = [header.split()]
    for position, (each, balance) in enumerate(with_balances(movements), 1):
        clock = int(f"{each.at:%H%M%S}")
        start = [position, number, each.at, each.at, clock, clock, each.text]
        figures = [balance - each.amount, *_out_and_in(each, "{:.2f}".format), balance]
        rows.append([*start, *figures, _mark(each).title(), "8888", "", "", each.text, "", "", ""])
    return as_csv(rows, quoting=csv.QUOTE_ALL)


def bni(movements=MOVEMENTS):
    rows = [["Post Date", "Value Date", "Branch", "Journal No.", "Description", "Debit", "Credit"]]
    for position, each in enumerate(movements):
        at = f"{each.at:%d/%m/%y %H.%M.%S}"
        rows.append([at, at, "0259", 9000 + position, each.text, *_out_and_in(each, in_english)])
    return as_csv([*row, ""] for row in rows)


def other_bank(movements=MOVEMENTS):
    """A layout whose headers are not recognised."""
    rows = [["Hari", "Narasi", "Nilai", "Sisa"]]
    for each, balance in with_balances(movements):
        rows.append([f"{each.at:%d-%m-%Y}", each.text, *map(in_indonesian, (each.amount, balance))])
    return as_csv(rows, delimiter=";")


def locked(workbook, password):
    file = io.BytesIO()
    OOXMLFile(io.BytesIO(workbook)).encrypt(password, file)
    return file.getvalue()


def cells_of(text):
    return list(csv.reader(io.StringIO(text)))


def as_csv(rows, **dialect):
    file = io.StringIO()
    csv.writer(file, **dialect).writerows(rows)
    return file.getvalue()


def with_balances(movements):
    return zip(movements, balances(movements), strict=True)


def summary_of(movements):
    money_in = sum(each.amount for each in movements if each.amount > 0)
    money_out = -sum(each.amount for each in movements if each.amount < 0)
    return OPENING, money_in, money_out, OPENING + money_in - money_out


def _out_and_in(each, write):
    amount = write(abs(each.amount))
    return (".00", amount) if each.amount > 0 else (amount, ".00")


def _mark(each):
    return "CR" if each.amount > 0 else "DB"


def in_english(amount):
    return f"{amount:,.2f}"


def in_indonesian(amount):
    return in_english(amount).translate(str.maketrans(",.", ".,"))
