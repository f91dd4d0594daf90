"""The column whose words say whether an amount came in or went out."""

import re
import unicodedata
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from commerce_agent.application.services.imports.options import BadImportOption
from commerce_agent.application.services.imports.statements.amounts import read_direction
from commerce_agent.domain.services.imports.cells import Cell
from shared.kernel import limits
from shared.kernel.errors import Detail

SIGNS: Final = {"in": 1, "out": -1}
"""The values with which a caller explains a word."""
ALL_LINES: Final = ""
"""Stands in place of a word for the direction of every amount that has no sign."""
_WORD: Final = re.compile(r"(?!.*\d\d)[^\W\d_].*", re.DOTALL)
_TYPE_TITLE: Final = re.compile(
    r"(?i)\b(?:jenis|tipe|type|kategori|category|aktivitas|activity)\b|^(?:transaksi|transaction)$"
)
_SPENDING: Final = re.compile(
    r"(?:kirim|bayar|beli|pembelian|belanja|tarik|penarikan|biaya|transfer (?:ke|to|out)|send|sent"
    r"|pay|purchase|withdraw|withdrawal|fee|\w+ keluar)\b(?: (?:uang|dana|saldo|tunai|money))?"
)
"""Leaves out words such as "Pembayaran" and "Top Up", which a merchant's export uses for income."""


class Directions:
    """Reads the usual marks, and the words that the caller has explained."""

    def __init__(self, explained: Mapping[str, int]) -> None:
        self._explained = {_key(word): sign for word, sign in explained.items() if word}
        self.of_all_lines = explained.get(ALL_LINES)

    def read(self, cell: Cell | None) -> int | None:
        return self._explained.get(_key(cell)) or read_direction(cell)

    def explains_only(self, cells: Iterable[Cell | None]) -> bool:
        """Check that each of the caller's words is among the cells."""
        return self._explained.keys() <= set(map(_key, cells))

    def unknown_words(self, cells: Iterable[Cell | None]) -> list[str]:
        """List what a caller must explain, or nothing if that is too much for a column of types."""
        unknown = {_key(cell): _word(cell) for cell in cells if cell and not self.read(cell)}
        return sorted(unknown.values()) if len(unknown) <= limits.DIRECTION_WORDS else []


def may_name_spending(cell: Cell | None, title: str) -> bool:
    """Check for a type such as "Kirim Uang". This is a reason to ask, and never gives a sign.

    Under a title that names no type, "Bayar kue" may be a payer's note.
    """
    match = _SPENDING.match if _TYPE_TITLE.search(title) else _SPENDING.fullmatch
    return match(_key(cell)) is not None


def line_word(row: int, text: str) -> str:
    """Return the word by which a caller gives the direction of one line."""
    return _word(f"{row}: {text}")


def count_words(cells: Sequence[Cell | None]) -> int:
    """Count a column's different words. It has none if most cells are empty or have figures."""
    words = [cell for cell in cells if isinstance(cell, str) and _WORD.fullmatch(cell)]
    keys = {_key(cell) for cell in cells if cell}
    return len(keys) if 2 * len(words) > len(cells) else 0


def parse_directions(pairs: Iterable[str]) -> dict[str, int]:
    """Read ``WORD=in`` and ``WORD=out``, or ``in`` or ``out`` alone. Raises `BadImportOption`."""
    directions = {}
    for pair in pairs:
        word, _, meaning = (part.strip() for part in pair.rpartition("="))
        if meaning.lower() not in SIGNS:
            raise BadImportOption(
                Detail(
                    "write a direction as in, out, WORD=in or WORD=out, not %(pair)s",
                    pair=repr(pair[:60]),
                )
            )
        directions[word] = SIGNS[meaning.lower()]
    return directions


def _word(cell: Cell | None) -> str:
    return " ".join(str(cell).split())[: limits.NAME].strip()


def _key(cell: Cell | None) -> str:
    return unicodedata.normalize("NFKC", _word(cell)).casefold().rstrip(".")
