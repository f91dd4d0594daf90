"""A PDF statement's summary: its account, period, balances and totals."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Final

from commerce_agent.application.services.imports.statements.dates import find_period
from commerce_agent.application.services.imports.statements.labels import Label, Stated, names_of
from commerce_agent.application.services.imports.statements.pdf.rows import CURRENCY, FORMATTED, Row

_MORE_NAMES: Final = {
    Label.OPENING: "previous balance|saldo sebelumnya|saldo bulan lalu",
    Label.CLOSING: "end balance",
    Label.TOTAL_IN: "total pemasukan|total incoming|total income|transaksi masuk",
    Label.TOTAL_OUT: "total pengeluaran|total outgoing|total expense|transaksi keluar",
    Label.ACCOUNT: "pocket id|id kantong|main pocket|kantong utama",
}


def _names(label: Label) -> str:
    """A single word, such as "kredit", also stands in a page's small print."""
    return "|".join([*(name for name in names_of(label) if " " in name), _MORE_NAMES[label]])


BALANCE_LABEL: Final = re.compile(f"{_names(Label.OPENING)}|{_names(Label.CLOSING)}", re.IGNORECASE)
_FIGURE_LABEL: Final = re.compile(
    "|".join(f"(?P<{label}>{_names(label)})" for label in _MORE_NAMES if label != Label.ACCOUNT),
    re.IGNORECASE,
)
_FIGURE: Final = re.compile(
    rf"(?<![^\s:=])\+?(-?)(?:(?:{CURRENCY}) ?)?({FORMATTED}|\d{{1,3}}(?! [A-Z][a-z]))(?:,-)?(?!\S)"
)
_ACCOUNT: Final = re.compile(
    rf"(?:(?i:{_names(Label.ACCOUNT).replace(' ', '[. ]+')}|rekening(?= ?:))"
    r"[A-Za-z/. ]{0,20}?[: ]+|(?:TAPLUS[A-Z ]*|IDR) - )"
    rf"(?!(?:{FORMATTED})(?!\S))"
    r"([\d*xX][\d*xX.-]{5,}\d|\d{3,4}(?: \d{2,4}){2,4})\b"
)
_CURRENCY_CODE: Final = re.compile(r"(?i:mata uang|currency(?: in)?|valuta)[: ]+([A-Z]{3})\b")


def read_summary(rows: Sequence[Row]) -> list[Stated]:
    """Read the accounts, currencies and figures in the rows that are no movements."""
    stated = list(_read_figures(rows))
    for row in rows:
        for label, pattern in ((Label.ACCOUNT, _ACCOUNT), (Label.CURRENCY, _CURRENCY_CODE)):
            if match := pattern.search(row.text):
                stated.append(Stated(label, row.number, match[1]))
    return sorted(stated, key=lambda each: each.row)


def read_whole_period(rows: Sequence[Row]) -> list[Stated]:
    """Read the period, which spans all the months of a file that has several."""
    by_page = {row.page: period for row in reversed(rows) if (period := find_period(row.text))}
    if not by_page:
        return []
    first = min(period.first for period in by_page.values())
    last = max(period.last for period in by_page.values())
    return [Stated(Label.PERIOD, rows[0].number, f"{first} - {last}")]


def _read_figures(rows: Sequence[Row]) -> Iterator[Stated]:
    """Find each label's figure: to its right, or below a row of labels."""
    above: list[Label] = []
    for previous, row in pairwise([*rows[:1], *rows]):
        matches = list(_FIGURE_LABEL.finditer(row.text))
        if not matches and row.number == previous.number + 1:
            yield from _read_below(above, row)
        beside = list(_read_beside(matches, row))
        yield from beside
        labels = [Label(str(match.lastgroup)) for match in matches]
        above = [] if beside else list(dict.fromkeys(labels))


def _read_beside(matches: Sequence[re.Match[str]], row: Row) -> Iterator[Stated]:
    ends = [*(match.start() for match in matches[1:]), None]
    for match, end in zip(matches, ends, strict=False):
        text = row.text[match.end() : end]
        is_sentence = len(re.findall(r"[a-z]{3,}", re.split(r"\d", text)[0])) > 2
        # a count of movements, or an empty column's zero, may stand beside the figure
        if not is_sentence and (figure := max(_figures_in(text), key=len, default="")):
            yield Stated(Label(str(match.lastgroup)), row.number, figure)


def _read_below(labels: Sequence[Label], row: Row) -> Iterator[Stated]:
    figures = _figures_in(row.text)
    if len(labels) < 2 or len(figures) < len(labels):
        return
    if len(figures) == len(labels):
        for label, figure in zip(labels, figures, strict=True):
            yield Stated(label, row.number, figure)
    elif (labels[0], labels[-1]) == (Label.OPENING, Label.CLOSING):
        yield Stated(Label.OPENING, row.number, figures[0])
        yield Stated(Label.CLOSING, row.number, figures[-1])


def _figures_in(text: str) -> list[str]:
    return [sign + number for sign, number in _FIGURE.findall(text)]
