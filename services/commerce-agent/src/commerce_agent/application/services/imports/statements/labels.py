"""What a statement says of itself around its table: the account, the period and the totals."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from enum import StrEnum
from typing import Final

from commerce_agent.application.services.imports.layouts import split_aliases
from commerce_agent.application.services.imports.table import Record
from commerce_agent.domain.services.imports.cells import Cell


class Label(StrEnum):
    ACCOUNT = "account"
    PERIOD = "period"
    CURRENCY = "currency"
    OPENING = "opening"
    CLOSING = "closing"
    TOTAL_IN = "total_in"
    TOTAL_OUT = "total_out"


_NAMES: Final = {
    Label.ACCOUNT: "no rekening, nomor rekening, no rek, rekening, account no, account number, "
    "account",
    Label.PERIOD: "periode, period, periode transaksi, periode mutasi, statement period",
    Label.CURRENCY: "mata uang, kode mata uang, currency, valuta",
    Label.OPENING: "saldo awal, starting balance, opening balance, initial balance, "
    "beginning balance",
    Label.CLOSING: "saldo akhir, ending balance, closing balance",
    Label.TOTAL_IN: "kredit, credit, mutasi kredit, mutasi cr, total kredit, total credit, "
    "total transaksi kredit, dana masuk, incoming transactions",
    Label.TOTAL_OUT: "debet, debit, mutasi debet, mutasi debit, mutasi db, total debet, "
    "total debit, total transaksi debet, dana keluar, outgoing transactions",
}
_LABELS: Final = {
    name.replace(" ", ""): label for label, names in _NAMES.items() for name in split_aliases(names)
}
_PUNCTUATION: Final = (":", "=")
_GROUPED: Final = re.compile(r"-?\d{1,3}(?:,\d{3})+\.\d\d")


@dataclass(frozen=True, slots=True)
class Stated:
    """The value that a file gives for a label."""

    label: Label
    row: int
    value: Cell


def names_of(label: Label) -> list[str]:
    return split_aliases(_NAMES[label])


def label_of(cell: Cell | None) -> Label | None:
    """Recognise ``Saldo Awal``, ``Saldo Awal : 5.00`` or ``Saldo Awal/Initial Balance``."""
    if not isinstance(cell, str):
        return None
    name = re.split(r"[:=/(\n]", cell[:80], maxsplit=1)[0]
    return _LABELS.get(re.sub(r"[\W_]", "", name.lower()))


def find_stated(records: Iterable[Record]) -> Iterator[Stated]:
    """Find the labels' values: in the same cell, to its right, or below a row of labels."""
    above: dict[int, Label] = {}
    for record in records:
        cells = {
            index: cell
            for index, cell in enumerate(record.cells)
            if cell is not None and cell not in _PUNCTUATION
        }
        labels = {index: label for index, cell in cells.items() if (label := label_of(cell))}
        if not labels:
            for index in above.keys() & cells.keys():
                yield Stated(above[index], record.number, cells[index])

        for index, label in labels.items():
            _, *inside = re.split("[:=]", str(cells[index]), maxsplit=1)
            beside = next((later for later in cells if later > index), None)
            if inside and inside[0].strip():
                yield Stated(label, record.number, _rejoined(inside[0].strip(), record, index))
            elif beside is not None and beside not in labels:
                yield Stated(label, record.number, cells[beside])
        above = labels if len(cells) == len(labels) > 1 else {}


def _rejoined(value: str, record: Record, index: int) -> str:
    """Mend ``Saldo Awal : 1,250,000.00``, which its commas split if it has lost its quotes."""
    whole = _GROUPED.match(",".join(map(str, (value, *record.cells[index + 1 : index + 6]))))
    return whole[0] if whole else value
