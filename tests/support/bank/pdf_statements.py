"""Made-up pages for `a_pdf`, in the layouts that public parsers describe.

A cell is ``(x, y, text)``, where ``y`` counts down from the top of its block.
"""

from itertools import zip_longest
from textwrap import wrap

from tests.support.bank.statements import (
    MOVEMENTS,
    NUMBER,
    in_english,
    in_indonesian,
    summary_of,
    with_balances,
)
from tests.support.commerce.documents import at


def bca(movements=MOVEMENTS, per_page=4):
    """No year, no mark on a credit, and only each day's last balance."""
    opening, money_in, money_out, closing = map(in_english, summary_of(movements))
    head = [
        *_text(330, [f"NO. REKENING : {NUMBER}", "PERIODE : NOVEMBER 2026", "MATA UANG : IDR"]),
        *_row((30, 160, 305, 385, 500), "TANGGAL|KETERANGAN|CBG|MUTASI|SALDO", 50),
    ]
    blocks = [_row((40, 90, 520), f"01/11|SALDO AWAL|{opening}")]
    for (each, balance), following in zip_longest(with_balances(movements), movements[1:]):
        shown = "" if following and following.at.day == each.at.day else in_english(balance)
        mark = "DB" if each.amount < 0 else ""
        cells = f"{each.at:%d/%m}|{in_english(abs(each.amount))}|{mark}|{shown}"
        blocks.append(_row((40, 390, 445, 520), cells) + _text(90, _wrapped(each)))
    totals = [f"MUTASI CR : {money_in} 4", f"MUTASI DB : {money_out} 2"]
    blocks.append(_text(190, [f"SALDO AWAL : {opening}", *totals, f"SALDO AKHIR : {closing}"]))
    return _pages(head, blocks, per_page)


def mandiri(movements=MOVEMENTS):
    """Numbered rows, two languages, and cells that are centred in their height."""
    opening, money_in, money_out, closing = map(in_indonesian, summary_of(movements))
    columns = (20, 52, 124, 380, 520)
    summary = [
        f"Saldo Awal/Initial Balance : {opening}",
        f"Dana Masuk/Incoming Transactions : + {money_in}",
        f"Dana Keluar/Outgoing Transactions : - {money_out}",
        f"Saldo Akhir/Closing Balance : {closing}",
    ]
    head = [
        (20, 0, f"Nomor Rekening/Account Number : {NUMBER}"),
        *_text(330, summary),
        *_row(columns, "No|Tanggal|Keterangan|Nominal (IDR)|Saldo (IDR)", 60),
        *_row(columns, "No|Date|Remarks|Amount (IDR)|Balance (IDR)", 70),
    ]
    blocks = [
        _row((20, 380, 520), f"{number}|{_signed(each, in_indonesian)}|{in_indonesian(balance)}")
        + _centred(52, [f"{each.at:%d %b %Y}", f"{each.at:%T} WIB"])
        + _centred(124, _wrapped(each))
        for number, (each, balance) in enumerate(with_balances(movements), 1)
    ]
    return _pages(head, blocks)


def bni(movements=MOVEMENTS):
    """Newest first, a column of marks, and no opening balance."""
    columns = (57, 125, 278, 355, 490)
    head = [(57, 0, f"TAPLUS - {NUMBER}"), *_row(columns, "Tanggal|Uraian|Tipe|Nominal|Saldo", 30)]
    blocks = []
    for each, balance in with_balances(movements):
        mark = "Db." if each.amount < 0 else "Cr."
        cells = f"{each.at:%F}||{mark}|{in_indonesian(abs(each.amount))}|{in_indonesian(balance)}"
        blocks.insert(0, _row(columns, cells) + _text(125, _wrapped(each)))
    return _pages(head, blocks)


def bri(movements=MOVEMENTS):
    """A zero in the unused column, and a summary below its labels."""
    opening, money_in, money_out, closing = map(in_english, summary_of(movements))
    columns = (30, 120, 350, 430, 510)
    head = [
        *_text(30, [f"No. Rekening : {NUMBER}", "Periode Transaksi : 01/11/26 - 30/11/26"]),
        *_row(columns, "Tanggal Transaksi|Uraian Transaksi|Debet|Kredit|Saldo", 40),
    ]
    blocks = [
        _row(columns, f"{each.at:%d/%m/%y %T}||{_sides(each, in_english)}|{in_english(balance)}")
        + _text(120, _wrapped(each))
        for each, balance in with_balances(movements)
    ]
    labels = "Saldo Awal|Total Transaksi Debet|Total Transaksi Kredit|Saldo Akhir"
    figures = f"{opening}|{money_out}|{money_in}|{closing}"
    blocks.append(_row((90, 200, 350, 500), labels) + _row((90, 200, 350, 500), figures, 14))
    return _pages(head, blocks)


def bsi(movements=MOVEMENTS):
    """The time below the date, and no opening balance."""
    columns = (38, 117, 349, 440, 507)
    head = [
        (38, 0, f"EASY WADIAH - IDR - {NUMBER}"),
        *_row(columns, "Date & Time|Detail Transaksi|Debit|Kredit|Saldo", 30),
    ]
    blocks = [
        _row(columns[2:], f"{_sides(each, in_indonesian)}|{in_indonesian(balance)}")
        + _text(38, [f"{each.at:%d %b %Y}", f"{each.at:%R}"])
        + _text(117, _wrapped(each))
        for each, balance in with_balances(movements)
    ]
    return _pages(head, blocks)


def seabank(movements=MOVEMENTS):
    """No year, no signs, and a text that begins above its date."""
    opening, money_in, money_out, closing = map(in_indonesian, summary_of(movements))
    columns = (48, 150, 290, 400, 500)
    head = [
        *_text(40, [f"NO. REKENING SEABANK: {NUMBER}", "01 NOV 2026 sampai 30 NOV 2026"]),
        *_row(columns, "REKENING|SALDO AWAL|TRANSAKSI KELUAR|TRANSAKSI MASUK|SALDO AKHIR", 40),
        *_row(columns, f"TABUNGAN|{opening}|{money_out}|{money_in}|{closing}", 70),
        *_row(columns, "TANGGAL|TRANSAKSI|KELUAR (IDR)|MASUK (IDR)|SALDO AKHIR (IDR)", 100),
    ]
    blocks = []
    for each, balance in with_balances(movements):
        sides = _sides(each, lambda amount: in_indonesian(amount) if amount else "")
        cells = f"{each.at:%d %b}||{sides}|{in_indonesian(balance)}"
        blocks.append(_row(columns, cells) + _centred(150, _wrapped(each)))
    return _pages(head, blocks)


def jago(movements=MOVEMENTS, number=NUMBER):
    """A pocket whose summary has sen, and whose lines have none."""
    opening, money_in, money_out, closing = map(in_indonesian, summary_of(movements))
    totals = [f"Total Incoming +{money_in}", f"Total Outgoing -{money_out}"]
    head = [
        *_text(30, ["Main Pocket", f"Pocket ID {number}"]),
        *_text(400, [f"Previous Balance {opening}", *totals, f"Closing Balance {closing}"]),
        *_row((30, 110, 430, 520), "Date & Time|Source/Destination|Amount|Balance", 60),
    ]
    blocks = [
        _row((430, 520), f"{_signed(each, in_indonesian)[:-3]}|{in_indonesian(balance)[:-3]}")
        + _text(30, [f"{each.at:%d %b %Y}", f"{each.at:%R}"])
        + _text(110, _wrapped(each))
        for each, balance in with_balances(movements)
    ]
    return _pages(head, blocks, per_page=10)


def _pages(head, blocks, per_page=4):
    pages = []
    for start in range(0, len(blocks), per_page):
        page = [at(30, 20, "01/12/2026", 8), at(520, 20, f"Halaman {len(pages) + 1}", 8)]
        top = 810
        for block in (head, *blocks[start : start + per_page]):
            top += min(y for _, y, _ in block)
            page += [at(x, top - y, text, 8) for x, y, text in block]
            top -= max(y for _, y, _ in block) + 16
        pages.append(page)
    return pages


def _row(columns, cells, y=0):
    return [(x, y, text) for x, text in zip(columns, cells.split("|"), strict=True)]


def _text(x, lines, y=0):
    return [(x, y + 10 * index, line) for index, line in enumerate(lines)]


def _centred(x, lines):
    return _text(x, lines, -5 * (len(lines) - 1))


def _wrapped(each):
    return [line for part in each.text.splitlines() for line in wrap(part, 17)]


def _signed(each, write):
    return ("+" if each.amount > 0 else "") + write(each.amount)


def _sides(each, write):
    return f"{write(max(-each.amount, 0))}|{write(max(each.amount, 0))}"
