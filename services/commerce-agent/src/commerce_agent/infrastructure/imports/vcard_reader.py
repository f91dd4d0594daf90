"""Read vCard 2.1, 3.0 and 4.0 as a table with one row for each contact.

vobject would not do: one card that is cut off, or has a damaged photo or letter, fails the whole
file, and phones export such cards.
"""

import quopri
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Final

from commerce_agent.application.services.imports.table import MAX_COLUMNS, Record, Table
from shared.kernel.errors import Detail
from shared.media.encoding import decode_text

_NOT_CLOSED: Final = Detail("this card has no END:VCARD; the file may be cut off")
_PROPERTY: Final = re.compile(r'(?:[\w-]+\.)?([\w-]+)((?:;(?:"[^"]*"|[^:;"])*)*):(.*)', re.DOTALL)
_COLUMNS: Final = ("Name", "Phone", "Address", "Note")
_READ: Final = frozenset({"FN", "N", "TEL", "ADR", "NOTE", "VERSION", "PRODID"})


@dataclass(slots=True)
class _Card:
    line: int
    properties: dict[str, list[tuple[str, str]]] = field(default_factory=dict)
    """Parameters and value, by property name."""
    is_closed: bool = False

    def parts(self, name: str) -> list[str]:
        """Return the components of the first property with this name."""
        value = self.properties.get(name, [("", "")])[0][1]
        return [_unescape(part) for part in re.findall(r"((?:\\.|[^;])*);", f"{value};")]

    def text(self, name: str) -> str:
        return ";".join(self.parts(name)).strip("; ")


def read_vcards(text: str) -> Table:
    """Read a vCard file as a table. A row's number is the line on which its card begins."""
    cards = list(_cards(text))
    others = sorted({name for card in cards for name in card.properties} - _READ)
    others = others[: MAX_COLUMNS - len(_COLUMNS)]
    # the prefix keeps a property from being taken for a known column
    records = [Record(0, [*_COLUMNS, *(f"vCard {name}" for name in others)])]
    for card in cards:
        present = [name in card.properties or None for name in others]
        problem = "" if card.is_closed else _NOT_CLOSED
        records.append(Record(card.line, [*_cells(card), *present], problem))
    return Table(lambda: iter(records), layout="vcard", marks_errors=True)


def _cells(card: _Card) -> list[str | None]:
    family, given, middle, *_ = [*card.parts("N"), "", ""]
    name = card.text("FN") or " ".join(filter(None, (given, middle, family))) or card.text("ORG")
    numbers = sorted(card.properties.get("TEL", []), key=lambda each: "PREF" not in each[0])
    phones = " ::: ".join(_number(*each) for each in numbers if each[1].strip())
    address = ", ".join(filter(None, card.parts("ADR")))
    return [cell or None for cell in (name, phones, address, card.text("NOTE"))]


def _number(parameters: str, value: str) -> str:
    """WhatsApp adds the account's international number to the cards it shares."""
    account = re.search(r"WAID=(\d+)", parameters)
    return f"+{account[1]}" if account else value.partition(";")[0].strip()


def _cards(text: str) -> Iterator[_Card]:
    card = None
    for number, line in _unfold(text):
        match = _PROPERTY.fullmatch(line.lstrip("\ufeff"))
        if match is None:
            continue
        name = match[1].upper()
        parameters = match[2].upper()
        if name == "BEGIN":
            if card:
                yield card
            card = _Card(number)
        elif card and name == "END":
            card.is_closed = True
        elif card:
            value = _decode(match[3], parameters) if name in _READ or name == "ORG" else ""
            card.properties.setdefault(name, []).append((parameters, value))
    if card:
        yield card


def _unfold(text: str) -> Iterator[tuple[int, str]]:
    """Join continuation lines: indented ones, and those after a quoted-printable ``=``."""
    start = 0
    parts = [""]
    is_quoted = False
    for number, line in enumerate(re.split(r"\r*\n|\r", text), start=1):
        if is_quoted and parts[-1].endswith("=") and line.upper() != "END:VCARD":
            parts[-1:] = [parts[-1][:-1], line]
        elif line[:1] in (" ", "\t") and line.strip().upper() != "BEGIN:VCARD":
            parts.append(line[1:])
        else:
            yield start, "".join(parts).strip()
            start = number
            parts = [line]
            is_quoted = "QUOTED-PRINTABLE" in line.partition(":")[0].upper()
    yield start, "".join(parts).strip()


def _decode(value: str, parameters: str) -> str:
    if "QUOTED-PRINTABLE" not in parameters:
        return value
    data = quopri.decodestring(value.encode())
    charset = re.search(r"CHARSET=([\w-]+)", parameters)
    try:
        return decode_text(data, charset[1] if charset else "cp1252").text
    except ValueError:  # control characters, for which the row is refused
        return data.decode(errors="replace")


def _unescape(text: str) -> str:
    return re.sub(r"\\([nN,;:\\])", lambda m: "\n" if m[1] in "nN" else m[1], text).strip()
